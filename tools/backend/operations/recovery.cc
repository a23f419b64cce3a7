#include "tools/backend/operations/recovery.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>

#include "cluster/diagnosis/reasons.h"
#include "cluster/fault/kind.h"
#include "node/journal/action_journal.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli {
namespace {

// These follow from the members or the capacity, which a reset keeps.
bool can_outlast_reset(const diagnosis::Reason& reason) {
  using enum diagnosis::ReasonId;
  constexpr std::array kLasting = {kSingleCopy, kVolumeFull, kVolumeLowOnSpace, kVolumeDegraded};
  return std::ranges::count(kLasting, reason.id) != 0;
}

// Returns nothing if the cluster has had no network fault.
std::optional<std::chrono::nanoseconds> last_network_heal(const ClusterDirectory& directory) {
  incident::Evidence evidence;
  node::ActionJournal(directory.path()).add_to(evidence);
  std::optional<std::chrono::nanoseconds> last;
  for (const incident::Action& action : evidence.actions) {
    const fault::Kind* kind = fault::find_kind(action.line.substr(0, action.line.find(' ')));
    if (action.kind != incident::Action::Kind::kFault || kind == nullptr ||
        kind->group != "network")
      continue;
    last = std::max(last, std::optional(std::chrono::nanoseconds(action.end_ns)));
  }
  return last;
}

// One heartbeat crosses the healed link, and the next one reports that to the leader. Until then,
// the leader can still declare the interface Failed. Half an interval is added for its commit.
std::chrono::milliseconds time_to_notice_heal(Client& client) {
  std::uint64_t interval = cluster_setting(client, "SameSubnetDelay");
  if (cluster_setting(client, "SiteCount") > 1)
    interval = std::max(interval, cluster_setting(client, "CrossSiteDelay"));
  return std::chrono::milliseconds(interval * 5 / 2);
}

json::array problems_seen_by(Client& client, NodeId node) {
  const HttpAnswer answer = client.ask(node, "/v1/problems", std::chrono::seconds(2));
  const std::optional<json::value> problems = parse_json(answer.body);
  if (answer.status == 200 && problems && problems->is_array()) return problems->get_array();
  fail(Code::kNodeNotAvailable, client.directory().names().node(node) + " does not answer.", "");
}

}  // namespace

std::string what_has_not_recovered(Client& client) {
  if (std::string found = network_not_recovered(client); !found.empty()) return found;
  for (const NodeId node : client.directory().nodes()) {
    for (const json::value& problem : problems_seen_by(client, node)) {
      const diagnosis::Reason* reason = diagnosis::find_reason(plain(problem.at("reason")));
      if (reason == nullptr || !can_outlast_reset(*reason)) return plain(problem.at("summary"));
    }
  }
  return "";
}

std::string network_not_recovered(Client& client) {
  const auto healed = last_network_heal(client.directory());
  if (!healed || cluster_setting(client, "NetworkCount") == 1) return "";
  if (std::chrono::abs(client.clock().wall_time() - *healed) < time_to_notice_heal(client))
    return "The heartbeats have not confirmed the healed links yet.";
  const json::value problems = client.get("/v1/problems");
  for (const json::value& problem : problems.as_array()) {
    if (problem.at("kind") == "interface") return plain(problem.at("summary"));
  }
  return "";
}

}  // namespace failsim::cli
