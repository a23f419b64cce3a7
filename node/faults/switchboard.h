// What the faults in force in one node process mean for whoever asks.
//
// Decorators at the seams of the node (faulty_*.h beside this file) ask it before they pass
// anything on. It exists only in a process that was started with `--faults`. Which of a fault is
// this node's affair stands in reach.h.
//
// A fault ends when its lease is over, whether or not anybody looks; before that when it is healed,
// or when it has done what it was to do once. The same order under the same number begins a new
// lease, from whoever is still alive to say so; what was healed is not renewed. Leases are counted
// by CLOCK_BOOTTIME as the kernel has it, whatever clock-drift does to this node's own clock.
//
// Thread-safe.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/random.h"
#include "cluster/base/time.h"
#include "cluster/fault/order.h"
#include "cluster/state/shared_map.h"
#include "node/faults/reach.h"
#include "node/hypervisor/token_bucket.h"

namespace failsim::node {

using fault::Traffic;

struct FaultInForce {
  std::uint64_t id = 0;
  fault::Order order;
  std::string by;
  Time since = 0;
  Time until = 0;
};

// What becomes of one message on a directed link; chances are drawn.
struct Passage {
  // What keeps it on its way: a fault, for so long and not longer than it is in force.
  struct Wait {
    std::uint64_t fault = 0;
    Duration time = 0;
    bool is_of_rate = false;  // of several the longest counts
  };
  Time sent = 0;
  Duration latency = 0;  // between sites
  std::vector<Wait> waits;
  bool is_cut = false;
  bool is_lost = false;
  bool is_doubled = false;
  bool is_corrupt = false;
  bool is_clean() const;
};

enum class DiskError { kIoError, kNoSpace, kReadOnly };  // as the choices of disk-fail

class Switchboard {
 public:
  // `clock` is that of leases. `seed` is that of chances.
  Switchboard(std::function<Time()> clock, std::uint64_t seed);
  // Which node of which this is; to be said once, before the first fault and any other thread.
  void set_place(NodeId self, std::vector<NodeId> nodes, const Layout& layout = {});
  // The listener gets the ID of each `guest-fail` and `forget-page` that strikes, on any thread.
  // Set it before the first fault.
  void set_strike_listener(std::function<void(std::uint64_t)> listener) {
    on_strike_ = std::move(listener);
  }
  // They have changed; on the thread that injects.
  void set_members(std::vector<NodeId> nodes) { nodes_ = std::move(nodes); }
  void set_layout(const Layout& layout) {
    const std::lock_guard lock(mutex_);
    layout_ = layout;
  }
  // Faults name VMs, but the hypervisor asks about guests (ClusterState::renamed_vms).
  void set_guest_names(const SharedMap<std::string, std::string>& renamed_vms) {
    const std::lock_guard lock(mutex_);
    renamed_vms_ = renamed_vms;
  }

  // ---- what is in force ----
  // Puts a fault in force from now for its lease, or renews it. Errors as of reach_of(), and
  // kInvalidState: another fault has the number; kOperationAborted: it was healed.
  Result<FaultInForce> inject(std::uint64_t id, const fault::Order& order, const std::string& by) {
    return inject({id, order, by, now(), now() + order.lease});
  }
  // Does the same for a fault that began earlier, or in another process.
  Result<FaultInForce> inject(const FaultInForce& wanted);
  // Ends the fault; nothing if there is none of this number.
  std::optional<FaultInForce> heal(std::uint64_t id);
  // Ends everything, and nothing is ever in force again: the process ends.
  void close();
  std::vector<FaultInForce> in_force() const;
  // Those whose lease has ended or that have done what they were to do once, told once.
  std::vector<FaultInForce> take_ended();
  // A fault with the parameter `every` acts during the first half of each period. Returns the
  // faults that have paused or resumed since the last call.
  std::vector<FaultInForce> take_toggled();
  // Returns the time until such a fault next pauses or resumes, or kNever.
  Duration until_next_toggle() const;
  std::uint64_t highest_id() const;
  // Returns true until the fault is healed, or take_ended() has returned it.
  bool knows(std::uint64_t id);

  // ---- what it means ----
  // Of a message of so many bytes that is sent now.
  Passage passage(NodeId from, NodeId to, Traffic traffic, std::uint64_t bytes,
                  NetworkId network = 0);
  // Returns the lowest rate to which a fault limits this traffic, or 0.
  std::uint64_t rate(NodeId from, NodeId to, Traffic traffic) const;
  // When it may go on, as far as is known now: a fault that is healed lets go of it.
  Time due(const Passage& passage) const;
  // On this network; on all of them if it is 0.
  bool is_cut(NodeId from, NodeId to, Traffic traffic, NetworkId network = 0) const;
  // Returns false if nothing cuts, delays or harms the packets of guest programs on this host.
  bool concerns_guests_on(NodeId host) const;
  // Returns a fault with this effect on those packets, or 0.
  std::uint64_t fault_on_guests(fault::Effect effect, const fault::Link& link,
                                NetworkId network) const;
  // How often connections of this direction were reset so far.
  std::uint64_t resets(NodeId from, NodeId to, Traffic traffic) const;

  // Spares the writes of the calling thread, which only start the node or its Cluster service.
  // As in the simulation, a start succeeds on a faulty disk. Call it before the first fault.
  void spare_this_thread() { spared_thread_ = std::this_thread::get_id(); }
  // Blocks while the disk is stalled and for the time a sync takes longer.
  void wait_for_disk(bool is_sync);
  // What a write of so many bytes fails with, if it does.
  std::optional<DiskError> write_error(std::uint64_t bytes);
  // Of a named point: every write from now on, until the process ends.
  void fail_writes(DiskError error);

  bool volume_refuses_writes() const;
  // Returns true if a fault can delay or fail a request to the volume.
  bool concerns_volume() const;

  Duration timer_lateness() const;
  Duration stop_delay() const;
  bool is_grey() const;
  bool cuts_off_clients() const;
  bool speaks_another_version() const;
  std::int64_t clock_drift_ppm() const;
  std::uint64_t memory_pressure_bytes() const;
  // Uses up a guest-fail for this step ("start", ...), a guest-crash of this VM, a forget-page.
  bool use_guest_failure(std::string_view step);
  bool use_guest_crash(const std::string& vm);
  bool use_forget_page();
  // Of a named point: whoever wants memory next is refused it, once.
  void refuse_memory_once();
  bool use_refused_memory();
  std::optional<std::uint64_t> dirty_rate(const std::string& vm) const;

  std::uint64_t random_below(std::uint64_t n);
  Time now() const { return clock_(); }

 private:
  struct Rule {
    FaultInForce fault;
    Reach reach;                      // without the VMs whose guests have crashed already
    std::uint64_t written_bytes = 0;  // since it began, of one that fails writes
    std::map<std::pair<fault::Link, Traffic>, TokenBucket> buckets = {};  // of a rate
    bool is_used_up = false;
    bool was_paused = false;  // at the last call of take_toggled()
  };

  Rule* numbered(std::uint64_t id);
  bool is_in_force(const Rule& rule) const;
  // The first that does this there and is in force; null if there is none.
  const Rule* find(fault::Effect effect, fault::Place place = fault::Place::kNode) const;
  void strike(Rule& rule);
  void reset_links(Rule& rule);
  // Returns which of the cluster's networks are cut for this traffic.
  fault::Cuts cuts_of(const fault::Link& link, Traffic traffic) const;
  bool hits(const Rule& rule, const fault::Link& link, Traffic traffic) const;
  Time due_now(const Passage& passage) const;
  // Of the first fault that does this; 0 if there is none.
  std::int64_t value_of(fault::Effect effect, std::string_view parameter) const;
  Duration draw(Duration minimum, Duration maximum);
  bool happens(std::int64_t per_mille);

  NodeId self_ = kNoNode;
  std::thread::id spared_thread_;
  std::vector<NodeId> nodes_;
  Layout layout_;
  SharedMap<std::string, std::string> renamed_vms_;
  std::function<void(std::uint64_t)> on_strike_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  const std::function<Time()> clock_;
  std::vector<Rule> rules_;  // in the order in which they began; until their end is told
  std::set<std::uint64_t> healed_;
  std::uint64_t highest_id_ = 0;
  bool is_closed_ = false;
  Random random_;
  std::vector<std::pair<fault::Link, std::optional<Traffic>>> resets_;
  std::optional<DiskError> writes_fail_;
  bool refuses_memory_ = false;
};

}  // namespace failsim::node
