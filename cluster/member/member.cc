#include "cluster/member.h"

#include "cluster/member/service.h"

namespace failsim {

Member::Member(const MemberConfig& config, const Recovered& recovered, Time now)
    : service_(std::make_unique<Service>(config, recovered, now)) {}

Member::~Member() = default;

void Member::step(Time now, const Event& event, Effects& out) {
  service_->step(now, event, out);
}
Time Member::next_deadline() const {
  return service_->next_deadline();
}
const ClusterState& Member::state() const {
  return service_->state();
}
const raft::Raft& Member::log() const {
  return service_->log();
}
CommandPtr Member::command_of(const pb::LogEntry& entry) const {
  return service_->replica().entries().keep(entry).command;
}
NodeId Member::self() const {
  return service_->config().self;
}
Incarnation Member::incarnation() const {
  return service_->config().incarnation;
}
NodeId Member::leader() const {
  return service_->log().leader();
}
bool Member::has_quorum(Time now) const {
  return !is_failed() && service_->has_quorum(now);
}

bool Member::listens_to(const pb::PeerMessage& message) const {
  return service_->listens_to(message);
}

bool Member::hears(NodeId node, Time now) const {
  return service_->detector().hears(node, now);
}

QuorumView Member::quorum(Time now) const {
  return service_->quorum(now);
}

std::uint64_t Member::recovery_epoch() const {
  return service_->peers().recovery_epoch();
}

Time Member::lease_until() const {
  return service_->lease().until();
}
bool Member::holds_role_lease(Time now) const {
  return service_->holds_role_lease(now);
}
Duration Member::measured_downtime(const std::string& vm, Time now) const {
  const pb::Vm* row = state().vm(vm);
  if (row == nullptr) return 0;
  const std::int64_t origin = service_->config().wall_time_origin_ns;
  return service_->pauses().downtime(state(), *row, origin + state().cluster().passed_ns() + now);
}
bool Member::is_failed() const {
  return service_->failed();
}
bool Member::plans_like_successor(Time now) const {
  return is_failed() || service_->leadership().plans_like_successor(now);
}
Ending Member::ending() const {
  return service_->ending();
}

}  // namespace failsim
