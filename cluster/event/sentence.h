// Describes a cluster event in a sentence. Every view of events shows this sentence, and the JSON
// of an event has it as `message`. It is never stored, so its wording can change in any release.
#pragma once

#include <string>
#include <string_view>

#include "cluster/proto/state.pb.h"

namespace failsim {

// `node` is the user's name of `event.node()`. The event may be of a kind that only a newer release
// knows.
std::string sentence_of(const pb::EventRecord& event, std::string_view node);

}  // namespace failsim
