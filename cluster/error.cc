#include "cluster/error.h"

#include <algorithm>
#include <iterator>

namespace failsim {
namespace {

constexpr DeclaredError kErrors[] = {
    {Code::kOk, "ERROR_SUCCESS", 0, 200, "It is done."},
    {Code::kAccessDenied, "ERROR_ACCESS_DENIED", kExitFailed, 409,
     "A token, a file or the system does not allow it."},
    {Code::kInvalidData, "ERROR_INVALID_DATA", kExitFailed, 400,
     "A value is not one that its property can have, or data is damaged."},
    {Code::kNotReady, "ERROR_NOT_READY", kExitTryAgain, 503,
     "No leader is known, as during an election. Try again."},
    {Code::kWriteFault, "ERROR_WRITE_FAULT", kExitFailed, 409, "A disk or a file fails."},
    {Code::kInvalidParameter, "ERROR_INVALID_PARAMETER", kExitUsage, 400,
     "What was asked for makes no sense, or is out of its range."},
    {Code::kInsufficientBuffer, "ERROR_INSUFFICIENT_BUFFER", kExitFailed, 409,
     "An answer does not fit where it has to go."},
    {Code::kNotEmpty, "ERROR_DIR_NOT_EMPTY", kExitFailed, 409,
     "The group still has resources, or the node groups."},
    {Code::kClusterBusy, "ERROR_BUSY", kExitFailed, 503,
     "The VM is being migrated already, or too many requests wait."},
    {Code::kAlreadyExists, "ERROR_ALREADY_EXISTS", kExitExists, 409, "It exists already."},
    {Code::kOperationAborted, "ERROR_OPERATION_ABORTED", kExitFailed, 409,
     "It was begun, and failed or was ended."},
    {Code::kIoPending, "ERROR_IO_PENDING", kExitTryAgain, 202,
     "It is accepted, and no leader could order it yet."},
    {Code::kCircularDependency, "ERROR_CIRCULAR_DEPENDENCY", kExitFailed, 409,
     "One would have to be online before itself."},
    {Code::kNotFound, "ERROR_NOT_FOUND", kExitNotFound, 404,
     "There is no such task, property, fault or file."},
    {Code::kConnectionRefused, "ERROR_CONNECTION_REFUSED", kExitNotReachable, 409,
     "No node of the cluster answers."},
    {Code::kNoSystemResources, "ERROR_NO_SYSTEM_RESOURCES", kExitFailed, 409,
     "A node has not enough memory."},
    {Code::kTimeout, "ERROR_TIMEOUT", kExitTimeout, 504,
     "There was no answer in time; what was asked for may be done or not."},
    {Code::kDependentResourceExists, "ERROR_DEPENDENT_RESOURCE_EXISTS", kExitFailed, 409,
     "Another resource depends on it."},
    {Code::kDependencyNotFound, "ERROR_DEPENDENCY_NOT_FOUND", kExitNotFound, 404,
     "The resource does not depend on that one."},
    {Code::kDependencyAlreadyExists, "ERROR_DEPENDENCY_ALREADY_EXISTS", kExitExists, 409,
     "The resource depends on that one already."},
    {Code::kHostNodeNotAvailable, "ERROR_HOST_NODE_NOT_AVAILABLE", kExitFailed, 409,
     "The node that VMs are to be moved to takes none."},
    {Code::kResourceNotFound, "ERROR_RESOURCE_NOT_FOUND", kExitNotFound, 404,
     "There is no such object."},
    {Code::kGroupNotFound, "ERROR_GROUP_NOT_FOUND", kExitNotFound, 404,
     "There is no such VM or group."},
    {Code::kNoPossibleOwner, "ERROR_HOST_NODE_NOT_GROUP_OWNER", kExitNoOwner, 409,
     "No node can own the VM."},
    {Code::kResourceOnline, "ERROR_RESOURCE_ONLINE", kExitFailed, 409, "The resource is online."},
    {Code::kInvalidState, "ERROR_INVALID_STATE", kExitFailed, 409,
     "The VM, the migration or the node is not in a state that allows it."},
    {Code::kNodeNotAvailable, "ERROR_NODE_NOT_AVAILABLE", kExitFailed, 409,
     "A node that has to take part is not Up."},
    {Code::kResourceFailed, "ERROR_RESOURCE_FAILED", kExitFailed, 409, "The resource failed."},
    {Code::kNodeExists, "ERROR_CLUSTER_NODE_EXISTS", kExitExists, 409,
     "The cluster has that node already."},
    {Code::kNodeNotFound, "ERROR_CLUSTER_NODE_NOT_FOUND", kExitNotFound, 404,
     "There is no such node."},
    {Code::kNodeDown, "ERROR_CLUSTER_NODE_DOWN", kExitFailed, 409,
     "The process of a node does not run, or ended."},
    {Code::kNodeNotPaused, "ERROR_CLUSTER_NODE_NOT_PAUSED", kExitFailed, 409,
     "The node is not paused."},
    {Code::kDependencyNotAllowed, "ERROR_DEPENDENCY_NOT_ALLOWED", kExitFailed, 409,
     "The resource of a VM depends on its configuration alone."},
    {Code::kNodePaused, "ERROR_CLUSTER_NODE_PAUSED", kExitFailed, 409,
     "The node is paused, and nothing is placed there."},
    {Code::kResourceNotRunning, "ERROR_RESMON_INVALID_STATE", kExitFailed, 409,
     "The resource is not online, so it cannot fail."},
    {Code::kPropertyUnchangeable, "ERROR_RESOURCE_PROPERTY_UNCHANGEABLE", kExitFailed, 409,
     "The property can only be read, or only be set once."},
    {Code::kGroupMoving, "ERROR_CLUSTER_GROUP_MOVING", kExitFailed, 409,
     "The group moves to another node."},
    {Code::kNoQuorum, "ERROR_CLUSTER_NO_QUORUM", kExitNoQuorum, 503,
     "No majority of the votes can be reached."},
    {Code::kResourceLocked, "ERROR_CLUSTER_RESOURCE_LOCKED_STATUS", kExitFailed, 409,
     "The group is locked, and must not be moved."},
    {Code::kDrainInProgress, "ERROR_CLUSTER_NODE_DRAIN_IN_PROGRESS", kExitFailed, 409,
     "The node is being drained."},
    {Code::kVmNotRunning, "VM_E_VM_NOT_RUNNING", kExitFailed, 409, "The VM does not run."},
    {Code::kVmRunning, "VM_E_VM_RUNNING", kExitFailed, 409, "The VM runs."},
    {Code::kVmNoSavedState, "VM_E_VM_NO_SAVED_STATE", kExitFailed, 409,
     "The VM has no saved state."},
    {Code::kVmPaused, "VM_E_VM_PAUSED", kExitFailed, 409, "The VM is paused."},
};

// A name that scenarios may still have.
constexpr std::pair<std::string_view, Code> kFormerName = {"ERROR_CLUSTER_NODE_NOT_AVAILABLE",
                                                           Code::kNodeNotAvailable};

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
  if (name == kFormerName.first) return kFormerName.second;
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
