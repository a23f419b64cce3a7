// Which role a request needs.
#include "tools/windows/gateway/access.h"

#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "cluster/request/form.h"
#include "node/api/fault_requests.h"
#include "node/api/routes.h"
#include "node/model/method.h"

namespace failsim::remote {
namespace {

TEST(RemoteRoles, AReaderChangesNothing) {
  for (const node::HttpRoute& route : node::http_routes()) {
    const bool reads = route.method == "GET" || route.operation == "checkMigration" ||
                       route.operation == "forecastMigration" || route.operation == "queryWmi" ||
                       route.operation == "waitForWmiMethod";
    const auto needed = role_needed(std::string(route.method), std::string(route.path), {});
    EXPECT_TRUE(reads || needed != Role::kRead) << route.operation;
  }
}

TEST(RemoteRoles, ACommandNeedsWhatItsVerbDoes) {
  const auto of = [](const char* first, const char* second) {
    return role_needed("POST", "/v1/commands", {{"words", json::array{first, second}}});
  };
  EXPECT_EQ(of("explain", "quorum"), Role::kRead);
  EXPECT_EQ(of("vm", "start"), Role::kOperate);
  EXPECT_EQ(of("node", "kill"), Role::kBreak);
  EXPECT_EQ(of("fault", "inject"), Role::kBreak);
}

TEST(RemoteRoles, EveryRequestNeedsTheSameRoleByRouteAndByCommand) {
  const std::set<std::string> breaking = {
      "time advance", "resource fail",          "node add",      "node evict", "node set",
      "guest hang",   "guest fail-application", "guest recover", "quorum set"};
  std::size_t breaking_seen = 0;
  for (const request::Form& form : request::forms()) {
    json::array words;
    std::istringstream verb(form.verb());
    for (std::string word; verb >> word;) words.emplace_back(word);
    words.emplace_back("web");
    breaking_seen += breaking.count(form.verb());
    const Role expected = breaking.contains(form.verb()) ? Role::kBreak : Role::kOperate;
    EXPECT_EQ(role_needed(form.asked.method(), form.asked.path(), {}), expected) << form.verb();
    EXPECT_EQ(role_needed("POST", "/v1/commands", {{"words", words}}), expected) << form.verb();
  }
  EXPECT_EQ(breaking_seen, breaking.size());
}

TEST(RemoteRoles, AWmiMethodNeedsTheRoleOfTheRouteThatDoesTheSame) {
  EXPECT_EQ(role_needed("POST", "/v1/wmi/MSCluster_Resource/FailResource", {}), Role::kBreak);
  EXPECT_EQ(role_needed("POST", "/v1/wmi/mscluster_resource/%46ailResource", {}), Role::kBreak);
  EXPECT_EQ(role_needed("POST", "/v1/wmi/MSCluster_Node/Pause", {}), Role::kOperate);
  for (const model::Class* type : model::classes()) {
    for (const model::Method& method : type->wmi.methods) {
      const std::string target =
          "/v1/wmi/" + std::string(type->wmi.name) + "/" + std::string(method.name);
      ASSERT_EQ(
          std::ranges::count(node::http_routes(), method.operation, &node::HttpRoute::operation), 1)
          << target;
      EXPECT_EQ(role_needed("POST", target, {}) == Role::kRead,
                method.request == nullptr && method.changes == nullptr)
          << target;
    }
  }
}

TEST(RemoteRoles, AnOptionBeforeACommandDoesNotLowerItsRole) {
  for (const json::array& words : {json::array{"--output", "json", "time", "advance", "2h"},
                                   json::array{"time", "--output=json", "advance", "2h"}}) {
    EXPECT_EQ(role_needed("POST", "/v1/commands", {{"words", words}}), Role::kBreak);
  }
}

TEST(RemoteRoles, NobodyGetsAKeyOrWritesAHeader) {
  EXPECT_EQ(role_needed("POST", "/v1/tickets", {}), std::nullopt);
  EXPECT_EQ(role_needed("POST", "/v1/evidence", {}), std::nullopt);
  EXPECT_EQ(role_needed("GET", "/v1/vms/a HTTP/1.1\r\nHost: b", {}), std::nullopt);
  EXPECT_EQ(role_needed("POST", "/v1/%65vidence/", {}), std::nullopt);
  EXPECT_EQ(role_needed("POST", "/v1/%66aults", {}), Role::kBreak);
  EXPECT_EQ(role_needed("GET", path_of("vms", "a b/\r\n"), {}), Role::kRead);
}

TEST(RemoteRoles, APropertyThatIsAFaultOrDissolvesTheClusterNeedsTheRoleBreakOnEveryRoute) {
  const auto roles_for = [](const std::string& name) {
    const auto put = [](const json::object& properties) {
      return role_needed("PUT", "/v1/wmi/MSCluster_Resource", {{"properties", properties}});
    };
    const auto command = [](const json::array& words) {
      return role_needed("POST", "/v1/commands", {{"words", words}});
    };
    return std::set{role_needed("PUT", "/v1/property?object=web&n%61me=" + name, {}),
                    put({{name, 1}}),
                    put({{"PrivateProperties." + name, 1}}),
                    put({{"PrivateProperties", json::object{{name, 1}}}}),
                    command({"property", "set", "web", name, "1"}),
                    command({"property", "-o", "json", "set", "web", name, "1"})};
  };
  using Roles = std::set<std::optional<Role>>;
  for (const std::string_view name : node::kFaultProperties) {
    EXPECT_EQ(std::ranges::count(all_properties(), name, &PropertySpec::name), 1) << name;
    EXPECT_EQ(roles_for(std::string(name)), Roles{Role::kBreak}) << name;
  }
  EXPECT_EQ(roles_for("isaliveanswer"), Roles{Role::kBreak});
  EXPECT_EQ(roles_for("Formed"), Roles{Role::kBreak});
  EXPECT_EQ(roles_for("FORMED"), Roles{Role::kBreak});
  EXPECT_EQ(roles_for("Description"), Roles{Role::kOperate});
  EXPECT_EQ(role_needed("GET", "/v1/property?object=web&name=OnlineAnswer", {}), Role::kRead);
}

TEST(RemoteRoles, AMigrationWithAFaultNeedsTheRoleBreak) {
  for (const char* option : {"--fault", "--fault=kill target"}) {
    const json::array words = {"migrate", "web", option};
    EXPECT_EQ(role_needed("POST", "/v1/commands", {{"words", words}}), Role::kBreak);
  }
}

}  // namespace
}  // namespace failsim::remote
