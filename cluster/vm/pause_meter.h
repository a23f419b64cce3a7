// Measures when one guest makes no progress. Both hypervisors tell it what the guest does.
//
// A guest can be stopped by its host, for example without a lease, and every such stop is a pause.
// It can also wait for a disk write or for a page. That is normal, and becomes a pause only if the
// waits between two completed writes add up to the threshold. The pause then begins with the first
// of these waits. It lasts until a write completes in time, so a slow disk is one long pause.
//
// Time in which the guest is stopped never counts as waiting. A host that was frozen must call
// stop() before anything else, and then does not blame its disk.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/proto/state.pb.h"
#include "cluster/vm/pause_rules.h"

namespace failsim {

class PauseMeter {
 public:
  // It gets each pause when the pause is noticed, without an end, and again when it has ended.
  using Report = std::function<void(const pb::Outage&)>;

  // `rules` outlives the meter, and may change.
  PauseMeter(const PauseRules& rules, Report report) : rules_(&rules), report_(std::move(report)) {}

  // The hypervisor reports that the guest runs. Only the first call after excuse() counts.
  void begin_service(Time now);
  // The guest should run, but has not executed since the given time.
  void stop(pb::Outage::Cause cause, Time since);
  // The guest has never executed, because its node has no lease yet. Like a wait, that becomes a
  // pause only if it lasts for the threshold.
  void await_first_lease(Time now);
  // The guest is no longer meant to run.
  void excuse(Time now);
  // The guest is meant to run and executes, unless it waits. Only this call and the next four
  // notice a long wait, so the hypervisor repeats it while the guest waits.
  void execute(Time now);
  void begin_write(Time now);
  void end_write(Time now);
  void begin_page_wait(Time now);
  void end_page_wait(Time now);

  // Returns the record for the guest's journal, which outlives this node. It has the pauses that
  // the journal lacks, and an open one with the end that it has so far.
  pb::GuestProgress progress(NodeId node, Time now, Duration interval);
  // Reports the latest pauses again, for a Cluster service that has just started.
  void repeat_report() const;
  bool is_paused() const { return latest_ && latest_->end_ns() == 0; }
  // Returns true if the guest has lately waited for pages for longer than it has run, by at least
  // the threshold. That is no pause, because its writes complete.
  bool is_short_of_pages(Time now) const;
  // Returns when the guest was started or resumed, or 0 if it is not meant to run.
  std::int64_t running_ns() const { return running_ns_; }

 private:
  std::int64_t dated(Time time) const { return rules_->origin_ns + time; }
  bool is_waiting() const { return is_writing_ || lacks_page_; }
  void begin_wait(bool& kind, Time now);
  void count_wait(Time now);
  void end_lease_wait(Time now);
  void open(pb::Outage::Cause cause, std::int64_t start, bool is_wait);
  void close(std::int64_t end);

  const PauseRules* rules_;
  Report report_;
  std::int64_t running_ns_ = 0;
  std::optional<pb::Outage> latest_;
  std::vector<pb::Outage> earlier_;    // These came before the latest one.
  std::vector<pb::Outage> unwritten_;  // These have ended, and the journal lacks them.
  std::size_t being_written_ = 0;      // The write under way carries so many of them.
  std::optional<Time> awaits_lease_since_;
  bool is_stopped_ = true;
  bool is_writing_ = false;
  bool lacks_page_ = false;
  // These three describe the time since the last completed write.
  std::optional<std::int64_t> first_wait_;
  Duration waited_ = 0;
  Time counted_to_ = 0;
  Duration page_deficit_ = 0;  // It grows during a wait for a page, and shrinks at other times.
  // An open wait ended at this time, unless the guest waits too long again.
  std::optional<std::int64_t> recovered_;
};

}  // namespace failsim
