#include "tests/tools/scenario/incident/trial_run.h"

#include <algorithm>

#include "cluster/fault/effect_traits.h"
#include "tests/fault_crossing.h"
#include "tools/analysis/explore/dice.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::incident {
namespace {

using explore::in_text;

bool is_refused(fault::Effect effect, const std::string& parameter) {
  if (parameter == "evidence=reported") return fault::cuts_power(effect);
  if (parameter == "class=heartbeat") return effect == fault::Effect::kReset;
  return parameter.starts_with("class=") &&
         (effect == fault::Effect::kDuplicate || effect == fault::Effect::kReorder);
}

class ScenarioGenerator {
 public:
  explicit ScenarioGenerator(std::uint64_t seed) : seed_(seed), dice_(seed) {}

  const fault::Kind& kind() const { return kind_; }

  std::string scenario(bool outlasts_fault) {
    std::string text = cluster() + "steps:\n";
    text += "  - do: vm reset " + vm() + "\n  - pause: 4s\n";
    text += migration();
    text += "  - pause: " + in_text(dice_.time(kMillisecond, 1500 * kMillisecond)) + "\n";
    const Duration duration =
        dice_.time(detection_ / 2, dice_.chance(50) ? 3 * detection_ : lease_ + 4 * detection_);
    text += "  - fault: " + fault_line(kind_) + " for=" + in_text(duration) + "\n";
    text += migration();
    const Duration rest = !outlasts_fault && dice_.chance(20)
                              ? dice_.time(duration / 2, duration)
                              : duration + lease_ + 4 * detection_ + 15 * kSecond;
    return text + "  - pause: " + in_text(rest) + "\n";
  }

 private:
  std::string cluster() {
    std::string text =
        "seed: " + std::to_string(seed_) + "\nnodes: " + std::to_string(nodes_) + "\n";
    if (nodes_ % 2 == 0 && dice_.chance(70)) text += "witness: " + pick({"share", "disk"}) + "\n";
    text += "virtual-only: true\n";
    if (dice_.chance(20)) text += "networks: 2\n";
    if (dice_.chance(50)) {
      text += dice_.chance(50) ? "realistic: true\n" : "profile: " + pick({"2016", "2022"}) + "\n";
      const Duration period = dice_.chance(25) ? 240 : 30;
      text += "settings: {ResiliencyDefaultPeriod: " + std::to_string(period) + "}\n";
      detection_ = 20 * kSecond;
      lease_ = detection_ + period * kSecond;
    }
    text += "vms:\n";
    for (std::uint64_t i = 0; i < vms_; ++i) {
      text += "  vm" + std::to_string(i) +
              ": {memory: 64MiB, dirty-rate: 4MiB/s, modelled: true, owner: node-" +
              std::to_string(i % nodes_ + 1) + ", BootTime: " + pick({"0", "2000"}) + "}\n";
    }
    return text;
  }

  std::string migration() {
    const std::uint64_t moved = dice_.between(0, vms_ - 1);
    return "  - do: migrate vm" + std::to_string(moved) + " --to node-" +
           std::to_string((moved + dice_.between(1, nodes_ - 1)) % nodes_ + 1) +
           " --bandwidth 64MiB/s\n    answer: any\n";
  }

  std::string fault_line(const fault::Kind& kind) {
    std::string line = std::string(kind.name) + " " + target(kind);
    for (const fault::Parameter& parameter : kind.parameters) {
      const bool varies = parameter.unit == fault::Unit::kChoice || parameter.name == "every";
      if (parameter.fallback && (!varies || dice_.chance(50))) continue;
      const std::string word = std::string(parameter.name) + "=" + value(parameter);
      if (!is_refused(kind.effect, word)) line += " " + word;
    }
    return line;
  }

  std::string target(const fault::Kind& kind) {
    std::string one = "node-" + std::to_string(dice_.between(2, nodes_));
    switch (kind.place) {
      case fault::Place::kNode:
        if (kind.effect == fault::Effect::kSwapStores) return "node-1," + one;
        if (fault::loses_synced_writes(kind.effect)) return one;
        return pick({one, one, one, "leader", "leader", "majority", "all"});
      case fault::Place::kLink:
        return pick({one + "->all", "all->" + one, one + "<->all", "leader<->all",
                     "node-1<->" + one, "all<->all"});
      case fault::Place::kGuest:
        return vm();
      case fault::Place::kPoint:
        if (kind.name == "answer") return "migrate error=5";
        return pick({"source.move.after-persist", "target.transfer.after-persist",
                     "target.complete.after-persist", "leader.complete.before-persist"});
      default:
        return "volume";
    }
  }

  std::string value(const fault::Parameter& parameter) {
    switch (parameter.unit) {
      case fault::Unit::kChoice:
        return std::string(parameter.choices[dice_.between(0, parameter.choices.size() - 1)]);
      case fault::Unit::kSize:
        return "4GiB";
      case fault::Unit::kRate:
        return pick({"64KiB/s", "8MiB/s", "200MiB/s"});
      case fault::Unit::kPerMille:
        return std::to_string(dice_.between(5, 100)) + "%";
      case fault::Unit::kCount:
        return std::to_string(dice_.between(1, 1000));
      case fault::Unit::kTerms:
        return "1*" + pick({"kill", "power-off", "cancel", "freeze(3s)", "cut(3s)", "delay(2s)"});
      default:
        return in_text(dice_.time(detection_ / 4, 2 * detection_));
    }
  }

  std::string pick(const std::vector<std::string>& choices) { return dice_.pick(choices); }
  std::string vm() { return "vm" + std::to_string(dice_.between(0, vms_ - 1)); }

  const std::uint64_t seed_;
  explore::Dice dice_;
  const fault::Kind& kind_ =
      *test::kinds_without_program()[seed_ % test::kinds_without_program().size()];
  // An outdated database is refused unless enough other nodes can recognise it.
  const std::uint64_t nodes_ = fault::loses_synced_writes(kind_.effect)
                                   ? 5
                                   : dice_.pick<std::uint64_t>({2, 3, 3, 3, 4, 5, 8});
  const std::uint64_t vms_ = dice_.between(2, 2 * nodes_);
  Duration detection_ = 750 * kMillisecond;
  Duration lease_ = 3 * kSecond;
};

// Listens to the simulated hypervisors and the volume, which know nothing of the cluster's outages.
class GapRecorder final : public history::Sink {
 public:
  explicit GapRecorder(TrialRun& run) : run_(run) {}

  void take(Time now, const history::Fact& fact) override {
    if (const auto* executes = std::get_if<history::Executes>(&fact)) {
      close_gap(executes->vm, now);
      guests_[executes->vm] = {executes->node, executes->until};
    } else if (const auto* stops = std::get_if<history::Stops>(&fact)) {
      stop(guests_.at(stops->vm), stops->node, now);
    } else if (const auto* ended = std::get_if<history::ProcessEnded>(&fact)) {
      for (auto& [vm, guest] : guests_) stop(guest, ended->node, now);
    } else if (const auto* record = std::get_if<history::VolumeRecord>(&fact)) {
      // The writes of an idle guest are reported together, and were all in time.
      if (record->counter != 0 && record->count == 1) close_wait(record->vm, now);
      if (record->counter != 0) last_writes_[record->vm] = now;
    } else if (std::holds_alternative<history::FaultInjected>(fact) && run_.fault_ns == 0) {
      run_.fault_ns = sim::kWallTimeOrigin + now;
    }
  }

  void finish(Time now) {
    for (const auto& [vm, guest] : guests_) close_gap(vm, now);
    for (const auto& [vm, time] : last_writes_) close_wait(vm, now);
  }

 private:
  struct Guest {
    NodeId node;
    Time until;
  };

  static void stop(Guest& guest, NodeId node, Time now) {
    if (guest.node == node) guest.until = std::min(guest.until, now);
  }

  void close_gap(const std::string& vm, Time now) {
    std::vector<Gap>& gaps = run_.gaps[vm];
    const auto guest = guests_.find(vm);
    if (guest == guests_.end() || guest->second.until >= now) return;
    gaps.push_back({sim::kWallTimeOrigin + guest->second.until, sim::kWallTimeOrigin + now});
  }

  void close_wait(const std::string& vm, Time now) {
    std::vector<Gap>& waits = run_.waits[vm];
    const auto last = last_writes_.find(vm);
    if (last == last_writes_.end() || now - last->second < run_.quantum * 3 / 2) return;
    waits.push_back({sim::kWallTimeOrigin + last->second, sim::kWallTimeOrigin + now});
  }

  TrialRun& run_;
  std::map<std::string, Guest> guests_;
  std::map<std::string, Time> last_writes_;
};

TrialRun run_of(const std::string& text, const fault::Kind& kind, Duration quantum) {
  TrialRun run;
  run.scenario = "failsim: 2\nrecovery: 0s\nguest-quantum: " + in_text(quantum) + "\n" + text;
  run.quantum = quantum;
  run.delays_storage = kind.place == fault::Place::kVolume || kind.effect == fault::Effect::kGrey;
  const scenario::Loaded loaded = scenario::read_scenario("trial.yaml", run.scenario, "");
  if (!loaded.problems.empty()) {
    run.error = loaded.problems.front();
    return run;
  }
  GapRecorder recorder(run);
  const scenario::Outcome outcome =
      run_virtual(*loaded.scenario, {.sink = &recorder, .evidence = &run.evidence});
  recorder.finish(outcome.duration);
  if (run.fault_ns == 0) run.error = "The fault was not injected.";
  for (const auto& violation : outcome.violations) {
    if (run.fault_ns == 0 || violation.label == "S42" || violation.label == "S43")
      run.error = violation.text;
  }
  return run;
}

}  // namespace

TrialRun trial_run(std::uint64_t seed, bool outlasts_fault) {
  ScenarioGenerator generator(seed);
  return run_of(generator.scenario(outlasts_fault), generator.kind(), 500 * kMillisecond);
}

TrialRun crossing_run(const fault::Kind& kind, const test::Situation& situation) {
  std::string text =
      "virtual-only: true\nnodes: 5\n"
      "settings: {MigrationSetupTime: 200, SameSubnetThreshold: 8}\n"
      "vms:\n  web: {memory: 32MiB, dirty-rate: 1MiB/s, modelled: true, owner: node-1}\n"
      "steps:\n  - pause: 1s\n  - ";
  if (!situation.state.empty()) {
    text += "do: migrate web --to node-2 --bandwidth 64MiB/s\n  - when: migration(web).state == " +
            std::string(situation.state) + "\n    ";
  }
  return run_of(text + "fault: " + test::crossing_fault(kind, situation) + "\n  - pause: 25s\n",
                kind, 100 * kMillisecond);
}

}  // namespace failsim::incident
