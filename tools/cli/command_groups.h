// The groups in which the top-level commands are listed.
//
// `failsim --help`, the manual page and docs/reference/commands.md all follow this table, in its
// order. Every top-level command belongs to exactly one group; a test checks that.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/verb.h"

namespace failsim::cli {

struct CommandGroup {
  std::string title;
  std::vector<std::string> commands;
};

inline std::vector<CommandGroup> command_groups() {
  return {
      {"Run a cluster", {"demo", "up", "down", "reset", "snapshot", "ps"}},
      {"Monitor", {"status", "ui", "top", "events", "logs", "wait", "explain", "object"}},
      {"Virtual machines and groups",
       {"vm", "migrate", "guest", "group", "resource", "task", "job"}},
      {"Virtual hardware", {"disk", "drive", "adapter", "switch", "checkpoint"}},
      {"Nodes, storage and settings",
       {"cluster", "node", "quorum", "network", "volume", "property"}},
      {"Maintenance and planning", {"upgrade", "backup", "restore", "export", "whatif"}},
      {"Faults and testing",
       {"fault", "time", "scenario", "simulate", "explore", "matrix", "replay", "check"}},
      {"Remote clients", {"inventory", "ssh-command", "coverage"}},
      {"Help", {"help", "version", "complete"}},
  };
}

// Returns the commands and subcommands of the group that can be run, in the group's order.
inline std::vector<const Verb*> runnable_commands(const CommandGroup& group) {
  std::vector<const Verb*> found;
  for (const std::string& command : group.commands) {
    for (const Verb& verb : all_verbs()) {
      if (verb.run && verb.path.substr(0, verb.path.find(' ')) == command) found.push_back(&verb);
    }
  }
  return found;
}

}  // namespace failsim::cli
