// Tests that a sweep notices the loss of any change, whatever the class of its object, and that no
// fault makes it see a change where there is none.
#include <set>
#include <string>
#include <vector>

#include "node/api/routes.h"
#include "node/model/model.h"
#include "tests/e2e/sweep_fixture.h"
#include "tools/analysis/sweep/judge/topic.h"

namespace failsim::test {
namespace {

using cli::sweep::checks::declared_names;

constexpr const char* kObjectsOfAllKinds = R"sh(f() { failsim "$@"; }; set -e
f vm create web --owner node-1 --memory 32MiB --start; f vm create off --memory 32MiB
f volume add Data; f volume move Data --to node-1; f switch add LAN; f adapter add off --switch LAN
f checkpoint create off --name old; f group create app; f group create spare
f resource add service --group app --type 'Generic Service'; f group online app
f resource add idle --group spare; f group move app --to node-1; f group move 'Cluster Group' --to node-1
f disk create 'C:\ClusterStorage\Volume1\a.vhdx' --size 1GiB; f object create affinity_rule/apart
)sh";

class SweepModel : public FaultSweep {
 protected:
  Verdicts sweep(std::vector<std::string> options, const std::string& script, int exit) {
    options.insert(options.end(), {"--on", "virtual", "--setup", kObjectsOfAllKinds});
    return verdicts(options, "f() { failsim \"$@\"; }; " + script, exit);
  }

  // Each script ignores that its first change is refused.
  void expect_false_successes(const std::vector<std::pair<std::string, std::string>>& scripts) {
    for (const auto& [script, check] : scripts) {
      SCOPED_TRACE(script);
      sweep({"--only", "1:refused"}, script + "; true", 1);
      EXPECT_EQ(first_run().at("outcome"), "false-success");
      EXPECT_EQ(cli::plain(first_run().at("check")), check);
    }
  }
};
using DeepSweepModel = SweepModel;

TEST(SweepDeclarations, NameOnlyClassesAndPropertiesThatExist) {
  for (const node::HttpRoute& route : node::http_routes()) {
    for (const std::string& name : declared_names(route.action.classes))
      EXPECT_NE(model::find_class(name), nullptr) << route.operation << ": " << name;
  }
  for (const model::Class* type : model::classes()) {
    std::set<std::string> names = declared_names(type->comparison.derived);
    names.merge(declared_names(type->comparison.identity));
    for (const std::string& name : names)
      EXPECT_NE(model::find_property(*type, name), nullptr) << type->name << ": " << name;
  }
}

TEST_F(SweepModel, ComparesTheOwnerOfEverythingThatMoves) {
  expect_false_successes({{"f volume move Data --to node-3", "owner"},
                          {"f group move 'Cluster Group' --to node-3", "owner"},
                          {"f group move app --to node-3", "owner"}});
  sweep({"--only", "2:refused"},
        "f vm create new --owner node-1; f migrate new --to node-3 --type quick; true", 1);
  EXPECT_EQ(first_run().at("check"), "owner");
}

TEST_F(DeepSweepModel, ComparesTheSettingsOfEveryClass) {
  expect_false_successes({
      {"f node set node-2 --memory 2GiB", "changed node"},
      {"f quorum set --witness share", "changed cluster"},
      {"f vm set off --memory 64MiB", "changed VM"},
      {"f vm set off --memory-buffer 40", "changed hardware of VM"},
      {"f vm set off --clustered off", "changed VM"},
      {"f adapter set off --mac-spoofing on", "changed network adapter"},
      {"f guest set-data web --key role --value sql", "missing guest data"},
      {"f volume offline Data", "changed volume"},
      {"f checkpoint rename off --name old --to older", "missing checkpoint"},
      {"f resource rename idle --to unused", "missing resource"},
      {"f object delete affinity_rule/apart", "extra affinity rule"},
  });
}

TEST_F(SweepModel, RequiresWorkThatALaterRequestUndoes) {
  expect_false_successes({
      {"f volume offline Data; f volume online Data", "never performed"},
      {"f group offline app; f group online app", "never performed"},
      {"f vm create probe; f vm delete probe", "never performed"},
      {"f checkpoint create web --name t; f checkpoint delete web --name t", "never performed"},
      {"f checkpoint restore off --name old", "never performed"},
      {"for p in 3000 2000; do f property set group/web Priority $p; done", "never performed"},
      {"for n in 2 1; do f vm set off --processors $n; done", "never performed"},
  });
}

TEST_F(SweepModel, DoesNotRequireARequestThatChangesNothing) {
  EXPECT_EQ(sweep({"--only", "1:refused"}, "f property set group/web Priority 2000; true", 0),
            Verdicts{"setProperty/group%2Fweb/Priority:refused pass -"});
}

TEST_F(DeepSweepModel, FailsAMonitorThatHasExitCodesButOnlyPrintsAnAlarm) {
  const auto fails = [this](const std::string& if_blind, const std::string& if_down) {
    cli::replace_file(base_ / "check.sh", "nodes=$(failsim node list) || { echo UNKNOWN; exit " +
                                              if_blind + "; }\n" +
                                              "case $nodes in *Down*) echo CRITICAL; exit " +
                                              if_down + ";; esac; echo OK");
    const Outcome outcome =
        shell("failsim fault sweep --on virtual --kinds node-dead,read-fails -- sh check.sh");
    const bool is_found = includes_text(outcome.out, "only printed this one");
    EXPECT_EQ(outcome.exit, is_found ? 1 : 0) << outcome.out;
    return is_found;
  };
  EXPECT_TRUE(fails("3", "0"));
  EXPECT_TRUE(fails("1", "0"));
  EXPECT_TRUE(fails("0", "2"));
  EXPECT_FALSE(fails("3", "2"));
  EXPECT_FALSE(fails("0", "0"));
}

// Faults move roles, volumes and votes, and leave nodes and the witness down.
TEST_F(DeepSweepModel, FindsNothingWrongWithAProgramThatChecksEveryStep) {
  sweep({}, R"(set -e; f volume move Data --to node-3; f group move 'Cluster Group' --to node-2
f vm create new --memory 32MiB --start; f adapter add new --switch LAN; f migrate web --to node-2
f checkpoint create web --name new)",
        0);
  EXPECT_GT(result_.at("outcomes").at("done").to_number<int>(), 30) << result_.at("outcomes");
}

}  // namespace
}  // namespace failsim::test
