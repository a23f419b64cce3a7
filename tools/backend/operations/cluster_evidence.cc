#include "tools/backend/operations/cluster_evidence.h"

#include <algorithm>
#include <future>

#include "node/incident/evidence_json.h"
#include "node/journal/action_journal.h"
#include "node/runtime/local_events.h"
#include "tools/backend/client/client.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/node_process.h"
#include "tools/backend/operations/store_content.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::seconds kHealthLimit{1};
constexpr std::chrono::seconds kEvidenceLimit{5};

// Returns when a node or the journal was last written to.
std::int64_t last_sign_of_life(const ClusterDirectory& directory,
                               const incident::ActionLog& actions) {
  std::int64_t last = actions.last_note_ns();
  for (const NodeId node : directory.nodes()) {
    std::error_code gone;
    for (const auto& entry : fs::recursive_directory_iterator(directory.node(node), gone)) {
      const auto written = std::chrono::file_clock::to_sys(entry.last_write_time(gone));
      if (!gone)
        last = std::max(last, std::chrono::nanoseconds(written.time_since_epoch()).count());
    }
  }
  return last;
}

struct AnsweringNode {
  NodeId id = kNoNode;
  bool has_quorum = false;
};

// Those with quorum come first.
std::vector<AnsweringNode> answering_nodes(Client& client) {
  std::map<NodeId, std::future<HttpAnswer>> asked;
  for (const NodeId node : client.directory().nodes()) {
    if (!is_responsive(client.directory(), node)) continue;
    asked[node] = std::async(std::launch::async, [&client, node] {
      return client.ask(node, "/v1/status", kHealthLimit);
    });
  }
  std::vector<AnsweringNode> nodes;
  for (auto& [node, future] : asked) {
    const HttpAnswer answer = future.get();
    const auto status = answer.status == 200 ? parse_object(answer.body) : std::nullopt;
    if (status) nodes.push_back({node, status->at("quorum").as_bool()});
  }
  std::ranges::stable_partition(nodes, &AnsweringNode::has_quorum);
  return nodes;
}

// Returns nothing if the node has just died, or runs another release.
std::optional<incident::Evidence> evidence_at(Client& client, NodeId node) {
  Result<incident::Evidence> evidence =
      incident::decode_evidence(client.ask(node, "/v1/incidents/evidence", kEvidenceLimit).body);
  return evidence ? std::optional(evidence.take()) : std::nullopt;
}

void keep_newer_state(incident::Evidence& evidence, ClusterState other) {
  const auto progress = [](const ClusterState& state) {
    return std::pair(state.cluster().recovery_epoch(), state.cluster().last_event());
  };
  if (progress(other) > progress(evidence.state)) evidence.state = std::move(other);
}

void note_unread(incident::Evidence& evidence, const ClusterDirectory& directory, NodeId node) {
  evidence.may_be_stale = true;
  evidence.gaps.push_back("The cluster database of " + directory.names().node(node) +
                          " cannot be read.");
}

incident::Evidence evidence_on_disks(const ClusterDirectory& directory) {
  std::vector<NodeId> unread;
  incident::Evidence evidence{newest_state(directory, &unread)};
  for (const NodeId node : unread) note_unread(evidence, directory, node);
  return evidence;
}

// Only applied entries count, because a leader without quorum may never commit its last ones.
void add_other_copies(incident::Evidence& evidence, const ClusterDirectory& directory,
                      NodeId asked) {
  evidence.may_be_stale = false;
  for (const NodeId node : directory.nodes()) {
    if (node == asked) continue;
    try {
      keep_newer_state(evidence,
                       ClusterState::from_rows(store_content(directory, node).recovered().rows));
    } catch (const Failure&) {
      note_unread(evidence, directory, node);
    }
  }
}

incident::Evidence evidence_of_nodes(const ClusterDirectory& directory,
                                     const ClusterDescription& description) {
  Client client(directory, description, kEvidenceLimit);
  const std::vector<AnsweringNode> nodes = answering_nodes(client);
  for (const AnsweringNode& node : nodes) {
    std::optional<incident::Evidence> evidence = evidence_at(client, node.id);
    if (!evidence) continue;
    if (evidence->may_be_stale) add_other_copies(*evidence, directory, node.id);
    return *std::move(evidence);
  }
  incident::Evidence evidence = evidence_on_disks(directory);
  if (nodes.empty() || !nodes.front().has_quorum)
    evidence.condition = incident::Condition::kNoQuorum;
  evidence.now_ns = client.clock().wall_time().count();
  return evidence;
}

incident::Evidence evidence_of_simulation(const ClusterDirectory& directory) {
  const json::object answer = command_supervisor(directory, {{"command", "evidence"}});
  return must(incident::decode_evidence(std::string(answer.at(kRawContent).as_string())));
}

void add_processes(incident::Evidence& evidence, const ClusterDirectory& directory) {
  evidence.dead_nodes.clear();
  for (const NodeId node : directory.nodes()) {
    if (!runs_service(directory, node)) {
      evidence.dead_nodes.push_back(node);
    } else if (!is_responsive(directory, node)) {
      evidence.may_be_stale = true;
      evidence.gaps.push_back(directory.names().node(node) + " is frozen, and cannot be asked.");
    }
  }
}

void add_end(incident::Evidence& evidence, const ClusterDirectory& directory, bool is_virtual) {
  incident::ActionLog actions = node::ActionJournal(directory.path()).read();
  evidence.condition = incident::Condition::kStopped;
  evidence.view.reset();
  evidence.dead_nodes.clear();
  evidence.now_ns =
      std::max({evidence.now_ns, actions.last_note_ns(), evidence.state.cluster().wall_ns()});
  if (actions.cluster_stop() != nullptr) return;
  if (!is_virtual)
    evidence.now_ns = std::max(evidence.now_ns, last_sign_of_life(directory, actions));
  if (actions.last_note_ns() == 0) return;
  actions.add(
      {.action = {.kind = incident::Action::Kind::kClusterLost, .start_ns = evidence.now_ns}});
  actions.add_to(evidence);
  if (is_virtual)
    evidence.gaps.emplace_back("The supervisor was killed, so the last events may be missing.");
}

}  // namespace

std::int64_t system_time_ns() {
  return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

incident::Evidence read_evidence_file(const fs::path& file) {
  Result<incident::Evidence> evidence = incident::decode_evidence(read_file(file).value_or(""));
  if (evidence) return evidence.take();
  fail(evidence.error().code, file.string() + ": " + evidence.error().message,
       evidence.error().next);
}

incident::Evidence cluster_evidence(const ClusterDirectory& directory) {
  const std::optional<ClusterDescription> description = directory.description();
  if (!description)
    fail(Code::kNotFound, "There is no cluster in " + directory.path().string() + ".",
         "List running clusters: failsim ps");
  const bool is_running = directory.supervised().has_value();
  const fs::path saved = directory.path() / incident::kEvidenceFile;
  incident::Evidence evidence;
  if (description->is_virtual && is_running) {
    evidence = evidence_of_simulation(directory);
  } else if (description->is_virtual && fs::exists(saved)) {
    evidence = read_evidence_file(saved);
  } else {
    evidence =
        is_running ? evidence_of_nodes(directory, *description) : evidence_on_disks(directory);
  }
  node::ActionJournal(directory.path()).add_to(evidence);
  for (const NodeId node : directory.nodes())
    evidence.local_events[node] = node::read_local_events(directory.node(node));
  is_running ? add_processes(evidence, directory)
             : add_end(evidence, directory, description->is_virtual);
  // A node reads the same journal, and reports the same gaps.
  std::ranges::sort(evidence.gaps);
  evidence.gaps.erase(std::ranges::unique(evidence.gaps).begin(), evidence.gaps.end());
  return evidence;
}

std::optional<incident::ActionNote> unnoted_end(const ClusterDirectory& directory) {
  const incident::ActionLog actions = node::ActionJournal(directory.path()).read();
  if (actions.last_note_ns() == 0 || actions.cluster_stop() != nullptr) return std::nullopt;
  return incident::ActionNote{.action = {.kind = incident::Action::Kind::kClusterLost,
                                         .start_ns = last_sign_of_life(directory, actions)}};
}

}  // namespace failsim::cli
