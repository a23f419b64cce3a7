#include "node/hypervisor/modelled_pages.h"

#include <algorithm>
#include <utility>

#include "node/base/boottime.h"

namespace failsim::node {

ModelledPages::ModelledPages(DirtyPieces memory, SourceConnections& connections, SharedLink& link,
                             SourceReports& reports, Surroundings around)
    : memory_(std::move(memory)),
      connections_(connections),
      link_(link),
      reports_(reports),
      around_(std::move(around)),
      executed_until_(around_.executed_until()) {}

std::uint64_t ModelledPages::dirty_bytes() {
  catch_up();
  return memory_.dirty_bytes();
}

void ModelledPages::catch_up() {
  const Time until = around_.executed_until();
  if (until <= executed_until_) return;
  memory_.set_steps_per_second(around_.dirty_rate());
  memory_.execute(until - std::exchange(executed_until_, until));
}

bool ModelledPages::send_rest() {
  is_in_round_ = false;
  return send_dirty(false);
}

bool ModelledPages::send_dirty(bool may_end_early) {
  if (!std::exchange(is_in_round_, true)) {
    model_.begin_round(TransferModel::Round::kPreCopy, memory_, boottime_now());
  }
  Io outcome = Io::kDone;
  while (outcome == Io::kDone) {
    catch_up();
    model_.set_rate(around_.link_rate(), boottime_now());
    const std::uint64_t part = model_.fine_part();
    const TransferModel::Step step =
        model_.next(boottime_now(), memory_, may_end_early && around_.ends_early() ? 0 : part);
    switch (step.action) {
      case TransferModel::Action::kSend:
        unacknowledged_.push_back(step.bytes);
        outcome = connections_.sender(0).send_modelled(step.bytes);
        break;
      case TransferModel::Action::kWait:
        outcome = wait(step.until);
        break;
      case TransferModel::Action::kEndRound:
        is_in_round_ = false;
        return true;
      case TransferModel::Action::kStandBy:
        return true;
      case TransferModel::Action::kTimeOut:
        outcome = Io::kTimedOut;
        break;
    }
  }
  return connections_.check(outcome, "sending memory");
}

Io ModelledPages::wait(Time until) {
  PageSender& sender = connections_.sender(0);
  if (unacknowledged_.empty()) return sender.pause(until);
  bool has_arrived = false;
  const Io outcome = sender.await_acknowledge(until, has_arrived);
  if (outcome != Io::kDone || !has_arrived) return outcome;
  const std::uint64_t bytes = unacknowledged_.front();
  unacknowledged_.pop_front();
  model_.acknowledge(bytes, boottime_now());
  link_.bytes_sent += bytes;
  reports_.take_off(bytes);
  reports_.note_sent();
  around_.after_progress();
  return Io::kDone;
}

}  // namespace failsim::node
