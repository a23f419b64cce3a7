#include "cluster/leader/silence_watch.h"

#include <algorithm>
#include <utility>

#include "cluster/state/storage_silence.h"

namespace failsim {

void SilenceWatch::decide(Decision& decision, bool is_tick) {
  if (!std::exchange(has_news_, false) && !is_tick) return;
  const LeaderView& view = decision.view();
  for (const auto& [id, node] : view.state.nodes()) {
    // A new leader waits for the node's next report as long as for any other.
    if (is_storage_silent(*node))
      reports_.try_emplace(id, Report{node->incarnation(), node->storage_silent_ns()});
    const auto found = reports_.find(id);
    if (found == reports_.end()) continue;
    Report& report = found->second;
    report.arrived_by = std::min(report.arrived_by, view.now);
    const bool has_expired =
        view.now - report.arrived_by >=
        std::max(kSilenceReportLasts, 3 * view.state.heartbeat_intervals().longest());
    const std::int64_t silent_ns = has_expired ? 0 : report.silent_ns;
    const bool is_current =
        node->state() == pb::NODE_UP && node->incarnation() == report.incarnation;
    if (!is_current || (silent_ns == 0 && !is_storage_silent(*node))) {
      reports_.erase(found);
    } else if (is_storage_silent(*node) != (silent_ns != 0)) {
      pb::Command command;
      pb::Command::StorageSeen& seen = *command.mutable_storage_seen();
      seen.set_node(id);
      seen.set_incarnation(report.incarnation);
      seen.set_silent_ns(silent_ns);
      seen.set_has_expired(has_expired);
      decision.propose("storage/" + node->name(), std::move(command));
    }
  }
}

}  // namespace failsim
