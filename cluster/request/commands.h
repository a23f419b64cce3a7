// Declares the commands that change a cluster, for both the command line and scenarios.
//
// Most commands map to one request and are declared with it (form.h). This file adds the others,
// such as `node stop` and `group owners`, and the checks that both callers apply to them.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "cluster/migration/job.h"
#include "cluster/request/typed.h"

namespace failsim::request {

// Returns forms(), followed by the commands that have no request of their own.
const std::vector<Form>& command_forms();
// Returns null if there is no such command.
const Form* find_command(std::string_view verb);

// Returns true for the subcommands of `migrate` whose word may also name the VM to migrate.
bool may_be_name_of_vm(std::string_view verb);
// Decides that question for the words after `migrate`. The subcommand is meant only if exactly one
// VM and no option of a migration follow it, so `migrate suspend --to node-2` migrates a VM.
bool is_migration_subcommand(std::span<const std::string> words);

// Returns the job state that `migrate suspend` or `migrate resume` requests, and otherwise nothing.
std::optional<RequestedState> requested_state_of_command(std::string_view verb);
// These are the errors of those two commands.
Error no_migration_under_way(const std::string& vm);
Error state_not_reached(const std::string& vm);

// Returns kInvalidParameter if the arguments of the command contradict each other.
std::optional<Error> usage_error(const Typed& command);

// Returns the time after which `node stop` or `node restart` begins a shutdown that it does not
// wait for. Returns nothing if the command waits.
Result<std::optional<Duration>> shutdown_delay(const Typed& command);

// Returns the error of `node start --service` for a computer that is off or booting.
Error computer_not_on(const std::string& node);
// Returns the error of `node stop` for a node whose vote the quorum needs.
Error needed_for_quorum(const std::string& node);

// The property writes that perform `group lock`, `group unlock` or `group owners`.
struct GroupWrites {
  // The caller checks that these nodes exist before the first write, so that a refused command
  // changes nothing.
  std::vector<std::string> required_nodes;
  std::vector<Typed> writes;  // `property set` commands, in order
};
// Returns nothing for any other command.
std::optional<GroupWrites> group_writes(const Typed& command);

}  // namespace failsim::request
