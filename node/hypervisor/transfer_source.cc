#include "node/hypervisor/transfer_source.h"

#include <algorithm>
#include <utility>

#include "cluster/base/wide.h"
#include "cluster/migration/forecast.h"
#include "cluster/migration/transfer_model.h"
#include "cluster/transfer_bandwidth.h"
#include "node/base/boottime.h"
#include "node/hypervisor/modelled_pages.h"
#include "node/hypervisor/page_server.h"
#include "node/hypervisor/source_pages.h"

namespace failsim::node {
namespace {

// Returns 0 if nothing limits the transfer.
std::uint64_t bandwidth_of_transfer(const TransferOrder& order) {
  return bandwidth_of(order, order.config.modelled() ? kModelledLinkSpeed : 0);
}

// Grown memory is modelled in every VM, so it needs a rate even if the pages have no limit.
std::uint64_t rate_of_modelled_memory(const TransferOrder& order) {
  return bandwidth_of(order, kModelledLinkSpeed);
}

}  // namespace

TransferSource::TransferSource(TransferOrder order, SourceRoute route, GuestScheduler& scheduler,
                               ReportTransfer report, ObservationLog* observations)
    : order_(std::move(order)),
      route_(std::move(route)),
      observations_(observations),
      signals_(std::make_shared<StreamSignals>(streams_of(order_))),
      signal_(signals_->of(0)),
      link_(bandwidth_of_transfer(order_)),
      reports_(order_, link_, *signals_, std::move(report)),
      breakpoints_(route_.breakpoints, order_, signal_.abort_flag()),
      guest_(std::make_shared<SourceGuest>(order_, route_.node, scheduler, signals_)),
      modelled_rate_(rate_of_modelled_memory(order_)),
      connections_(order_, route_, *signals_, link_, reports_),
      wait_for_guest_(
          [this] { return connections_.wait(kNever, "waiting for the guest to pause"); }),
      policy_(settings_of(order_.parameters), order_.config.memory_bytes()) {}

// ---- from any thread ----------------------------------------------------------------------------

void TransferSource::finish(bool post_copy) {
  post_copy_.store(post_copy, std::memory_order_release);
  finish_ordered_.store(true, std::memory_order_release);
  signal_.wake();
}

void TransferSource::suspend(bool suspended) {
  if (suspended_.exchange(suspended, std::memory_order_acq_rel) != suspended) signal_.wake();
}

void TransferSource::limit_bandwidth(const TransferOrder& order) {
  modelled_rate_.store(rate_of_modelled_memory(order));
  const std::uint64_t bytes_per_second = bandwidth_of_transfer(order);
  if (link_.bandwidth.rate() == bytes_per_second) return;
  link_.bandwidth.set_rate(bytes_per_second, boottime_now());
  signal_.wake();
}

void TransferSource::drop() {
  signals_->drop();
  guest_->end_throttle();
}

// ---- its thread: the beginning ------------------------------------------------------------------

void TransferSource::run() {
  if (stream() && is_post_copy()) serve_pages();
  guest_->end_throttle();
  grown_.reset();
  memory_.reset();
  connections_.close();
  guest_memory_.reset();
}

bool TransferSource::stream() {
  if (!signals_->valid()) {
    return reports_.fail(VMTaskResult::kUnexpectedError,
                         no_descriptors_message(order_, route_.node));
  }
  if (!find_guest() || !connections_.connect()) return false;
  reports_.say(pb::TRANSFER_STREAMING);
  return prepare_memory() && send_rounds() && send_rest() && release();
}

bool TransferSource::find_guest() {
  std::string why;
  auto found = guest_->find(wait_for_guest_, why);
  if (!found) return without_guest(why);
  guest_memory_ = std::move(found->memory);
  if (order_.config.modelled()) {
    found->habit = habit_of(order_.config);
    found->habit->set_steps_per_second(dirty_rate());
  }
  foresee(found->habit);
  return true;
}

bool TransferSource::without_guest(const std::string& why) {
  return !why.empty() && reports_.fail(VMTaskResult::kUnexpectedError, why);
}

void TransferSource::foresee(const std::optional<DirtyHabit>& guest) {
  PrecopyKnowledge knowledge{guest, {}};
  PrecopySettings settings = settings_of(order_.parameters);
  settings.bandwidth_bytes_per_second = link_.bandwidth.rate();
  const std::uint64_t bytes = order_.config.memory_bytes();
  const std::uint64_t link =
      smaller_bandwidth(route_.link_bytes_per_second, link_.bandwidth.rate());
  if (guest && link > 0) {
    const MigrationForecast told =
        forecast({*guest, bytes_in_use(order_.config) + order_.grown_bytes, {link}, settings});
    knowledge.expected = {told.total, told.downtime};
  }
  policy_ = PrecopyPolicy(settings, bytes, std::move(knowledge));
  reports_.keep_policy(policy_, false);
}

bool TransferSource::prepare_memory() {
  if (order_.grown_bytes > 0) grown_ = modelled_pages({DirtyHabit(), order_.grown_bytes});
  if (!guest_memory_->is_mapped()) {
    memory_ = modelled_pages(modelled_memory(order_.config));
    return true;
  }
  SourcePages::Settings settings;
  settings.compress = order_.parameters.compression() == pb::COMPRESSION_ZSTD;
  settings.working_set = {working_set_pages_of(order_.config),
                          order_.config.pattern() == pb::PATTERN_SEQUENTIAL};
  settings.faults = route_.faults;
  settings.is_suspended = [this] { return interrupts_pass(); };
  settings.before_piece = [this] { pass_transfer_breakpoint(); };
  auto pages = std::make_unique<SourcePages>(guest_memory_, connections_, *signals_, link_,
                                             reports_, std::move(settings));
  pages->mark_all();
  memory_ = std::move(pages);
  return true;
}

std::uint64_t TransferSource::dirty_rate() const {
  const auto faulty =
      route_.faults != nullptr ? route_.faults->dirty_rate(order_.vm) : std::nullopt;
  return faulty.value_or(order_.config.dirty_bytes_per_second());
}

std::uint64_t TransferSource::modelled_rate() const {
  return smaller_bandwidth(modelled_rate_.load(),
                           route_.faults != nullptr ? route_.faults->rate_to(order_.peer) : 0);
}

std::unique_ptr<SourceMemory> TransferSource::modelled_pages(DirtyPieces memory) {
  ModelledPages::Surroundings around;
  around.executed_until = [this] { return std::min(boottime_now(), guest_->stopped_at()); };
  around.dirty_rate = [this] {
    return static_cast<std::uint64_t>(Wide{dirty_rate()} * (100 - guest_->throttle_percent()) /
                                      100);
  };
  around.link_rate = [this] { return modelled_rate(); };
  around.ends_early = [this] { return interrupts_pass(); };
  around.after_progress = [this] { pass_transfer_breakpoint(); };
  return std::make_unique<ModelledPages>(std::move(memory), connections_, link_, reports_,
                                         std::move(around));
}

// ---- rounds -------------------------------------------------------------------------------------

// Once the source has converged, the leader begins Move whether or not the transfer waits.
void TransferSource::pass_transfer_breakpoint() {
  if (converged_ || is_finish_ordered()) return;
  breakpoints_.pass({MigrationState::kDataTransfer, reports_.first_round_percent()});
}

// After pre-copy has converged, further rounds keep the target up to date until Move begins. They
// belong to the switchover.
bool TransferSource::send_rounds() {
  while (!ends_pre_copy()) {
    RoundEnd end;
    if (!send_round(end)) return false;
    if (ends_pre_copy()) break;
    if (!round_ended(end)) return false;
    if (converged_ && !await_finish(boottime_now() + kCatchUpInterval)) return false;
  }
  return true;
}

// A suspension ends a pass through the memory, and the round continues with another pass.
bool TransferSource::send_round(RoundEnd& end) {
  const Time started = boottime_now();
  const std::uint64_t sent_before = link_.bytes_sent.load();
  do {
    was_interrupted_ = false;
    if (!send_pass()) return false;
    const Time ended = boottime_now();
    if (!wait_while_suspended()) return false;
    if (was_interrupted_) end.suspended += boottime_now() - ended;
  } while (was_interrupted_ && !ends_pre_copy());
  end.bytes_sent = link_.bytes_sent.load() - sent_before;
  end.duration = boottime_now() - started - end.suspended;
  end.dirty_bytes = dirty_bytes();
  return true;
}

bool TransferSource::send_pass() {
  reports_.set_left(dirty_bytes());
  pass_transfer_breakpoint();
  if (grown_ != nullptr) {
    if (!grown_->send_round()) return false;
    if (grown_->dirty_bytes() > 0) return true;
    grown_.reset();
  }
  if (!memory_->send_round()) return false;
  const Io marked = connections_.sender(0).send_header({FrameType::kRoundEnd, 0, policy_.rounds()});
  if (!connections_.check(marked, "sending a pre-copy round")) return false;
  // Modelled memory has waited for its acknowledgements already.
  const bool is_decisive = guest_memory_->is_mapped() && !converged_ && !was_interrupted_;
  return !is_decisive || connections_.await_delivery();
}

bool TransferSource::interrupts_pass() {
  const bool interrupts = suspended_.load() || ends_pre_copy();
  if (interrupts) was_interrupted_ = true;
  return interrupts;
}

std::uint64_t TransferSource::dirty_bytes() {
  return memory_->dirty_bytes() + (grown_ == nullptr ? 0 : grown_->dirty_bytes());
}

bool TransferSource::round_ended(const RoundEnd& end) {
  reports_.round_ended(end.dirty_bytes);
  pass_transfer_breakpoint();
  const bool is_decided = converged_;
  const std::uint32_t number = policy_.rounds();
  policy_.set_bandwidth(guest_memory_->is_mapped() ? link_.bandwidth.rate() : modelled_rate());
  const PrecopyDecision decision = is_decided ? PrecopyDecision::kSwitch : policy_.round_ended(end);
  observe_round(number, end, is_decided, decision);
  return is_decided || perform(decision);
}

bool TransferSource::perform(PrecopyDecision decision) {
  reports_.keep_policy(policy_, decision == PrecopyDecision::kSwitchForced);
  switch (decision) {
    case PrecopyDecision::kContinue:
      throttle_guest(policy_.throttle_percent());
      return true;
    case PrecopyDecision::kFail:
      return reports_.fail(VMTaskResult::kTimeOutError,
                           not_converging_message(order_.vm, route_.node, route_.peer, policy_));
    case PrecopyDecision::kSwitch:
    case PrecopyDecision::kSwitchForced:
    case PrecopyDecision::kPostCopy:
      reports_.set_wants_post_copy(decision == PrecopyDecision::kPostCopy);
      converged_ = true;
      reports_.say(pb::TRANSFER_CONVERGED);
      return true;
  }
  return false;
}

bool TransferSource::await_finish(Time until) {
  while (boottime_now() < until && !is_finish_ordered()) {
    if (!connections_.wait(until, "waiting for the switchover")) return false;
    if (!wait_while_suspended()) return false;
  }
  return true;
}

bool TransferSource::wait_while_suspended() {
  if (signals_->dropped()) return false;
  if (!suspended_.load(std::memory_order_acquire)) return true;
  was_interrupted_ = true;
  converged_ = false;  // what was decided is out of date when it goes on
  reports_.say(pb::TRANSFER_SUSPENDED);
  guest_->end_throttle();
  while (suspended_.load(std::memory_order_acquire)) {
    if (!connections_.wait(kNever, "standing still")) return false;
  }
  reports_.say(pb::TRANSFER_STREAMING);
  throttle_guest(policy_.throttle_percent());
  return true;
}

void TransferSource::throttle_guest(std::uint32_t percent) {
  memory_->catch_up();
  if (guest_->throttle(percent)) reports_.say_again();
}

void TransferSource::observe_round(std::uint32_t number, const RoundEnd& end, bool is_decided,
                                   PrecopyDecision decision) const {
  if (observations_ == nullptr) return;
  pb::Observation observation;
  auto& round = *observation.mutable_round_ended();
  round.set_vm(order_.vm);
  round.set_job(order_.job);
  round.set_attempt(order_.attempt);
  round.set_round(number);
  round.set_max_rounds(settings_of(order_.parameters).max_rounds);
  round.set_bytes_sent(end.bytes_sent);
  round.set_dirty_bytes(end.dirty_bytes);
  round.set_is_decided(is_decided);
  round.set_decision(static_cast<std::uint32_t>(decision));
  round.set_throttle_percent(guest_->throttle_percent());
  observations_->note(std::move(observation));
}

// ---- the switch ---------------------------------------------------------------------------------

bool TransferSource::send_rest() {
  std::string why;
  if (!guest_->freeze(wait_for_guest_, why)) return without_guest(why);
  breakpoints_.pass({MigrationState::kMove, 0});
  if (is_post_copy()) {
    rest_ = memory_->name_rest();
    reports_.set_left(rest_.bytes);
  } else {
    // No page can change any more. The guest's last request at its disk may still be under way: the
    // pages need not wait for it.
    reports_.set_left(dirty_bytes());
    if (!memory_->send_rest()) return false;
    reports_.round_ended(0);
  }
  return connections_.end_streams();
}

bool TransferSource::release() {
  std::string why;
  const auto state = guest_->drained_state(wait_for_guest_, why);
  if (!state) return without_guest(why);
  const bool follow = is_post_copy();
  if (follow && !connections_.send_missing(rest_.missing)) return false;
  PageSender& sender = connections_.sender(0);
  const Io told = sender.send_message(FrameType::kDeviceState, encode(*state));
  if (!connections_.check(told, "sending the device state")) return false;
  pb::TransferRelease release;
  release.set_job(order_.job);
  release.set_attempt(order_.attempt);
  release.set_frozen_at_ns(guest_->stopped_at());
  *release.mutable_statistics() = reports_.statistics();
  release.mutable_statistics()->set_remaining_bytes(rest_.bytes);
  for (const pb::MigrationRound& round : reports_.rounds()) *release.add_rounds() = round;
  release.set_pages_follow(follow);
  const Io sent = sender.send_message(FrameType::kRelease, release.SerializeAsString());
  if (!connections_.check(sent, "sending the release")) return false;
  reports_.note_sent();
  reports_.say(pb::TRANSFER_RELEASED);
  if (follow) return true;
  memory_.reset();
  guest_memory_.reset();
  return connections_.await_close();
}

// The connections of the rounds stay until the end: what is still in them is delivered.
void TransferSource::serve_pages() {
  PageServer server(guest_memory_, std::move(rest_.missing), rest_.bytes, link_.bandwidth, signal_);
  server.serve([this] { return connections_.connect_for_pages(); },
               [this](std::uint64_t bytes) {
                 link_.bytes_sent += bytes;
                 reports_.take_off(bytes);
                 reports_.note_sent();
               });
}

}  // namespace failsim::node
