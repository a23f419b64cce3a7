// Virtual machines and their guests.
#include <algorithm>

#include "cluster/diagnosis/diagnosis.h"
#include "cluster/migration/job.h"
#include "cluster/request/form.h"
#include "cluster/state/job_row.h"
#include "cluster/state/object_name.h"
#include "cluster/state/outages.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_transition.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/lifecycle.h"
#include "cluster/vm/vm_state.h"
#include "node/model/classes.h"
#include "node/model/hyperv/program.h"
#include "node/model/hyperv/vm_status.h"

namespace failsim::model {
namespace {

// The states as the Hyper-V cmdlets number them. Most are also values of EnabledState.
enum PowerState : std::uint32_t {
  kPowerOther = 1,
  kPowerRunning = 2,
  kPowerOff = 3,
  kPowerStopping = 4,
  kPowerSaved = 6,
  kPowerPaused = 9,
  kPowerStarting = 10,
  kPowerSaving = 32773,
  kPowerPausedCritical = 32789,
};
constexpr std::uint32_t kPowerStates[] = {kPowerOther,    kPowerRunning, kPowerOff,
                                          kPowerStopping, kPowerSaved,   kPowerPaused,
                                          kPowerStarting, kPowerSaving,  kPowerPausedCritical};
std::string power_state_word(std::uint32_t state) {
  constexpr const char* kWords[] = {"Other",  "Running",  "Off",    "Stopping",      "Saved",
                                    "Paused", "Starting", "Saving", "PausedCritical"};
  for (std::size_t i = 0; i < std::size(kPowerStates); ++i) {
    if (kPowerStates[i] == state) return kWords[i];
  }
  return "Other";
}
constexpr Enum kPowerState{"VMState", Kind::kUint16, kPowerStates, power_state_word};

constexpr Enum kVmState{"VMVMState", Kind::kUint32, kRange<0, kVmStateCount - 1>,
                        checked_word<vm_state_of>};
constexpr std::uint32_t kMigrationFailures[] = {
    static_cast<std::uint32_t>(MigrationFailure::kNone),
    static_cast<std::uint32_t>(MigrationFailure::kBusy),
    static_cast<std::uint32_t>(MigrationFailure::kFailed)};
constexpr Enum kMigrationFailure{"MigrationFailureReason", Kind::kUint32, kMigrationFailures,
                                 checked_word<migration_failure_of>};
constexpr std::uint32_t kHeartbeats[] = {2, 12, 13, 15, 32782};
constexpr Enum kHeartbeat{"HeartbeatStatus", Kind::kUint16, kHeartbeats, word_of<Heartbeat>};

// A node that is Down, as in quarantine, may still answer for its unclustered VMs.
VmState best_known_state(const Object& vm) {
  const VmState shown = shown_state(vm.state(), *vm.group);
  const auto* live = is_out_of_reach(vm.state(), *vm.group) ? vm.live(vm.key) : nullptr;
  if (live == nullptr) return shown;
  if (!live->has_guest()) return VmState::kInvalid;
  return live->executing() ? VmState::kRunning : shown;
}

PowerState power_state(const Object& vm) {
  switch (best_known_state(vm)) {
    case VmState::kInvalid:
      return kPowerOther;
    case VmState::kRunning:
      return diagnosis::is_paused_critical(vm.state(), *vm.group) ? kPowerPausedCritical
                                                                  : kPowerRunning;
    case VmState::kTurnedOff:
      return kPowerOff;
    case VmState::kSaved:
      return kPowerSaved;
    case VmState::kPaused:
      return kPowerPaused;
    case VmState::kTurningOn:
    case VmState::kRestoring:
      return kPowerStarting;
    case VmState::kSaving:
      return kPowerSaving;
    default:
      return kPowerStopping;
  }
}

constexpr Property kGuestProperties[] = {
    {{.json = "counter"},
     kUint64,
     "The counter that the guest increments while it runs.",
     [](const Object& vm) -> Value { return vm.live(vm.key)->counter(); }},
    {{.json = "boot_id"},
     kUint64,
     "Identifies the boot of the guest. A live migration keeps it.",
     [](const Object& vm) -> Value { return vm.live(vm.key)->boot_id(); }},
    {{.json = "executing"},
     kFlag,
     "True if the guest is executing.",
     [](const Object& vm) -> Value { return vm.live(vm.key)->executing(); }},
};
constexpr Class kGuest = {.schema = "Guest",
                          .help = "The guest of a VM, as its owner node reports it.",
                          .properties = kGuestProperties};

Value guest_of(const Object& vm) {
  const auto* live = vm.live(vm.key);
  return live != nullptr && live->has_guest() ? embed(kGuest, vm) : Value();
}

Value task_of_vm(const Object& vm) {
  const pb::Vm& row = *vm.group;
  const pb::Task* task =
      vm.state().task(row.has_storage_move() ? row.storage_move().task() : row.operation().task());
  return task == nullptr ? Value() : read_all(task_object(kTask, *vm.snapshot, *task));
}

constexpr Property kVmProperties[] = {
    {{.json = "name"}, kText, "The name of the VM.", key_of},
    {{.json = "label", .wmi = "ElementName"},
     kText,
     "The name that Hyper-V shows. An imported copy shares it with its original.",
     vm_label},
    {{.json = "vm_id", .wmi = "Name"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.json = "state", .scenario = "state"},
     one_of(kVmState),
     "The state of the VM.",
     [](const Object& vm) -> Value { return static_cast<std::uint32_t>(best_known_state(vm)); }},
    {{.json = "waits_for_room"},
     kFlag,
     "True if the VM starts as soon as a node can take it.",
     [](const Object& vm) -> Value { return vm.group->waits_for_room(); }},
    {{.json = "owner_node", .scenario = "owner"},
     or_null(reference_to(kNode)),
     "The node that owns the VM.",
     group_owner},
    {{.json = "boots"},
     kUint32,
     "How often the guest has booted.",
     [](const Object& vm) -> Value { return vm.group->boots(); }},
    {{.json = "epoch"},
     kText,
     "The ownership epoch, which increases with every new owner.",
     [](const Object& vm) -> Value {
       return to_string(Epoch{vm.group->epoch().recovery(), vm.group->epoch().counter()});
     }},
    {{.json = "memory_bytes", .cmdlet = "MemoryStartup"},
     kSint64,
     "The startup memory of the VM.",
     [](const Object& vm) -> Value { return vm.group->config().memory_bytes(); }},
    {{.json = "dirty_bytes_per_second"},
     kUint64,
     "The rate at which the guest dirties its memory.",
     [](const Object& vm) -> Value { return vm.group->config().dirty_bytes_per_second(); }},
    {{.json = "working_set_bytes"},
     kUint64,
     "The amount of memory that the guest writes to.",
     [](const Object& vm) -> Value { return vm.group->config().working_set_bytes(); }},
    {{.json = "pattern"},
     kText,
     "How the guest's writes are distributed over its working set.",
     [](const Object& vm) -> Value { return request::word_of(vm.group->config().pattern()); }},
    {{.json = "fill"},
     kText,
     "The contents of the memory pages at boot.",
     [](const Object& vm) -> Value { return request::word_of(vm.group->config().fill()); }},
    {{.json = "modelled"},
     kFlag,
     "True if the VM's memory is simulated instead of allocated.",
     [](const Object& vm) -> Value { return vm.group->config().modelled(); }},
    {{.json = "migration_state"},
     one_of(kMigrationState),
     "The phase of the live migration.",
     [](const Object& vm) -> Value { return vm.state().migration_state(vm.key); }},
    {{.json = "migration_status"},
     or_null(kText),
     "The `status` of the migration that is in progress or queued.",
     [](const Object& vm) {
       const pb::Task* task = vm.state().open_migration(*vm.group);
       return task == nullptr ? Value() : Value(migration_status(task->job()));
     }},
    {{.json = "migration_progress"},
     kUint32,
     "The progress of the latest migration, in percent.",
     [](const Object& vm) -> Value { return migration_progress(*vm.snapshot, vm.key); }},
    stored({.json = "migration_failure_reason"}, one_of(kMigrationFailure),
           "MigrationFailureReason"),
    {{.json = "status_information"},
     one_of(kGroupStatus),
     "The status bits of the VM's group.",
     [](const Object& vm) -> Value {
       return vm.state().property(ObjectKind::kGroup, vm.key, "StatusInformation").number();
     }},
    {{.json = "job_id"},
     or_null(kUint64),
     "The migration job that is in progress or queued.",
     [](const Object& vm) {
       const pb::Task* job = vm.state().open_migration(*vm.group);
       return job == nullptr ? Value() : job->id();
     }},
    {{.json = "guest"},
     or_null(embedded(kGuest)),
     "The guest, if the owner node reports one.",
     guest_of},
    ticking({{.json = "program"},
             or_null(embedded(kGuestProgram)),
             "The latest program of `failsim guest run`.",
             program_of_vm}),
    {{.json = "left_failed"},
     kFlag,
     "True if the VM is off because it failed too often.",
     [](const Object& vm) -> Value { return vm.group->left_failed(); }},
    {{.json = "assigned_memory_bytes", .cmdlet = "MemoryAssigned"},
     kSint64,
     "The memory that the VM uses on its owner node.",
     [](const Object& vm) -> Value {
       return holds_memory(*vm.group) ? assigned_memory(*vm.group) : 0;
     }},
    {{.json = "heartbeat"},
     one_of(kHeartbeat),
     "The status of the guest's heartbeat.",
     [](const Object& vm) -> Value { return heartbeat_of(vm.state(), *vm.group); }},
    {{.json = "volume"},
     reference_to(kVolume),
     "The volume that stores the files of the VM.",
     [](const Object& vm) -> Value { return volume_of(*vm.group); }},
    {{.json = "waits_for_volume"},
     kFlag,
     "True if the VM is paused on storage.",
     [](const Object& vm) -> Value {
       return diagnosis::is_paused_critical(vm.state(), *vm.group);
     }},
    ticking({{.metric = "downtime_seconds"},
             kSint64,
             "Total length of the VM's outages.",
             [](const Object& vm) -> Value {
               const std::int64_t now = vm.snapshot->now() + vm.state().cluster().passed_ns();
               return downtime_of(*vm.group, now) / kMillisecond;
             }}),
    {{.json = "is_disconnected"},
     kFlag,
     "True if a network adapter has lost its virtual switch or that switch's network.",
     [](const Object& vm) -> Value { return vm.group->disconnected_ns() != 0; }},
    {{.json = "move_warning"},
     kText,
     "The local file that keeps the VM on its node, as a sentence, or empty.",
     [](const Object& one) -> Value { return local_file_warning(one.state(), *one.group); }},
    {{.json = "task"}, or_null(embedded(kTask)), "The operation that is in progress.", task_of_vm},
    {{.json = "is_clustered", .cmdlet = "IsClustered"},
     kFlag,
     "True if the VM is a clustered role, which fails over.",
     [](const Object& vm) -> Value { return !vm.group->is_unclustered(); }},
    {{.json = "is_registered"},
     kFlag,
     "False while the configuration resource is offline, which hides the VM from Hyper-V.",
     [](const Object& vm) -> Value { return is_registered(*vm.group); }},
    {{.json = "power_state", .cmdlet = "State"},
     one_of(kPowerState),
     "The state as the Hyper-V cmdlets show it.",
     [](const Object& vm) -> Value { return power_state(vm); }},
    {{.wmi = "EnabledState"},
     one_of(kPowerState),
     "The power state of the VM.",
     [](const Object& vm) -> Value {
       return power_state(vm) == kPowerPausedCritical ? kPowerPaused : power_state(vm);
     }},
    constant({.wmi = "CreationClassName"}, kText, "Msvm_ComputerSystem"),
    constant({.wmi = "Caption"}, kText, "Virtual Machine"),
    constant({.wmi = "Description"}, kText, "Microsoft Virtual Machine"),
    kVmHealthState,
    kVmOperationalStatus,
    kVmStatusDescriptions,
    {{.json = "status_text", .cmdlet = "Status"},
     kText,
     "The most specific of the status descriptions of Hyper-V.",
     [](const Object& vm) -> Value { return vm_status_texts(vm).items.back(); }},
    {{.wmi = "OnTimeInMilliseconds"},
     kUint64,
     "How long the guest had run at the latest change of the cluster.",
     [](const Object& vm) -> Value {
       const Duration since = vm.group->online_since_ns();
       const Duration start = std::max<Duration>(since, vm.group->migrated_ns());
       return since == 0 ? 0 : (vm.state().policy_time() - start) / kMillisecond;
     }},
};

std::optional<VmMethod> requested_method(const Call& call) {
  switch (call.number("RequestedState")) {
    case kPowerRunning:
      return power_state(call.object) == kPowerPaused ? VmMethod::kResume : VmMethod::kStartUp;
    case kPowerOff:
      return VmMethod::kTurnOff;
    case kPowerStopping:
      return VmMethod::kShutdown;
    case kPowerSaved:
    case 32769:  // Suspended, as the first version of the provider numbers it
      return VmMethod::kSave;
    case kPowerPaused:
    case 32768:  // Paused, likewise
      return VmMethod::kPause;
    case 11:
      return VmMethod::kReset;
    case 32777:
      return VmMethod::kResume;
    default:
      return std::nullopt;
  }
}

Result<pb::Request> change_vm_state(const Call& call) {
  const std::optional<VmMethod> method = requested_method(call);
  if (!method) return Error{Code::kInvalidState, "A VM cannot be put into that state.", ""};
  pb::Request request;
  request.mutable_vm_method()->set_vm(call.object.key);
  request.mutable_vm_method()->set_method(static_cast<std::uint32_t>(*method));
  return request;
}

Outcome vm_state_outcome(const Call& call, const pb::Reply& reply) {
  Outcome outcome = when_task_ends(call, reply);
  if (!outcome || !*outcome) return outcome;
  return Fields{{"Job", {Kind::kPath}, {}}, return_value(ReturnValue::kCompleted)};
}

constexpr Parameter kVmStateParameters[] = {{"RequestedState", kUint16}};
constexpr Method kVmMethods[] = {
    {"RequestStateChange", kVmStateParameters, "vmMethod", change_vm_state, vm_state_outcome}};

constexpr std::string_view kVmColumns[] = {"name",         "state",           "owner_node",
                                           "memory_bytes", "migration_state", "migration_status"};

Objects list_vms(const Snapshot& snapshot) {
  Objects vms;
  for (const auto& [name, row] : snapshot.state.vms()) {
    if (snapshot.computer != kNoNode && row->owner() != snapshot.computer) continue;
    vms.push_back(vm_object(snapshot, *row));
  }
  return vms;
}

Result<Object> find_vm(const Snapshot& snapshot, const std::string& typed) {
  const pb::Vm* row = snapshot.state.vm(typed);
  if (row == nullptr) row = snapshot.state.vm(snapshot.state.vm_name(typed));
  if (row == nullptr) return no_such_vm(snapshot.state.vm_name(typed));
  return vm_object(snapshot, *row);
}

}  // namespace

Value guid_of_vm(const Object& object) {
  return object.group->vm_id();
}

Value vm_label(const Object& vm) {
  const std::string& name = vm.group->name();
  const std::string suffix = " (" + vm.group->vm_id().substr(0, 8) + ")";
  return name.ends_with(suffix) ? name.substr(0, name.size() - suffix.size()) : name;
}

Object vm_object(const Snapshot& snapshot, const pb::Vm& vm) {
  return {.type = &kVm, .snapshot = &snapshot, .key = vm.name(), .group = &vm};
}

const Class kVm = {
    .name = "vm",
    .schema = "Vm",
    .path = "/v1/vms",
    .cmdlet = "VirtualMachine",
    .help = "A virtual machine.",
    .list = list_vms,
    .find = find_vm,
    .properties = kVmProperties,
    .columns = kVmColumns,
    .stored = ObjectKind::kVm,
    .live = LiveData::kAllVms,
    .wmi = {kVirtualization, "Msvm_ComputerSystem", kSystemKeys, kVmMethods},
    .metrics = {"failsim_vm_", kNameLabel},
    .comparison =
        {.term = "VM",
         .derived = "state waits_for_room owner_node boots epoch migration_state migration_status "
                    "migration_progress migration_failure_reason status_information job_id guest "
                    "program left_failed assigned_memory_bytes heartbeat waits_for_volume "
                    "is_disconnected move_warning task is_registered power_state status_text",
         .contains_data = true,
         .identity = "vm_id"},
};

}  // namespace failsim::model
