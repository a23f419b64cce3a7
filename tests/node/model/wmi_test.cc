// Queries and method calls on the WMI view of a small cluster.
#include "node/model/wmi.h"

#include <set>

#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"
#include "node/model/records/description.h"
#include "tests/cluster/state/small_cluster.h"
#include "tests/node/model/optional_parts.h"

namespace failsim::model {
namespace {

using Texts = std::vector<std::string>;

class WmiTest : public SmallCluster {
 protected:
  WmiTest() {
    run_vm("web", 1);
    run_vm("Büro's 10%", 2);
  }

  Result<QueryResult> run(std::string_view space, const std::string& text) const {
    const Result<Query> query = parse_query(text);
    if (!query) return query.error();
    return run_query(snapshot, space, query.value());
  }
  // Returns one property of every result, or the error message.
  Texts values(std::string_view space, const std::string& text,
               std::string_view property = "Name") const {
    const Result<QueryResult> result = run(space, text);
    if (!result) return {result.error().message};
    Texts texts;
    for (const Instance& instance : result.value().instances) {
      const Field* field = find_field(instance.properties, property);
      texts.push_back(field == nullptr ? "(missing)" : scalar_text(field->type, field->value));
    }
    return texts;
  }
  Texts groups_where(const std::string& condition) const {
    const std::string roles = "select * from MSCluster_ResourceGroup where IsCore = FALSE";
    return values(kMsCluster, roles + " and ( " + condition + " )");
  }

  // Sends the request of a method, and returns its reply and first outcome.
  Outcome call(const std::string& path, std::string_view name,
               const std::map<std::string, Texts>& arguments) {
    Input input;
    for (const auto& [key, texts] : arguments) input.add(key, texts);
    const Object before = resolve_path(snapshot, "", parse_path(path).value()).value();
    const Method& method = *find_method(*before.type, name);
    if (const auto error = check_arguments(method, {before, input})) return *error;
    pb::Reply reply;
    if (method.request != nullptr) {
      const Result<pb::Request> request = method.request({before, input});
      if (!request) return failure_of(method, request.error());
      reply = ask(request.value());
    }
    const Object after = resolve_path(snapshot, "", parse_path(path).value()).value();
    return method.outcome({after, input}, reply);
  }

  const Snapshot snapshot{state};
};

TEST_F(WmiTest, EveryPropertyOfEveryClassCanBeRead) {
  for (const pb::Request& request : requests_for_optional_parts(state, "web")) ask(request);
  ASSERT_EQ(migrate("web", 3).code(), 0u);
  pb::Vm with_outage = *state.vm("web");
  with_outage.add_outages()->set_cause(pb::Outage::HOST_FROZEN);
  state.put(with_outage);
  const Snapshot with_records{.state = state, .computers = std::make_shared<ComputerView>()};
  for (const records::RecordClass* type : records::record_classes())
    ASSERT_FALSE(load_change(with_records.computers->loaded[1], example_change(*type, 1)));
  for (const Class* type : classes()) {
    EXPECT_TRUE(type->name.empty() || find_class(type->name) == type) << type->name;
    const Objects objects = type->list(with_records);
    ASSERT_EQ(objects.empty(), type == &kPageFileSetting) << type->help;
    if (objects.empty()) continue;
    std::set<std::string_view> json_names;
    for (const Property& property : type->properties) {
      SCOPED_TRACE(std::string(type->help) + " " + std::string(help_of(*type, property)));
      EXPECT_TRUE(property.names.json.empty() || json_names.insert(property.names.json).second);
      EXPECT_TRUE(property.type.is_nullable || !read(property, objects.front()).is_null);
    }
    for (const std::string_view column : type->columns) EXPECT_TRUE(json_names.contains(column));
    for (const std::string_view name : type->exporter.wmi_properties) {
      EXPECT_NE(find_wmi_property(*type, name), nullptr) << name;
    }
  }
}

TEST_F(WmiTest, ThePathOfEveryInstanceLeadsBackToIt) {
  ASSERT_EQ(migrate("web", 3).code(), 0u);
  for (const Class* type : classes()) {
    if (type->wmi.name.empty()) continue;
    const std::string query = "select __PATH from " + std::string(type->wmi.name);
    for (const std::string& path : values(type->wmi.space, query, "__PATH")) {
      const Result<ObjectPath> parsed = parse_path(path);
      ASSERT_TRUE(parsed) << path;
      const Result<Object> object = resolve_path(snapshot, "", parsed.value());
      ASSERT_TRUE(object) << path;
      EXPECT_TRUE(path.ends_with(":" + path_field("", object.value()).value.text)) << path;
    }
  }
}

TEST_F(WmiTest, AConditionSelectsInstances) {
  for (const char* condition :
       {R"(name = 'BÜRO\'S 10%')", R"(Name = "Büro's 10%")", "'node-2' = OwnerNode",
        "'node-1' < OwnerNode", "Name LIKE 'b_ro%[%]'", "Name NOT LIKE '[^a-c]%'",
        "OwnerNode != __SERVER", "NOT (Name = 'web' OR State = 1)"}) {
    EXPECT_EQ(groups_where(condition), Texts{"Büro's 10%"}) << condition;
  }
  for (const char* condition : {"PersistentState = TRUE", "IsCore = 0", "FailbackWindowStart = -1",
                                "Priority >= '2000'", "State<>-1", "Nothing IS NULL"}) {
    EXPECT_EQ(groups_where(condition).size(), 2u) << condition;
  }
  EXPECT_EQ(groups_where("Priority = 'high'"), Texts{});
  EXPECT_EQ(values(kMsCluster,
                   "select * from MSCluster_Resource where PrivateProperties.VmState = 2 and "
                   "OwnerNode = 'node-1'"),
            Texts{"Virtual Machine web"});
}

TEST_F(WmiTest, TimesAreComparedInTheDocumentedFormats) {
  ASSERT_EQ(migrate("web", 3).code(), 0u);  // at the wall time 0
  const std::string query = "select * from Msvm_MigrationJob where TimeSubmitted ";
  for (const char* test : {"= '19700101010000.000000+060'", "= '1970-01-01'",
                           "< '1970-01-01 00:00:01'", "> '1969-12-31 23:59:59'"}) {
    EXPECT_EQ(values(kVirtualization, query + test, "DestinationHost"), Texts{"node-3"}) << test;
  }
}

TEST_F(WmiTest, AssociationsLeadBothWays) {
  EXPECT_EQ(values(kMsCluster,
                   "ASSOCIATORS OF {MSCluster_Node.Name='NODE-1'} WHERE AssocClass = "
                   "MSCluster_NodeToActiveGroup"),
            (Texts{"web", "Available Storage", "Cluster Group"}));
  EXPECT_EQ(values(kMsCluster,
                   "associators of {MSCluster_ResourceGroup=\"web\"} where ResultClass = "
                   "MSCluster_Node ResultRole = GroupComponent"),
            Texts{"node-1"});
  EXPECT_EQ(values(kMsCluster,
                   "ASSOCIATORS OF {MSCluster_Resource.Name='Virtual Machine web'} WHERE "
                   "ResultClass = MSCluster_Resource Role = Dependent"),
            Texts{"Virtual Machine Configuration web"});
  EXPECT_EQ(values(kMsCluster,
                   "REFERENCES OF {MSCluster_ResourceGroup.Name='web'} WHERE ResultClass = "
                   "MSCluster_NodeToActiveGroup",
                   "GroupComponent"),
            Texts{"MSCluster_Node.Name=\"node-1\""});
  EXPECT_EQ(values(kMsCluster,
                   "select * from MSCluster_NodeToActiveGroup where GroupComponent = "
                   "'MSCluster_Node.Name=\"node-1\"'",
                   "PartComponent"),
            (Texts{"MSCluster_ResourceGroup.Name=\"web\"",
                   "MSCluster_ResourceGroup.Name=\"Available Storage\"",
                   "MSCluster_ResourceGroup.Name=\"Cluster Group\""}));
}

TEST_F(WmiTest, TheHostIsAComputerSystemToo) {
  const std::string query = "SELECT * FROM Msvm_ComputerSystem WHERE ";
  EXPECT_EQ(values("root\\HyperVCluster\\v2", query + "Name != __SERVER", "ElementName"),
            (Texts{"Büro's 10%", "web"}));
  EXPECT_EQ(values(kVirtualization, query + "Caption = 'Hosting Computer System'"),
            Texts{"node-1"});
}

TEST_F(WmiTest, WhatIsUnknownIsNamed) {
  EXPECT_EQ(run(kCimv2, "select * from Win32_Fan").error().code, Code::kNotFound);
  EXPECT_EQ(run(kCimv2, "select * from MSCluster_Node").error().code, Code::kNotFound);
  EXPECT_EQ(run(kMsCluster, "ASSOCIATORS OF {MSCluster_Node.Name='x'}").error().code,
            Code::kResourceNotFound);
  EXPECT_EQ(run(kMsCluster, "select Name, Fan from MSCluster_Node").value().unknown_properties,
            Texts{"Fan"});
  EXPECT_EQ(values(kMsCluster, "select * from MSCluster_ResourceGroup where Name = web"),
            Texts{"The query has \"web\" where a number or a quoted string is expected."});
}

TEST_F(WmiTest, MethodsTakeNodeNamesInAnyCase) {
  const std::string web = "MSCluster_ResourceGroup.Name='web'";
  ASSERT_TRUE(call(web, "SetPreferredOwners", {{"NodeNames", {"NODE-3", "node-2"}}})->ok());
  const Outcome owners = call(web, "GetPreferredOwners", {});
  ASSERT_EQ(owners->value().front().value.items.size(), 2u);
  EXPECT_EQ(owners->value().front().value.items.front().text, "node-3");
  EXPECT_EQ(call(web, "MoveToNewNode", {{"NodeName", {"node-9"}}})->error().code,
            Code::kNodeNotFound);
  EXPECT_FALSE(call(web, "MoveToNewNode", {{"nodename", {"NODE-3"}}})) << "it waits for the task";
  EXPECT_EQ(state.job_of(*state.vm("web"))->job().target(), 3u);
}

TEST_F(WmiTest, AForcedDrainAndAnOfflineActionReachTheCluster) {
  ASSERT_TRUE(call("MSCluster_Node.Name='node-2'", "Pause", {{"DrainType", {"2"}}})->ok());
  EXPECT_TRUE(state.node(2)->drain().force());
  ASSERT_TRUE(
      call("MSCluster_Resource.Name='Virtual Machine web'", "ExecuteResourceControl",
           {{"ControlCode", {std::to_string(0x01600014)}}, {"InputBuffer", {"2", "0", "0", "0"}}})
          ->ok());
  EXPECT_EQ(state.property(ObjectKind::kVm, "web", "NextOfflineAction").number(), 2u);
}

TEST_F(WmiTest, SuspendingAJobDoesNotReturnBeforeItIsSuspended) {
  const TaskId job = migrate("web", 3).task();
  ASSERT_TRUE(begin_transfer(job));
  const std::string path =
      values(kVirtualization, "select __RELPATH from Msvm_MigrationJob", "__RELPATH").front();
  const Outcome refused = call(path, "RequestStateChange",
                               {{"RequestedState", {"3"}}, {"TimeoutPeriod", {"2026-01-01"}}});
  EXPECT_EQ(refused->value().front().value.number, 32773u);
  EXPECT_FALSE(call(path, "RequestStateChange", {{"RequestedState", {"3"}}}));
}

}  // namespace
}  // namespace failsim::model
