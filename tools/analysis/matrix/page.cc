#include "tools/analysis/matrix/page.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string_view>

#include <boost/algorithm/string/join.hpp>

namespace failsim::matrix {
namespace {

constexpr std::string_view kHead = R"(# Outcomes of a disrupted migration

This page shows what happens to a live migration when a fault or a request disrupts it. The page is generated
by `failsim matrix --markdown`, which simulates every case.

Each case migrates a VM in a three-node cluster and applies one disruption at one point of the migration.
All faults are then healed, and the cluster must settle. The [invariants](invariants.md) are checked throughout:
the VM never runs twice, nothing is stuck, no acknowledged write is lost, and neither node leaks resources.
`tools/analysis/matrix/rules.cc` lists the permitted outcomes of each case, and any other outcome fails the case.

The disruptions are applied at every [named point](faults.md#named-points) that the migration reaches.
Disruptions are also applied between the named points: during Setup, in each pre-copy round, during the
blackout, and before the guest resumes. The tables group the points into these phases:

| phase | what is happening |
|---|---|
| requested | the request is being committed to the Raft log |
| Setup | the target node prepares, and the change to the state Data Transfer is being committed |
| rounds | the pre-copy rounds run |
| converged | the source node has decided to switch over, but has not reported the decision yet |
| Move ordered | the change to the state Move is being committed, and the guest is still running |
| blackout | the guest is paused, and the source node is sending the last pages and the device state |
| held | the target node has the complete VM, but ownership has not changed |
| completing | the change of ownership is being committed |
| owned | the target node owns the VM, but the guest has not resumed |
| pages follow | in post-copy, the guest runs on the target node while its remaining pages are copied |
| resumed | the guest runs on the target node, but the job has not ended |
| finished | the job has ended, and the last memory pages are being verified |
| canceling | the migration was canceled in its first pre-copy round, and the cancellation is being committed |
| failing | the transfer broke during the blackout, and the abort is being committed |

| outcome | meaning |
|---|---|
| target | the migration completes, and the VM keeps running on the target node (MigrationState 0) |
| canceled | the migration is canceled, and the VM keeps running on the source node (MigrationState 4) |
| source | the migration fails, and the VM keeps running on the source node (MigrationState 5) |
| restart | the migration fails, and the VM loses its memory and restarts (MigrationState 5) |
| no job | the leader failed before it replicated the request, so no migration started |
| restart, request | The source node failed while it was the leader. The VM restarted, and the cluster then performed the pending migration request. |
| X, restart | the migration ended with outcome X, and the VM later restarted because its node failed |

A number after an outcome is the return code of the request that disrupted the migration, such as a cancel
request. The mark `(waits)` means that the outcome of the migration is not decided until the fault ends. Where
a table cell lists several outcomes, the result depends on the exact point within the phase. In these runs, a
node is declared Down after 750 ms of missed heartbeats, and a lease lasts 3 s. A node ends its VMs when its lease
expires. Unless its name gives a time, the loss of a node, of quorum or of a link to the leader lasts at least 6 s.

There is one table for each position of the Raft leader: on the third node ("leader apart"), on the source node, or
on the target node.

`failsim matrix --only` selects cases by name. The names of the cases use the following terms:

| words | meaning |
|---|---|
| unseen | The supervisor does not report the killed process, so the other nodes must detect it by missed heartbeats. |
| stop | The node process is frozen for the given time. |
| cut data, cut control, cut all | The link between the source and target nodes drops migration traffic, control messages, or all traffic. |
| briefly | The fault lasts 1.5 s, so no lease expires. |
| here | The fault affects the node that reaches the named point. |
| loop hangs | The node's event loop hangs for 4 s. |
| no memory | The target node has insufficient memory. |
| volume refuses, stalls, dies | The Cluster Shared Volume rejects writes (`refuses`), stops responding (`stalls`), or has its process restarted (`dies`). |
| cancel, nobody to order it | The migration is canceled while all control links are cut for 1.5 s, so no leader can commit the cancel. |
| job terminate, job kill | A client calls the job's `RequestStateChange` method with the state `Terminate` or `Kill`. |
| job suspend, start | The job is suspended and then resumed. |
)";

constexpr std::array<std::string_view, kEnds> kWords = {"no job",
                                                        "target",
                                                        "canceled",
                                                        "source",
                                                        "restart",
                                                        "target, restart",
                                                        "canceled, restart",
                                                        "source, restart",
                                                        "restart, request",
                                                        "stuck"};

// The line of the table to which a case belongs.
std::string line_of(const Case& one) {
  return one.disturbance->ask == Ask::kNothing ? std::string(name(one.disturbance->loss))
                                               : one.disturbance->name;
}

std::string outcome_of(const Judged& one) {
  std::string text(kWords[static_cast<std::size_t>(one.result.end)]);
  if (one.what.disturbance->ask != Ask::kNothing) {
    text += " " + (one.result.answer ? std::to_string(*one.result.answer) : std::string("?"));
  }
  const Loss loss = one.what.disturbance->loss;
  if ((loss == Loss::kQuorum || loss == Loss::kQuorumBriefly) && one.result.waited)
    text += " (waits)";
  return text;
}

struct Line {
  std::string name;
  std::array<std::set<std::string>, kPhases> outcomes;
  std::size_t cases = 0;
};

std::vector<Line> lines_of(Placement placement, const std::vector<Judged>& all) {
  std::vector<Line> lines;
  std::map<std::string, std::size_t> known;
  for (const Judged& one : all) {
    if (one.what.placement != placement) continue;
    const std::string name = line_of(one.what);
    const auto [at, is_new] = known.emplace(name, lines.size());
    if (is_new) lines.push_back({name, {}, 0});
    Line& line = lines[at->second];
    line.outcomes[static_cast<std::size_t>(phase_of(one.what))].insert(outcome_of(one));
    ++line.cases;
  }
  return lines;
}

std::string what_is_lost(const std::vector<Judged>& all) {
  std::map<std::string, std::string> names;
  std::vector<std::string> order;
  for (const Disturbance& disturbance : disturbances()) {
    if (disturbance.ask != Ask::kNothing) continue;
    std::string& listed = names[std::string(name(disturbance.loss))];
    if (listed.empty()) order.emplace_back(name(disturbance.loss));
    listed += (listed.empty() ? "`" : ", `") + disturbance.name + "`";
  }
  std::string text = "\n## Disruptions\n\n| effect | disruptions |\n|---|---|\n";
  for (const std::string& loss : order) text += "| " + loss + " | " + names[loss] + " |\n";
  std::set<std::string> moments;
  for (const Judged& one : all) moments.insert(matrix::name(one.what.moment));
  return text + "\n" + std::to_string(all.size()) +
         " cases: " + std::to_string(disturbances().size()) + " disruptions at " +
         std::to_string(moments.size()) + " points. Not every disruption applies at every point.\n";
}

}  // namespace

std::string section(Placement placement, const std::vector<Judged>& all) {
  const std::vector<Line> lines = lines_of(placement, all);
  std::size_t cases = 0;
  for (const Line& line : lines) cases += line.cases;
  std::string text =
      "\n## " + std::string(name(placement)) + "\n\n" + std::to_string(cases) + " cases.\n\n| |";
  std::string rule = "|---|";
  for (std::size_t phase = 0; phase < kPhases; ++phase) {
    text += " " + std::string(name(static_cast<Phase>(phase))) + " |";
    rule += "---|";
  }
  text += " cases |\n" + rule + "---|\n";
  for (const Line& line : lines) {
    text += "| " + line.name + " |";
    for (const std::set<std::string>& outcomes : line.outcomes) {
      text += outcomes.empty() ? " |" : " `" + boost::join(outcomes, "` or `") + "` |";
    }
    text += " " + std::to_string(line.cases) + " |\n";
  }
  return text;
}

std::string page(const std::vector<Judged>& all) {
  std::string text = std::string(kHead) + what_is_lost(all);
  for (std::size_t placement = 0; placement < kPlacements; ++placement) {
    text += section(static_cast<Placement>(placement), all);
  }
  return text;
}

}  // namespace failsim::matrix
