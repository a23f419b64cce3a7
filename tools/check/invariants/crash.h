// What must hold when processes die and links are cut: the checkers that need to know who could
// reach whom. In the manner of invariants.h.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/ring.h"
#include "cluster/base/time.h"
#include "cluster/proto/raft.pb.h"
#include "cluster/proto/state.pb.h"
#include "tools/check/invariants/invariants.h"

namespace failsim::invariants {

// S2: a node that cannot reach a majority executes no guest for longer than a lease. Only the
// network and the processes are looked at, never what the members believe: a lease is granted by a
// node that heard the question and reaches a majority in both directions.
class QuorumContact {
 public:
  void formed(const std::vector<NodeId>& nodes);
  void votes(NodeId leader, const std::vector<NodeId>& voters, Time now, Findings& findings);
  // No lease is longer; the longest of all that were told counts.
  void lease_length(Duration length);
  void runs(NodeId node, bool runs, Time now, Findings& findings);
  void died(NodeId node, Time now, Findings& findings);  // with its guests
  void link(NodeId from, NodeId to, bool open, Time now, Findings& findings);
  void executes(const std::string& vm, NodeId node, const Until& until, Findings& findings);
  // The lease that its guests follow is another.
  void leased(NodeId node, Findings& findings);
  void stops(const std::string& vm, NodeId node, Time now);

 private:
  // Since when something holds of an ordered pair of members; kNever while it does not. All pairs
  // are looked at whenever one link changes.
  class Since {
   public:
    explicit Since(std::size_t numbers = kLastMember + 1)
        : numbers_(numbers), times_(numbers * numbers, kNever) {}
    Time& operator()(NodeId one, NodeId other) { return times_.at(one * numbers_ + other); }
    Time operator()(NodeId one, NodeId other) const { return times_.at(one * numbers_ + other); }

   private:
    std::size_t numbers_;
    std::vector<Time> times_;
  };
  template <typename Value>
  using ByMember = std::vector<Value>;
  // Links open or processes run again, or the opposite, at one moment.
  struct Change {
    Time at = 0;
    bool is_gain = false;
    bool operator==(const Change&) const = default;
  };

  bool is_member(NodeId node) const;
  template <typename Make>
  void change(const Change& change, Findings& findings, Make make);
  void count_changes(Findings& findings);
  void add(NodeId node);
  void recount(Time now, Findings& findings);
  void answers_late(NodeId node);
  ByMember<NodeId> groups() const;
  Time lost_at(NodeId node) const;
  Time last_asked(NodeId node, const ByMember<Time>& lost) const;
  void check(const std::string& vm, NodeId node, Time until, Findings& findings);

  NodeId last_member_ = kLastMember;
  std::optional<Change> uncounted_;
  std::vector<NodeId> nodes_;
  std::map<NodeId, std::vector<NodeId>> voters_;  // of each node, if it leads
  std::map<NodeId, Time> had_quorum_until_;       // of the voters that it had before
  Duration lease_ = 0;
  std::set<NodeId> running_;
  std::set<NodeId> dead_;  // and not started anew
  Since cut_;
  Since parted_at_;                    // the one does not reach the other
  Since unheard_at_;                   // the other does not hear the one
  std::map<NodeId, Time> last_asked_;  // kNever: it can ask now
  std::map<NodeId, std::map<std::string, Until>> until_;
};

// S8: a store that is opened again holds what one of its synced states was: nothing that was
// written is lost, and nothing is there that was never written.
class Stores {
 public:
  struct Content {
    Term term = 0;
    NodeId voted_for = kNoNode;
    Index index = 0;  // of the last entry of the log, and what is in it
    Term last_term = 0;
    std::uint32_t checksum = 0;
    bool operator==(const Content&) const = default;
  };
  static Content content(const pb::HardState& hard_state, const pb::LogStart& last);

  // The store is given this batch, after which it will hold this. Sequences rise.
  void given(NodeId node, std::uint64_t sequence, const Content& content);
  void synced(NodeId node, std::uint64_t sequence);
  void opened(NodeId node, const Content& found, Findings& findings);
  // Another disk is in its place: nothing can be asked of what it holds.
  void replaced(NodeId node) { states_.erase(node); }

 private:
  // The newest synced state, then those that may or may not have been written.
  std::map<NodeId, std::deque<std::pair<std::uint64_t, Content>>> states_;
};

// L5: when a node dies and nothing else is wrong, its VMs execute elsewhere within a bound: the
// detection time (to see it), a lease (to wait for its end) and what an election, a boot and a
// registration take. Any other trouble, or an operator who acts on the VM, ends the measurement.
class Failovers {
 public:
  void formed(const std::vector<NodeId>& nodes);
  void set_names(const ClusterNames& names) { names_ = names; }
  void votes(const std::vector<NodeId>& voters, bool is_change);
  void evicted(NodeId node) { evicted_.insert(node); }
  // Something may keep the VM down that is not followed here. The empty name stands for all VMs.
  void restrict(const std::string& vm) {
    restricted_.insert(vm);
    lost_.clear();
  }
  // No failover is timed while a volume is Unavailable, because a VM may have to wait for it.
  void volume_state(const std::string& volume, bool is_unavailable);
  void times(Duration detection, Duration lease);
  void memory(NodeId node, std::uint64_t bytes) { memory_[node] = bytes; }
  // What each node keeps of that for itself (RootMemoryReserved).
  void reserved(std::uint64_t bytes) {
    reserved_ = bytes;
    lost_.clear();
  }
  void fault_begins(std::uint64_t id, const std::vector<NodeId>& nodes);
  void fault_ends(std::uint64_t id) { faults_.erase(id); }
  void link(NodeId from, NodeId to, bool open);
  void process_started(NodeId node) { down_.erase(node); }
  void process_ended(NodeId node, Time now);
  void process_stopped(NodeId node);
  void process_continued(NodeId node);
  void vm_row(const pb::Vm& vm);
  void deleted(const std::string& vm);
  // `object` and `value` are as the event `property` has them.
  void property(const std::string& object, const std::string& name, const std::string& value);
  void paused(NodeId node, bool is_paused);
  void executes(const std::string& vm, NodeId node, const Until& until, Findings& findings);
  void stops(const std::string& vm, NodeId node);
  void time_passes(Time now, Findings& findings);

 private:
  struct Execution {
    NodeId node = kNoNode;
    Until until;
  };
  struct Lost {
    NodeId node = kNoNode;
    Time since = 0;
  };
  bool nothing_else_is_wrong(NodeId lost) const;
  bool is_survived(NodeId lost) const;
  bool all_fit_one_node() const;
  bool has_to_fail_over(const std::string& vm, NodeId lost) const;
  Duration bound() const;

  std::vector<NodeId> nodes_;
  std::vector<NodeId> voters_;
  std::vector<NodeId> former_voters_;  // the change to the others may never be committed
  std::set<NodeId> evicted_;
  ClusterNames names_;
  Duration detection_time_ = 0;
  Duration lease_ = 0;
  std::map<NodeId, std::uint64_t> memory_;
  std::uint64_t reserved_ = 0;
  std::map<std::uint64_t, std::vector<NodeId>> faults_;
  std::set<std::pair<NodeId, NodeId>> cut_;
  std::set<NodeId> down_;
  std::map<std::string, Execution> executions_;
  std::set<std::string> undisturbed_;                 // VMs that should run
  std::map<std::string, std::uint64_t> all_vms_;      // memory
  std::map<std::string, Lost> lost_;
  std::set<NodeId> paused_;
  std::set<std::string> unavailable_volumes_;
  std::map<std::string, std::string> possible_owners_;  // by VM
  // The VMs with another setting that may keep them down. The empty name stands for all VMs.
  std::set<std::string> restricted_;
};

}  // namespace failsim::invariants
