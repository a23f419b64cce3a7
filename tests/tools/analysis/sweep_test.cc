// The parts of the fault sweep that need no cluster.
#include <csignal>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "cluster/base/unicode.h"
#include "tests/temporary_directory.h"
#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {
namespace {

using Texts = std::vector<std::string>;

Request described(const char* operation, const char* method, const std::string& target,
                  const std::string& body = "") {
  ClusterNames names;
  names.name_node(2, "HV02");
  return describe_request({{"operation", operation},
                           {"is_change", true},
                           {"method", method},
                           {"target", target},
                           {"body", body},
                           {"id", ""},
                           {"node", ""},
                           {"last_event", 0},
                           {"leader", "C"}},
                          names);
}

TEST(SweptRequest, IsNamedByItsOperationAndObjects) {
  EXPECT_EQ(described("pauseNode", "POST", "/v1/nodes/node-2/pause").name, "pauseNode/HV02");
  EXPECT_EQ(described("createVm", "POST", "/v1/vms", R"({"name":"a:b+c"})").name,
            "createVm/a%3Ab%2Bc");
  EXPECT_EQ(described("setProperty", "PUT", "/v1/property?object=cluster&name=X").name,
            "setProperty/cluster/X");
  EXPECT_EQ(described("cancelTask", "POST", "/v1/tasks/17/cancel").name, "cancelTask");
  const Request by_wmi =
      described("pauseNode", "POST", "/v1/wmi/MSCluster_Node/Pause", R"({"keys":{"Name":"HV02"}})");
  EXPECT_EQ(by_wmi.title, "MSCluster_Node Pause HV02");
  EXPECT_EQ(described("migrate", "POST", "/v1/vms/web/migrate", R"({"to":"node-2","max_rounds":3})")
                .title,
            "migrate web --to HV02");
}

TEST(SweptRequest, IsNoChangeIfItInjectsAFaultOrOnlyWrapsOtherRequests) {
  EXPECT_FALSE(described("injectFault", "POST", "/v1/faults").is_change);
  EXPECT_FALSE(
      described("runCommand", "POST", "/v1/commands", R"({"words":["vm","start","a"]})").is_change);
  EXPECT_TRUE(described("runCommand", "POST", "/v1/commands", R"({"words":["node","stop","A"]})")
                  .is_change);
}

TEST(SweptRequest, HasASafeNameAndTitleWhateverItsBytes) {
  Random random(38);
  for (int round = 0; round < 2000; ++round) {
    std::string text(random.below(12), ' ');
    for (char& byte : text)
      byte = random.below(2) == 0 ? static_cast<char>(random.below(256))
                                  : "\x1b[:+/%\"\n"[random.below(8)];
    const Request request =
        described("migrate", "POST", "/v1/vms/" + percent_encoded(text) + "/migrate", text);
    EXPECT_EQ(request.name.find_first_of(":+@ \n"), std::string::npos) << request.name;
    for (const std::string& shown : {request.title, request.line, last_line_of(text)}) {
      EXPECT_EQ(as_one_line(shown), shown);
    }
  }
}

TEST(SweptProgram, LeavesNoProcessBehind) {
  const ProgramEnd end =
      sweep::run_program({"sh", "-c", "setsid tail -f /dev/null & echo $! $NAME; exit 7"},
                         {{"NAME", "set"}}, std::chrono::minutes(1));
  EXPECT_EQ(end.exit, 7);
  EXPECT_TRUE(end.output.ends_with(" set\n")) << end.output;
  EXPECT_EQ(::kill(std::stoi(end.output), 0), -1);
  EXPECT_EQ(sweep::run_program({"yes"}, {}, std::chrono::milliseconds(50)).exit, std::nullopt);
}

}  // namespace
}  // namespace failsim::cli::sweep
