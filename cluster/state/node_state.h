// The states of a node by the names people know them by.
#pragma once

#include <algorithm>
#include <string_view>

#include "cluster/base/time.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// Returns how long a returning node is Joining. It is the last part of `RebootTime`.
constexpr Duration join_time(Duration reboot_time) {
  return std::min(reboot_time / 10, 5 * kSecond);
}

// As people see it.
inline pb::NodeState shown_state(const pb::Node& node) {
  if (node.is_joining()) return pb::NODE_JOINING;
  return node.state() == pb::NODE_UP && node.paused() ? pb::NODE_PAUSED : node.state();
}

// For example "Up"; the state must be one of the enumeration.
inline std::string_view name(pb::NodeState state) {
  switch (state) {
    case pb::NODE_UP:
      return "Up";
    case pb::NODE_DOWN:
      return "Down";
    case pb::NODE_PAUSED:
      return "Paused";
    default:
      return "Joining";
  }
}

}  // namespace failsim
