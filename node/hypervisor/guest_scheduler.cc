#include "node/hypervisor/guest_scheduler.h"

#include <algorithm>
#include <cassert>
#include <future>
#include <utility>

#include "node/base/boottime.h"
#include "storage/volume.h"

namespace failsim::node {
namespace {

// All guests of a node together count at most this often, so that neither this thread nor the
// shared volume is kept busy by counting alone; each has to be heard of within a second.
constexpr Duration kCountSpacing = kMillisecond;
constexpr Duration kLongestCountInterval = 400 * kMillisecond;
// A look at how a guest dirties its memory takes a hundredth of this.
constexpr Duration kWatchSpacing = 2 * kMillisecond;
// A shorter delay of the guest thread is taken for the load of the machine, and is no outage.
constexpr Duration kShortestFreeze = 250 * kMillisecond;

}  // namespace

GuestScheduler::GuestScheduler(NodeId self, MemoryBudget& budget, Workers& workers,
                               VolumePort& volume, Report report, TakeImage take_image,
                               HypervisorFaults* faults, ObservationLog* observations)
    : self_(self),
      node_(node_name(self)),
      budget_(budget),
      workers_(workers),
      volume_(volume),
      report_(std::move(report)),
      take_image_(std::move(take_image)),
      faults_(faults),
      observations_(observations),
      thread_([this] { run(); }) {
  assert(signal_.valid());
}

GuestScheduler::~GuestScheduler() {
  stop();
}

// ---- from any thread ----------------------------------------------------------------------------

void GuestScheduler::order(const GuestOrder& order) {
  post([this, order] { perform(order); });
}

void GuestScheduler::set_lease(Time until) {
  lease_until_.store(until, std::memory_order_release);
  post([this] { after_lease_change(); });
}

void GuestScheduler::set_pause_rules(const PauseRules& rules) {
  post([this, rules] { pause_rules_ = rules; });
}

void GuestScheduler::stop() {
  stopping_.store(true, std::memory_order_release);
  signal_.wake();
  const std::lock_guard lock(stop_mutex_);
  if (thread_.joinable()) thread_.join();
}

void GuestScheduler::end_leased_guests() {
  assert(!stopping_.load());
  const auto ended = std::make_shared<std::promise<void>>();
  const std::future<void> end = ended->get_future();
  post([this, ended] {
    lease_until_.store(0, std::memory_order_release);
    for (const auto& [vm, guest] : std::map(guests_)) {
      if (!guest->is_unleased()) destroy(vm, "the Cluster service of " + node_ + " stops");
    }
    ended->set_value();
  });
  end.wait();
}

void GuestScheduler::report_guests() {
  post([this] {
    for (const auto& [vm, guest] : guests_) {
      guest->report_condition();
      guest->repeat_latest_pause();
    }
    storage_.repeat_report();
  });
}

void GuestScheduler::watch(const std::string& vm, std::weak_ptr<ActivityListener> listener) {
  post([this, vm, listener = std::move(listener)] { listeners_.emplace(vm, listener); });
}

std::shared_ptr<const GuestView> GuestScheduler::view(const std::string& vm) const {
  const std::lock_guard lock(views_mutex_);
  const auto found = views_.find(vm);
  return found == views_.end() ? nullptr : found->second;
}

std::size_t GuestScheduler::guest_count() const {
  const std::lock_guard lock(views_mutex_);
  return static_cast<std::size_t>(
      std::ranges::count_if(views_, [](const auto& view) { return view.second->exists.load(); }));
}

bool GuestScheduler::leased() const {
  return boottime_now() < lease_until_.load(std::memory_order_acquire);
}

void GuestScheduler::with_guest(const std::string& vm, std::uint64_t boot_id,
                                std::function<void(Guest*)> task) {
  post([this, vm, boot_id, task = std::move(task)] {
    const auto found = guests_.find(vm);
    const bool same = found != guests_.end() && found->second->boot_id() == boot_id;
    task(same ? found->second.get() : nullptr);
  });
}

void GuestScheduler::post(std::function<void()> task) {
  if (stopping_.load(std::memory_order_acquire)) return;
  bool wake = false;
  {
    const std::lock_guard lock(tasks_mutex_);
    tasks_.push_back(std::move(task));
    wake = sleeping_;
    sleeping_ = false;
  }
  if (wake) signal_.wake();
}

bool GuestScheduler::may_execute(bool is_unleased) const {
  return !stopping_.load(std::memory_order_acquire) && (is_unleased || leased());
}

// ---- the guest thread ---------------------------------------------------------------------------

void GuestScheduler::run() {
  make_thread_modest();
  while (!stopping_.load(std::memory_order_acquire)) {
    perform_tasks();
    run_due_guests();
    tell_listeners();
    watch_storage();
    if (check_pages()) continue;
    {
      const std::lock_guard lock(tasks_mutex_);
      if (!tasks_.empty()) continue;
      sleeping_ = true;
    }
    const Time next = std::min(due_.empty() ? kNever : due_.begin()->first,
                               pause_rules_.wait_threshold == 0 ? kNever : storage_.next_look());
    const Time now = read_clock();
    expected_at_ = std::max(now, next);
    if (next > now && !stopping_.load(std::memory_order_acquire)) signal_.wait(next);
    const std::lock_guard lock(tasks_mutex_);
    sleeping_ = false;
  }
  while (!guests_.empty()) destroy(guests_.begin()->first, node_ + " stops");
  tell_listeners();
}

void GuestScheduler::tell_listeners() {
  std::erase_if(listeners_, [this](const auto& entry) {
    const std::shared_ptr<ActivityListener> listener = entry.second.lock();
    if (listener == nullptr) return true;
    const auto guest = guests_.find(entry.first);
    listener->take(guest == guests_.end() ? std::nullopt
                                          : guest->second->activity(lease_until_.load()));
    return false;
  });
}

Time GuestScheduler::read_clock() {
  const Time now = boottime_now();
  const Time expected = std::exchange(expected_at_, now);
  if (now - expected >= kShortestFreeze) {
    thawed_at_ = now;
    storage_.froze(expected);
  }
  return now;
}

void GuestScheduler::watch_storage() {
  const Time now = read_clock();
  if (pause_rules_.wait_threshold == 0 || now < storage_.next_look() || !storage_.look(now)) return;
  volume_.submit(probe_request(), [this](const pb::VolumeReply& reply) {
    post([this, is_ok = has_probe_succeeded(reply)] { storage_.probed(is_ok, read_clock()); });
  });
}

void GuestScheduler::perform_tasks() {
  std::vector<std::function<void()>> tasks;
  {
    const std::lock_guard lock(tasks_mutex_);
    tasks.swap(tasks_);
  }
  for (const auto& task : tasks) {
    read_clock();
    task();
  }
}

void GuestScheduler::run_due_guests() {
  const Time now = read_clock();
  std::vector<Guest*> turn;
  for (const auto& [at, guest] : due_) {
    if (at > now) break;
    turn.push_back(guest);
  }
  for (Guest* guest : turn) {
    if (stopping_.load(std::memory_order_acquire)) return;
    guest->run(read_clock());
    if (guest->checks_pages()) checking_.insert(guest);
  }
}

void GuestScheduler::after_lease_change() {
  if (!leased()) return;
  const Time now = boottime_now();
  for (const auto& [vm, guest] : guests_) {
    if (guest->is_waiting_for_lease()) guest->lease_extended(now);
  }
}

bool GuestScheduler::check_pages() {
  std::erase_if(checking_, [](Guest* guest) { return !guest->check_pages(); });
  return !checking_.empty();
}

void GuestScheduler::wake_at(Guest& guest, Time at) {
  const auto known = due_at_.find(&guest);
  if (known != due_at_.end()) {
    due_.erase({known->second, &guest});
    due_at_.erase(known);
  }
  if (at == kNever) return;
  due_.emplace(at, &guest);
  due_at_.emplace(&guest, at);
}

Duration GuestScheduler::count_interval() const {
  const Duration shared = static_cast<Duration>(guests_.size()) * kCountSpacing;
  return std::clamp(shared, kGuestCountInterval, kLongestCountInterval);
}

Duration GuestScheduler::watch_interval() const {
  return std::max(kWatchInterval, static_cast<Duration>(guests_.size()) * kWatchSpacing);
}

std::optional<Image> GuestScheduler::take_image(const std::string& vm, TaskId job,
                                                std::uint64_t attempt, std::string& why) {
  return take_image_(vm, job, attempt, why);
}

// A level: what the guest of this VM should be from now on.
void GuestScheduler::perform(const GuestOrder& order) {
  const auto found = guests_.find(order.vm);
  const bool same = found != guests_.end() && found->second->boot_id() == order.boot_id;
  if (order.want != pb::GUEST_ABSENT && same) {
    found->second->order(order);
    return;
  }
  destroy(order.vm, "VM '" + order.vm + "' was stopped on " + node_);
  if (order.is_deleted) drop_saved_state(order);
  if (order.want == pb::GUEST_ABSENT) {
    GuestReport report;
    report.vm = order.vm;
    report.epoch = order.epoch;
    report.boot_id = order.boot_id;
    report.condition = pb::CONDITION_ABSENT;
    report.lease_change = order.lease_change;
    report_(report);
    return;
  }
  const auto guest = std::make_shared<Guest>(*this, order, view_of(order.vm));
  guests_.emplace(order.vm, guest);
  guest->begin();
}

// A refusal means that a new VM of that name has the file now, or leaves a file that nothing reads.
void GuestScheduler::drop_saved_state(const GuestOrder& order) {
  pb::VolumeRequest request;
  request.set_vm(order.vm);
  request.mutable_epoch()->set_recovery(order.epoch.recovery);
  request.mutable_epoch()->set_counter(order.epoch.counter);
  request.mutable_drop_state();
  volume_.submit(std::move(request), [](const pb::VolumeReply&) {});
}

void GuestScheduler::destroy(const std::string& vm, const std::string& why) {
  const auto found = guests_.find(vm);
  if (found == guests_.end()) return;
  const std::shared_ptr<Guest> guest = found->second;
  guests_.erase(found);
  checking_.erase(guest.get());
  guest->destroy(why);
}

std::shared_ptr<GuestView> GuestScheduler::view_of(const std::string& vm) {
  const std::lock_guard lock(views_mutex_);
  std::shared_ptr<GuestView>& view = views_[vm];
  if (view == nullptr) view = std::make_shared<GuestView>();
  return view;
}

}  // namespace failsim::node
