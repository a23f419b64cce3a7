#include "cluster/member/forced_quorum.h"

#include <algorithm>

#include "cluster/apply/apply.h"
#include "cluster/member/log_config.h"
#include "cluster/raft/log.h"

namespace failsim {

pb::RaftConfiguration last_configuration(const pb::Bootstrap& bootstrap,
                                         const Recovered& recovered) {
  for (auto entry = recovered.entries.rbegin(); entry != recovered.entries.rend(); ++entry) {
    if ((*entry)->has_configuration()) return (*entry)->configuration();
  }
  return recovered.log_start.has_configuration() ? recovered.log_start.configuration()
                                                 : first_configuration(bootstrap);
}

std::optional<Error> force_refused(const MemberConfig& config, const Recovered& recovered) {
  const raft::Log log(recovered.log_start, recovered.entries);
  const raft::Voters members(last_configuration(config.bootstrap, recovered));
  const bool has_database = log.last_index() > 0 && members.contains(config.self, config.store_id);
  if (has_database && !is_witness(config.self)) return std::nullopt;
  return Error{Code::kInvalidState,
               "The quorum cannot be forced on " + node_name(config.self) +
                   ": its copy of the cluster database has never joined the cluster.",
               "Force it on the node that ran last."};
}

Error volume_not_raised(NodeId node) {
  return {Code::kWriteFault,
          "The quorum is not forced on " + node_name(node) +
              ": the shared volume did not accept the new recovery epoch, so other nodes could "
              "still write to its VMs.",
          "Make the volume reachable, and force quorum again."};
}

std::uint64_t next_recovery_epoch(const MemberConfig& config, const Recovered& recovered,
                                  std::uint64_t of_volume) {
  return 1 + std::max({of_volume, config.bootstrap.recovery_epoch(),
                       forced_epoch_of(recovered.hard_state.term())});
}

DurableBatch take_backup(Recovered& recovered, const Recovered& backup) {
  DurableBatch batch;
  batch.truncate_from = 1;
  batch.replace_rows = true;
  batch.append = recovered.entries = backup.entries;
  batch.log_start = recovered.log_start = backup.log_start;
  batch.rows = recovered.rows = backup.rows;
  batch.applied = recovered.applied = backup.applied;
  recovered.hard_state.set_term(std::max(recovered.hard_state.term(), backup.hard_state.term()));
  return batch;
}

DurableBatch force_quorum(const MemberConfig& config, Recovered& recovered,
                          std::uint64_t recovery_epoch, std::int64_t wall_time_ns,
                          DurableBatch first) {
  raft::Log log(recovered.log_start, recovered.entries);
  pb::RaftConfiguration alone = last_configuration(config.bootstrap, recovered);
  for (pb::Voter& member : *alone.mutable_voters()) {
    member.set_learns(member.node() != config.self);
    if (is_witness(member.node())) member.set_store_id(raft::Voters::kAnyStore);
  }
  pb::Command command;
  command.set_wall_time_ns(wall_time_ns);
  command.set_proposer(config.self);
  command.mutable_force_quorum()->set_recovery_epoch(recovery_epoch);

  const Term term = first_term_of(recovery_epoch);
  recovered.hard_state.set_term(term);
  recovered.hard_state.set_voted_for(config.self);
  recovered.entries.push_back(log.append(term, command.SerializeAsString(), &alone));
  DurableBatch batch = std::move(first);
  batch.hard_state = recovered.hard_state;
  batch.append.push_back(recovered.entries.back());
  batch.synced = ++recovered.synced;
  return batch;
}

}  // namespace failsim
