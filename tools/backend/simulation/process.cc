#include "tools/backend/simulation/process.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/fault/answer.h"
#include "cluster/member/apply_cache.h"
#include "cluster/multicast.h"

namespace failsim::sim {
namespace {

constexpr Duration kFarewell = 200 * kMillisecond;

constexpr std::uint64_t kTicksAtOnceMax = 1'000;

// Returns a function that performs the action, unless the process no longer exists by then.
template <typename Action>
auto while_alive(Process& process, Action action) {
  return [weak = process.weak_from_this(), action = std::move(action)] {
    if (const std::shared_ptr<Process> alive = weak.lock()) action();
  };
}

std::uint64_t number(Time time) {
  return static_cast<std::uint64_t>(time);
}

}  // namespace

std::shared_ptr<Process> Process::start(const ProcessWorld& world, MemberConfig config, Disk& disk,
                                        std::uint64_t memory_bytes, std::uint32_t instance,
                                        const Prepare& prepare, std::shared_ptr<Host> host) {
  std::shared_ptr<Process> process(new Process(world));
  const std::weak_ptr<Process> weak = process;
  // Weak throughout: what waits for a process must not keep it alive.
  const auto in_process = [weak](auto action) {
    const std::shared_ptr<Process> running = weak.lock();
    if (running == nullptr) return;
    running->post([weak, action] {
      if (const std::shared_ptr<Process> alive = weak.lock()) action(*alive);
    });
  };
  process->disk_ = &disk;
  // A node that restarts later reads its rows, so that S9 checks them.
  const bool may_share_state =
      !prepare && config.apply_cache != nullptr && !config.apply_cache->has_begun();
  Recovered recovered = disk.open(
      instance,
      Disk::User{[in_process](std::uint64_t sequence) {
                   in_process([sequence](Process& self) { self.written(sequence); });
                 },
                 [in_process](const std::string& reason) {
                   in_process([reason](Process& self) { self.deliver(StorageFailed{reason}); });
                 }},
      may_share_state);
  if (prepare) prepare(config, recovered);
  config.incarnation = make_incarnation(generation_of(config.incarnation), disk.starts(), instance);
  world.checker.store_opened(config.self, recovered, config.incarnation);
  if (host != nullptr) config.boot_incarnation = host->boot_incarnation();
  process->member_ = std::make_shared<Member>(config, recovered, process->local_now());
  const auto report = [weak, &queue = world.queue](Event event) {
    // A report is posted to the loop, as hypervisor threads do.
    if (const auto* pause = std::get_if<GuestPause>(&event); pause != nullptr && !weak.expired())
      weak.lock()->posted_pauses_.insert(pause->vm);
    queue.after(0, [weak, event = std::move(event)] {
      const std::shared_ptr<Process> alive = weak.lock();
      if (alive == nullptr) return;
      if (const auto* pause = std::get_if<GuestPause>(&event))
        alive->posted_pauses_.erase(alive->posted_pauses_.find(pause->vm));
      alive->deliver(event);
    });
  };
  if (host == nullptr) {
    host = std::make_shared<Host>(world.host_world, world.machine, config.self, config.incarnation,
                                  memory_bytes, report);
  } else {
    world.checker.tell(
        history::ServiceRestarted{{config.self, config.incarnation}, config.boot_incarnation});
    host->start_service(config.incarnation, report);
  }
  process->host_ = std::move(host);
  return process;
}

std::shared_ptr<Process> Process::without_service() const {
  std::shared_ptr<Process> computer(new Process(world_));
  computer->has_service_ = false;
  computer->member_ = member_;
  computer->host_ = host_;
  computer->is_stopped_ = is_stopped_;
  return computer;
}

// ---- Inputs -------------------------------------------------------------------------------------

void Process::post(std::function<void()> action) {
  if (is_held()) {
    postponed_.push_back(std::move(action));
  } else {
    action();
  }
}

void Process::deliver(const Event& event) {
  if (!has_service_) return;
  if (!is_held()) return receive(event);
  postponed_.push_back(while_alive(*this, [this, event] { deliver(event); }));
}

void Process::ask(const pb::Request& request, Replied replied) {
  const std::uint64_t token = next_token_++;
  replied_[token] = std::move(replied);
  deliver(ClientAsks{token, request});
}

void Process::read(ReadAnswered answered) {
  const std::uint64_t token = next_token_++;
  read_answered_[token] = std::move(answered);
  deliver(ClientReads{token});
}

void Process::stop() {
  if (is_stopped_) return;
  is_stopped_ = true;
  host_->suspend();
}

void Process::cont() {
  if (!is_stopped_) return;
  is_stopped_ = false;
  host_->resume();
  go_on();
}

// The loop stands still; guests and transfers, which have threads of their own, do not.
void Process::hang(Duration duration) {
  is_hung_ = true;
  const auto wake = [this] {
    is_hung_ = false;
    go_on();
  };
  world_.queue.after(duration, while_alive(*this, wake));
}

void Process::go_on() {
  if (is_held()) return;
  const std::shared_ptr<Process> alive = shared_from_this();
  std::deque<std::function<void()>> postponed = std::move(postponed_);
  postponed_.clear();
  for (const std::function<void()>& action : postponed) {
    if (is_gone_) return;
    post(action);
  }
  if (!is_gone_) wake_at(world_.queue.now());
}

void Process::tell_lease() {
  world_.checker.tell(history::LeaseLasts{{member_->self(), incarnation()}, host_->lease_until()});
}

void Process::clock_changed() {
  if (has_service_) tell_lease();
  host_->settle();
  wake_at_ = kNever;
  wake_at(due(member_->next_deadline()));
}

void Process::leave(Leaving leaving) {
  if (is_shutting_down_ && leaving.computer_stays_on) return;
  const std::shared_ptr<Process> self = shared_from_this();
  is_shutting_down_ = !leaving.computer_stays_on;
  is_shutting_down_ ? host_->stop_guests() : host_->stop_service();
  world_.checker.tell(
      history::GuestsStopped{{member_->self(), member_->incarnation()}, leaving.computer_stays_on});
  deliver(leaving);
  if (is_ending_ || is_gone_) return;
  is_ending_ = true;
  // Long enough for its farewell to leave, also behind a write.
  farewell_until_ = world_.queue.now() + kFarewell;
  end_in_time();
}

// Looked at again and again: a fault that keeps it longer may be healed.
void Process::end_in_time() {
  const Duration rest = farewell_until_ + world_.machine.stop_delay - world_.queue.now();
  if (rest <= 0) return world_.ended(member_->self());
  world_.queue.after(std::min(rest, kFarewell), while_alive(*this, [this] { end_in_time(); }));
}

// ---- A step -------------------------------------------------------------------------------------

// Goes on with `next` behind these points: at once, when the process no longer hangs there, or
// never if it died there.
template <typename Next>
void Process::at_points(const std::vector<fault::Passage>& passed, Next next) {
  if (passed.empty()) return next(Passing());
  const std::shared_ptr<Process> alive = shared_from_this();
  const Passing passing = world_.failpoints.pass(member_->self(), passed);
  if (is_gone_) return;
  if (passing.hang > 0 && !is_hung_) hang(passing.hang);
  if (!is_held()) return next(passing);
  postponed_.push_front([weak = weak_from_this(), passing, next] {
    if (weak.lock() != nullptr) next(passing);
  });
}

void Process::receive(const Event& event) {
  if (is_heartbeat(event)) return step(event);
  std::vector<fault::Passage> passed =
      fault::passages(fault::carried(*member_, event), fault::Stage::kOnReceive);
  std::ranges::move(fault::passages(*member_, event, rounds_), std::back_inserter(passed));
  if (passed.empty()) return step(event);
  at_points(passed, [this, event](const Passing& passing) {
    const auto* report = std::get_if<TransferReport>(&event);
    if (report != nullptr && passing.error)
      return step(fault::failed_report(*report, *passing.error));
    if (!passing.is_dropped) return step(event);
    const auto* received = std::get_if<MessageReceived>(&event);
    if (received != nullptr) world_.reset(received->message.from(), member_->self());
  });
}

void Process::step(const Event& event) {
  note(event);
  Work work;
  Effects& effects = work.effects;
  member_->step(local_now(), event, effects);
  note(effects);
  if (is_heartbeat(event) && effects.empty()) return wake_at(due(member_->next_deadline()));
  world_.checker.after_step(*member_, effects);
  for (const std::uint64_t applied : effects.new_events) world_.event_applied(*member_, applied);
  if (world_.listener != nullptr) world_.listener->stepped(*member_, effects);
  for (fault::Carried& one : fault::carried(*member_, effects.durable.append)) {
    (one.leads ? work.leading : work.following).push_back(std::move(one));
  }
  wake_at(due(member_->next_deadline()));
  if (member_->is_failed() && !is_ending_) {
    is_ending_ = true;
    const Time end = world_.machine.clock.when(member_->lease_until());
    world_.queue.at(std::max(world_.queue.now(), end),
                    while_alive(*this, [this] { world_.ended(member_->self()); }));
  }
  perform(work);
}

// Few steps pass a failpoint. Only their work may have to outlive this call.
void Process::perform(Work& work) {
  const std::vector<fault::Passage> passed = fault::passages(*member_, work.effects);
  if (passed.empty() && work.leading.empty() && work.following.empty()) {
    for (pb::PeerMessage& message : work.effects.send_now) world_.send(std::move(message));
    hand_over(work.effects);
    return submit(work);
  }
  at_points(passed, [this, kept = std::make_shared<Work>(std::move(work))](const Passing&) {
    at_points(fault::passages(kept->leading, fault::Stage::kBeforeSend),
              [this, kept](const Passing& passing) { send(kept, passing.is_dropped); });
  });
}

void Process::send(const std::shared_ptr<Work>& work, bool is_dropped) {
  for (pb::PeerMessage& message : work->effects.send_now) {
    if (is_dropped && message.has_raft()) {
      world_.reset(member_->self(), message.to());
    } else {
      world_.send(std::move(message));
    }
  }
  at_points(fault::passages(work->leading, fault::Stage::kAfterSend), [this, work](const Passing&) {
    hand_over(work->effects);
    write(work);
  });
}

void Process::hand_over(Effects& effects) {
  if (effects.pause_rules) host_->set_pause_rules(*effects.pause_rules);
  if (effects.lease_until) {
    host_->set_lease(*effects.lease_until);
    tell_lease();
  }
  if (!effects.transfers.empty() || !effects.guests.empty()) {
    if (const pb::Node* own = member_->state().node(member_->self())) {
      host_->set_memory(own->memory_bytes());
    }
  }
  for (const TransferOrder& order : effects.transfers) host_->order(order);
  for (const GuestOrder& order : effects.guests) host_->order(order);
  if (effects.probes_storage) host_->probe_storage();
  if (effects.lease_until || !effects.transfers.empty() || !effects.guests.empty()) {
    host_->follow_orders();
  }
}

void Process::write(const std::shared_ptr<Work>& work) {
  std::vector<fault::Passage> passed = fault::passages(work->leading, fault::Stage::kBeforePersist);
  std::ranges::move(fault::passages(work->following, fault::Stage::kBeforePersist),
                    std::back_inserter(passed));
  at_points(passed, [this, work](const Passing& passing) {
    if (passing.error) disk_->fail_writes(*passing.error);
    submit(*work);
  });
}

void Process::submit(Work& work) {
  Effects& effects = work.effects;
  if (effects.durable.empty()) {
    if (waiting_.empty()) return perform_after(effects.after);
    if (!effects.after.empty()) waiting_.push_back(Waiting{0, std::move(effects.after), {}, {}});
    return;
  }
  waiting_.push_back(Waiting{effects.sequence, std::move(effects.after), std::move(work.leading),
                             std::move(work.following)});
  disk_->submit(std::move(effects.durable), effects.sequence);
}

void Process::perform_after(std::vector<After>& after) {
  for (After& item : after) {
    if (auto* message = std::get_if<pb::PeerMessage>(&item)) {
      world_.send(std::move(*message));
    } else if (const auto* allowed = std::get_if<ReadAllowed>(&item)) {
      const auto found = read_answered_.extract(allowed->token);
      if (!found.empty()) found.mapped()(static_cast<Code>(allowed->code));
    } else if (const auto found = replied_.extract(std::get<ReplyToClient>(item).token)) {
      // The client is somewhere else: it does not act inside this step.
      world_.queue.after(0, std::bind_front(std::move(found.mapped()),
                                            std::get<ReplyToClient>(item).reply));
    }
  }
}

void Process::written(std::uint64_t sequence) {
  world_.checker.tell(history::Synced{member_->self(), sequence});
  std::vector<fault::Passage> passed;
  for (const Waiting& waiting : waiting_) {
    if (waiting.sequence > sequence) break;
    for (const auto* carried : {&waiting.leading, &waiting.following}) {
      std::ranges::move(fault::passages(*carried, fault::Stage::kAfterPersist),
                        std::back_inserter(passed));
    }
  }
  at_points(passed, [this, sequence](const Passing&) {
    step(Persisted{sequence});
    post(while_alive(*this, [this, sequence] {
      if (!is_gone_) perform_waiting(sequence);
    }));
  });
}

void Process::perform_waiting(std::uint64_t sequence) {
  while (!waiting_.empty() && waiting_.front().sequence <= sequence) {
    auto done = std::make_shared<Waiting>(std::move(waiting_.front()));
    waiting_.pop_front();
    if (done->following.empty()) {
      perform_after(done->after);
      continue;
    }
    return at_points(fault::passages(done->following, fault::Stage::kBeforeSend),
                     [this, sequence, done](const Passing& passing) {
                       if (!passing.is_dropped) perform_after(done->after);
                       at_points(fault::passages(done->following, fault::Stage::kAfterSend),
                                 [this, sequence](const Passing&) { perform_waiting(sequence); });
                     });
  }
}

// ---- Time ---------------------------------------------------------------------------------------

Time Process::due(Time deadline) const {
  if (deadline == kNever) return kNever;
  const Machine& machine = world_.machine;
  return machine.clock.when(deadline) + machine.clock.timers_late_by();
}

// One wake-up is enough: when it comes too early it asks for the next.
void Process::wake_at(Time time) {
  if (time == kNever || time >= wake_at_ || !has_service_) return;
  const Time due = std::max(time, world_.queue.now());
  wake_at_ = due;
  world_.queue.at(due, [weak = weak_from_this(), due] {
    const std::shared_ptr<Process> alive = weak.lock();
    if (alive == nullptr || alive->wake_at_ != due) return;
    alive->wake_at_ = kNever;
    if (alive->is_held()) return;  // go_on() asks again
    if (alive->member_->next_deadline() > alive->local_now()) {
      alive->wake_at(alive->due(alive->member_->next_deadline()));
    } else if (alive->may_tick(due)) {
      alive->step(Tick{});
    }
  });
}

// A member whose deadline never moves would keep the world at one instant for ever.
bool Process::may_tick(Time now) {
  ticks_ = now == ticked_at_ ? ticks_ + 1 : 0;
  ticked_at_ = now;
  if (ticks_ < kTicksAtOnceMax) return true;
  if (ticks_ == kTicksAtOnceMax) {
    world_.checker.expect("L7", false,
                          "the deadline of " + node_name(member_->self()) + " does not move");
  }
  return false;
}

// ---- The trace ----------------------------------------------------------------------------------

void Process::note(const Event& event) {
  const auto kind = static_cast<std::uint64_t>(event.index());
  std::uint64_t detail = 0;
  if (const auto* received = std::get_if<MessageReceived>(&event)) {
    detail =
        received->message.from() * 256 + static_cast<std::uint64_t>(received->message.body_case());
  } else if (const auto* persisted = std::get_if<Persisted>(&event)) {
    detail = persisted->sequence;
  } else if (const auto* guest = std::get_if<GuestReport>(&event)) {
    world_.trace.note(world_.queue.now(), member_->self(), "guest",
                      {guest->boot_id, static_cast<std::uint64_t>(guest->condition)}, guest->vm);
  } else if (const auto* transfer = std::get_if<TransferReport>(&event)) {
    world_.trace.note(world_.queue.now(), member_->self(), "transfer",
                      {transfer->job, static_cast<std::uint64_t>(transfer->status)}, transfer->vm);
  }
  world_.trace.note(world_.queue.now(), member_->self(), "step", {kind, detail});
}

void Process::note(const Effects& effects) {
  const Time now = world_.queue.now();
  const NodeId self = member_->self();
  world_.trace.note(now, self, "effects",
                    {count_sent(effects.send_now), effects.sequence, effects.durable.append.size(),
                     effects.durable.changed_rows().size(), effects.after.size(),
                     effects.guests.size(), effects.transfers.size(),
                     number(effects.lease_until.value_or(0))});
  for (const GuestOrder& order : effects.guests) {
    world_.trace.note(now, self, "order-guest",
                      {order.epoch.counter, order.boot_id, static_cast<std::uint64_t>(order.want)},
                      order.vm);
  }
  for (const TransferOrder& order : effects.transfers) {
    world_.trace.note(now, self, "order-transfer",
                      {order.job, order.attempt, static_cast<std::uint64_t>(order.role),
                       static_cast<std::uint64_t>(order.stage)},
                      order.vm);
  }
  for (const Fact& fact : effects.trace) world_.trace.note(now, self, fact.kind, {}, fact.text);
  if (effects.new_events.empty()) return;
  // They are numbered in turn, and the oldest may have been trimmed in the same step.
  const auto& events = member_->state().events();
  for (auto row = events.lower_bound(effects.new_events.front());
       row != events.end() && row->first <= effects.new_events.back(); ++row) {
    world_.trace.note(now, self, "event", {row->first}, row->second->kind());
  }
}

}  // namespace failsim::sim
