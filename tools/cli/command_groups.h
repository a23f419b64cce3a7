// The groups in which the top-level commands are listed.
//
// `failsim help all`, the manual page and docs/reference/commands.md all follow this table, in its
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
       {"run", "fault", "time", "scenario", "simulate", "explore", "matrix", "replay", "check"}},
      {"Remote clients", {"powershell", "inventory", "ssh-command", "coverage"}},
      {"Help", {"help", "version", "complete"}},
  };
}

struct EverydayCommand {
  std::string name;
  std::string summary;  // It fits on one line of a small terminal.
};

// `failsim --help` lists only these.
inline std::vector<EverydayCommand> everyday_commands() {
  return {{"demo", "Watch live migrations and a failover"},
          {"up", "Start a cluster"},
          {"down", "Stop a cluster"},
          {"status", "Show what is wrong, and where the VMs run"},
          {"ui", "Open the dashboard"},
          {"vm", "Create, list, start and stop VMs"},
          {"migrate", "Live-migrate a VM"},
          {"node", "Drain, restart or kill a node"},
          {"fault", "Inject a fault, or sweep your script with faults"},
          {"explain", "Find out what happened, and why"},
          {"run", "Run your script once on a temporary cluster"},
          {"whatif", "Predict what failures would do to your real cluster"}};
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
