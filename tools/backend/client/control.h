// The socket on which a supervisor takes commands: one line of JSON each way, one connection each.
//
//   {"command":"start","node":"node-2"}  the node was stopped and is to be started again; with
//                                        "boots", this takes the time of a boot
//   {"command":"shut-down","node":"node-2","restarts":true,"delay_ns":0}   see node/power/power.h,
//   also for "cancel-shutdown", "stop-service", "cut-power" and, without a node, "reset-power"
//   {"command":"signal","node":"node-2","instance":N,"signal":9}   {"sent":B}: false if it has ended
//   {"command":"down"}                   stop every process and end
//   {"command":"snapshot-save","name":"a"}    copy the cluster's files
//   (tools/backend/snapshot_files.h)
//   {"command":"snapshot-reset","name":"a","without":["node-2"]}   restart the cluster from them
//   {"command":"snapshot-outcome"}       the error of that restart, if it has one
//   {"command":"fault-id"}               {"id":N}: a number for a fault
//   {"command":"fault","id":N,"order":"freeze node-2","by":"..."}    inject it, or renew its lease;
//                                        with "node":N, the part of that node (kept_faults.h)
//   {"command":"fault-packets","kind":"link-cut"}   {"performed":B}: by it, on packets (--netns)
//   {"command":"fault-list"}             {"faults":[...]}: its own, and the nodes' files
//   {"command":"fault-heal","id":N}      {"faults":[...]}: those healed; all of them without id
//
// tools/backend/virtual/virtual_backend.h lists the further commands of a virtual cluster.
//
// The answer is {} or {"error":{...}}. The directory of a cluster may have a path longer than a
// socket address holds, so both sides reach the socket through a descriptor of the directory.
#pragma once

#include <chrono>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/base/errors.h"
#include "tools/base/json.h"

namespace failsim::cli {

// An answer with only this key has a string of arbitrary bytes and length. The line then contains
// the length instead, and the bytes follow it.
inline constexpr char kRawContent[] = "raw_content";

// Returns how long one side waits for the other. In lockstep, that is much longer than usual,
// because a busy machine must not change a run.
std::chrono::seconds command_limit(const ClusterDirectory& directory, std::chrono::seconds usual);

// A listening socket in the directory; a former one there is replaced.
int listen_for_commands(const fs::path& directory);

// The same for another socket in the directory, of this type. The socket does not block.
int listen_in(const fs::path& directory, const char* name, int type);
// Returns a blocking connection to such a socket, or -1 if nobody listens.
int connect_in(const fs::path& directory, const char* name, int type);

// The next command on the listening socket, or nothing if the peer said none; `connection` takes
// the answer.
std::optional<json::object> accept_command(int listener, int& connection,
                                           std::chrono::seconds limit = std::chrono::seconds(1));
void answer_command(int connection, const json::object& answer);

// Sends a command to the supervisor of the directory and returns its answer; a Failure if it says
// so or is not there.
json::object command_supervisor(const ClusterDirectory& directory, const json::object& command,
                                std::chrono::seconds limit = std::chrono::seconds(10));

}  // namespace failsim::cli
