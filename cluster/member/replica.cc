#include "cluster/member/replica.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

#include "cluster/member/state_snapshot.h"

namespace failsim {
namespace {

ClusterState recovered_state(const pb::Bootstrap& bootstrap, const Recovered& recovered) {
  if (recovered.state != nullptr) return *recovered.state;
  return recovered.rows.empty() ? ClusterState::born(bootstrap)
                                : ClusterState::from_rows(recovered.rows);
}

// With the steps that came before the changes `newer`: each row once, with its newest value,
// ordered by key.
std::vector<RowChange> united(const std::vector<ApplyCache::StepPtr>& steps,
                              const std::vector<RowChange>& newer = {}) {
  std::vector<const RowChange*> changes;  // the newest first
  changes.reserve(newer.size());
  for (const RowChange& change : newer) changes.push_back(&change);
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    for (const RowChange& change : (*step)->rows->changed) changes.push_back(&change);
  }
  std::ranges::stable_sort(changes, {}, &RowChange::key);
  changes.erase(std::ranges::unique(changes, {}, &RowChange::key).begin(), changes.end());
  std::vector<RowChange> newest;
  newest.reserve(changes.size());
  for (const RowChange* change : changes) newest.push_back(*change);
  return newest;
}

std::vector<NodeId> hosts_of(const ClusterState& state, const std::set<std::string>& vms) {
  std::vector<NodeId> hosts;
  for (const std::string& name : vms) {
    const pb::Vm* vm = state.vm(name);
    if (vm == nullptr) continue;
    hosts.push_back(vm->owner());
    for (const pb::Task* task : {state.job_of(*vm), state.task(vm->image_job())}) {
      if (task != nullptr) hosts.insert(hosts.end(), {task->job().source(), task->job().target()});
    }
  }
  return hosts;
}

void append(std::vector<RowChange>& rows, std::vector<RowChange> more) {
  if (rows.empty()) return rows.swap(more);
  rows.insert(rows.end(), std::make_move_iterator(more.begin()),
              std::make_move_iterator(more.end()));
}

}  // namespace

Replica::Replica(const MemberConfig& config, const Recovered& recovered, Time now)
    : state_(recovered_state(config.bootstrap, recovered)),
      applied_(recovered.applied),
      applied_at_(now),
      audit_(config.check_state_every, recovered.log_start.index()),
      apply_cache_(config.apply_cache),
      entries_(apply_cache_ == nullptr ? std::make_unique<EntryCache>() : nullptr),
      mistakes_(config.mistakes) {
  const bool is_new = applied_ == 0 && recovered.rows.empty();
  if (apply_cache_ != nullptr && (is_new || recovered.state != nullptr))
    inbox_ = apply_cache_->join(recovered.state);
}

const EntryOutcome& Replica::apply(const EntryPtr& entry, Time now) {
  assert(entry->index() == applied_ + 1);
  applied_ = entry->index();
  if (!follows_apply_cache(*entry)) inbox_ = nullptr;
  if (inbox_ == nullptr) outcome_ = work_out(*entry);
  const EntryOutcome& outcome = inbox_ == nullptr ? outcome_ : step_in_apply_cache(entry);
  if (outcome.command == nullptr) return outcome;
  applied_at_ = now;
  if (outcome.command->has_check_state()) {
    agrees_ = audit_.check(outcome.command->check_state(), applied_, state_);
  }
  return outcome;
}

EntryOutcome Replica::work_out(const pb::LogEntry& entry) {
  if (entry.command().empty()) return {};  // the no-op of a new term
  const CommandPtr command = entries().keep(entry).command;
  assert(command != nullptr);
  Applied applied = failsim::apply(state_, *command, entry.index(), mistakes_);
  std::vector<NodeId> hosts = hosts_of(state_, applied.vms);
  return {command, std::move(applied), std::move(hosts)};
}

bool Replica::follows_apply_cache(const pb::LogEntry& entry) const {
  if (inbox_ == nullptr || inbox_->is_left_behind) return false;
  return inbox_->steps.empty() || EntryCache::is_same(*inbox_->steps.front()->entry, entry);
}

const EntryOutcome& Replica::step_in_apply_cache(const EntryPtr& entry) {
  if (inbox_->steps.empty()) {
    EntryOutcome outcome = work_out(*entry);
    auto rows = std::make_shared<SharedRows>();
    rows->changed = state_.take_changes();
    rows->all = std::make_shared<const ClusterState>(state_);
    unstored_.push_back(std::make_shared<const ApplyCache::Step>(
        ApplyCache::Step{entry, std::move(outcome), rows, {}}));
    apply_cache_->tell(*inbox_, unstored_.back());
  } else {
    unstored_.push_back(std::move(inbox_->steps.front()));
    inbox_->steps.pop_front();
    state_ = *unstored_.back()->rows->all;
  }
  return unstored_.back()->outcome;
}

void Replica::install(const raft::InstalledSnapshot& snapshot, Time now, DurableBatch& durable) {
  auto rows = rows_of(snapshot.chunks);
  assert(rows.has_value());  // checked link by link on its way here
  state_ = ClusterState::from_rows(*rows);
  inbox_ = nullptr;
  unstored_.clear();
  applied_ = snapshot.position.index();
  applied_at_ = now;
  durable.replace_rows = true;
  durable.shared = nullptr;
  durable.rows = *std::move(rows);
  durable.applied = applied_;
}

std::shared_ptr<const SharedRows> Replica::unstored_rows() const {
  const ApplyCache::Step& last = *unstored_.back();
  if (unstored_.size() == 1) return last.rows;
  std::shared_ptr<const SharedRows>& rows = last.united[unstored_.size()];
  if (rows == nullptr) {
    rows = std::make_shared<const SharedRows>(SharedRows{united(unstored_), last.rows->all});
  }
  return rows;
}

void Replica::store(DurableBatch& durable) {
  durable.applied = applied_;
  // A batch has either kind of rows, and most have been given none before.
  if (durable.shared != nullptr) durable.rows = std::exchange(durable.shared, nullptr)->changed;
  if (unstored_.empty()) {
    append(durable.rows, state_.take_changes());
  } else if (inbox_ != nullptr && durable.rows.empty()) {
    durable.shared = unstored_rows();
  } else {
    append(durable.rows, united(unstored_, state_.take_changes()));
  }
  unstored_.clear();
}

}  // namespace failsim
