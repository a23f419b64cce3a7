#include "cluster/member/local_work.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <tuple>
#include <utility>

#include "cluster/migration/bandwidth.h"
#include "cluster/migration/migration_state.h"
#include "cluster/state/job_row.h"
#include "cluster/state/migration_costs.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"

namespace failsim {
namespace {

bool same(const GuestOrder& a, const GuestOrder& b) {
  return a.epoch == b.epoch && a.boot_id == b.boot_id && a.want == b.want && a.origin == b.origin &&
         a.image_job == b.image_job && a.image_attempt == b.image_attempt &&
         a.is_unleased == b.is_unleased && a.lease_change == b.lease_change &&
         a.lacks_storage == b.lacks_storage && a.held_for == b.held_for;
}

// The fields of an order that share_bandwidth() sets.
using Share = std::tuple<std::uint64_t, std::uint64_t, std::uint32_t>;

Share share_of(const TransferOrder& order) {
  return {order.parameters.bandwidth_bytes_per_second(), order.link_bytes_per_second,
          order.link_sharers};
}

void set_share(TransferOrder& order, const Share& share) {
  order.parameters.set_bandwidth_bytes_per_second(std::get<0>(share));
  order.link_bytes_per_second = std::get<1>(share);
  order.link_sharers = std::get<2>(share);
}

// What a host says of a failure begins and ends as it likes ("the link broke"); people read it
// between other sentences. The name of a node keeps its small letter.
std::string sentence(std::string text) {
  if (text.empty()) return text;
  const std::string_view first_word = std::string_view(text).substr(0, text.find(' '));
  const bool is_name = first_word.find_first_of("0123456789") != std::string_view::npos;
  char& first = text.front();
  if (!is_name && first >= 'a' && first <= 'z') first = static_cast<char>(first - 'a' + 'A');
  const char last = text.back();
  if (last != '.' && last != '!' && last != '?') text += '.';
  return text;
}

void add(const TransferReport& said, std::int64_t resumed_at, const ClusterState& state,
         pb::PeerMessage::Report& out) {
  pb::PeerMessage::Report::Transfer& transfer = *out.add_transfers();
  transfer.set_vm(vm_name_of_guest(state, said.vm));
  transfer.set_job(said.job);
  transfer.set_attempt(said.attempt);
  transfer.set_status(said.status);
  transfer.set_task_result(said.task_result);
  transfer.set_error(sentence(said.error));
  *transfer.mutable_statistics() = said.statistics;
  transfer.mutable_rounds()->Add(said.rounds.begin(), said.rounds.end());
  transfer.set_post_copy(said.post_copy);
  transfer.set_percent(said.percent);
  transfer.set_failed_for(said.failed_for);
  transfer.set_resumed_ns(resumed_at);
}

bool has_failed(const GuestReport& said) {
  return said.condition == pb::CONDITION_FAILED || said.condition == pb::CONDITION_IMAGE_LOST;
}

// A target keeps its transfer after Complete until its image has become the guest and is verified.
bool image_in_use(const pb::Vm& vm, const pb::Task& task) {
  return vm.origin() == pb::ORIGIN_IMAGE && vm.want() != pb::GUEST_ABSENT &&
         task.job().statistics().digest() == pb::MigrationStatistics::DIGEST_UNKNOWN;
}

}  // namespace

LocalWork::LocalWork(NodeId self, Incarnation incarnation, Mistakes mistakes)
    : self_(self), incarnation_(incarnation), mistakes_(mistakes) {}

bool LocalWork::owns(const pb::Vm& vm) const {
  if (mistakes_.has(Mistake::kInheritOwnership)) return vm.owner() == self_;
  if (mistakes_.has(Mistake::kCompleteWithoutIncarnation) && vm.origin() == pb::ORIGIN_IMAGE) {
    return vm.owner() == self_;
  }
  return vm.owner() == self_ && vm.owner_incarnation() == incarnation_;
}

bool LocalWork::has_orders_for(const std::set<std::string>& vms) const {
  return !transfers_.empty() ||  // they share the bandwidth
         std::ranges::any_of(vms, [this](const std::string& vm) { return guests_.contains(vm); });
}

void LocalWork::reconcile(const ClusterState& state, const std::string& vm,
                          const LeaseHolder& lease, Time now, Effects& out) {
  order_transfers(state, vm, lease, now, out);
  share_bandwidth(state, out);
  order_guest(state, vm, out);
}

// Gives each source its share of the links at both ends, within its own limit.
void LocalWork::share_bandwidth(const ClusterState& state, Effects& out) {
  const auto sends = [](const auto& transfer) {
    return transfer.first.second == TransferRole::kSource && !transfer.second.is_suspended;
  };
  if (std::ranges::none_of(transfers_, sends)) return;
  const LinkLimits limits = link_limits(state, *state.node(self_));
  const LinkLoad load = link_load(state);
  for (auto& transfer : transfers_) {
    const pb::Task* task = state.task(transfer.first.first);
    if (!sends(transfer) || task == nullptr) continue;
    TransferOrder& last = transfer.second;
    const Share share{smaller_bandwidth(task->job().parameters().bandwidth_bytes_per_second(),
                                        load.share(limits, self_, last.peer)),
                      limits.link, load.sharers(self_, last.peer)};
    if (share == share_of(last)) continue;
    set_share(last, share);
    out.transfers.push_back(last);
  }
}

void LocalWork::lease_changed(const ClusterState& state, const LeaseHolder& lease, Time now,
                              Effects& out) {
  follow_leases(state, lease, now, out);
  const std::set<std::string> waiting = waiting_for_lease_;
  for (const std::string& vm : waiting) reconcile(state, vm, lease, now, out);
}

void LocalWork::follow_leases(const ClusterState& state, const LeaseHolder& lease, Time now,
                              Effects& out) {
  const bool had_vm_lease =
      !std::exchange(has_vm_lease_expired_, lease.has_expired(LeaseKind::kVms, now));
  if (had_vm_lease && has_vm_lease_expired_) terminate_guests(state, out);
  const bool has_expired = lease.has_expired(LeaseKind::kRoles, now);
  if (std::exchange(has_role_lease_expired_, has_expired) != has_expired) {
    order_storage_access(state, out);
  }
}

Time LocalWork::next_deadline(const LeaseHolder& lease, Time latest) const {
  const auto consider = [&](LeaseKind kind) {
    if (const Time end = lease.until(kind); end != 0) latest = std::min(latest, end);
  };
  if (!has_role_lease_expired_) consider(LeaseKind::kRoles);
  if (!has_vm_lease_expired_) consider(LeaseKind::kVms);
  return latest;
}

void LocalWork::take(const StorageSilence& silence, const ClusterState& state, Effects& out) {
  is_storage_silent_ = silence.since_ns != 0;
  order_storage_access(state, out);
}

bool LocalWork::lacks_storage(const ClusterState& state, const pb::Vm& vm) const {
  // An unclustered guest would stay paused if the Cluster service stopped meanwhile.
  return (has_role_lease_expired_ && pauses_when_isolated(state, vm)) ||
         (is_storage_silent_ && !vm.is_unclustered());
}

void LocalWork::order_storage_access(const ClusterState& state, Effects& out) {
  for (auto& [name, last] : guests_) {
    const pb::Vm* vm = state.vm_of_guest(name);
    const bool lacks = vm != nullptr && lacks_storage(state, *vm);
    if (std::exchange(last.lacks_storage, lacks) != lacks && last.want == pb::GUEST_RUNNING) {
      out.guests.push_back(last);
    }
  }
}

// The hypervisor remembers a lost boot, so later orders need not repeat this one.
void LocalWork::terminate_guests(const ClusterState& state, Effects& out) {
  for (const auto& [name, last] : guests_) {
    const pb::Vm* vm = state.vm_of_guest(name);
    const bool has_guest = last.want == pb::GUEST_RUNNING || last.want == pb::GUEST_FROZEN;
    if (!has_guest || vm == nullptr || vm->is_unclustered()) continue;
    out.guests.emplace_back(last).is_terminated = true;
    terminated_[name] = last.boot_id;
  }
}

void LocalWork::reconcile_all(const ClusterState& state, const LeaseHolder& lease, Time now,
                              Effects& out) {
  std::set<std::string> names;
  for (const auto& [name, vm] : state.vms()) names.insert(guest_name_of(*vm));
  for (const auto& [name, order] : guests_) names.insert(name);
  for (const auto& [key, order] : transfers_) names.insert(order.vm);
  for (const std::string& name : names) reconcile(state, name, lease, now, out);
  // A row may have a new operation that waits for what the guest has already reported.
  for (const auto& [name, said] : guest_reports_) row_changed(name);
}

void LocalWork::start_own_guests(const ClusterState& state, Effects& out) {
  for (const pb::Vm* group : state.groups_on(self_)) {
    if (group->owner_incarnation() == incarnation_) order_guest(state, guest_name_of(*group), out);
  }
}

void LocalWork::hold(std::set<TaskId> jobs, const ClusterState& state, const LeaseHolder& lease,
                     Time now, Effects& out) {
  if (jobs == held_) return;
  held_.swap(jobs);
  std::set<TaskId> changed;
  std::set_symmetric_difference(held_.begin(), held_.end(), jobs.begin(), jobs.end(),
                                std::inserter(changed, changed.end()));
  for (const TaskId job : changed) {
    const pb::Task* task = state.task(job);
    if (task != nullptr) reconcile(state, guest_name_of(state, task->job().vm()), lease, now, out);
  }
}

void LocalWork::order_guest(const ClusterState& state, const std::string& name, Effects& out) {
  const pb::Vm* vm = state.vm_of_guest(name);
  const auto last = guests_.find(name);
  GuestOrder order;
  order.vm = name;
  if (vm != nullptr && owns(*vm)) {
    order.epoch = epoch_of(vm->epoch());
    order.boot_id = vm->boot_id();
    order.want = is_held_still(state, *vm) ? pb::GUEST_FROZEN : vm->want();
    if (order.want != vm->want())
      order.held_for = vm->is_hung() ? pb::Outage::GUEST_FAILURE : pb::Outage::STORAGE;
    order.origin = vm->origin();
    order.image_job = vm->image_job();
    order.image_attempt = vm->image_attempt();
    order.config = vm->config();
    order.is_unleased = is_unleased(*vm);
    order.lease_change = vm->lease_change().task();
    order.lacks_storage = lacks_storage(state, *vm);
    if (order.want == pb::GUEST_SAVED || order.origin == pb::ORIGIN_SAVED_STATE) {
      order.machine = machine_of(state, *vm);
    }
  } else {
    // Not ours: no guest may be left of it here.
    if (last == guests_.end()) return;
    order.epoch = last->second.epoch;
    order.boot_id = last->second.boot_id;
    order.config = last->second.config;
    order.is_deleted = vm == nullptr;
    out.guests.push_back(order);
    guests_.erase(last);
    guest_reports_.erase(name);
    failures_.erase(name);
    terminated_.erase(name);
    reissue_.erase(name);
    return;
  }
  const bool again = reissue_.erase(name) != 0;
  if (last != guests_.end() && same(last->second, order) && !again) return;
  guests_[name] = order;
  guest_reports_.erase(name);  // about the former order
  out.guests.push_back(std::move(order));
}

void LocalWork::order(TransferKey key, TransferOrder order, Effects& out) {
  const auto last = transfers_.find(key);
  if (order.stage == TransferStage::kDrop) {
    if (last == transfers_.end()) return;
    transfers_.erase(last);
    transfer_reports_.erase(key);
    // A released source runs again only by an order given after the drop.
    if (key.second == TransferRole::kSource) reissue_.insert(order.vm);
    out.transfers.push_back(std::move(order));
    return;
  }
  if (last != transfers_.end() && last->second.stage == order.stage &&
      last->second.is_suspended == order.is_suspended) {
    return;
  }
  if (last != transfers_.end()) set_share(order, share_of(last->second));
  transfers_[key] = order;
  out.transfers.push_back(std::move(order));
}

// Transfers of this VM that neither the job in flight nor the image under verification needs.
void LocalWork::drop_others(const std::string& vm, TaskId job, TaskId image, Effects& out) {
  std::vector<TransferKey> over;
  for (const auto& [key, last] : transfers_) {
    if (last.vm == vm && key.first != job && key.first != image) over.push_back(key);
  }
  for (const TransferKey& key : over) {
    TransferOrder drop = transfers_[key];
    drop.stage = TransferStage::kDrop;
    order(key, std::move(drop), out);
  }
}

void LocalWork::order_transfers(const ClusterState& state, const std::string& name,
                                const LeaseHolder& lease, Time now, Effects& out) {
  waiting_for_lease_.erase(name);
  const pb::Vm* vm = state.vm_of_guest(name);
  const pb::Task* task = vm == nullptr ? nullptr : state.job_of(*vm);
  const pb::Task* image = vm == nullptr ? nullptr : state.task(vm->image_job());
  if (image != nullptr && !image_in_use(*vm, *image)) image = nullptr;
  drop_others(name, task == nullptr ? 0 : task->id(), image == nullptr ? 0 : image->id(), out);
  if (task == nullptr) task = image;
  if (task == nullptr) return;

  const pb::MigrationJob& job = task->job();
  TransferOrder wanted;
  wanted.vm = name;
  wanted.vm_id = vm->vm_id();
  wanted.job = task->id();
  wanted.attempt = job.attempt();
  wanted.epoch = epoch_of(job.epoch());
  wanted.boot_id = vm->boot_id();
  wanted.config = vm->config();
  wanted.grown_bytes = vm->grown_bytes();
  wanted.parameters = job.parameters();

  if (job.target() == self_ && job.target_incarnation() == incarnation_) {
    wanted.role = TransferRole::kTarget;
    wanted.peer = job.source();
    const bool ended = job.phase() > static_cast<std::uint32_t>(MigrationState::kMove);
    wanted.stage = ended ? TransferStage::kDrop : TransferStage::kPrepare;
    wanted.post_copy = ended && (job.post_copy() || !job.restart_on().empty());
    order({task->id(), TransferRole::kTarget}, wanted, out);
  }
  if (job.source() == self_ && job.source_incarnation() == incarnation_) {
    wanted.role = TransferRole::kSource;
    wanted.peer = job.target();
    wanted.post_copy = job.post_copy();
    switch (migration_state_of(job.phase()).value_or(MigrationState::kNoMigration)) {
      case MigrationState::kSetup:
        return;
      case MigrationState::kDataTransfer:
        wanted.stage = TransferStage::kStream;
        wanted.is_suspended = is_held(job) || held_.contains(task->id());
        break;
      case MigrationState::kMove:
        // The pause begins only under a lease granted after the Move entry.
        wanted.stage =
            lease.covers(job.move_index(), now) ? TransferStage::kFinish : TransferStage::kStream;
        if (wanted.stage == TransferStage::kStream) waiting_for_lease_.insert(name);
        break;
      default:
        wanted.stage = TransferStage::kDrop;
        break;
    }
    const TransferKey key{task->id(), TransferRole::kSource};
    const auto last = transfers_.find(key);
    // Once paused it stays so: a later lease does not matter any more.
    const bool finishing = last != transfers_.end() && last->second.stage == TransferStage::kFinish;
    if (finishing && wanted.stage == TransferStage::kStream) {
      waiting_for_lease_.erase(name);
      return;
    }
    order(key, wanted, out);
  }
}

void LocalWork::take(const GuestReport& report, std::int64_t at) {
  const auto order = guests_.find(report.vm);
  if (order == guests_.end() || order->second.epoch != report.epoch ||
      order->second.boot_id != report.boot_id) {
    return;
  }
  if (!has_failed(report)) {
    failures_.erase(report.vm);
  } else if (GuestFailure& first = failures_[report.vm]; first.boot_id != report.boot_id) {
    first = {report.boot_id, at};
  }
  guest_reports_[report.vm] = report;
  guest_news_.insert(report.vm);
  open_guests_.insert(report.vm);
}

void LocalWork::end_if_inherited(const GuestReport& report, Effects& out) const {
  if (report.condition == pb::CONDITION_ABSENT || guests_.contains(report.vm)) return;
  GuestOrder& order = out.guests.emplace_back();
  order.vm = report.vm;
  order.epoch = report.epoch;
  order.boot_id = report.boot_id;
}

void LocalWork::take(const TransferReport& report, std::int64_t at) {
  for (const TransferRole role : {TransferRole::kSource, TransferRole::kTarget}) {
    const TransferKey key{report.job, role};
    const auto order = transfers_.find(key);
    if (order == transfers_.end() || order->second.attempt != report.attempt) continue;
    auto& [former, resumed_at] = transfer_reports_[key];
    if (report.status == pb::TRANSFER_RESUMED && resumed_at == 0) resumed_at = at;
    if (report.status != former.status || report.percent != former.percent ||
        report.statistics.rounds() != former.statistics.rounds()) {
      transfer_news_.insert(key);
    }
    former = report;
    return;
  }
}

void LocalWork::row_changed(const std::string& vm) {
  if (guest_reports_.contains(vm)) {
    guest_news_.insert(vm);
    open_guests_.insert(vm);
  }
  for (const auto& [key, said] : transfer_reports_) {
    if (said.report.vm == vm) transfer_news_.insert(key);
  }
}

// ---- What is reported ---------------------------------------------------------------------------

void LocalWork::report_guest(const GuestReport& said, const ClusterState& state,
                             pb::PeerMessage::Report& out) const {
  const pb::Vm* vm = state.vm_of_guest(said.vm);
  if (vm == nullptr || (!vm->has_operation() && !vm->has_lease_change() && !has_failed(said)))
    return;
  pb::PeerMessage::Report::Guest& guest = *out.add_guests();
  guest.set_vm(vm->name());
  set_epoch(guest.mutable_epoch(), said.epoch);
  guest.set_boot_id(said.boot_id);
  guest.set_condition(said.condition);
  guest.set_lease_change(said.lease_change);
  guest.set_task_result(said.task_result);
  guest.set_error(sentence(said.error));
  if (has_failed(said)) guest.set_failed_ns(failures_.at(said.vm).at);
  const auto terminated = terminated_.find(said.vm);
  guest.set_has_lost_quorum(said.condition == pb::CONDITION_IMAGE_LOST &&
                            terminated != terminated_.end() && terminated->second == said.boot_id);
  guest.set_running_ns(said.running_ns);
  for (const pb::GuestPauses& earlier : said.history)
    (*guest.add_history() = earlier).set_vm(vm->name());
}

// A transfer that fails because its guest has failed is not reported. The leader would abort the
// migration as if the guest still ran. Instead, the recovery of the guest ends the migration.
void LocalWork::report_transfer(const TransferKey& key, const TransferStatus& said,
                                const ClusterState& state, pb::PeerMessage::Report& out) const {
  const bool has_lost_guest = key.second == TransferRole::kSource &&
                              said.report.status == pb::TRANSFER_FAILED &&
                              failures_.contains(said.report.vm);
  if (!has_lost_guest) add(said.report, said.resumed_at, state, out);
}

pb::PeerMessage::Report LocalWork::report(const ClusterState& state) {
  guest_news_.clear();
  transfer_news_.clear();
  pb::PeerMessage::Report report;
  for (auto name = open_guests_.begin(); name != open_guests_.end();) {
    const int before = report.guests_size();
    const auto said = guest_reports_.find(*name);
    if (said != guest_reports_.end()) report_guest(said->second, state, report);
    name = report.guests_size() == before ? open_guests_.erase(name) : std::next(name);
  }
  for (const auto& [key, said] : transfer_reports_) report_transfer(key, said, state, report);
  return report;
}

// A node with very many guests would otherwise name all of them whenever one has started.
pb::PeerMessage::Report LocalWork::report_news(const ClusterState& state) {
  pb::PeerMessage::Report report;
  for (const std::string& name : std::exchange(guest_news_, {})) {
    const auto said = guest_reports_.find(name);
    if (said != guest_reports_.end()) report_guest(said->second, state, report);
  }
  for (const TransferKey& key : std::exchange(transfer_news_, {})) {
    const auto said = transfer_reports_.find(key);
    if (said == transfer_reports_.end()) continue;
    report_transfer(key, said->second, state, report);
  }
  return report;
}

}  // namespace failsim
