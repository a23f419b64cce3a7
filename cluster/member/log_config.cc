#include "cluster/member/log_config.h"

#include <algorithm>

namespace failsim {
namespace {

// From here on it is the messages that an entry costs, and no longer its sync.
constexpr std::size_t kNodesThatSaveMessages = 16;

}  // namespace

pb::RaftConfiguration first_configuration(const pb::Bootstrap& bootstrap) {
  pb::RaftConfiguration configuration;
  for (const auto& node : bootstrap.nodes()) {
    pb::Voter& voter = *configuration.add_voters();
    voter.set_node(node.id());
    voter.set_store_id(node.store_id());
  }
  return configuration;
}

raft::Config log_config(const MemberConfig& config, const Replica& replica) {
  const ClusterState& state = replica.state();
  raft::Config log;
  log.self = config.self;
  log.store_id = config.store_id;
  log.voters = first_configuration(config.bootstrap);
  const bool is_trusted = config.store_id == 0 || config.mistakes.has(Mistake::kVoteWithBlankStore);
  for (const pb::Voter& voter : log.voters.voters()) {
    if (is_trusted && voter.node() == config.self) log.store_id = voter.store_id();
  }
  log.prevents_quorum = config.prevents_quorum;
  log.election_timeout = Duration{state.cluster_dword("LogElectionTimeout")} * kMillisecond;
  log.heartbeat_interval = log.election_timeout / 5;
  // Candidates come no closer after each other than among 64 nodes: they would split the vote.
  log.election_spread = std::max(1u, place_of(state.last_node()) / kLastNode);
  log.random_seed = config.random_seed;
  log.mistakes = config.mistakes;
  log.saves_messages = state.nodes().size() >= kNodesThatSaveMessages;
  log.copy_of = [&entries = replica.entries()](const pb::LogEntry& entry) {
    return entries.keep(entry).entry;
  };
  return log;
}

}  // namespace failsim
