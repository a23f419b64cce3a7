// The guest thread: one thread that executes all guests of a node in turns.
//
// A turn is at most about a millisecond of work, and the lease is compared with the clock at the
// start of each. Orders, answers of the volume and ends of background work come as tasks and are
// performed between two turns, so that a guest needs no lock. With nothing due the thread sleeps
// until exactly the next turn.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <variant>
#include <vector>

#include "cluster/vm/storage_watch.h"
#include "node/hypervisor/activity_listener.h"
#include "node/hypervisor/channel.h"
#include "node/hypervisor/guest.h"
#include "node/hypervisor/memory_budget.h"
#include "node/hypervisor/threads.h"
#include "storage/observations.h"

namespace failsim::node {

class GuestScheduler {
 public:
  using Reported =
      std::variant<GuestReport, TransferReport, GuestPause, StorageProbed, StorageSilence>;
  using Report = std::function<void(Reported)>;
  using TakeImage = std::function<std::optional<Image>(const std::string& vm, TaskId job,
                                                       std::uint64_t attempt, std::string& why)>;

  // Everything referred to must outlive the scheduler.
  GuestScheduler(NodeId self, MemoryBudget& budget, Workers& workers, VolumePort& volume,
                 Report report, TakeImage take_image, HypervisorFaults* faults,
                 ObservationLog* observations);
  ~GuestScheduler();

  // ---- from any thread ----
  void order(const GuestOrder& order);
  void set_lease(Time until);
  void set_pause_rules(const PauseRules& rules);
  // Stops every guest; when it returns none executes, and none ever will. Idempotent.
  void stop();
  // Voids the lease, and returns when only unleased guests are left. Must not follow stop().
  void end_leased_guests();
  void report_guests();
  void watch(const std::string& vm, std::weak_ptr<ActivityListener> listener);
  // Null if there was never a guest of this VM here.
  std::shared_ptr<const GuestView> view(const std::string& vm) const;
  std::size_t guest_count() const;
  bool leased() const;

  // Performs `task` on the guest thread with the guest of this boot, or null.
  void with_guest(const std::string& vm, std::uint64_t boot_id,
                  std::function<void(Guest* guest)> task);

  // Performs the task on the guest thread, unless the scheduler has stopped.
  void post(std::function<void()> task);
  // Looks at the clock and the lease at this very moment.
  bool may_execute(bool is_unleased) const;

  // ---- for the guests ----
  NodeId self() const { return self_; }
  const std::string& node() const { return node_; }
  MemoryBudget& budget() { return budget_; }
  Workers& workers() { return workers_; }
  VolumePort& volume() { return volume_; }
  HypervisorFaults* faults() { return faults_; }            // usually null
  ObservationLog* observations() { return observations_; }  // usually null
  void report(Reported report) { report_(std::move(report)); }

  // ---- for the guests, on the guest thread only ----
  // Guest::run is to be called at this time (kNever: not at all).
  void wake_at(Guest& guest, Time at);
  const PauseRules& pause_rules() const { return pause_rules_; }
  // Returns when the guest thread last continued after it had been frozen, or 0.
  Time thawed_at() const { return thawed_at_; }
  // Guest time between two counts: kGuestCountInterval, longer when very many guests share a node.
  Duration count_interval() const;
  // Between two looks at how a guest dirties its memory: kWatchInterval, longer when many guests
  // share a node, so that looking never takes more than a hundredth of this thread.
  Duration watch_interval() const;
  // The image becomes the caller's; without one `why` says so in a sentence.
  std::optional<Image> take_image(const std::string& vm, TaskId job, std::uint64_t attempt,
                                  std::string& why);

 private:
  void run();
  // Returns the time, and notices whether the thread was frozen since the previous call.
  Time read_clock();
  void perform_tasks();
  void run_due_guests();
  void watch_storage();
  void tell_listeners();
  void after_lease_change();
  bool check_pages();
  void perform(const GuestOrder& order);
  void drop_saved_state(const GuestOrder& order);
  void destroy(const std::string& vm, const std::string& why);
  std::shared_ptr<GuestView> view_of(const std::string& vm);

  const NodeId self_;
  const std::string node_;
  MemoryBudget& budget_;
  Workers& workers_;
  VolumePort& volume_;
  const Report report_;
  const TakeImage take_image_;
  HypervisorFaults* const faults_;
  ObservationLog* const observations_;

  std::atomic<Time> lease_until_ = 0;
  std::atomic<bool> stopping_ = false;
  Signal signal_;

  std::mutex tasks_mutex_;
  std::vector<std::function<void()>> tasks_;
  bool sleeping_ = false;  // a post has to wake the thread

  mutable std::mutex views_mutex_;
  std::map<std::string, std::shared_ptr<GuestView>> views_;

  // ---- of the guest thread ----
  PauseRules pause_rules_;
  StorageWatch storage_{pause_rules_, [this](const StorageSilence& silence) { report_(silence); }};
  std::map<std::string, std::shared_ptr<Guest>> guests_;
  std::multimap<std::string, std::weak_ptr<ActivityListener>> listeners_;
  std::set<std::pair<Time, Guest*>> due_;
  std::map<Guest*, Time> due_at_;
  std::set<Guest*> checking_;  // have pages to check
  Time expected_at_ = kNever;  // when the thread should read the clock next
  Time thawed_at_ = 0;

  std::mutex stop_mutex_;
  std::thread thread_;
};

}  // namespace failsim::node
