// Crosses each operation on a VM with each cause of a pause, in both orders. Every combination is
// one simulated scenario, which removes the cause and then requires that the operation has ended,
// unless it was refused. No time limit of the cluster is short enough to end it instead.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/state/outages.h"
#include "cluster/state/vm_row.h"
#include "cluster/vm/lifecycle.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario::pause_table {
namespace {

using Steps = std::string;

Steps run(const std::string& command) {
  return "  - do: " + command + "\n";
}
Steps attempt(const std::string& command) {
  return run(command) + "    answer: any\n";
}
Steps set(const std::string& setting) {
  return run("property set " + setting);
}
Steps soon(const std::string& condition) {
  return "  - expect: " + condition + "\n    within: 10s\n";
}
Steps wait_for(const std::string& time) {
  return "  - pause: " + time + "\n";
}

// ---- The operations -----------------------------------------------------------------------------

struct Operation {
  Steps setup;
  std::string command;
};

Steps reach(VmState state) {
  if (state == VmState::kRunning) return "";
  const std::string command = state == VmState::kPaused  ? "pause"
                              : state == VmState::kSaved ? "save"
                                                         : "turn-off";
  return run("vm " + command + " web") + soon("vm(web).state == " + std::string(name(state)));
}

std::vector<Operation> operations() {
  std::vector<Operation> all;
  for (const Plan& plan : plans()) {
    if (is_asked_for(plan.method))
      all.push_back({reach(plan.from), "vm " + std::string(verb(plan.method)) + " web"});
  }
  for (const char* command : {"guest shutdown web", "guest restart web",
                              "resource fail 'Virtual Machine web'", "node pause node-1 --drain"}) {
    all.push_back({"", command});
  }
  for (const std::string type : {"live", "quick", "turn-off", "shutdown"})
    all.push_back({"", "migrate web --to node-2 --type " + type});
  for (const std::string action : {"0", "1", "2", "3"})
    all.push_back({set("vm/web OfflineAction " + action), "group offline web"});
  all.push_back({run("volume add spare") + set("volume/Volume1 Speed 10000"),
                 "vm move-storage web --to spare"});
  all.push_back({reach(VmState::kPaused), "group offline web"});
  all.push_back({reach(VmState::kSaved), "group online web"});
  return all;
}

// ---- The causes ---------------------------------------------------------------------------------

struct Pause {
  Steps setup;
  Steps begin;
  Steps end;
};

Pause by_fault(const std::string& fault, const Steps& setup = "") {
  return {setup, "  - fault: " + fault + " for=10m\n", "  - heal: all\n"};
}

Pause by_property(const std::string& property, const std::string& on, const std::string& off) {
  return {"", set(property + " " + on), set(property + " " + off)};
}

std::vector<Pause> pauses_of(pb::Outage::Cause cause) {
  const Steps resilient =
      set("cluster ResiliencyLevel 2") + set("cluster ResiliencyDefaultPeriod 60");
  const std::string data = R"('C:\ClusterStorage\data\a.vhdx')";
  const Steps data_disk = run("volume add data") + run("disk create " + data + " --size 4MiB") +
                          run("drive add web --path " + data);
  switch (cause) {
    case pb::Outage::HOST_LOST:
      return {by_fault("isolate node-1"), by_fault("kill node-1")};
    case pb::Outage::HOST_FROZEN:
      return {by_fault("freeze node-1", resilient)};
    case pb::Outage::LEASE_EXPIRED:
      return {by_fault("freeze node-2,node-3")};
    case pb::Outage::LIVE_MIGRATION:
      return {{"",
               "  - fault: failpoint blackout.begin terms=1*freeze(500ms)\n" +
                   attempt("migrate web --to node-2"),
               "  - heal: all\n"}};
    case pb::Outage::GUEST_FAILURE:
      return {{"", attempt("guest hang web"), attempt("guest recover web")},
              by_fault("guest-crash web")};
    case pb::Outage::STORAGE:
      return {{"", run("volume offline Volume1"), run("volume online Volume1")},
              {data_disk, run("volume offline data"), run("volume online data")},
              by_property("volume/Volume1 MaintenanceMode", "1", "0"),
              by_property("volume/Volume1 UnreachableFrom", "'node-1;node-2;node-3'", "''"),
              by_fault("isolate node-1", resilient),
              by_fault("link-cut node-1<->volume"),
              by_fault("volume-stall"),
              by_fault("volume-fail")};
    default:  // The other causes are operations themselves.
      return {};
  }
}

// ---- The test -----------------------------------------------------------------------------------

// Each timed operation takes about a second, so that a pause can begin in the middle of it.
std::string scenario_text(const Operation& operation, const Pause& pause, bool is_paused_first,
                          int seed) {
  const Steps both = is_paused_first ? pause.begin + wait_for("300ms") + attempt(operation.command)
                                     : run(operation.command) + pause.begin;
  return "failsim: 2\nseed: " + std::to_string(seed) + R"(
guest-quantum: 200ms
recovery: 0s
vms:
  web: {memory: 2MiB, working-set: 1MiB, modelled: true, dirty-rate: 0B/s, owner: node-1, Undoable: 1}
steps:
)" + pause.setup +
         set("volume/Volume1 Speed 2") + operation.setup + both + wait_for("3s") + pause.end +
         wait_for("6s") + soon("vm(web).state != Running or vm(web).executing");
}

class UnfinishedWork final : public Spectator {
 public:
  void seated(sim::World& world, sim::Injector&, VirtualActions&) override { world_ = &world; }
  void stepped() override {}
  void ended(const Outcome&) override {
    const ClusterState& state = world_->furthest()->state();
    if (const auto busy = vm_busy(*state.vm("web"))) found += busy->message;
    for (const auto& [id, task] : state.tasks()) {
      if (!task->complete()) found += " The task '" + task->kind() + "' has not ended.";
    }
  }

  std::string found;

 private:
  sim::World* world_ = nullptr;
};

void expect_end(const std::string& text) {
  const Loaded loaded = read_scenario("s.yaml", text, "");
  ASSERT_TRUE(loaded.problems.empty()) << loaded.problems.front() << "\n" << text;
  UnfinishedWork work;
  // A VM that is off has no guest that could crash or migrate.
  const Outcome outcome =
      run_virtual(*loaded.scenario, {.skips_refused_faults = true, .spectator = &work});
  EXPECT_TRUE(outcome.violations.empty()) << outcome.violations.front().text << "\n" << text;
  EXPECT_EQ(work.found, "") << text;
}

class PauseTable : public testing::TestWithParam<pb::Outage::Cause> {};

TEST_P(PauseTable, EveryOperationEndsOnceTheCauseIsGone) {
  int seed = 0;  // It varies, so that the VM's node is sometimes the leader.
  for (const Pause& pause : pauses_of(GetParam())) {
    for (const Operation& operation : operations()) {
      for (const bool is_paused_first : {false, true})
        expect_end(scenario_text(operation, pause, is_paused_first, ++seed));
    }
  }
}

std::vector<pb::Outage::Cause> causes() {
  std::vector<pb::Outage::Cause> all;
  for (int number = 0; number < pb::Outage::Cause_ARRAYSIZE; ++number) {
    const auto cause = static_cast<pb::Outage::Cause>(number);
    if (!pauses_of(cause).empty()) all.push_back(cause);
  }
  return all;
}

std::string cause_name(const testing::TestParamInfo<pb::Outage::Cause>& cause) {
  std::string text(kOutageCauseNames[cause.param]);
  std::erase(text, ' ');
  return text;
}

INSTANTIATE_TEST_SUITE_P(Causes, PauseTable, testing::ValuesIn(causes()), cause_name);

TEST(ResumedShutdown, SucceedsAndTakesItsTime) {
  for (const auto cause : {pb::Outage::STORAGE, pb::Outage::GUEST_FAILURE}) {
    const Pause pause = pauses_of(cause).front();
    expect_end("failsim: 2\nvms:\n  web: {memory: 1MiB, ShutdownTime: 2000}\nsteps:\n" +
               pause.begin + wait_for("1s") + run("vm shutdown web") + wait_for("5s") + pause.end +
               "  - hold: vm(web).state == TurningOff\n    for: 1900ms\n" +
               soon("vm(web).state == TurnedOff and not event(vm-operation-failed).occurred"));
  }
}

}  // namespace
}  // namespace failsim::scenario::pause_table
