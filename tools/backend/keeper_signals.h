// Tells the keepers of guest programs (tools/guest/keeper.h) what only the supervisor and the
// commands know. The news is a signal, so a keeper never has to poll, and nobody waits for it.
//
// A keeper can also be called on a socket. It answers once it has acted on all that the nodes have
// told it.
#pragma once

#include <chrono>
#include <csignal>
#include <cstdint>
#include <optional>
#include <vector>

#include "tools/backend/client/directory.h"

namespace failsim::cli {

inline constexpr const char* kKeeperFile = "keeper.json";

enum class KeeperNews : std::uint8_t {
  kProcesses,   // A process of the cluster has started, stopped, continued or ended.
  kOrderlyEnd,  // The guests are about to end with the cluster or its reset, and not by a crash.
  kRestore,     // The nodes have ended, and start again from a snapshot.
};

// The kernel queues real-time signals, and delivers the lowest first.
inline int signal_for(KeeperNews news) {
  return news == KeeperNews::kProcesses ? SIGUSR1 : SIGRTMIN + static_cast<int>(news);
}

// `folder` is that of one VM. Returns nothing unless its keeper is alive.
std::optional<ProcessMark> keeper_in(const fs::path& folder);

// With kRestore, it also discards what has become of the programs that have no keeper.
void tell_keepers(const ClusterDirectory& directory, KeeperNews news);

// Returns the listener of this process, which is a keeper. Throws a Failure.
FileDescriptor listen_as_keeper();
// Returns a connection to each keeper but this process.
std::vector<FileDescriptor> call_keepers(const ClusterDirectory& directory);
bool has_answered(const FileDescriptor& call, std::chrono::milliseconds limit);
// Returns when a change of the faults has reached the programs. A keeper gets a second for that.
void await_keepers(const ClusterDirectory& directory);

}  // namespace failsim::cli
