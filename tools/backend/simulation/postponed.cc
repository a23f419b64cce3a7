#include "tools/backend/simulation/postponed.h"

#include <algorithm>

namespace failsim::sim {

void Postponed::at(EventQueue& queue, Time when, Added&& added, EventQueue::Action&& action) {
  drop_done();
  if (waiting_.empty()) last_before_ = last_;
  for (const auto& [rule, duration] : added) when += duration;
  const Time turn = in_turn(when);
  if (waiting_.empty() && added.empty()) return queue.at(turn, std::move(action));
  waiting_.push_back(
      std::make_shared<Waiting>(Waiting{when, turn, std::move(added), std::move(action)}));
  schedule(queue, waiting_.back());
}

void Postponed::forget(EventQueue& queue, RuleId rule) {
  drop_done();
  if (waiting_.empty()) return;
  last_ = last_before_;
  for (const std::shared_ptr<Waiting>& waiting : waiting_) {
    if (!waiting->action) continue;
    for (auto& [by, duration] : waiting->added) {
      if (by == rule) waiting->wanted -= std::exchange(duration, 0);
    }
    const Time turn = in_turn(std::max(queue.now(), waiting->wanted));
    if (turn >= waiting->when) continue;
    waiting->when = turn;
    schedule(queue, waiting);
  }
}

void Postponed::drop_done() {
  while (!waiting_.empty() && !waiting_.front()->action) waiting_.pop_front();
}

Time Postponed::in_turn(Time wanted) {
  last_ = is_in_order_ ? std::max(last_ + 1, wanted) : wanted;
  return last_;
}

// One that was scheduled anew happens at its first time.
void Postponed::schedule(EventQueue& queue, const std::shared_ptr<Waiting>& waiting) {
  queue.at(waiting->when, [waiting] {
    if (waiting->action) std::exchange(waiting->action, nullptr)();
  });
}

}  // namespace failsim::sim
