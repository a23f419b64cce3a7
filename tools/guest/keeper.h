// Makes the user's own program follow the guest of a VM (`failsim guest run`).
//
// The program does not move. The keeper follows the nodes (vm_feed.h), asks keeper_rules.h what to
// do, and does that to the program's computer (computer.h). The old processes are dead before the
// new ones start. It waits for events, so an idle program costs almost nothing.
//
// Only the keeper knows the command. It takes no orders but signals, so no client of the cluster
// can start a program.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "tools/backend/client/client.h"
#include "tools/guest/init.h"
#include "tools/guest/keeper_rules.h"
#include "tools/guest/program_folder.h"

namespace failsim::cli::guest {

struct KeeperPlan {
  ProgramFolder folder;
  ProgramStatus status;
  KeeperRules::Options rules;
  BootPlan boot;
  std::optional<std::uint64_t> disk_seed = {};
  bool has_network = true;
  NodeId client_node = kNoNode;  // It is set for `guest exec`, whose program has no VM.
  // It gets whole sentences for the user. Without it, they go to the program's log.
  std::function<void(const std::string&)> say = nullptr;
  // It is called once, when the program has started or has to wait for its guest.
  std::function<void(const ProgramStatus&)> settled = [](const ProgramStatus& /*status*/) {};
};

struct KeeperEnd {
  ProgramRun::Ending reason;
  ProgramStatus status;
};

// The caller holds the folder's lock, and has no other thread. Several signals stay blocked.
KeeperEnd keep_program(const Client& client, const KeeperPlan& plan);

}  // namespace failsim::cli::guest
