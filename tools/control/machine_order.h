// What an operation can ask of the supervisor of a member's computer, or of its simulation.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "node/power/power.h"

namespace failsim::control {

// The numbers are part of the supervisor's protocol.
enum class Start : std::uint8_t {
  kAsUsual,
  kForcingQuorum,
  kPreventingQuorum,
  kFromBackup,   // The quorum is forced with what ClusterDirectory::backup_file() holds.
  kCampaigning,  // It starts an election at once. No earlier process of the cluster may run.
  kWithOthers,   // It loads its database, and waits for Children::release_together().
  kWithoutService,
};

// These mean what SIGKILL, SIGTERM and SIGCONT mean to the process of a node.
enum class Signal : std::uint8_t { kKill, kLeave, kThaw };

struct MachineOrder {
  // node/power/power.h describes all but the first.
  enum class Kind : std::uint8_t {
    kStart,
    kShutDown,
    kCancelShutdown,
    kStopService,
    kCutPower,
    kResetPower,  // It concerns all computers.
  };

  Kind kind = Kind::kStart;
  NodeId member = kNoNode;
  Start how = Start::kAsUsual;
  bool boots = false;  // The start of a computer that is off takes `RebootTime`.
  node::Power::Shutdown shutdown = {};
};

// Performs the order, or returns why it is refused. `start` starts the member at once. `note_start`
// gets the option of `node start` for the journal. `name` and `pid` are for messages, and `pid` is
// 0 if there is no such process.
std::optional<Error> obey(const MachineOrder& order, node::Power& power,
                          const std::function<void()>& start,
                          const std::function<void(const std::string&)>& note_start,
                          const std::string& name, int pid);

}  // namespace failsim::control
