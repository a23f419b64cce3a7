#include "cluster/base/error.h"

#include <algorithm>
#include <iterator>

namespace failsim {
namespace {

constexpr DeclaredError kErrors[] = {
    {Code::kOk, "ERROR_SUCCESS", 0, 200, "The operation succeeded."},
    {Code::kFileNotFound, "ERROR_FILE_NOT_FOUND", kExitNotFound, 404,
     "The virtual hard disk does not exist."},
    {Code::kAccessDenied, "ERROR_ACCESS_DENIED", kExitFailed, 409,
     "Access was denied by the token check, file permissions or the operating system."},
    {Code::kInvalidData, "ERROR_INVALID_DATA", kExitFailed, 400,
     "A value is not valid for its property, or data is damaged."},
    {Code::kNotReady, "ERROR_NOT_READY", kExitTryAgain, 503,
     "No leader is known, for example during an election. Try again."},
    {Code::kWriteFault, "ERROR_WRITE_FAULT", kExitFailed, 409, "A disk or file operation failed."},
    {Code::kSharingViolation, "ERROR_SHARING_VIOLATION", kExitFailed, 409,
     "The virtual hard disk is in use."},
    {Code::kFileExists, "ERROR_FILE_EXISTS", kExitExists, 409,
     "A virtual hard disk with that path already exists."},
    {Code::kInvalidParameter, "ERROR_INVALID_PARAMETER", kExitUsage, 400,
     "A parameter is invalid or out of range."},
    {Code::kDiskFull, "ERROR_DISK_FULL", kExitFailed, 409,
     "The volume has insufficient free space."},
    {Code::kInsufficientBuffer, "ERROR_INSUFFICIENT_BUFFER", kExitFailed, 409,
     "The response does not fit into the buffer."},
    {Code::kNotEmpty, "ERROR_DIR_NOT_EMPTY", kExitFailed, 409,
     "The group still contains resources, or the node still owns groups."},
    {Code::kClusterBusy, "ERROR_BUSY", kExitFailed, 503,
     "The VM is already being migrated, or too many requests are pending."},
    {Code::kAlreadyExists, "ERROR_ALREADY_EXISTS", kExitExists, 409, "The object already exists."},
    {Code::kOperationAborted, "ERROR_OPERATION_ABORTED", kExitFailed, 409,
     "The operation started but failed or was aborted."},
    {Code::kIoPending, "ERROR_IO_PENDING", kExitTryAgain, 202,
     "The request was accepted, but no leader has committed it yet."},
    {Code::kServiceRequestTimeout, "ERROR_SERVICE_REQUEST_TIMEOUT", kExitFailed, 409,
     "The Cluster service does not start."},
    {Code::kCircularDependency, "ERROR_CIRCULAR_DEPENDENCY", kExitFailed, 409,
     "The dependency would create a cycle."},
    {Code::kShutdownInProgress, "ERROR_SHUTDOWN_IN_PROGRESS", kExitFailed, 409,
     "The computer is shutting down."},
    {Code::kNoShutdownInProgress, "ERROR_NO_SHUTDOWN_IN_PROGRESS", kExitFailed, 409,
     "The computer has no scheduled shutdown."},
    {Code::kNotFound, "ERROR_NOT_FOUND", kExitNotFound, 404,
     "There is no such task, property, fault or file."},
    {Code::kNoMatch, "ERROR_NO_MATCH", kExitFailed, 409,
     "The fault that was aimed at a migration never struck."},
    {Code::kShutdownIsScheduled, "ERROR_SHUTDOWN_IS_SCHEDULED", kExitFailed, 409,
     "The computer already has a scheduled shutdown."},
    {Code::kConnectionRefused, "ERROR_CONNECTION_REFUSED", kExitNotReachable, 409,
     "No node of the cluster responds."},
    {Code::kRevisionMismatch, "ERROR_REVISION_MISMATCH", kExitFailed, 409,
     "The property does not have the value that a conditional write expects."},
    {Code::kNoSystemResources, "ERROR_NO_SYSTEM_RESOURCES", kExitFailed, 409,
     "A node has insufficient memory."},
    {Code::kTimeout, "ERROR_TIMEOUT", kExitTimeout, 504,
     "The request timed out; it may or may not have been performed."},
    {Code::kDependentResourceExists, "ERROR_DEPENDENT_RESOURCE_EXISTS", kExitFailed, 409,
     "Another resource depends on this resource."},
    {Code::kDependencyNotFound, "ERROR_DEPENDENCY_NOT_FOUND", kExitNotFound, 404,
     "The dependency does not exist."},
    {Code::kDependencyAlreadyExists, "ERROR_DEPENDENCY_ALREADY_EXISTS", kExitExists, 409,
     "The dependency already exists."},
    {Code::kHostNodeNotAvailable, "ERROR_HOST_NODE_NOT_AVAILABLE", kExitFailed, 409,
     "The target node cannot accept VMs."},
    {Code::kResourceNotFound, "ERROR_RESOURCE_NOT_FOUND", kExitNotFound, 404,
     "There is no such object."},
    {Code::kGroupNotFound, "ERROR_GROUP_NOT_FOUND", kExitNotFound, 404,
     "There is no such VM or group."},
    {Code::kNoPossibleOwner, "ERROR_HOST_NODE_NOT_GROUP_OWNER", kExitNoOwner, 409,
     "No node can own the VM."},
    {Code::kResourceOnline, "ERROR_RESOURCE_ONLINE", kExitFailed, 409, "The resource is online."},
    {Code::kInvalidState, "ERROR_INVALID_STATE", kExitFailed, 409,
     "The state of the VM, migration or node does not allow the operation."},
    {Code::kCoreResource, "ERROR_CORE_RESOURCE", kExitFailed, 409,
     "A core group or core resource cannot be deleted."},
    {Code::kNodeNotAvailable, "ERROR_NODE_NOT_AVAILABLE", kExitFailed, 409,
     "A node that the operation needs is not Up."},
    {Code::kResourceFailed, "ERROR_RESOURCE_FAILED", kExitFailed, 409, "The resource failed."},
    {Code::kNodeExists, "ERROR_CLUSTER_NODE_EXISTS", kExitExists, 409,
     "The node is already a member of the cluster."},
    {Code::kNodeNotFound, "ERROR_CLUSTER_NODE_NOT_FOUND", kExitNotFound, 404,
     "There is no such node."},
    {Code::kNodeDown, "ERROR_CLUSTER_NODE_DOWN", kExitFailed, 409,
     "The process of a node is not running."},
    {Code::kNodeNotPaused, "ERROR_CLUSTER_NODE_NOT_PAUSED", kExitFailed, 409,
     "The node is not paused."},
    {Code::kLastInternalNetwork, "ERROR_CLUSTER_LAST_INTERNAL_NETWORK", kExitFailed, 409,
     "The cluster needs at least one network for heartbeats and one for live migration."},
    {Code::kDependencyNotAllowed, "ERROR_DEPENDENCY_NOT_ALLOWED", kExitFailed, 409,
     "A VM resource can depend only on its configuration resource."},
    {Code::kNodePaused, "ERROR_CLUSTER_NODE_PAUSED", kExitFailed, 409,
     "The node is paused and accepts no groups."},
    {Code::kResourceNotRunning, "ERROR_RESMON_INVALID_STATE", kExitFailed, 409,
     "The resource is not online, so it cannot fail."},
    {Code::kPropertyUnchangeable, "ERROR_RESOURCE_PROPERTY_UNCHANGEABLE", kExitFailed, 409,
     "The property is read-only, or can be set only at creation."},
    {Code::kGroupMoving, "ERROR_CLUSTER_GROUP_MOVING", kExitFailed, 409,
     "The group is moving to another node."},
    {Code::kNoQuorum, "ERROR_CLUSTER_NO_QUORUM", kExitNoQuorum, 503,
     "The cluster has no quorum: a majority of the votes is not reachable."},
    {Code::kResourceLocked, "ERROR_CLUSTER_RESOURCE_LOCKED_STATUS", kExitFailed, 409,
     "The group is locked and cannot be moved."},
    {Code::kDrainInProgress, "ERROR_CLUSTER_NODE_DRAIN_IN_PROGRESS", kExitFailed, 409,
     "The node is being drained."},
    {Code::kSpaceDegraded, "ERROR_CLUSTER_SPACE_DEGRADED", kExitFailed, 409,
     "A volume of Storage Spaces Direct is degraded, so no further node can be drained."},
    {Code::kVmNotRunning, "VM_E_VM_NOT_RUNNING", kExitFailed, 409, "The VM is not running."},
    {Code::kVmRunning, "VM_E_VM_RUNNING", kExitFailed, 409, "The VM is running."},
    {Code::kVmNoSavedState, "VM_E_VM_NO_SAVED_STATE", kExitFailed, 409,
     "The VM has no saved state."},
    {Code::kVmPaused, "VM_E_VM_PAUSED", kExitFailed, 409, "The VM is paused."},
};

const DeclaredError* find(Code code) {
  const auto found = std::find_if(std::begin(kErrors), std::end(kErrors),
                                  [code](const DeclaredError& one) { return one.code == code; });
  return found == std::end(kErrors) ? nullptr : found;
}

}  // namespace

std::span<const DeclaredError> declared_errors() {
  return kErrors;
}

std::string code_name(Code code) {
  const DeclaredError* error = find(code);
  return error != nullptr ? std::string(error->name)
                          : "ERROR_" + std::to_string(static_cast<std::uint32_t>(code));
}

std::optional<Code> code_named(std::string_view name) {
  for (const DeclaredError& error : kErrors) {
    if (error.name == name) return error.code;
  }
  return std::nullopt;
}

int exit_code(Code code) {
  const DeclaredError* error = find(code);
  return error != nullptr ? error->exit : kExitFailed;
}

unsigned http_status(Code code) {
  const DeclaredError* error = find(code);
  return error != nullptr ? error->http : 409;
}

}  // namespace failsim
