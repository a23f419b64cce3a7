// The virtual hypervisor of one node process: its guests, its transfers, their memory.
//
// It does what node/hypervisor does in the process world, for the same orders and with the same
// reports. It lives and dies with its computer; a stopped process (SIGSTOP) does nothing, and what
// happened meanwhile is done when it continues.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>

#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/time.h"
#include "cluster/effects.h"
#include "cluster/fault/migration_fault.h"
#include "cluster/vm/storage_watch.h"
#include "tools/backend/simulation/clock.h"
#include "tools/backend/simulation/event_queue.h"
#include "tools/backend/simulation/host_faults.h"
#include "tools/backend/simulation/network.h"
#include "tools/backend/simulation/shared_volume.h"
#include "tools/check/checker.h"
#include "tools/check/invariants/invariants.h"

namespace failsim::sim {

class GuestRunner;
class Receiver;
class AccountAudit;
class LeaderLossAudit;
class ProgressAudit;
class RestartAudit;
class Sender;
class Host;

// Of every host of a world.
struct HostQuality {
  Duration quantum = 10 * kMillisecond;  // of a guest: one value of its counter
  std::uint64_t link_bytes_per_second = std::uint64_t{1} << 30;
  std::uint64_t prepare_bytes_per_second = std::uint64_t{1} << 30;
  // A real node prepares for a large VM at once, because such a VM is modelled.
  Duration longest_preparation = kSecond;
  // No guest becomes idle before all guests together have simulated this many quanta (README.md).
  std::uint64_t quanta_before_idle = 20'000;
};

// Breakpoints (cluster/fault/migration_fault.h) by the GUID of their VM. Each strikes once.
struct ArmedBreakpoint {
  fault::Breakpoint at;
  std::function<void(NodeId source, NodeId target)> strike;
};
using Breakpoints = std::map<std::string, ArmedBreakpoint>;

// What a host is given of its world; all of it outlives the host.
struct HostWorld {
  EventQueue& queue;
  Network& network;
  SharedVolume& volume;
  history::Checker& checker;
  const HostQuality& quality;
  const DirtyRates& dirty_rates;
  Breakpoints& breakpoints;
  std::function<std::shared_ptr<Host>(NodeId)> host_of;  // null when no process runs there
  Mistakes mistakes;
  RestartAudit& restart_audit;
  ProgressAudit& progress_audit;
  LeaderLossAudit& leader_loss_audit;
  AccountAudit& account_audit;
};

// The machine of a host; it outlives the process.
struct Machine {
  Clock clock;
  HostFaults faults;
  Duration stop_delay = 0;  // how much longer a process takes that was asked to end
  int other_versions = 0;   // faults by which it speaks another version of the protocol
};

class Host : public std::enable_shared_from_this<Host> {
 public:
  using Report = std::function<void(Event)>;

  Host(HostWorld world, Machine& machine, NodeId self, Incarnation incarnation,
       std::uint64_t memory_bytes, Report report);
  ~Host();

  void order(const TransferOrder& order);
  void order(const GuestOrder& order);
  void probe_storage();
  void set_pause_rules(const PauseRules& rules);
  // Probes the Cluster Shared Volume for as long as a fault may affect the answers.
  void watch_storage();
  // On the clock of the machine.
  void set_lease(Time until) { lease_until_ = until; }
  void set_memory(std::uint64_t bytes) { memory_bytes_ = bytes; }
  // When the clock changes: guests start and stop executing.
  void settle();
  // The same after the orders of one step. A lease that only goes on costs nothing for each guest.
  void follow_orders();
  void stop_guests();
  // As in node::Hypervisor. Reports go to `report` from then on.
  void stop_service();
  void start_service(Incarnation incarnation, Report report);
  void suspend();
  void resume();

  invariants::Holdings holdings() const;
  // The guest of this VM has memory here. Its counter, 0 if it has none.
  bool has_guest(const std::string& vm) const;
  std::uint64_t counter(const std::string& vm) const;
  bool is_executing(const std::string& vm) const;
  // These report what node::Hypervisor reports on a real node, and do not change the run.
  pb::PeerMessage::LiveReply live(const std::string& guest_name, NodeId target) const;
  std::size_t guest_count() const;
  HostFaults& faults() { return machine_.faults; }
  // The guest stops by itself; false if none is here.
  bool crash_guest(const std::string& vm);
  // The rates of dirty_rates have changed.
  void dirty_rate_changed(const std::string& vm);

  // ---- for its guests and transfers ----
  Time now() const { return world_.queue.now(); }
  Time local(Time time) const { return machine_.clock.local(time); }
  // In true time.
  Time lease_until() const { return machine_.clock.when(lease_until_); }
  // The same, as the guests have last been told.
  Time settled_until() const { return settled_until_; }
  bool is_suspended() const { return is_suspended_; }
  NodeId self() const { return self_; }
  handover::Process process() const { return {self_, incarnation_}; }
  Incarnation boot_incarnation() const { return boot_incarnation_; }
  bool makes(Mistake mistake) const { return world_.mistakes.has(mistake); }
  const PauseRules& pause_rules() const { return pause_rules_; }
  Mistakes mistakes() const { return world_.mistakes; }
  const HostQuality& quality() const { return world_.quality; }
  const DirtyRates& dirty_rates() const { return world_.dirty_rates; }
  history::Checker& checker() { return world_.checker; }
  AccountAudit& account_audit() { return world_.account_audit; }
  LeaderLossAudit& leader_loss_audit() { return world_.leader_loss_audit; }
  ProgressAudit& progress_audit() { return world_.progress_audit; }
  RestartAudit& restart_audit() { return world_.restart_audit; }
  void report(Event event) { report_(std::move(event)); }
  // In this process, unless it is dead by then; when it is stopped, once it continues.
  void later(Duration delay, std::function<void()> action);
  bool has_breakpoint(const TransferOrder& order) const {
    return world_.breakpoints.contains(order.vm_id);
  }
  bool reaches_breakpoint(const TransferOrder& order, const fault::Breakpoint& here) const;
  // Returns true if the transfer has reached its breakpoint. The fault then strikes as the next
  // event, and the transfer must continue with later().
  bool hits_breakpoint(const TransferOrder& order, const fault::Breakpoint& here);
  SharedVolume& volume() { return world_.volume; }
  // Idle guests have no quantum in which to notice an expired lease, so they share one timer.
  void wake_guests_at_lease_end();
  void ask_volume(pb::VolumeRequest&& request, SharedVolume::Answered&& answered);
  // The number of the connection on which data to the peer goes now.
  std::uint64_t connection_to(NodeId peer) const;
  // On the node `peer`, in order; `lost` here when the connection broke or nobody listens there.
  void send_data(NodeId peer, std::uint64_t bytes, std::function<void(Host&)> arrive,
                 std::function<void()> lost);
  // What passes in a second at most: a full connection slows its sender down.
  std::uint64_t data_rate_to(NodeId peer) const {
    return world_.network.rate(self_, peer, Traffic::kData);
  }
  bool reserve(std::uint64_t bytes);  // false if the memory of the node does not suffice
  void release(std::uint64_t bytes);
  void link_measured(NodeId peer, std::uint64_t bytes_per_second) {
    link_rates_[peer] = bytes_per_second;
  }
  GuestRunner* runner(const std::string& vm);
  Sender* sender(const std::string& vm, TaskId job, std::uint64_t attempt);
  Receiver* receiver(const std::string& vm, TaskId job, std::uint64_t attempt);
  bool has_transfer(const std::string& vm) const {
    return senders_.contains(vm) || receivers_.contains(vm);
  }
  bool has_sender(const std::string& vm, TaskId job) const;
  // Whether the memory of a guest that a transfer has paused goes to who serves its pages.
  bool keeps_pages(const std::string& vm, TaskId held_by, std::uint64_t bytes);

 private:
  void run(std::function<void()> action);
  void look_at_storage();

  const HostWorld world_;
  Machine& machine_;
  const NodeId self_;
  const Incarnation boot_incarnation_;  // The shared volume knows the computer by it.
  Incarnation incarnation_;
  std::uint64_t memory_bytes_;
  Report report_;
  PauseRules pause_rules_;
  StorageWatch storage_{pause_rules_, [this](const StorageSilence& silence) { report(silence); }};
  bool watches_storage_ = false;
  Time lease_until_ = 0;
  Time settled_until_ = 0;
  Time settled_at_ = 0;
  std::optional<Time> lease_timer_at_;
  std::set<std::string> ordered_;  // VMs, since the guests were settled
  bool is_suspended_ = false;
  bool has_stopped_ = false;  // The Cluster service has ended, so orders are ignored.
  std::uint64_t used_bytes_ = 0;
  std::deque<std::function<void()>> postponed_;  // while suspended
  std::map<NodeId, std::uint64_t> link_rates_;
  std::map<std::string, std::unique_ptr<GuestRunner>> runners_;
  std::map<std::string, std::unique_ptr<Sender>> senders_;
  std::map<std::string, std::unique_ptr<Receiver>> receivers_;
};

}  // namespace failsim::sim
