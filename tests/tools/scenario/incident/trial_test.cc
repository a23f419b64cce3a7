// Compares the accounts of generated runs with what the simulation itself saw.
//
// A run has one fault, a reset of a VM before it, and live migrations. Every interruption after the
// fault therefore comes from that fault, unless it is the normal blackout of a migration.
// FAILSIM_TRIAL_SEED sets the first seed, and FAILSIM_TRIAL_RUNS the number of runs.
#include <cstdlib>
#include <iostream>

#include <gtest/gtest.h>

#include "cluster/state/volumes.h"
#include "node/incident/render.h"
#include "tests/tools/scenario/incident/trial_run.h"

namespace failsim::incident {
namespace {

constexpr Duration kTolerance = 100 * kMillisecond;
constexpr Duration kWaitThreshold = 2 * kSecond;
constexpr Duration kLongestBlackout = 300 * kMillisecond;

struct Tally {
  int runs = 0;
  int runs_with_outages = 0;
  int caused = 0;
  int unrelated = 0;
  int unnamed = 0;
  int wrong = 0;
  int gaps = 0;
  int missed = 0;
  int prolonged = 0;
  int estimates = 0;
  int overstated = 0;
};

Duration overlap(const std::vector<Gap>& intervals, const Gap& with) {
  Duration sum = 0;
  for (const Gap& one : intervals)
    sum += std::max<Duration>(0, std::min(one.to, with.to) - std::max(one.from, with.from));
  return sum;
}

class Comparison {
 public:
  Comparison(const TrialRun& run, Tally& tally) : run_(run), tally_(tally) {}

  // Returns a line for each disagreement.
  std::string objections_to(const Account& account) {
    const int caused_before = tally_.caused;
    for (const Incident& incident : account.incidents) {
      if (incident.cause.kind == Cause::Kind::kUnknown && incident.affected.empty())
        objections_ += "Unexplained: " + incident.cause.text + "\n";
      for (const Interruption& one : incident.affected) {
        if (one.is_disconnection()) continue;
        const Gap interval{one.start_ns, one.end_ns != 0 ? one.end_ns : account.now_ns};
        reported_[one.name].push_back(interval);
        check_cause(incident.cause, one, interval);
        check_length(one, interval);
      }
    }
    for (const auto& [vm, gaps] : run_.gaps) {
      for (const Gap& gap : gaps) {
        ++tally_.gaps;
        check_gap(vm, gap, kTolerance);
        if (gap.to == account.now_ns && account.is_all_clear) objections_ += "A false all-clear.\n";
      }
      // The guest may execute for up to one quantum without a write: at each end, and between two
      // outages. A wait below the threshold may follow a pause.
      for (const Gap& wait : run_.waits.at(vm)) {
        const Duration outages = std::ranges::count_if(reported_[vm], [&wait](const Gap& one) {
          return one.from < wait.to && wait.from < one.to;
        });
        if (wait.to - wait.from > kWaitThreshold + run_.quantum + kTolerance)
          check_gap(vm, wait,
                    std::max<Duration>(outages + 1, 2) * run_.quantum + kTolerance +
                        (run_.delays_storage ? kWaitThreshold : 0));
      }
    }
    ++tally_.runs;
    if (tally_.caused > caused_before) ++tally_.runs_with_outages;
    return objections_;
  }

 private:
  void check_gap(const std::string& vm, const Gap& gap, Duration tolerance) {
    if (gap.to - gap.from - overlap(reported_[vm], gap) > tolerance)
      object(tally_.missed, "missed", vm, gap);
  }

  void check_cause(const Cause& cause, const Interruption& one, const Gap& interval) {
    const pb::Task* job = run_.evidence.state.task(one.job);
    const bool is_blackout = one.cause == pb::Outage::LIVE_MIGRATION && job != nullptr &&
                             job->result() == 0 && interval.to - interval.from <= kLongestBlackout;
    const bool is_caused = interval.to > run_.fault_ns && !is_blackout;
    ++(is_caused ? tally_.caused : tally_.unrelated);
    if (cause.kind == Cause::Kind::kUnknown)
      return object(tally_.unnamed, "no cause", one.name, interval);
    // The fault may also have made the cluster migrate a VM.
    const bool is_evacuation =
        is_blackout && job->job().parameters().bandwidth_bytes_per_second() == 0;
    if (is_caused != (cause.kind == Cause::Kind::kFault) && !is_evacuation)
      object(tally_.wrong, "wrong cause", one.name, interval);
  }

  // A boot also reads the working set from the VM's volume.
  Duration boot_time_of(const std::string& name) const {
    const ClusterState& state = run_.evidence.state;
    const pb::Vm& vm = *state.vm(name);
    return static_cast<Duration>(state.property(ObjectKind::kVm, name, "BootTime").number()) *
               kMillisecond +
           time_to_pass(state, volume_of(vm), vm.owner(), vm.config().working_set_bytes());
  }

  // An estimate is an upper bound. A guest executes while it boots, which is part of its outage.
  void check_length(const Interruption& one, const Gap& interval) {
    if (one.is_estimate) {
      ++tally_.estimates;
      return;
    }
    const Duration boot = boot_time_of(one.name);
    const Duration excess = interval.to - interval.from -
                            std::max(overlap(run_.gaps.at(one.name), interval),
                                     overlap(run_.waits.at(one.name), interval) +
                                         (run_.delays_storage ? run_.quantum : 0));
    // The outage of a lost guest begins at its last write, which shows if the next one is not late.
    const bool is_between_writes = one.restarted && interval.to - interval.from < run_.quantum;
    if (!is_between_writes && excess > kTolerance + (one.restarted || one.end_ns == 0 ? boot : 0))
      object(tally_.overstated, "too long by " + std::to_string(excess / kMillisecond) + " ms",
             one.name, interval);
  }

  void object(int& count, const std::string& what, const std::string& vm, const Gap& interval) {
    ++count;
    objections_ += vm + " from " + std::to_string((interval.from - run_.fault_ns) / kMillisecond) +
                   " to " + std::to_string((interval.to - run_.fault_ns) / kMillisecond) +
                   " ms: " + what + "\n";
  }

  const TrialRun& run_;
  Tally& tally_;
  std::map<std::string, std::vector<Gap>> reported_;
  std::string objections_;
};

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
  const char* const text = std::getenv(name);
  return text == nullptr ? otherwise : std::stoull(text);
}

std::vector<std::uint64_t> seeds_from(std::uint64_t first, std::uint64_t runs,
                                      std::uint64_t stride) {
  std::vector<std::uint64_t> seeds(runs);
  for (std::uint64_t i = 0; i < runs; ++i) seeds[i] = first + i * stride;
  return seeds;
}

// Returns the objections, followed by the scenario and its account, or nothing.
std::string judge(const TrialRun& run, Tally& tally) {
  if (!run.error.empty()) return run.error + "\n" + run.scenario;
  const Account account = account_of(run.evidence);
  const std::string objections = Comparison(run, tally).objections_to(account);
  return objections.empty() ? "" : objections + run.scenario + account_text(to_json(account));
}

// An active fault can keep a node from reporting the latest pause of a guest. The account must then
// warn of that, and the run goes on until the nodes have reported.
bool awaits_reports(const TrialRun& run) {
  Tally alone;
  if (judge(run, alone).empty() || alone.missed == 0 ||
      alone.unnamed + alone.wrong + alone.overstated != 0) {
    return false;
  }
  const Account account = account_of(run.evidence);
  return !account.is_all_clear &&
         account_text(to_json(account)).find("latest outages may be missing") != std::string::npos;
}

void run_trial(const std::vector<std::uint64_t>& seeds) {
  Tally tally;
  for (const std::uint64_t seed : seeds) {
    TrialRun run = trial_run(seed);
    if (awaits_reports(run)) {
      ++tally.prolonged;
      run = trial_run(seed, true);
    }
    if (const std::string objections = judge(run, tally); !objections.empty())
      ADD_FAILURE() << objections;
  }
  std::cout << tally.runs << " runs, " << tally.runs_with_outages
            << " with outages from their fault\n"
            << tally.caused << " outages from the fault, " << tally.unrelated
            << " from operations; " << tally.unnamed << " without a cause, " << tally.wrong
            << " with a wrong cause\n"
            << tally.gaps << " gaps in execution, " << tally.missed << " missed, "
            << tally.prolonged << " runs prolonged; " << tally.estimates
            << " outages are upper bounds, " << tally.overstated << " others are too long\n";
  EXPECT_GT(tally.caused, 0);
}

TEST(IncidentTrial, NamesTheFaultInFifteenRuns) {
  run_trial(seeds_from(1, 15, 3));
}

// These runs have a migration of a lost guest, more outages than a VM keeps, a request at the
// moment of a crash, a cut-off witness, an unfinished stutter, nodes that stay dead after their
// fault, a slow link between the leader and a migration's target, and a pause after a job's end.
TEST(IncidentTrial, NamesTheFaultInRareSituations) {
  run_trial({259, 260, 402, 833, 515, 747, 1328, 3079, 1969});
}

// These runs end after a crash during a blackout, and while a reachable node has no lease.
TEST(IncidentTrial, BoundsOutagesThatNoNodeHasMeasured) {
  run_trial({100260, 100436, 100489});
}

TEST(IncidentTrial, AgreesWithTheJournalForEveryKindOfFaultInEveryPhase) {
  Tally tally;
  for (const fault::Kind* kind : test::kinds_without_program()) {
    for (const test::Situation& situation : test::kSituations) {
      const std::string objections = judge(crossing_run(*kind, situation), tally);
      if (!objections.empty()) ADD_FAILURE() << objections;
    }
  }
  EXPECT_GT(tally.runs_with_outages, tally.runs / 3);
}

TEST(DeepIncidentTrial, NamesTheFaultInFiveHundredRuns) {
  run_trial(seeds_from(from_environment("FAILSIM_TRIAL_SEED", 1),
                       from_environment("FAILSIM_TRIAL_RUNS", 500), 1));
}

}  // namespace
}  // namespace failsim::incident
