// The local part of a membership change: after the cluster has committed the change, this creates
// or retires the databases and processes of the affected members.
#pragma once

#include "tools/backend/client/client.h"

namespace failsim::cli {

// Waits until the cluster has finished changing its voters and learners. Then gives added nodes and
// the witness a database and a process, and retires those of evicted nodes and former witnesses. It
// also completes changes left by an interrupted command or requested over HTTP.
//
// A forced quorum may have undone an eviction. A retired node is restored only if it is
// `asked_for`.
void follow_members(Client& client, const std::string& asked_for = "");

}  // namespace failsim::cli
