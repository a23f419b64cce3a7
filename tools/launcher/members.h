// The launcher's half of a change of members: the cluster has agreed on it, and stores and
// processes follow.
#pragma once

#include "tools/client/client.h"

namespace failsim::cli {

// Waits until the seats have changed as the cluster wants them. Then nodes that were added and the
// witness get a store and a process; those of an evicted node and of a former witness are put
// aside. Whatever was left undone, by a command that was interrupted or a request over HTTP, is
// done too.
void follow_members(Client& client);

}  // namespace failsim::cli
