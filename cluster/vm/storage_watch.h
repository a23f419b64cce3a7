// Finds out whether the Cluster Shared Volumes answer a node, also if the node has no guests.
//
// A hypervisor calls look() at each next_look(), and sends a probe when it is told to. Probes are
// judged like the writes of a guest (pause_meter.h), so the node reports silence after the same
// threshold, and time in which the node itself was frozen does not count.
#pragma once

#include <functional>
#include <utility>

#include "cluster/vm/pause_meter.h"

namespace failsim {

class StorageWatch {
 public:
  // `rules` outlives the watch.
  StorageWatch(const PauseRules& rules, std::function<void(const StorageSilence&)> report)
      : meter_(rules, [report = std::move(report)](const pb::Outage& pause) {
          if (pause.is_wait()) report({pause.end_ns() == 0 ? pause.start_ns() : 0});
        }) {}

  // Returns true if the hypervisor has to send a probe now.
  bool look(Time now) {
    meter_.execute(now);
    next_look_ = now + kWhileWaiting;
    if (std::exchange(is_probing_, true)) return false;
    if (!std::exchange(has_failed_, false)) meter_.begin_write(now);
    return true;
  }

  void probed(bool has_succeeded, Time now) {
    meter_.execute(now);
    is_probing_ = false;
    has_failed_ = !has_succeeded;
    if (has_succeeded) meter_.end_write(now);
    next_look_ = now + (is_quiet() ? kWhileQuiet : kWhileWaiting);
  }

  // The node has not run since this time.
  void froze(Time since) { meter_.stop(pb::Outage::HOST_FROZEN, since); }
  void repeat_report() const { meter_.repeat_report(); }

  Time next_look() const { return next_look_; }
  // Returns true if the latest probe has succeeded, and no silence is reported.
  bool is_quiet() const { return !is_probing_ && !has_failed_ && !meter_.is_paused(); }

 private:
  static constexpr Duration kWhileQuiet = 500 * kMillisecond;
  static constexpr Duration kWhileWaiting = 100 * kMillisecond;

  PauseMeter meter_;
  Time next_look_ = 0;
  bool is_probing_ = false;
  bool has_failed_ = false;
};

}  // namespace failsim
