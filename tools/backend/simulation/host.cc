#include "tools/backend/simulation/host.h"

#include <algorithm>
#include <utility>

#include "cluster/migration/told_habit.h"
#include "tools/backend/simulation/guest_runner.h"
#include "tools/backend/simulation/sender.h"
#include "tools/backend/simulation/transfer.h"

namespace failsim::sim {

Host::Host(HostWorld world, Machine& machine, NodeId self, Incarnation incarnation,
           std::uint64_t memory_bytes, Report report)
    : world_(std::move(world)),
      machine_(machine),
      self_(self),
      boot_incarnation_(incarnation),
      incarnation_(incarnation),
      memory_bytes_(memory_bytes),
      report_(std::move(report)) {}

Host::~Host() {
  senders_.clear();
  receivers_.clear();
}

// ---- Orders -------------------------------------------------------------------------------------

void Host::order(const GuestOrder& order) {
  if (has_stopped_) return;
  std::unique_ptr<GuestRunner>& runner = runners_[order.vm];
  if (runner == nullptr) runner = std::make_unique<GuestRunner>(*this, order.vm);
  runner->order(order);
  ordered_.insert(order.vm);
}

void Host::order(const TransferOrder& order) {
  if (has_stopped_) return;
  ordered_.insert(order.vm);
  // The transfer finds it as if it had been settled each time, as it is when the run is recorded.
  if (GuestRunner* guest = runner(order.vm)) {
 guest->wake();
 guest->catch_up(settled_at_);
}
  if (order.role == TransferRole::kSource) {
    std::unique_ptr<Sender>& kept = senders_[order.vm];
    if (kept != nullptr && !kept->is(order.job, order.attempt)) {
      if (order.stage == TransferStage::kDrop) return;
      kept.reset();
    }
    if (order.stage == TransferStage::kDrop) {
      senders_.erase(order.vm);
      return;
    }
    if (kept == nullptr) kept = std::make_unique<Sender>(*this, order);
    kept->order(order);
    return;
  }
  std::unique_ptr<Receiver>& kept = receivers_[order.vm];
  if (kept != nullptr && !kept->is(order.job, order.attempt)) {
    if (order.stage == TransferStage::kDrop) return;
    kept.reset();
  }
  if (order.stage == TransferStage::kDrop) {
    receivers_.erase(order.vm);
    GuestRunner* guest = runner(order.vm);
    if (order.post_copy && guest != nullptr) guest->lose_pages(order.boot_id);
    return;
  }
  if (kept == nullptr) kept = std::make_unique<Receiver>(*this, order);
  if (order.stage == TransferStage::kPrepare) kept->prepare();
}

void Host::probe_storage() {
  ask_volume(probe_request(), [this](const pb::VolumeRequest&, const pb::VolumeReply* reply) {
    report(StorageProbed{reply != nullptr && has_probe_succeeded(*reply)});
  });
}

// The writes of an idle guest are dated by the rules under which it became idle.
void Host::set_pause_rules(const PauseRules& rules) {
  for (const auto& [vm, runner] : runners_) runner->wake();
  pause_rules_ = rules;
  if (makes(Mistake::kIgnoreWaits)) pause_rules_.wait_threshold = 0;
  watch_storage();
}

void Host::watch_storage() {
  if (watches_storage_ || world_.volume.is_healthy_for(self_)) return;
  watches_storage_ = true;
  later(0, [this] { look_at_storage(); });
}

void Host::look_at_storage() {
  watches_storage_ = !storage_.is_quiet() ||
                     (pause_rules_.wait_threshold != 0 && !world_.volume.is_healthy_for(self_));
  if (!watches_storage_) return;
  const Time time = local(now());
  if (time >= storage_.next_look() && storage_.look(time)) {
    ask_volume(probe_request(), [this](const pb::VolumeRequest&, const pb::VolumeReply* reply) {
      storage_.probed(reply != nullptr && has_probe_succeeded(*reply), local(now()));
    });
  }
  later(storage_.next_look() - time, [this] { look_at_storage(); });
}

void Host::settle() {
  for (const auto& [vm, runner] : runners_) runner->settle();
  ordered_.clear();
  settled_until_ = lease_until();
  settled_at_ = now();
  if (lease_timer_at_) wake_guests_at_lease_end();  // The lease may have become shorter.
}

void Host::wake_guests_at_lease_end() {
  const Time end = std::max(settled_until_, now());
  if (lease_timer_at_ && *lease_timer_at_ <= end) return;
  lease_timer_at_ = end;
  later(end - now(), [this, end] {
    if (lease_timer_at_ != end) return;
    lease_timer_at_.reset();
    if (now() < settled_until_) return wake_guests_at_lease_end();
    for (const auto& [vm, runner] : runners_) runner->wake();
  });
}

void Host::follow_orders() {
  const Time until = lease_until();
  const bool is_renewed = until > settled_until_ && !world_.checker.is_recorded();
  if (now() >= settled_until_ || (until != settled_until_ && !is_renewed)) return settle();
  settled_until_ = until;
  settled_at_ = now();
  // A transfer sees when its guest writes.
  for (const auto& [vm, sender] : senders_) ordered_.insert(vm);
  for (const auto& [vm, receiver] : receivers_) ordered_.insert(vm);
  for (const std::string& vm : std::exchange(ordered_, {})) {
    if (GuestRunner* guest = runner(vm)) guest->settle();
  }
}

void Host::stop_guests() {
  for (const auto& [vm, runner] : runners_) {
    if (runner->is_unleased()) runner->stop();
  }
  stop_service();
}

void Host::stop_service() {
  has_stopped_ = true;
  senders_.clear();
  receivers_.clear();
  for (const auto& [vm, runner] : runners_) {
    if (!runner->is_unleased()) runner->stop();
  }
  world_.checker.tell(history::MemoryUsed{self_, used_bytes_, memory_bytes_});
}

void Host::start_service(Incarnation incarnation, Report report) {
  incarnation_ = incarnation;
  report_ = std::move(report);
  has_stopped_ = false;
  lease_until_ = 0;
  settle();
  for (const auto& [vm, runner] : runners_) runner->report_to_new_service();
  storage_.repeat_report();
}

bool Host::crash_guest(const std::string& vm) {
  GuestRunner* hit = runner(vm);
  return hit != nullptr && hit->crash();
}

void Host::dirty_rate_changed(const std::string& vm) {
  if (GuestRunner* hit = runner(vm)) hit->dirty_rate_changed();
}

// ---- A stopped process --------------------------------------------------------------------------

void Host::suspend() {
  is_suspended_ = true;
  if (!storage_.is_quiet()) storage_.froze(local(now()));
  settle();
}

void Host::resume() {
  is_suspended_ = false;
  settle();
  while (!postponed_.empty() && !is_suspended_) {
    std::function<void()> action = std::move(postponed_.front());
    postponed_.pop_front();
    action();
  }
}

void Host::run(std::function<void()> action) {
  if (is_suspended_) {
    postponed_.push_back(std::move(action));
  } else {
    action();
  }
}

// ---- For guests and transfers -------------------------------------------------------------------

void Host::later(Duration delay, std::function<void()> action) {
  world_.queue.after(delay, [weak = weak_from_this(), action = std::move(action)]() mutable {
    if (const std::shared_ptr<Host> host = weak.lock()) host->run(std::move(action));
  });
}

bool Host::reaches_breakpoint(const TransferOrder& order, const fault::Breakpoint& here) const {
  const auto armed = world_.breakpoints.find(order.vm_id);
  return armed != world_.breakpoints.end() && armed->second.at.is_reached_at(here);
}

bool Host::hits_breakpoint(const TransferOrder& order, const fault::Breakpoint& here) {
  if (!reaches_breakpoint(order, here)) return false;
  const auto armed = world_.breakpoints.find(order.vm_id);
  const bool is_source = order.role == TransferRole::kSource;
  world_.queue.after(0, std::bind_front(armed->second.strike, is_source ? self_ : order.peer,
                                        is_source ? order.peer : self_));
  world_.breakpoints.erase(armed);
  return true;
}

void Host::ask_volume(pb::VolumeRequest&& request, SharedVolume::Answered&& answered) {
  world_.volume.ask(
      self_, boot_incarnation_, std::move(request),
      [weak = weak_from_this(), answered = std::move(answered)](const pb::VolumeRequest& asked,
                                                                const pb::VolumeReply* reply) {
        const std::shared_ptr<Host> host = weak.lock();
        if (host == nullptr) return;
        if (!host->is_suspended_) return answered(asked, reply);
        auto kept = reply == nullptr ? nullptr : std::make_shared<pb::VolumeReply>(*reply);
        host->postponed_.push_back([answered, asked, kept] { answered(asked, kept.get()); });
      });
}

std::uint64_t Host::connection_to(NodeId peer) const {
  return world_.network.breaks(self_, peer, Traffic::kData);
}

void Host::send_data(NodeId peer, std::uint64_t bytes, std::function<void(Host&)> arrive,
                     std::function<void()> lost) {
  auto broken = [weak = weak_from_this(), lost = std::move(lost)] {
    if (const std::shared_ptr<Host> host = weak.lock()) host->run(lost);
  };
  const std::shared_ptr<Host> connected = world_.host_of(peer);
  world_.network.send_stream(
      self_, peer,
      Parcel{Traffic::kData,
             [weak = std::weak_ptr<Host>(connected), arrive = std::move(arrive), broken] {
               const std::shared_ptr<Host> target = weak.lock();
               if (target == nullptr) return broken();
               target->run([arrive, host = target.get()] { arrive(*host); });
             },
             broken, bytes});
}

bool Host::reserve(std::uint64_t bytes) {
  const std::uint64_t taken = used_bytes_ + machine_.faults.taken_bytes();
  if (taken > memory_bytes_ || bytes > memory_bytes_ - taken) return false;
  used_bytes_ += bytes;
  world_.checker.tell(history::MemoryUsed{self_, used_bytes_, memory_bytes_});
  return true;
}

void Host::release(std::uint64_t bytes) {
  used_bytes_ -= bytes;
}

GuestRunner* Host::runner(const std::string& vm) {
  const auto found = runners_.find(vm);
  return found == runners_.end() ? nullptr : found->second.get();
}

Sender* Host::sender(const std::string& vm, TaskId job, std::uint64_t attempt) {
  const auto found = senders_.find(vm);
  if (found == senders_.end() || !found->second || !found->second->is(job, attempt)) return nullptr;
  return found->second.get();
}

Receiver* Host::receiver(const std::string& vm, TaskId job, std::uint64_t attempt) {
  const auto found = receivers_.find(vm);
  if (found == receivers_.end() || !found->second || !found->second->is(job, attempt))
    return nullptr;
  return found->second.get();
}

bool Host::keeps_pages(const std::string& vm, TaskId held_by, std::uint64_t bytes) {
  if (held_by == 0 || !has_sender(vm, held_by)) return false;
  PageServer* server = senders_.at(vm)->server();
  if (server == nullptr) return false;
  server->keep_memory(bytes);
  return true;
}

bool Host::has_sender(const std::string& vm, TaskId job) const {
  const auto found = senders_.find(vm);
  return found != senders_.end() && found->second != nullptr && found->second->job() == job;
}

// ---- For checkers -------------------------------------------------------------------------------

invariants::Holdings Host::holdings() const {
  invariants::Holdings holdings;
  holdings.node = self_;
  holdings.memory_bytes = used_bytes_;
  for (const auto& [vm, runner] : runners_) {
    if (runner->guest() == nullptr) continue;
    holdings.guests.push_back({vm, runner->boot_id(), runner->is_held()});
  }
  for (const auto& [vm, sender] : senders_) {
    if (sender != nullptr) holdings.transfers.push_back({vm, sender->job()});
  }
  for (const auto& [vm, receiver] : receivers_) {
    if (receiver != nullptr) holdings.transfers.push_back({vm, receiver->job()});
  }
  return holdings;
}

bool Host::has_guest(const std::string& vm) const {
  const auto found = runners_.find(vm);
  return found != runners_.end() && found->second->guest() != nullptr;
}

std::uint64_t Host::counter(const std::string& vm) const {
  const auto found = runners_.find(vm);
  return found == runners_.end() ? 0 : found->second->counter();
}

bool Host::is_executing(const std::string& vm) const {
  const auto found = runners_.find(vm);
  return found != runners_.end() && found->second->is_executing();
}

pb::PeerMessage::LiveReply Host::live(const std::string& guest_name, NodeId target) const {
  pb::PeerMessage::LiveReply reply;
  if (has_guest(guest_name)) {
    const GuestRunner& runner = *runners_.at(guest_name);
    reply.set_has_guest(true);
    reply.set_counter(counter(guest_name));
    reply.set_boot_id(runner.boot_id());
    reply.set_executing(runner.is_executing());
    reply.set_is_short_of_pages(runner.is_short_of_pages());
    const auto habit = target == kNoNode ? std::nullopt : runner.guest()->measured_habit();
    if (habit) tell_habit(*habit, reply);
  }
  const auto link = link_rates_.find(target);
  if (link != link_rates_.end()) reply.set_link_bytes_per_second(link->second);
  const auto sender = senders_.find(guest_name);
  if (sender != senders_.end() && sender->second != nullptr) sender->second->describe(reply);
  return reply;
}

std::size_t Host::guest_count() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      runners_, [](const auto& entry) { return entry.second->guest() != nullptr; }));
}

}  // namespace failsim::sim
