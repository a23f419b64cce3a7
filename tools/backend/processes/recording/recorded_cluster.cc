#include "tools/backend/processes/recording/recorded_cluster.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <limits>
#include <map>
#include <optional>

#include <string.h>

#include "cluster/apply/apply.h"
#include "cluster/base/incarnation.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr std::array kSignalsOfBugs = {SIGABRT, SIGSEGV, SIGBUS, SIGILL, SIGFPE};

handover::Process process_of(const Recording& recording) {
  return {recording.config().self, recording.config().incarnation};
}

bool is_end_of(const pb::Observation::ProcessEnded& ended, const handover::Process& process) {
  return ended.node() == process.node &&
         ended.instance() == static_cast<std::uint32_t>(process.incarnation);
}

Time last_step_of(const Recording& recording) {
  if (recording.steps() == 0) return recording.started_at();
  const Recording::Step last = recording.step(recording.steps());
  return last.now - last.clock_ahead;
}

std::vector<Recording> read_recordings(const ClusterDirectory& directory) {
  std::vector<Recording> recordings;
  // The numbers in the names give the order of a node's processes. Their incarnations do not, if
  // the node has started from an older copy of its database.
  std::vector<fs::path> paths = files_below(directory.path(), kRecordingExtension);
  std::ranges::stable_sort(paths, {}, [](const fs::path& path) { return path.native().size(); });
  for (const fs::path& path : paths) {
    // Killed between making the file and writing to it: it took no step.
    if (fs::file_size(path) == 0) continue;
    recordings.push_back(must(Recording::read(path.string())));
  }
  std::ranges::stable_sort(recordings, {}, [](const Recording& one) { return one.config().self; });
  return recordings;
}

std::vector<Observed> read_observed(const ClusterDirectory& directory) {
  std::vector<Observed> observed;
  for (const fs::path& path : files_below(directory.path(), kObservationsExtension)) {
    handover::Process by;
    const auto error = read_observations(path.string(), [&](const pb::Observation& observation) {
      if (observation.has_began()) {
        by = {observation.began().node(), observation.began().incarnation()};
      }
      const Time since = observation.fault_ended().since_ns();
      const Time at = since != 0 ? since : observation.at_ns();
      observed.push_back({at, by, observation});
    });
    if (error) fail(*error);
  }
  std::ranges::stable_sort(observed, {}, &Observed::at);
  return observed;
}

// Processes of a node that were reaped and left no recording: they ended before their first step.
std::size_t ends_without_recording(const RecordedCluster& cluster, NodeId node) {
  return static_cast<std::size_t>(
      std::count_if(cluster.observed.begin(), cluster.observed.end(), [&](const Observed& seen) {
        if (seen.what.kind() != pb::Observation::kProcessEnded) return false;
        const pb::Observation what = seen.what.open();
        if (what.process_ended().node() != node) return false;
        return std::none_of(cluster.recordings.begin(), cluster.recordings.end(),
                            [&](const Recording& recording) {
                              return is_end_of(what.process_ended(), process_of(recording));
                            });
      }));
}

// What happened before the first step that is known could have been anything.
void require_whole(const RecordedCluster& cluster) {
  for (NodeId node = 1; node <= cluster.description.nodes; ++node) {
    std::uint64_t recorded = 0;
    std::uint64_t newest = 0;
    std::uint32_t generation = 0;
    Time ended = std::numeric_limits<Time>::min();
    for (const Recording& recording : cluster.recordings) {
      if (recording.config().self != node) continue;
      // A node that takes over an ID counts its starts from 1 again.
      const Incarnation process = recording.config().incarnation;
      if (std::exchange(generation, generation_of(process)) != generation_of(process)) recorded = 0;
      ++recorded;
      newest = start_of(process);
      if (recording.started_at() < ended) {
        fail(Code::kInvalidState,
             "The machine was rebooted while " + node_name(node) +
                 " was recorded, which reset its clock, so the recordings cannot be ordered.",
             "Check a cluster that was created after the reboot.");
      }
      ended = last_step_of(recording);
    }
    if (newest <= recorded + ends_without_recording(cluster, node)) continue;
    fail(Code::kInvalidState,
         "Only " + std::to_string(recorded) + " of " + std::to_string(newest) + " starts of " +
             node_name(node) +
             " were recorded, so the history is incomplete and cannot be checked.",
         "Record a cluster from its creation: run 'failsim up --record' in a new directory.");
  }
}

// Only in an imported cluster does the first process of a node find rows in its database.
std::optional<ClusterState> imported_state(const Recording& first) {
  const bool is_first_start = overall_start_of(first.config().incarnation) == 1;
  if (!is_first_start || first.recovered().rows.empty()) return std::nullopt;
  ClusterState state = ClusterState::from_rows(first.recovered().rows);
  if (state.cluster().first_event() == 1) return state;
  fail(Code::kInvalidState,
       "The import caused more than " + std::to_string(kEventsKept) +
           " events, so the history is incomplete and cannot be checked.",
       "Import fewer VMs.");
}

void know_until(RecordedCluster& cluster, Time at, const std::string& why) {
  if (at >= cluster.known_until) return;
  cluster.known_until = at;
  cluster.known_until_why = why;
}

// A recording that stopped, and one of a process that goes on, know nothing of what follows.
void find_end_of_knowledge(RecordedCluster& cluster) {
  cluster.known_until = std::numeric_limits<Time>::max();
  for (std::size_t i = 0; i < cluster.recordings.size(); ++i) {
    const Recording& recording = cluster.recordings[i];
    const handover::Process process = process_of(recording);
    const std::string name = node_name(process.node);
    if (!recording.end().empty()) {
      know_until(cluster, last_step_of(recording),
                 "The recording of " + name + " was stopped: " + recording.end() + ".");
    }
    const bool is_newest = i + 1 == cluster.recordings.size() ||
                           cluster.recordings[i + 1].config().self != process.node;
    const handover::Process boot{process.node, boot_of(recording)};
    const bool has_ended =
        std::any_of(cluster.observed.begin(), cluster.observed.end(), [&](const Observed& seen) {
          if (seen.what.kind() != pb::Observation::kProcessEnded) return false;
          const pb::Observation what = seen.what.open();
          return is_end_of(what.process_ended(), process) || is_end_of(what.process_ended(), boot);
        });
    const bool has_service_stopped = std::ranges::any_of(cluster.observed, [&](const Observed& seen) {
      return seen.what.kind() == pb::Observation::kServiceStopped && seen.by == boot &&
             seen.at >= recording.started_at();
    });
    if (is_newest && !has_ended && !has_service_stopped) {
      know_until(cluster, last_step_of(recording), "The process of " + name + " is still running.");
    }
  }
  for (const Observed& seen : cluster.observed) {
    if (seen.what.kind() != pb::Observation::kEnded) continue;
    know_until(
        cluster, seen.at,
        "The observations of " +
            (seen.by.node == kNoNode ? "the volume or the supervisor" : node_name(seen.by.node)) +
            " were stopped: " + seen.what.open().ended().reason() + ".");
  }
}

}  // namespace

Incarnation boot_of(const Recording& recording) {
  const MemberConfig config = recording.config();
  return config.boot_incarnation != 0 ? config.boot_incarnation : config.incarnation;
}

std::string RecordedCluster::crash_of(const handover::Process& process) const {
  for (const Observed& seen : observed) {
    if (seen.what.kind() != pb::Observation::kProcessEnded) continue;
    const pb::Observation what = seen.what.open();
    if (!is_end_of(what.process_ended(), process)) continue;
    const int signal = static_cast<int>(what.process_ended().signal());
    return std::ranges::count(kSignalsOfBugs, signal) != 0 ? ::strsignal(signal) : "";
  }
  return "";
}

RecordedCluster read_recorded_cluster(const ClusterDirectory& directory) {
  RecordedCluster cluster;
  const std::optional<ClusterDescription> description = directory.description();
  if (!description) {
    fail(Code::kNotFound, "There is no cluster in " + directory.path().string() + ".",
         "Name the directory of a cluster that was started with: failsim up --record");
  }
  cluster.description = *description;
  cluster.recordings = read_recordings(directory);
  cluster.observed = read_observed(directory);
  if (cluster.recordings.empty()) {
    fail(Code::kNotFound, "The cluster in " + directory.path().string() + " was not recorded.",
         "To record a cluster, start it with: failsim up --record");
  }
  require_whole(cluster);
  cluster.imported = imported_state(cluster.recordings.front());
  cluster.began_at =
      std::ranges::min_element(cluster.recordings, {}, &Recording::started_at)->started_at();
  if (!cluster.observed.empty()) {
    cluster.began_at = std::min(cluster.began_at, cluster.observed.front().at);
  }
  find_end_of_knowledge(cluster);
  return cluster;
}

}  // namespace failsim::cli
