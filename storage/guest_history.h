// What the journal of a VM says about its latest guests: when each one wrote last, and its pauses.
//
// A node that loses power cannot report when its guests stopped. The next guest of the VM gets this
// history when it registers, and the cluster corrects the outage with it (cluster/state/outages.h).
#pragma once

#include <vector>

#include "storage/proto/volume.pb.h"

namespace failsim {

using GuestHistory = std::vector<pb::GuestPauses>;  // The oldest guest comes first.

// Adds one record of the journal. The records of older releases say nothing.
void add_to_history(const pb::JournalRecord& record, GuestHistory& history);

}  // namespace failsim
