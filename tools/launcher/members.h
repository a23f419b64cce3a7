// The launcher's half of a change of members: the cluster has agreed on it, and stores and
// processes follow.
#pragma once

#include "tools/client/client.h"

namespace failsim::cli {

// Waits until the seats have changed as the cluster wants them. Then nodes that were added and the
// witness get a store and a process; those of an evicted node and of a former witness are put
// aside. Whatever was left undone, by a command that was interrupted or a request over HTTP, is
// done too.
// A forced quorum may have undone an eviction: a node that was put aside comes back only if it is
// the one that is `asked_for`.
void follow_members(Client& client, const std::string& asked_for = "");

}  // namespace failsim::cli
