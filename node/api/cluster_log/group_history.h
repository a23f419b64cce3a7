// Follows the groups through the retained events, for the values of a cluster.log that no row has.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "cluster/windows_log/event_match.h"

namespace failsim::node::cluster_log {

inline std::string subject_of(const pb::EventRecord& event) {
  return event.object().substr(event.object().find('/') + 1);
}

class GroupHistory {
 public:
  struct Moves {
    std::string previous_owner;
    std::uint32_t failovers = 0;
    std::int64_t last_failover_ns = 0;
    bool is_failing_back = false;
  };

  const Moves& of(const std::string& group) { return groups_[group]; }

  void follow(const pb::EventRecord& event) {
    if (!event.object().starts_with("vm/") && !event.object().starts_with("group/")) return;
    Moves& moves = groups_[subject_of(event)];
    if (is_event(event.kind(), "vm-created") || is_event(event.kind(), "group-created")) moves = {};
    if (is_event(event.kind(), "renamed")) moves = of(event_field(event, "from").text());
    if (event_match::fails_back(event)) moves.is_failing_back = true;
    if (is_event(event.kind(), "migration-failed")) moves.is_failing_back = false;
    if (!event_match::is_new_owner(event)) return;
    moves.is_failing_back = false;
    moves.previous_owner = event_field(event, "from").text();
    if (!event_match::fails_over(event)) return;
    ++moves.failovers;
    moves.last_failover_ns = event.wall_time_ns();
  }

 private:
  std::map<std::string, Moves> groups_;
};

}  // namespace failsim::node::cluster_log
