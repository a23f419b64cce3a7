// Checks S42 and S43: the outages and the problems that the cluster reports agree with the disk
// writes of the simulated guests. The audit shares no code with what reports, and never changes the
// run.
//
// A gap lasts from the time at which a guest's next write was due until a write completes. Outages
// must cover every gap that is longer than GuestWaitThreshold, and an outage that is no estimate
// must lie within gaps. The tolerance is one write interval and 100 ms for each outage. If storage
// or pages were late, a gap may also contain two waits that each stayed below the threshold. A
// guest writes while it boots or shuts down, so an outage may last that much longer.
//
// A VM is compared whenever its node has had time to report. Nothing is demanded from the moment at
// which a guest obeys a request to stop until its VM is Running again. A fault of a wall clock ends
// the audit, because it falsifies the times themselves.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"

namespace failsim::sim {

class World;

class ProgressAudit {
 public:
  // A guest writes for the first time one `quantum` after its start.
  ProgressAudit(World& world, Duration quantum) : world_(world), quantum_(quantum) {}

  // The volume has stored a write at this time, and the next one is due after `interval`.
  void wrote(const std::string& guest, Time at, Duration interval);
  // The guest's writes complete in time until the next call of wrote().
  void became_idle(const std::string& guest, Duration interval);
  // The guest was throttled or replaced. Unless it is late, its next write is due after `interval`.
  void postponed(const std::string& guest, Duration interval);
  // An order has reached the guest. A stop counts from now, once the state shows it.
  void ordered(const std::string& guest, bool is_meant_to_run);
  // Storage or a page is late.
  void note_wait();
  void memory_damaged(const std::string& guest, std::uint64_t boot_id);
  void event_applied(const ClusterState& state, std::uint64_t number);
  void clock_disturbed() { is_active_ = false; }
  // The simulation calls this once a second.
  void sample();

  // Converts the time of an outage or an event. The result is right only while is_active().
  Time simulated(std::int64_t time) const;
  bool is_active() const { return is_active_; }

 private:
  struct Span {
    Time from = 0;
    Time to = kNever;
  };
  struct Gap : Span {
    Duration interval = 0;
    bool may_hide_waits = false;
  };
  struct Writer {
    Time due = 0;
    Duration interval = 0;
    bool is_idle = false;
    std::deque<Gap> gaps;
    std::deque<Span> stops = {Span()};  // The VM was not meant to run.
    Duration boot_time = 0;             // It includes the time of a shutdown.
    std::set<std::uint64_t> boots;      // Each of these may have taken that time.
    Time obeyed_at = kNever;
    Time changed_at = 0;       // The state of the VM last changed at this time.
    Time calm_since = kNever;  // Its node has been able to report since this time.
    Time compared_at = 0;
    Time next_diagnosis = 0;
    std::uint64_t damaged_boot = 0;
    Time damaged_at = 0;
  };
  struct Advance {
    Time at = 0;
    Duration passed = 0;  // This is the sum of all advances of the clock.
  };

  void follow_advances(const ClusterState& state, std::uint64_t number);
  void follow_intent(const ClusterState& state, const pb::EventRecord& event, const pb::Vm& vm);
  bool can_report(NodeId node, NodeId leader) const;
  void compare(const ClusterState& state, const pb::Vm& vm, Writer& writer);
  void check_gap(const pb::Vm& vm, const Writer& writer, const Gap& gap, Duration threshold);
  void check_outage(const pb::Vm& vm, const Writer& writer, const pb::Outage& outage);
  void check_problems(NodeId leader, const pb::Vm& vm, Writer& writer);

  World& world_;
  const Duration quantum_;
  std::map<std::string, Writer> writers_;
  std::vector<Advance> advances_;
  std::pair<std::uint64_t, std::uint64_t> last_event_;  // a recovery epoch and a number
  Time last_wait_ = -kNever;
  Term term_ = 0;
  Time leads_since_ = 0;  // The leader has been able to commit since this time.
  bool is_active_ = true;
};

}  // namespace failsim::sim
