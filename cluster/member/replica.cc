#include "cluster/member/replica.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

#include "cluster/member/state_snapshot.h"

namespace failsim {
namespace {

ClusterState recovered_state(const pb::Bootstrap& bootstrap, const Recovered& recovered) {
  return recovered.rows.empty() ? ClusterState::born(bootstrap)
                                : ClusterState::from_rows(recovered.rows);
}

// Of changes in the order of their time: each row once, with its newest value, ordered by key.
std::vector<RowChange> newest_of(std::vector<RowChange> changes) {
  std::reverse(changes.begin(), changes.end());
  std::ranges::stable_sort(changes, {}, &RowChange::key);
  changes.erase(std::ranges::unique(changes, {}, &RowChange::key).begin(), changes.end());
  return changes;
}

void append(std::vector<RowChange>& rows, std::vector<RowChange> more) {
  rows.insert(rows.end(), std::make_move_iterator(more.begin()),
              std::make_move_iterator(more.end()));
}

}  // namespace

Replica::Replica(const MemberConfig& config, const Recovered& recovered, Time now)
    : state_(recovered_state(config.bootstrap, recovered)),
      applied_(recovered.applied),
      applied_at_(now),
      audit_(config.check_state_every),
      lineage_(config.lineage),
      entries_(lineage_ == nullptr ? std::make_unique<EntryCache>() : nullptr),
      mistakes_(config.mistakes) {
  if (lineage_ != nullptr && applied_ == 0 && recovered.rows.empty()) inbox_ = lineage_->join();
}

const EntryOutcome& Replica::apply(const EntryPtr& entry, Time now) {
  assert(entry->index() == applied_ + 1);
  applied_ = entry->index();
  if (!goes_with_lineage(*entry)) inbox_ = nullptr;
  const EntryOutcome& outcome =
      inbox_ != nullptr ? step_in_lineage(entry) : outcome_ = work_out(*entry);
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
  return {command, failsim::apply(state_, *command, entry.index(), mistakes_)};
}

bool Replica::goes_with_lineage(const pb::LogEntry& entry) const {
  if (inbox_ == nullptr || inbox_->is_left_behind) return false;
  return inbox_->steps.empty() || EntryCache::is_same(*inbox_->steps.front()->entry, entry);
}

const EntryOutcome& Replica::step_in_lineage(const EntryPtr& entry) {
  if (inbox_->steps.empty()) {
    EntryOutcome outcome = work_out(*entry);
    auto rows = std::make_shared<SharedRows>();
    rows->changed = state_.take_changes();
    rows->all = std::make_shared<const ClusterState>(state_);
    unstored_.push_back(std::make_shared<const Lineage::Step>(
        Lineage::Step{entry, std::move(outcome), rows, {entry->index(), rows}}));
    lineage_->tell(*inbox_, unstored_.back());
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

std::shared_ptr<const SharedRows> Replica::take_unstored() {
  const Lineage::Step& last = *unstored_.back();
  const Index first = unstored_.front()->entry->index();
  if (last.united.first != first) {
    std::vector<RowChange> changes;
    for (const Lineage::StepPtr& step : unstored_) append(changes, step->rows->changed);
    last.united = {first, std::make_shared<const SharedRows>(
                              SharedRows{newest_of(std::move(changes)), last.rows->all})};
  }
  std::shared_ptr<const SharedRows> rows = last.united.second;
  unstored_.clear();
  return rows;
}

void Replica::store(DurableBatch& durable) {
  durable.applied = applied_;
  if (durable.shared != nullptr) durable.rows = std::exchange(durable.shared, nullptr)->changed;
  if (unstored_.empty()) return append(durable.rows, state_.take_changes());
  if (inbox_ != nullptr && durable.rows.empty()) {
    durable.shared = take_unstored();
    return;
  }
  std::vector<RowChange> changes = take_unstored()->changed;
  append(changes, state_.take_changes());
  append(durable.rows, newest_of(std::move(changes)));
}

}  // namespace failsim
