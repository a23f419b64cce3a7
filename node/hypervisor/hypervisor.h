// Everything of a node that executes guests: their memory, the guest thread, and the data path of
// live migrations. The event loop hands it desired states and hears reports.
//
// Orders are levels; they are performed in the order in which they are given. What they mean here:
//  - Every GuestOrder is answered with a GuestReport of the condition at that moment, and every
//    change of condition is reported after it. RUNNING is reported at the first quantum, so never
//    without a lease; FROZEN when the guest has stopped and its disk has answered everything. The
//    end of the lease stops a guest without changing its condition.
//  - The guest of another boot is destroyed first. An order for the same boot never starts it
//    afresh; a new epoch of the same boot is registered before the guest executes again.
//  - From kFinish on, the source's guest is held. It executes again only when kDrop of that
//    transfer has been given and, after it, another GuestOrder that wants it running; a lease, the
//    failure of the transfer, or an order before the drop does not thaw it.
//  - kDrop at the target destroys an image that no GuestOrder has taken: a GuestOrder with
//    ORIGIN_IMAGE must come first. RESUMED and VERIFIED are reported even after the drop.
//  - A transfer of the same VM with another job, attempt or role replaces the one before.
//  - TRANSFER_VERIFIED with DIGEST_UNKNOWN: the guest was stopped before all pages were checked.
//
// Threads: order(), set_lease(), live() and stop_guests() are called from the
// event loop and return at once; `report` is called from the hypervisor's own threads, which must
// only post it.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "node/hypervisor/data_listener.h"
#include "node/hypervisor/guest_scheduler.h"
#include "node/hypervisor/memory_budget.h"
#include "node/hypervisor/threads.h"
#include "node/hypervisor/transfer_source.h"
#include "node/hypervisor/transfer_target.h"
#include "node/hypervisor/volume_port.h"

namespace failsim::node {

struct HypervisorConfig {
  NodeId self = kNoNode;
  std::uint64_t cluster_id = 0;
  Secret secret;
  std::string address;             // data port listens here; peers are asked by peer_address
  std::uint16_t data_port = 6600;  // TCP port of Hyper-V live migration
  std::function<std::string(NodeId)> peer_address;
  std::string volume_address;  // of the shared volume process
  std::uint16_t volume_port = 3260;
  std::uint64_t memory_bytes = 0;          // what guests and reservations may use
  HypervisorFaults* faults = nullptr;      // outlives the hypervisor; null: nothing is ever broken
  Incarnation incarnation = 0;             // of this process, said to the volume
  ObservationLog* observations = nullptr;  // outlives the hypervisor; null: nobody watches
  std::string breakpoint_directory;        // see breakpoints.h
};

// What a test or a benchmark puts in the place of the world.
struct HypervisorSeams {
  std::shared_ptr<VolumePort> volume;  // If it is null, the volume process is used.
  // Called with the memory of each image that has arrived here, before it is held.
  std::function<void(GuestMemory&)> image_fault;
};

class Hypervisor {
 public:
  using Reported = GuestScheduler::Reported;
  using Report = GuestScheduler::Report;

  // Opens the data port; an error says which address and port were refused and why.
  static Result<std::unique_ptr<Hypervisor>> open(const HypervisorConfig& config, Report report,
                                                  HypervisorSeams seams = {});
  ~Hypervisor();

  void order(const GuestOrder& order);
  void order(const TransferOrder& order);
  // Returns at once. StorageProbed is reported when the Cluster Shared Volume has answered.
  void probe_storage();
  // Guests execute only while CLOCK_BOOTTIME is before `until`; each compares it itself at the
  // start of every quantum. Unleased guests are exempt.
  void set_lease(Time until);
  // Until the first call, no wait is an outage, and storage is not watched.
  void set_pause_rules(const PauseRules& rules) { scheduler_->set_pause_rules(rules); }
  // What is true this moment; `token` is left 0.
  pb::PeerMessage::LiveReply live(const std::string& vm, NodeId target = kNoNode) const;
  // The listener hears of every guest of this name for as long as it exists.
  void watch(const std::string& vm, std::weak_ptr<ActivityListener> listener) {
    scheduler_->watch(vm, std::move(listener));
  }
  // Counts the guests that are built: those that run, and those that are paused.
  std::size_t guest_count() const { return scheduler_->guest_count(); }
  // Stops every guest and transfer; returns when none can execute any more.
  void stop_guests();
  // The Cluster service stops. Returns when the lease is void, and all transfers and all guests
  // that need the lease have ended. Orders and leases are then ignored until start_service().
  void stop_service();
  // The Cluster service starts again. Each remaining guest is reported, for the new Member.
  void start_service();
  // Sets the memory that guests may use. An added node learns its size only from the Raft log.
  void set_memory(std::uint64_t bytes) { budget_.set_total(bytes); }
  // So much of the memory is taken by somebody else; what guests have already they keep.
  void set_memory_pressure(std::uint64_t bytes) { budget_.set_pressure(bytes); }

  // Not in use by guests or reservations; of that, what still holds pages of VMs that have left.
  std::uint64_t free_memory() const { return budget_.free(); }

 private:
  // The transfer of a VM; one of the two.
  struct Transfer {
    std::shared_ptr<TransferSource> source;
    std::shared_ptr<TransferTarget> target;
    const TransferOrder& order() const { return source ? source->order() : target->order(); }
    void drop();
  };

  Hypervisor(const HypervisorConfig& config, HypervisorSeams seams, Report report);

  void begin_or_advance(const TransferOrder& order);
  void start_source(const TransferOrder& order);
  void start_target(const TransferOrder& order);
  void drop(const TransferOrder& order);
  void learn_link(const TransferSource& source);
  bool accept(const pb::TransferHello& hello, FileDescriptor& socket);
  std::optional<Image> take_image(const std::string& vm, TaskId job, std::uint64_t attempt,
                                  std::string& why);
  void note_transfer(const TransferOrder& order, bool held) const;

  const HypervisorConfig config_;
  const HypervisorSeams seams_;
  const Report report_;
  MemoryBudget budget_;
  Workers workers_;
  std::atomic<bool> stopped_ = false;
  std::atomic<bool> has_service_ = true;

  mutable std::mutex mutex_;
  std::map<std::string, Transfer> transfers_;
  std::map<NodeId, std::uint64_t> link_rates_;  // as the last transfer that was not limited saw it

  std::unique_ptr<GuestScheduler> scheduler_;
  ThreadGroup threads_;
  std::unique_ptr<DataListener> listener_;
};

}  // namespace failsim::node
