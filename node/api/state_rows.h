// GET /v1/state returns a pb::RowBatch as JSON. It contains the rows of the replicated state, and
// rows with these keys.
#pragma once

#include <string_view>

namespace failsim::node {

// The value is the hash of the state in decimal. If it equals the parameter `known`, the rows of
// the state are left out.
inline constexpr std::string_view kStateHashKey = "hash";
// The name of a VM follows. The value is the pb::PeerMessage::LiveReply of its owner node.
inline constexpr std::string_view kLiveKeyPrefix = "live/";

}  // namespace failsim::node
