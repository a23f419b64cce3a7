// Whether a VM may be migrated live to a node: CheckVirtualSystemIsMigratableToHost.
//
// Each check that fails is a sentence with the object and what it would need; all of them are told,
// not the first alone. A migration is refused, and one that waited for its turn fails, for the same
// reasons in the same words. Apart from the state of the VM, the checks are the planner's filters
// (cluster/state/placement_filters.h), applied to the one node.
//
// Source: Msvm_VirtualSystemMigrationService for the return values; which checks there are is ours.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/vm/lifecycle.h"

namespace failsim {

// A space of its own, unlike that of the methods that begin a migration.
enum class CheckReturn : std::uint32_t {
  kCompleted = 0,
  kNotSupported = 1,
  kFailed = 2,
  kTimeout = 3,
  kInvalidParameter = 4,
  kInvalidState = 5,
  kIncompatibleParameters = 6
};

// For example "Incompatible Parameters".
std::string_view name(CheckReturn value);

struct FailedCheck {
  std::string_view check;  // what was looked at: "memory", "processor profile", ...
  CheckReturn returns = CheckReturn::kFailed;
  Error error;
  bool is_made_in_setup = false;  // On Windows, the target node makes it during a live migration.
};

// The checks that fail, in a fixed order; empty if the VM may go as it was asked.
std::vector<FailedCheck> failed_checks(const ClusterState& state, const pb::Vm& vm,
                                       const pb::Request::Migrate& asked);

// Returns true if a migration with these failed checks begins, and then fails in Setup.
bool fails_in_setup(const std::vector<FailedCheck>& failed);

// Returns the error if a change since the job began has made its target unfit for the VM.
std::optional<Error> new_obstacle(const ClusterState& state, const pb::MigrationJob& job);

// How a VM is stopped that is not migrated live.
VmMethod method_of(pb::MoveType type);

// What the method returns: of the first check that fails.
CheckReturn check_return(const std::vector<FailedCheck>& failed);

// All of them as one error, with the code and the advice of the first.
Error joined(const std::vector<FailedCheck>& failed);

// Returns the error of a move whose target node has failed its probes of the volume.
Error target_lacks_storage(const ClusterState& state, const pb::Vm& vm, NodeId target);

}  // namespace failsim
