// What a scenario file means in a simulation.
#include <gtest/gtest.h>

#include "tools/scenario/folder.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/setup.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

const std::string kWeb = "vms:\n  web: {memory: 4MiB, modelled: true, owner: node-2}\n";

Loaded load_text(const std::string& text) {
  return read_scenario("s.yaml", "failsim: 2\n" + text, "");
}

Scenario valid_scenario(const std::string& text) {
  const Loaded loaded = load_text(text);
  for (const std::string& problem : loaded.problems) ADD_FAILURE() << problem;
  return loaded.scenario.value_or(Scenario());
}

Outcome run_text(const std::string& text) {
  return run_virtual(valid_scenario("recovery: 0s\n" + text));
}

// Returns the label of the only violation, or "pass".
std::string result_of(const std::string& text) {
  const Outcome outcome = run_text(text);
  EXPECT_LE(outcome.violations.size(), 1u) << text;
  return outcome.violations.empty() ? "pass" : outcome.violations.front().label;
}

void expect_rejected(const std::string& text, const std::string& part) {
  const Loaded loaded = load_text(text);
  ASSERT_FALSE(loaded.problems.empty()) << text;
  EXPECT_NE(loaded.problems.front().find(part), std::string::npos) << loaded.problems.front();
}

TEST(Language, CanAddAnEvictedNodeAgain) {
  const std::string steps =
      "nodes: 3\nsteps:\n  - do: node evict node-3\n  - pause: 1s\n  - do: node add node-3\n";
  EXPECT_EQ(result_of("writers: 4\n" + steps + "  - pause: 3s\n"), "pass");
}

TEST(Language, ARestartFailsIfTheNodeCannotComeUp) {
  EXPECT_EQ(result_of("steps:\n  - do: node kill node-2\n  - do: node kill node-3\n  - pause: 5s\n"
                      "  - do: node restart node-1 --force\n    refused: ERROR_TIMEOUT\n"),
            "pass");
}

TEST(Language, ACommandMeansTheSameAsItsStep) {
  const auto written = [](const std::string& step) {
    return to_yaml(valid_scenario(kWeb + "steps:\n  - " + step + "\n"));
  };
  for (const auto& [command, step] :
       {std::pair("do: node drain node-1", "do: node pause node-1 --drain"),
        {"do: failsim vm move web --to node-1", "do: migrate web --to node-1"},
        {"do: time run 2h", "pause: 2h"},
        {"do: wait 'vm(web).executing' --timeout=5s", "{expect: vm(web).executing, within: 5s}"},
        {"{do: fault inject --for 5s freeze leader, label: a}",
         "{fault: freeze leader for=5s, label: a}"},
        {"do: fault inject 'isolate minority' --survivable", "fault: isolate minority survivable"},
        {"do: fault heal --all", "heal: all"}}) {
    EXPECT_EQ(written(command), written(step));
  }
  expect_rejected("steps: [do: time pause]", "because the scenario controls the clock");
  expect_rejected("steps: [do: fault clear 3]", "by its label");
  expect_rejected("steps: [{do: time run 1s, refused: any}]", "no reply");
  expect_rejected("reactions: [{when: cluster.quorum, do: time run 1s}]", "cannot wait");
}

TEST(Language, EveryOptionOfVmCreateReachesTheRequest) {
  for (const request::Argument& option : request::find_form("vm create")->options) {
    std::vector<std::string> values = option.choices();
    values.insert(values.end(), {"node-2", "1", "8MiB", "2MiB/s", "5s"});
    if (option.is_flag()) values = {"true"};
    std::size_t compared = 0;
    for (const std::string& value : values) {
      Action create{"vm create", {"web"}, {{"--start", ""}}};
      create.options[option.name()] = option.is_flag() ? "" : value;
      const auto expected = request_of(create, 3, nullptr);
      if (!expected) continue;
      const Scenario first =
          valid_scenario("vms: {web: {" + option.name().substr(2) + ": " + value + "}}");
      const Scenario again = read_yaml(to_yaml(first)).scenario.value();
      EXPECT_EQ(creation_request(again.vms.at(0), {}).DebugString(),
                expected.value().DebugString());
      ++compared;
    }
    EXPECT_GT(compared, 0u) << option.name();
  }
}

TEST(Language, KeepsItsNameAndDescription) {
  const Scenario first = valid_scenario("name: Patch night\ndescription: |\n  One.\n  Two.\n");
  const Scenario again = read_scenario("s.yaml", to_yaml(first), "").scenario.value();
  EXPECT_EQ(again.name, "Patch night");
  EXPECT_EQ(again.description, "One.\nTwo.\n");
  EXPECT_EQ(again.sentence, "One.");
  expect_rejected("name: ''", "one line");
}

TEST(Language, RefusesAMalformedListOfBrokenNodes) {
  expect_rejected("left-broken: [[node-1]]", "list of nodes");
}

TEST(Language, TheInvariantsKnowTheSettingsAtCreation) {
  std::string rest = "guest-quantum: 100ms\nvms:\n";
  for (const std::string number : {"1", "2", "3"}) {
    rest.append("  vm" + number)
        .append(": {memory: 1GiB, modelled: true, AntiAffinityClassNames: x, owner: node-" +
                number + "}\n");
  }
  rest += "steps: [do: node kill node-1, {hold: not vm(vm1).executing, for: 20s}]\n";
  EXPECT_EQ(result_of("settings: {ClusterEnforcedAntiAffinity: 1}\n" + rest), "pass");
  EXPECT_EQ(result_of("settings: {RootMemoryReserved: 2560}\n" + rest), "pass");
  EXPECT_EQ(result_of(rest), "hold");
}

TEST(Language, KeepsQuorumWhileTheLeaderHandsOver) {
  const std::string text =
      "leader: node-1\nsteps:\n  - do: node stop node-1\n    answer: any\n"
      "  - hold: cluster.quorum\n    for: 5s\n  - expect: not node(node-1).running\n";
  EXPECT_EQ(result_of(text), "pass");
  EXPECT_EQ(result_of("steps:\n  - fault: link-cut all->all class=control for=1h\n"
                      "  - expect: not cluster.quorum\n    within: 40s\n"),
            "pass");
}

TEST(Language, RefusesToStopANodeThatTheQuorumNeeds) {
  const std::string text = "nodes: 2\nsteps:\n  - do: node stop node-1\n";
  EXPECT_EQ(result_of(text), "answer");
  EXPECT_EQ(result_of("witness: disk\n" + text), "pass");
  EXPECT_EQ(result_of("settings: {DynamicQuorum: 1}\n" + text), "pass");
}

// With so many VMs the leader does not reconsider each waiting VM after every log entry.
TEST(Language, APreemptedVmDoesNotTakeItsMemoryBackWhileManyVmsWait) {
  std::string text = "nodes: 2\nwitness: share\nnode-memory: 70MiB\nguest-quantum: 60s\nvms:\n";
  for (int number = 0; number < 140; ++number) {
    text += "  vm" + std::to_string(number) + ": {memory: 1MiB, modelled: true, owner: " +
            (number < 70 ? "node-1}\n" : "node-2, Priority: 1000}\n");
  }
  text +=
      "steps:\n  - do: node kill node-1\n"
      "  - expect: vm(vm9).executing and vm(vm9).owner == node-2\n    within: 20s\n"
      "  - expect: event(1251).count == 70\n";
  EXPECT_EQ(result_of(text), "pass");
}

TEST(Language, DoesNotReportAPowerFailure) {
  const std::string text =
      "virtual-only: true\nleader: node-1\nsteps:\n  - fault: power-off node-2\n"
      "  - hold: node(node-2).state == Up\n    for: 400ms\n";
  EXPECT_EQ(result_of(text), "pass");
}

TEST(Language, IsInconclusiveIfAFaultHitsNothing) {
  const std::string migration = "  - do: migrate web --to node-1\n  - pause: 2s\n";
  for (const std::string fault :
       {"failpoint source.move.after-persist terms=1*cancel", "guest-fail node-1 step=prepare"}) {
    std::string text = kWeb + "steps:\n  - fault: ";
    text += fault;
    EXPECT_EQ(result_of(text + "\n"), "inject") << fault;
    text += " for=5s\n";
    EXPECT_EQ(result_of(text + migration), "pass") << fault;
    text += "  - pause: 6s\n";
    EXPECT_EQ(result_of(text + migration), "inject") << fault;
  }
  const std::string reaction = "reactions:\n  - when: vm(web).boot == 2\n    fault: kill node-3\n";
  EXPECT_EQ(result_of(kWeb + reaction), "inject");
}

TEST(Language, ChecksAHoldDuringItsStepsAndNoLonger) {
  const std::string hold = kWeb + "steps:\n  - hold: vm(web).executing\n    during:\n";
  EXPECT_EQ(result_of(hold + "      - pause: 1s\n  - do: vm pause web\n  - pause: 1s\n"), "pass");
  // Neither the step that was cut short nor a later one is judged.
  EXPECT_EQ(result_of(hold + "      - do: vm pause web\n      - hold: cluster.quorum\n"
                             "        for: 1s\n      - do: vm pause web\n"),
            "hold");
  // No time passes between these two steps.
  EXPECT_EQ(result_of(hold + "      - fault: freeze node-2\n      - heal: all\n"), "hold");
}

TEST(Language, ShowsTheStepsAndEventsBeforeAFailure) {
  const Outcome outcome = run_text(
      kWeb + "steps:\n  - fault: kill node-2\n  - hold: vm(web).owner == node-2\n    for: 9s\n");
  EXPECT_EQ(cause_of(outcome), "a condition that had to hold became false");
  ASSERT_GE(outcome.lead_up.size(), 3u);
  EXPECT_EQ(outcome.lead_up[0], "0.000 s  fault: kill node-2");
  EXPECT_TRUE(
      outcome.lead_up[1].ends_with("node-2 is Down: its Cluster service is no longer running."))
      << outcome.lead_up[1];
}

TEST(Language, RecoversAClusterThatWasLeftDown) {
  const Outcome outcome =
      run_virtual(valid_scenario(kWeb + "steps:\n  - fault: kill node-3 for=1s\n  - do: down\n"
                                        "  - hold: count(node(*).running) == 0\n    for: 3s\n"));
  EXPECT_EQ(outcome.verdict, Verdict::kPass);
  EXPECT_GT(outcome.evaluations.at("L1"), 0u);
}

TEST(Language, PerformsACommandForEachName) {
  EXPECT_EQ(result_of("steps:\n  - do: vm create a b --modelled --memory 4MiB\n"
                      "  - do: vm start a\n  - expect: vm(a).state == Running\n    within: 5s\n"
                      "  - do: vm start a b\n    refused: VM_E_VM_RUNNING\n"
                      "  - expect: vm(b).executing\n    within: 5s\n"
                      "  - do: node add\n"
                      "  - expect: node(node-4).state == Up\n    within: 10s\n"),
            "pass");
}

TEST(Language, PutsSettingsAboveTheProfileAndTheProfileAboveTheDefaults) {
  EXPECT_EQ(result_of("profile: 2016\nsettings: {SameSubnetThreshold: 7}\nsteps:\n"
                      "  - expect: property(cluster/SameSubnetDelay).value == 1000\n"
                      "  - expect: property(cluster/SameSubnetThreshold).value == 7\n"),
            "pass");
}

TEST(Language, SetsThePropertiesOfAVmBeforeItStarts) {
  const Outcome outcome = run_text(
      "vms:\n  web: {modelled: true, BootTime: 40000, possibleowners: [node-3]}\n"
      "steps:\n  - expect: vm(web).state == Running and vm(web).owner == node-3\n");
  EXPECT_EQ(outcome.verdict, Verdict::kPass);
  EXPECT_GT(outcome.duration, 40 * kSecond);
}

TEST(Language, RejectsMistakesWhenTheFileIsRead) {
  const auto step = [](const std::string& text) { return kWeb + "steps:\n  - " + text + "\n"; };
  expect_rejected("profile: 2003\n", "There is no profile \"2003\"");
  expect_rejected("witness: tape\n", "not a kind of witness");
  expect_rejected("vms:\n  web: {Prority: 1000}\n", "Did you mean \"Priority\"?");
  expect_rejected("vms:\n  web: {Priority: highest}\n", "is not a number");
  expect_rejected("vms:\n  web: {Priority: [1]}\n", "needs a value");
  expect_rejected("vms:\n  web: {Priority: 1, priority: 2}\n", "given twice");
  expect_rejected("vms:\n  web: {VmState: 2}\n", "read-only");
  expect_rejected("vms:\n  web: {PreferredOwners: [node-9]}\n", "no node \"node-9\"");
  expect_rejected("vms:\n  web: {ProviderNames: db}\n  db:\n", "list the provider first");
  expect_rejected(step("{do: vm pause web, refused: 4711}"), "There is no error \"4711\"");
  expect_rejected(step("do: vm pause web db"), "no VM \"db\"");
  expect_rejected(step("do: group lock db"), "no group \"db\"");
  expect_rejected(step("do: node start node-1 --force-quorum --prevent-quorum"), "combined");
  expect_rejected(step("fault: power-off node-1 evidence=reported"), "never reported");
  expect_rejected(step("expect: not group(db).exists"), "no group \"db\"");
  expect_rejected(step("expect: property(vm/db/BootTime).value != 1"), "no vm \"db\"");
  expect_rejected(step("expect: not event(owner, db).occurred"), "No event can be about");
  expect_rejected(step("{hold: cluster.quorum, during: []}"), "has no steps");
  expect_rejected(step("{hold: cluster.quorum, for: 1s, during: [pause: 1s]}"), "both");
  expect_rejected(step("&self {hold: cluster.quorum, during: [*self, *self]}"), "nested");
}

TEST(Language, AllowsSixteenParentheses) {
  const auto nested = [](std::size_t depth) {
    return "steps:\n  - expect: " + std::string(depth, '(') + "cluster.quorum" +
           std::string(depth, ')') + "\n";
  };
  EXPECT_TRUE(read_yaml("failsim: 2\n" + nested(16)).scenario);
  EXPECT_FALSE(read_yaml("failsim: 2\n" + nested(17)).scenario);
}

TEST(Language, ReadsVersion1AsVersion2) {
  const std::string text = "witness: share\nsteps:\n  - do: node stop node-1 --force\n";
  EXPECT_EQ(to_yaml(read_yaml("failsim: 1\n" + text).scenario.value()),
            to_yaml(valid_scenario(text)));
}

TEST(Language, RefusesThePaceKey) {
  for (const char* text : {"pace: plain\n", "pace: quick\n"}) {
    const Loaded loaded = load_text(text);
    ASSERT_EQ(loaded.problems.size(), 1u) << text;
    EXPECT_TRUE(loaded.problems[0].starts_with("s.yaml:2:7: The key pace")) << loaded.problems[0];
    EXPECT_TRUE(loaded.problems[0].ends_with("Remove it.")) << loaded.problems[0];
  }
}

TEST(Language, IsWrittenAsItIsRead) {
  const std::string text = R"(nodes: 3
profile: 2016
witness: disk
vms:
  it's: {Description: "a, b: \"c\"\nd", PreferredOwners: node-2;node-1, PossibleOwners: ""}
steps:
  - hold: count(vm(*).executing == true) >= 1
    during:
      - hold: group("it's").status has PREEMPTED
        during:
          - do: group owners 'it'\''s' --possible ''
      - fault: guest-crash 'it'\''s'
  - do: down
)";
  EXPECT_EQ(to_yaml(valid_scenario(text)), "failsim: 2\n" + text);
}

}  // namespace
}  // namespace failsim::scenario
