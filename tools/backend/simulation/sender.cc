#include "tools/backend/simulation/sender.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "cluster/migration/progress.h"
#include "cluster/transfer_bandwidth.h"
#include "tools/backend/simulation/guest_runner.h"
#include "tools/backend/simulation/transfer.h"

namespace failsim::sim {
namespace {

constexpr std::uint64_t kControlFrameBytes = 64;
constexpr Duration kReportInterval = 100 * kMillisecond;

}  // namespace

Sender::Sender(Host& host, const TransferOrder& order)
    : host_(host),
      order_(order),
      policy_(settings_of(order.parameters), order.config.memory_bytes()) {}

Sender::~Sender() {
  const bool had_whole_link =
      order_.parameters.bandwidth_bytes_per_second() == 0 && order_.link_sharers == 1;
  if (had_whole_link && !policy_.record().empty()) {
    // In the shorter rounds that follow, the latency weighs more.
    host_.link_measured(order_.peer, policy_.record().front().sent_bytes_per_second());
  }
  GuestRunner* runner = host_.runner(order_.vm);
  if (runner == nullptr) return;
  runner->throttle(0);
  if (runner->guest() != nullptr) runner->guest()->stop_tracking();
}

void Sender::order(const TransferOrder& order) {
  order_ = order;
  if (order.stage == TransferStage::kStream && status_ == pb::TRANSFER_IDLE) return connect();
  if (order.stage == TransferStage::kFinish && !is_finishing_) return pause();
  if (status_ == pb::TRANSFER_SUSPENDED && !order.is_suspended && !is_finishing_) {
    // A decision to switch over is out of date now.
    host_.runner(order_.vm)->throttle(policy_.throttle_percent());
    report(pb::TRANSFER_STREAMING);
  }
  advance();
}

std::function<void()> Sender::guarded(std::function<void(Sender&)> step) const {
  return [weak = host_.weak_from_this(), vm = order_.vm, job = order_.job, attempt = order_.attempt,
          step = std::move(step)] {
    const std::shared_ptr<Host> host = weak.lock();
    Sender* sender = host == nullptr ? nullptr : host->sender(vm, job, attempt);
    if (sender != nullptr && sender->status_ != pb::TRANSFER_FAILED) step(*sender);
  };
}

std::function<void()> Sender::when_broken() const {
  return guarded([](Sender& self) {
    // In post-copy, the release may have arrived, so the server asks the target.
    if (self.server_) return self.server_->connection_broke();
    self.lose_connection();
  });
}

// ---- Pre-copy -----------------------------------------------------------------------------------

void Sender::connect() {
  if (guest() == nullptr) return fail("the source has no guest");
  started_at_ = host_.now();
  connection_ = host_.connection_to(order_.peer);
  host_.runner(order_.vm)->catch_up();
  guest()->track_dirty(order_.grown_bytes);
  policy_ = PrecopyPolicy(settings_of(order_.parameters), order_.config.memory_bytes(),
                          {guest()->measured_habit().value_or(habit_of(guest()->config())), {}});
  const auto accepted = guarded(&Sender::begin_round);
  const auto refused = guarded([](Sender& self) { self.fail("the target does not expect it"); });
  host_.send_data(
      order_.peer, kControlFrameBytes,
      [order = order_, source = host_.self(), accepted, refused,
       broken = when_broken()](Host& target) {
        Receiver* receiver = target.receiver(order.vm, order.job, order.attempt);
        const bool accepts = receiver != nullptr && receiver->accepts();
        if (accepts) receiver->take_pages({}, 0);
        target.send_data(
            source, kControlFrameBytes,
            [answer = accepts ? accepted : refused](Host&) { answer(); }, broken);
      },
      when_broken());
  report(pb::TRANSFER_STREAMING);
}

void Sender::begin_round() {
  if (is_finishing_ || !check_connection_and_guest()) return;
  model_.begin_round(TransferModel::Round::kPreCopy, *guest()->dirty_memory(), host_.now());
  is_in_round_ = true;
  advance();
}

void Sender::advance() {
  if (!is_in_round_ || !check_connection_and_guest()) return;
  host_.runner(order_.vm)->catch_up();
  model_.set_rate(rate(), host_.now());
  for (;;) {
    const TransferModel::Step step =
        model_.next(host_.now(), *guest()->dirty_memory(), largest_part());
    switch (step.action) {
      case TransferModel::Action::kSend:
        send_part(step.bytes);
        break;
      case TransferModel::Action::kWait:
        if (host_.now() >= reported_at_ + kReportInterval) report(status_);
        return wake_at(step.until);
      case TransferModel::Action::kStandBy:
        return stand_by();
      case TransferModel::Action::kEndRound:
        is_in_round_ = false;
        return is_finishing_ ? send_release() : end_round(step.round);
      case TransferModel::Action::kTimeOut:
        return fail(node_name(order_.peer) + " has stopped receiving", VMTaskResult::kTimeOutError);
    }
  }
}

void Sender::wake_at(Time time) {
  if (time >= wakes_at_) return;
  wakes_at_ = time;
  host_.later(time - host_.now(), guarded([time](Sender& self) {
                if (self.wakes_at_ != time) return;
                self.wakes_at_ = kNever;
                self.advance();
              }));
}

fault::Breakpoint Sender::position() const {
  return {MigrationState::kDataTransfer,
          percent_of(model_.sent_bytes(), model_.first_round_bytes())};
}

// Returns 0 while the transfer is suspended or has reached its breakpoint.
std::uint64_t Sender::largest_part() const {
  if (order_.is_suspended) return 0;
  // Once the source has converged, the leader may already have begun Move.
  const bool may_break = !is_finishing_ && status_ != pb::TRANSFER_CONVERGED;
  if (!may_break || !host_.has_breakpoint(order_)) return model_.usual_part();
  if (host_.reaches_breakpoint(order_, position())) return 0;
  return model_.fine_part();
}

void Sender::stand_by() {
  if (order_.is_suspended) {
    if (status_ == pb::TRANSFER_SUSPENDED) return;
    host_.runner(order_.vm)->throttle(0);
    return report(pb::TRANSFER_SUSPENDED);
  }
  report(status_);
  host_.hits_breakpoint(order_, position());
  host_.later(0, guarded(&Sender::advance));
}

void Sender::send_part(std::uint64_t bytes) {
  PageCounts pages = guest()->collect_taken_pages();
  if (rounds() > 0 && !pages.empty() && host_.faults().strikes(HostStep::kKeepPage)) {
    pages.pop_back();
  }
  if (is_finishing_ && host_.makes(Mistake::kDropLastRound)) pages.clear();
  const bool awaits_target = !host_.makes(Mistake::kCountUnacknowledged);
  if (!awaits_target) model_.acknowledge(bytes, host_.now());
  auto acknowledged = guarded([bytes = awaits_target ? bytes : 0](Sender& self) {
    self.model_.acknowledge(bytes, self.host_.now());
    self.advance();
  });
  // After the release, the source no longer waits for acknowledgements.
  auto unacknowledged = guarded([](Sender& self) {
    if (self.status_ == pb::TRANSFER_RELEASED) return;
    self.host_.later(0, self.when_broken());
  });
  host_.send_data(
      order_.peer, bytes,
      [vm = order_.vm, job = order_.job, attempt = order_.attempt, source = host_.self(), bytes,
       pages = std::move(pages), acknowledged = std::move(acknowledged),
       unacknowledged = std::move(unacknowledged)](Host& target) {
        Receiver* receiver = target.receiver(vm, job, attempt);
        if (receiver == nullptr) return;
        receiver->take_pages(pages, bytes);
        target.send_data(
            source, kControlFrameBytes, [acknowledged](Host&) { acknowledged(); }, unacknowledged);
      },
      when_broken());
}

// Until Move begins, further rounds keep the target up to date. They belong to the switchover.
void Sender::end_round(const RoundEnd& end) {
  const bool is_decided = status_ == pb::TRANSFER_CONVERGED;
  const std::uint32_t number = rounds();
  if (!is_decided) {
    policy_.set_bandwidth(rate());
    decision_ = policy_.round_ended(end);
  }
  host_.checker().tell(history::RoundEnded{host_.self(), order_.vm, order_.job, order_.attempt,
                                           number, settings_of(order_.parameters).max_rounds,
                                           end.bytes_sent, end.dirty_bytes, is_decided,
                                           is_decided ? PrecopyDecision::kSwitch : decision_});
  if (decision_ == PrecopyDecision::kFail) {
    return report_failure(VMTaskResult::kTimeOutError,
                          not_converging_message(order_.vm, node_name(host_.self()),
                                                 node_name(order_.peer), policy_));
  }
  const bool continues = decision_ == PrecopyDecision::kContinue;
  if (!is_decided) {
    host_.runner(order_.vm)->throttle(policy_.throttle_percent());
    report(continues ? pb::TRANSFER_STREAMING : pb::TRANSFER_CONVERGED);
  }
  host_.later(continues ? 0 : kCatchUpInterval, guarded(&Sender::begin_round));
}

// ---- The switchover -----------------------------------------------------------------------------

void Sender::pause() {
  is_finishing_ = true;
  is_in_round_ = false;
  if (status_ == pb::TRANSFER_FAILED) return;
  if (guest() == nullptr) return fail("the guest has left the source node");
  host_.runner(order_.vm)->hold(order_.job, guarded(&Sender::send_rest));
}

void Sender::send_rest() {
  if (host_.hits_breakpoint(order_, {MigrationState::kMove, 0})) {
    return host_.later(0, guarded(&Sender::send_rest));
  }
  if (!check_connection_and_guest()) return;
  DirtyMemory& memory = *guest()->dirty_memory();
  model_.begin_round(TransferModel::Round::kLast, memory, host_.now());
  if (!order_.post_copy) {
    is_in_round_ = true;
    return advance();
  }
  const std::uint64_t missing_bytes = model_.unsent_bytes(memory);
  while (memory.take(missing_bytes + kPageBytes) > 0) {
  }
  PageCounts missing = guest()->collect_taken_pages();
  if (host_.faults().strikes(HostStep::kKeepPage) && !missing.empty()) missing.pop_back();
  if (host_.makes(Mistake::kDropLastRound)) missing.clear();
  server_.emplace(
      host_, order_, missing, order_.config.modelled() ? missing_bytes : 0,
      [this] { return rate(); }, [this](const std::string& why) { fail(why); });
  send_release();
}

void Sender::send_release() {
  auto release = std::make_shared<Release>();
  release->device = guest()->device();
  release->started_at = started_at_;
  release->paused_at = host_.runner(order_.vm)->paused_at();
  release->sent_at = host_.now();
  release->statistics = statistics();
  release->rounds.assign(policy_.record().begin(), policy_.record().end());
  // Whoever gets the release has received everything before it.
  release->statistics.set_bytes_sent(model_.sent_bytes());
  release->statistics.set_remaining_bytes(0);
  if (server_) {
    release->missing = server_->missing();
    release->statistics.set_remaining_bytes(release->missing->pages.size() * kPageBytes +
                                            release->missing->bytes);
  }
  host_.send_data(
      order_.peer, kControlFrameBytes,
      [vm = order_.vm, job = order_.job, attempt = order_.attempt, release](Host& target) {
        Receiver* receiver = target.receiver(vm, job, attempt);
        if (receiver != nullptr) receiver->take_release(std::move(*release));
      },
      when_broken());
  report(pb::TRANSFER_RELEASED);
  if (server_) server_->begin();
}

// ---- The link and the guest ---------------------------------------------------------------------

std::uint64_t Sender::rate() const {
  return std::min(bandwidth_of(order_, host_.quality().link_bytes_per_second),
                  host_.data_rate_to(order_.peer));
}

Guest* Sender::guest() const {
  GuestRunner* runner = host_.runner(order_.vm);
  return runner != nullptr && runner->boot_id() == order_.boot_id ? runner->guest() : nullptr;
}

bool Sender::check_connection_and_guest() {
  if (host_.connection_to(order_.peer) != connection_) {
    lose_connection();
  } else if (guest() == nullptr || guest()->dirty_memory() == nullptr) {
    fail("the guest has left the source node");
  }
  return status_ != pb::TRANSFER_FAILED;
}

// ---- Reports ------------------------------------------------------------------------------------

void Sender::lose_connection() {
  if (status_ != pb::TRANSFER_FAILED) failed_for_ = pb::Reason::CONNECTION_RESET;
  fail("the connection broke");
}

void Sender::fail(const std::string& why, VMTaskResult result) {
  report_failure(result, "The transfer of VM '" + order_.vm + "' from " + node_name(host_.self()) +
                             " to " + node_name(order_.peer) + " ended: " + why + ".");
}

void Sender::report_failure(VMTaskResult result, const std::string& message) {
  if (status_ == pb::TRANSFER_FAILED) return;
  TransferReport failed = current_report();
  failed.status = status_ = pb::TRANSFER_FAILED;
  failed.task_result = number(result);
  failed.error = message;
  failed.failed_for = failed_for_;
  if (GuestRunner* runner = host_.runner(order_.vm)) runner->throttle(0);
  host_.report(std::move(failed));
}

void Sender::report(pb::TransferStatus status) {
  status_ = status;
  reported_at_ = host_.now();
  sending_.status_changed(status, reported_at_);
  TransferReport current = current_report();
  reported_percent_ = current.percent;
  host_.report(std::move(current));
}

TransferReport Sender::current_report() const {
  TransferReport report{order_.vm, order_.job, order_.attempt, status_, 0, "", statistics()};
  report.rounds.assign(policy_.record().begin(), policy_.record().end());
  report.post_copy = decision_ == PrecopyDecision::kPostCopy;
  if (model_.first_round_bytes() > 0) {
    report.percent = percent_of(model_.acknowledged_bytes(), model_.first_round_bytes());
  }
  return report;
}

pb::MigrationStatistics Sender::statistics() const {
  pb::MigrationStatistics statistics;
  keep_estimates(policy_, statistics);
  const bool is_sending = status_ != pb::TRANSFER_RELEASED && status_ != pb::TRANSFER_FAILED;
  const DirtyMemory* memory = is_sending && guest() != nullptr ? guest()->dirty_memory() : nullptr;
  if (memory != nullptr) {
    statistics.set_remaining_bytes(model_.unsent_bytes(*memory) + model_.unacknowledged_bytes());
  }
  statistics.set_bytes_sent(model_.acknowledged_bytes());
  statistics.set_forced_switch(decision_ == PrecopyDecision::kSwitchForced);
  sending_.fill_in_rate(statistics, host_.now());
  return statistics;
}

void Sender::describe(pb::PeerMessage::LiveReply& reply) const {
  reply.set_has_transfer(true);
  reply.set_migration_progress(reported_percent_);
  *reply.mutable_statistics() = statistics();
  reply.set_bytes_remaining(reply.statistics().remaining_bytes());
  reply.mutable_rounds()->Add(policy_.record().begin(), policy_.record().end());
}

}  // namespace failsim::sim
