#include "tools/scenario/processes/process_judge.h"

#include "cluster/base/units.h"
#include "storage/volume.h"
#include "storage/volume_files.h"
#include "tools/backend/processes/recording/node_logs.h"
#include "tools/backend/processes/recording/retelling.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

void judge_recorded(const RecordedCluster& cluster, const ProcessStory& story, history::Sink* sink,
                    scenario::Outcome& outcome) {
  Retelling retelling(cluster, story.facts, sink);
  retelling.tell_until(story.ended_at);
  const bool is_known = cluster.known_until >= story.ended_at;
  if (story.is_whole && is_known) retelling.tell_rest();
  outcome.add_findings(retelling.checker(), story.lead_up, story.ready_at - cluster.began_at);
  if (is_known) return;
  const Time known = cluster.known_until - cluster.began_at;
  outcome.add("facts", "The history is known only up to " +
                           show_duration_ms(static_cast<std::uint64_t>(known / kMillisecond)) +
                           ": " + cluster.known_until_why);
}

// Without recordings: what was asked and did not come is known still.
void judge_seen(const ProcessStory& story, scenario::Outcome& outcome) {
  for (const SeenFact& seen : story.facts) {
    const auto* expectation = std::get_if<history::Expectation>(&seen.fact);
    if (expectation == nullptr || expectation->held) continue;
    outcome.add(expectation->rule, expectation->text);
  }
}

// S11, S12: what the journals on the shared volume hold in the end, whoever was watched writing
// them.
void check_journals(const ClusterDirectory& directory, scenario::Outcome& outcome) {
  const auto journals = VolumeFiles::read_journals(directory.volume().string());
  if (!journals.ok()) {
    outcome.add("S11", "The journals cannot be read: " + journals.error().message);
    return;
  }
  for (const auto& [vm, records] : journals.value()) {
    ++outcome.evaluations["S11"];
    if (const auto wrong = check_journal(records)) {
      outcome.add("S11", "The journal of " + vm + " is damaged: " + *wrong);
    }
  }
}

// S23: the logs show no process that ended by itself.
void check_logs(const ClusterDirectory& directory, const ClusterDescription& description,
                scenario::Outcome& outcome) {
  outcome.evaluations["S23"] += description.nodes;
  for (const history::Complaint& found : complaints_in_logs(directory, description)) {
    outcome.add("S23", node_name(found.node) + ": " + found.text);
  }
}

}  // namespace

scenario::Outcome judge_process_run(const ClusterDirectory& directory, const ProcessStory& story,
                                    history::Sink* sink) {
  scenario::Outcome outcome;
  outcome.coverage = story.coverage;
  outcome.duration = story.duration;
  try {
    judge_recorded(read_recorded_cluster(directory), story, sink, outcome);
  } catch (const Failure& failure) {
    judge_seen(story, outcome);
    outcome.add("facts", "The recordings cannot be checked: " + failure.error.message);
  }
  if (const auto description = directory.description()) {
    check_journals(directory, outcome);
    check_logs(directory, *description, outcome);
  }
  return outcome;
}

}  // namespace failsim::cli
