// The settings of a VM, and its processors and memory.
#include "node/model/hyperv/hardware.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/vm_row.h"
#include "node/model/hyperv/replication.h"
#include "node/model/hyperv/vm_status.h"

namespace failsim::model {
namespace {

constexpr Enum kStartAction{"StartAction", Kind::kUint16, kRange<2, 4>,
                            word_from<2, kStartActionNames>};
constexpr Enum kStopAction{"StopAction", Kind::kUint16, kRange<2, 4>,
                           word_from<2, kStopActionNames>};
constexpr Enum kCheckpointType{"CheckpointType", Kind::kUint16, kRange<2, 5>,
                               word_from<2, kCheckpointTypeNames>};

// The getter for an option of the VM, which WMI may count in other units.
template <auto kOption, std::uint64_t kFactor = 1, std::uint64_t kOffset = 0>
Value option(const Object& object) {
  const pb::VmOptions options = effective_options(object.hardware->settings().options());
  return static_cast<std::uint64_t>((options.*kOption)()) * kFactor + kOffset;
}

template <Objects (*kParts)(const Object&)>
Value embed_parts(const Object& hardware) {
  return embed_all(kParts(hardware));
}

std::uint64_t startup_memory(const Object& object) {
  return object.group->config().memory_bytes();
}

// Until they are set, the limits are those of a new Hyper-V VM.
Value minimum_memory(const Object& object) {
  const pb::VmOptions& options = object.hardware->settings().options();
  return options.has_minimum_memory_bytes() ? options.minimum_memory_bytes()
                                            : std::min(512 * kMebibyte, startup_memory(object));
}

Value maximum_memory(const Object& object) {
  const std::uint64_t set =
      object.state().property(ObjectKind::kVm, object.key, "MaximumMemory").number();
  return set != 0 ? set * kMebibyte : std::max(1024 * kGibibyte, startup_memory(object));
}

pb::Request set_vm_request(const Object& object) {
  pb::Request request;
  request.mutable_set_vm()->set_vm(object.key);
  return request;
}

Result<pb::Request> set_memory(const Object& memory, const std::string& mebibytes) {
  const Result<std::uint64_t> count = parse_count(mebibytes, 1, kMaximumSize / kMebibyte);
  if (!count) return count.error();
  pb::Request request = set_vm_request(memory);
  request.mutable_set_vm()->set_memory_bytes(count.value() * kMebibyte);
  return request;
}

Result<pb::Request> set_processors(const Object& processor, const std::string& text) {
  const Result<std::uint64_t> count = parse_count(text, 1, 0xFFFF);
  if (!count) return count.error();
  pb::Request request = set_vm_request(processor);
  request.mutable_set_vm()->mutable_options()->set_processor_count(
      static_cast<std::uint32_t>(count.value()));
  return request;
}

Result<pb::Request> set_vm_notes(const Object& hardware, const std::string& notes) {
  pb::Request request = set_vm_request(hardware);
  request.mutable_set_vm()->mutable_options()->set_notes(notes);
  return request;
}

Result<pb::Request> set_element_name(const Object& hardware, const std::string& name) {
  pb::Request request;
  request.mutable_rename_vm()->set_vm(hardware.key);
  request.mutable_rename_vm()->set_to(name);
  return request;
}

constexpr auto kVmProcessorProperties = with_passive<passive::Part::kProcessor, settings_of_vm>({
    kVmOfPart,
    writable({{.json = "count", .wmi = "VirtualQuantity", .cmdlet = "Count"},
              kUint64,
              "The number of virtual processors.",
              option<&pb::VmOptions::processor_count>},
             set_processors),
    {{.json = "migration_compatibility",
      .wmi = "LimitProcessorFeatures",
      .cmdlet = "CompatibilityForMigrationEnabled"},
     kFlag,
     "True in processor compatibility mode.",
     option<&pb::VmOptions::migration_compatibility>},
    {{.json = "nested_virtualization",
      .wmi = "ExposeVirtualizationExtensions",
      .cmdlet = "ExposeVirtualizationExtensions"},
     kFlag,
     "True if the guest sees the virtualization extensions.",
     option<&pb::VmOptions::nested_virtualization>},
    {{.json = "reserve", .cmdlet = "Reserve"},
     kSint64,
     "The reserved share of the processors, in percent.",
     option<&pb::VmOptions::processor_reserve>},
    {{.json = "maximum", .cmdlet = "Maximum"},
     kSint64,
     "The usable share of the processors, in percent.",
     option<&pb::VmOptions::processor_maximum>},
    {{.json = "weight", .wmi = "Weight", .cmdlet = "RelativeWeight"},
     kUint32,
     "The VM's weight when VMs compete for processors.",
     option<&pb::VmOptions::processor_weight>},
    {{.wmi = "Reservation"},
     kUint64,
     "The reserved share, in thousandths of a percent.",
     option<&pb::VmOptions::processor_reserve, 1000>},
    {{.wmi = "Limit"},
     kUint64,
     "The usable share, in thousandths of a percent.",
     option<&pb::VmOptions::processor_maximum, 1000>},
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the settings.",
     [](const Object& processor) { return instance_id(processor, "\\Processor"); }},
    constant({.wmi = "ElementName"}, kText, "Processor"),
    constant({.wmi = "ResourceType"}, kUint16, "3"),
    kResourcePool,
});
constexpr std::string_view kVmProcessorColumns[] = {"vm", "count", "migration_compatibility"};

constexpr Property kVmMemoryProperties[] = {
    kVmOfPart,
    {{.json = "is_dynamic", .wmi = "DynamicMemoryEnabled", .cmdlet = "DynamicMemoryEnabled"},
     kFlag,
     "True if Dynamic Memory is enabled.",
     option<&pb::VmOptions::dynamic_memory>},
    {{.json = "minimum_bytes", .cmdlet = "Minimum"},
     kSint64,
     "The minimum of Dynamic Memory.",
     minimum_memory},
    {{.json = "startup_bytes", .cmdlet = "Startup"},
     kSint64,
     "The startup memory.",
     [](const Object& memory) -> Value { return startup_memory(memory); }},
    {{.json = "maximum_bytes", .cmdlet = "Maximum"},
     kSint64,
     "The size to which the memory may grow.",
     maximum_memory},
    {{.json = "buffer", .wmi = "TargetMemoryBuffer", .cmdlet = "Buffer"},
     kUint32,
     "The buffer of Dynamic Memory, in percent.",
     option<&pb::VmOptions::memory_buffer>},
    {{.json = "priority", .cmdlet = "Priority"},
     kSint32,
     "The VM's weight when VMs compete for memory.",
     option<&pb::VmOptions::memory_priority>},
    writable({{.wmi = "VirtualQuantity"},
              kUint64,
              "The startup memory, in MB.",
              [](const Object& memory) -> Value { return startup_memory(memory) / kMebibyte; }},
             set_memory),
    {{.wmi = "Reservation"},
     kUint64,
     "The minimum of Dynamic Memory, in MB.",
     [](const Object& memory) -> Value { return minimum_memory(memory).number / kMebibyte; }},
    {{.wmi = "Limit"},
     kUint64,
     "The size to which the memory may grow, in MB.",
     [](const Object& memory) -> Value { return maximum_memory(memory).number / kMebibyte; }},
    {{.wmi = "Weight"},
     kUint32,
     "The priority, times 100.",
     option<&pb::VmOptions::memory_priority, 100>},
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the settings.",
     [](const Object& memory) { return instance_id(memory, "\\Memory"); }},
    constant({.wmi = "ElementName"}, kText, "Memory"),
    constant({.wmi = "ResourceType"}, kUint16, "4"),
    kResourcePool,
};
constexpr std::string_view kVmMemoryColumns[] = {"vm", "is_dynamic", "minimum_bytes",
                                                 "startup_bytes", "maximum_bytes"};

const pb::Checkpoint* current_checkpoint(const Object& hardware) {
  const auto& all = hardware.hardware->checkpoints();
  const auto found =
      std::ranges::find(all, hardware.hardware->current_checkpoint(), &pb::Checkpoint::id);
  return found == all.end() ? nullptr : &*found;
}

bool host_tracks_services(const Object& hardware) {
  return windows_release(hardware.state()).major < 10;
}

std::string bios_guid(const Object& hardware) {
  return derived_guid(hardware.state(), "BIOS", hardware.group->vm_id());
}

Value configuration_file(const Object& hardware) {
  return "Virtual Machines\\" + hardware.group->vm_id() + ".VMCX";
}

// Hyper-V writes 26 digits in groups of four.
Value bios_serial_number(const Object& hardware) {
  std::string text = bios_guid(hardware).substr(0, 32);
  for (std::size_t i = 0; i < text.size(); ++i)
    text[i] = static_cast<char>(i % 5 == 4 ? '-' : '0' + text[i] % 10);
  return text;
}

constexpr Property serial_number(std::string_view name) {
  return {
      {.wmi = name}, kText, "Digits that are derived from the GUID of the VM.", bios_serial_number};
}

template <Getter kList, std::size_t kIndex>
Value vm_status_item(const Object& vm) {
  const Value list = kList(vm);
  return kIndex < list.items.size() ? list.items[kIndex] : Value();
}

constexpr auto kHardwareProperties = with_passive<passive::Part::kVm, settings_of_vm>({
    writable({{.json = "name", .wmi = "ElementName"}, reference_to(kVm), "The VM.", key_of},
             set_element_name),
    {{.json = "generation", .cmdlet = "Generation"},
     kSint32,
     "The generation of the VM.",
     [](const Object& hardware) -> Value { return hardware.hardware->settings().generation(); }},
    {{.json = "version", .wmi = "Version", .cmdlet = "Version"},
     kText,
     "The configuration version.",
     [](const Object& hardware) -> Value {
       return to_text(hardware.state().property(ObjectKind::kVm, hardware.key,
                                                "ConfigurationVersion")) +
              ".0";
     }},
    {{.json = "folder", .wmi = "ConfigurationDataRoot", .cmdlet = "Path"},
     kText,
     "The folder of the VM's configuration.",
     [](const Object& hardware) -> Value {
       return configuration_folder(hardware.state(), *hardware.group, *hardware.hardware);
     }},
    {{.json = "processor_count", .cmdlet = "ProcessorCount"},
     kSint64,
     "The number of virtual processors.",
     option<&pb::VmOptions::processor_count>},
    {{.json = "dynamic_memory", .cmdlet = "DynamicMemoryEnabled"},
     kFlag,
     "True if Dynamic Memory is enabled.",
     option<&pb::VmOptions::dynamic_memory>},
    {{.json = "minimum_memory_bytes", .cmdlet = "MemoryMinimum"},
     kSint64,
     "The minimum of Dynamic Memory.",
     minimum_memory},
    {{.json = "maximum_memory_bytes", .cmdlet = "MemoryMaximum"},
     kSint64,
     "The size to which the memory may grow.",
     maximum_memory},
    {{.json = "notes", .cmdlet = "Notes"},
     kText,
     "Free-form notes.",
     [](const Object& hardware) -> Value {
       return hardware.hardware->settings().options().notes();
     }},
    {{.json = "start_action", .wmi = "AutomaticStartupAction", .cmdlet = "AutomaticStartAction"},
     one_of(kStartAction),
     "What an unclustered VM does when its node starts.",
     [](const Object& hardware) -> Value {
       return start_action_of(*hardware.group, *hardware.hardware) + 2;
     }},
    {{.json = "start_delay_seconds", .cmdlet = "AutomaticStartDelay"},
     kSint32,
     "How many seconds the start action waits.",
     option<&pb::VmOptions::start_delay_seconds>},
    {{.json = "stop_action", .wmi = "AutomaticShutdownAction", .cmdlet = "AutomaticStopAction"},
     one_of(kStopAction),
     "What an unclustered VM does when its node shuts down.",
     option<&pb::VmOptions::stop_action, 1, 2>},
    {{.json = "checkpoint_type", .wmi = "UserSnapshotType", .cmdlet = "CheckpointType"},
     one_of(kCheckpointType),
     "The type of new checkpoints.",
     option<&pb::VmOptions::checkpoint_type, 1, 2>},
    {{.json = "automatic_checkpoints",
      .wmi = "AutomaticSnapshotsEnabled",
      .cmdlet = "AutomaticCheckpointsEnabled"},
     kFlag,
     "The setting for automatic checkpoints, which has no effect.",
     option<&pb::VmOptions::automatic_checkpoints>},
    {{.json = "current_checkpoint", .cmdlet = "ParentSnapshotId"},
     or_null(kText),
     "The ID of the checkpoint that the VM descends from.",
     [](const Object& hardware) {
       return current_checkpoint(hardware) == nullptr ? Value()
                                                      : current_checkpoint(hardware)->id();
     }},
    {{.json = "current_checkpoint_name", .cmdlet = "ParentSnapshotName"},
     or_null(kText),
     "The name of the checkpoint that the VM descends from.",
     [](const Object& hardware) {
       return current_checkpoint(hardware) == nullptr ? Value()
                                                      : current_checkpoint(hardware)->name();
     }},
    {{.json = "processor"},
     embedded(kVmProcessor),
     "The processors.",
     [](const Object& hardware) { return embed(kVmProcessor, hardware); }},
    {{.json = "memory"},
     embedded(kVmMemory),
     "The memory.",
     [](const Object& hardware) { return embed(kVmMemory, hardware); }},
    {{.json = "firmware"},
     or_null(embedded(kFirmware)),
     "The firmware, unless the VM is of generation 1.",
     [](const Object& hardware) {
       return hardware.hardware->settings().generation() == 1 ? Value()
                                                              : embed(kFirmware, hardware);
     }},
    {{.json = "bios"},
     or_null(embedded(kVmBios)),
     "The BIOS, if the VM is of generation 1.",
     [](const Object& hardware) {
       return hardware.hardware->settings().generation() == 1 ? embed(kVmBios, hardware) : Value();
     }},
    {{.json = "video"},
     embedded(kVmVideo),
     "The video settings.",
     [](const Object& hardware) { return embed(kVmVideo, hardware); }},
    {{.json = "ports"},
     embedded(kVmPorts),
     "The COM ports and SCSI controllers.",
     [](const Object& hardware) { return embed(kVmPorts, hardware); }},
    {{.json = "drives"},
     many(embedded(kDrive)),
     "The hard disk drives and DVD drives.",
     embed_parts<drives_of>},
    {{.json = "adapters"},
     many(embedded(kAdapter)),
     "The network adapters.",
     embed_parts<adapters_of>},
    {{.json = "checkpoints"},
     many(embedded(kCheckpoint)),
     "The checkpoints, the oldest first.",
     embed_parts<checkpoints_of>},
    {{.json = "integration_services"},
     many(embedded(kIntegrationService)),
     "The integration services.",
     embed_parts<services_of>},
    {{.json = "data"},
     many(embedded(kGuestData)),
     "The items of the key-value pair exchange.",
     embed_parts<guest_data_of>},
    {{.json = "error"},
     or_null(kText),
     "Always null, because the cluster stores only valid hardware.",
     [](const Object&) { return Value(); }},
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the settings.",
     [](const Object& hardware) { return instance_id(hardware, ""); }},
    {{.wmi = "VirtualSystemIdentifier"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.wmi = "VirtualSystemSubType"},
     kText,
     "The generation of the VM, after a prefix.",
     [](const Object& hardware) -> Value {
       return "Microsoft:Hyper-V:SubType:" +
              std::to_string(hardware.hardware->settings().generation());
     }},
    writable({{.wmi = "Notes"},
              many(kText),
              "Free-form notes.",
              [](const Object& hardware) -> Value {
                return std::vector{hardware.hardware->settings().options().notes()};
              }},
             set_vm_notes),
    {{.wmi = "SecureBootEnabled"},
     kFlag,
     "True if Secure Boot is on.",
     [](const Object& hardware) -> Value {
       return hardware.hardware->settings().generation() == 2 &&
              option<&pb::VmOptions::secure_boot>(hardware).number != 0;
     }},
    constant({.wmi = "VirtualSystemType"}, kText, "Microsoft:Hyper-V:System:Realized"),
    constant({.wmi = "Caption"}, kText, "Virtual Machine Settings"),
    {{.wmi = "ConfigurationID"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.wmi = "ConfigurationFile"},
     kText,
     "The path of the configuration file, relative to `ConfigurationDataRoot`.",
     configuration_file},
    {{.wmi = "BIOSGUID"},
     kText,
     "A GUID in braces, which is derived from that of the VM.",
     [](const Object& hardware) -> Value { return "{" + bios_guid(hardware) + "}"; }},
    serial_number("BIOSSerialNumber"),
    serial_number("BaseBoardSerialNumber"),
    serial_number("ChassisSerialNumber"),
    serial_number("ChassisAssetTag"),
    {{.json = "critical_error_timeout", .cmdlet = "AutomaticCriticalErrorActionTimeout"},
     kSint32,
     "How many minutes the guest stays paused on an Unavailable volume.",
     [](const Object& hardware) -> Value {
       return hardware.state()
           .property(ObjectKind::kVm, hardware.key, "AutomaticCriticalErrorActionTimeout")
           .number();
     }},
    {{.json = "created", .wmi = "CreationTime", .cmdlet = "CreationTime"},
     or_null(kTime),
     "When the VM was created, unless an older release created it.",
     [](const Object& hardware) { return null_if_zero(hardware.group->created_wall_ns()); }},
    {{.json = "security"},
     embedded(kVmSecurity),
     "The security settings.",
     [](const Object& hardware) { return embed(kVmSecurity, hardware); }},
    {{.json = "integration_version"},
     kText,
     "The version of the guest's integration services. Since Windows Server 2016, it is 0.0.",
     [](const Object& hardware) -> Value {
       return host_tracks_services(hardware) ? "6.3.9600.16384" : "0.0";
     }},
    {{.json = "integration_state", .cmdlet = "IntegrationServicesState"},
     kText,
     "Up to date for a running guest on Windows Server 2012 R2, and otherwise empty.",
     [](const Object& hardware) -> Value {
       return host_tracks_services(hardware) && holds_memory(*hardware.group) ? "Up to date" : "";
     }},
    constant({.json = "processor_usage", .cmdlet = "CPUUsage"}, kSint32, "0"),
    {{.json = "is_metered", .cmdlet = "ResourceMeteringEnabled"},
     kFlag,
     "True unless `metered_since`, which is a Unix time, is 0.",
     [](const Object& hardware) -> Value {
       return passive::value_in(settings_of_vm(hardware), "MeteredSince") != "0";
     }},
    kReplicationHealth,
    kReplicationMode,
    {{.json = "replication"},
     or_null(embedded(kVmReplication)),
     "The settings of Hyper-V Replica, if it is enabled.",
     [](const Object& hardware) {
       return is_replicated(hardware) ? embed(kVmReplication, hardware) : Value();
     }},
    {{.json = "operational_status", .cmdlet = "OperationalStatus"},
     many(kText),
     "The primary status, and the secondary status if there is one.",
     vm_status_names},
    {{.json = "primary_status", .cmdlet = "PrimaryOperationalStatus"},
     kText,
     "Ok, or Degraded without storage.",
     vm_status_item<vm_status_names, 0>},
    {{.json = "primary_status_text", .cmdlet = "PrimaryStatusDescription"},
     kText,
     "The primary status in words.",
     vm_status_item<vm_status_texts, 0>},
    {{.json = "status_texts", .cmdlet = "StatusDescriptions"},
     many(kText),
     "The operational status in words.",
     vm_status_texts},
    {{.json = "secondary_status", .cmdlet = "SecondaryOperationalStatus"},
     or_null(kText),
     "CriticalIoError, MigratingVirtualMachine, MergingDisks or WaitingToStart.",
     vm_status_item<vm_status_names, 1>},
    {{.json = "secondary_status_text", .cmdlet = "SecondaryStatusDescription"},
     or_null(kText),
     "The secondary status in words.",
     vm_status_item<vm_status_texts, 1>},
    constant({.json = "fibre_channel_adapters", .cmdlet = "FibreChannelHostBusAdapters"},
             many(kText), ""),
    constant({.json = "is_deleted", .cmdlet = "IsDeleted"}, kFlag, "false"),
    constant({.json = "system_file_bytes", .cmdlet = "SizeOfSystemFiles"}, kSint64, "65536"),
    constant({.json = "is_numa_aligned", .cmdlet = "NumaAligned"}, kFlag, "true"),
    constant({.json = "numa_nodes", .cmdlet = "NumaNodesCount"}, kSint32, "1"),
    constant({.json = "numa_sockets", .cmdlet = "NumaSocketCount"}, kSint32, "1"),
    constant({.json = "uses_smart_paging", .cmdlet = "SmartPagingFileInUse"}, kFlag, "false"),
    constant({.json = "vm_type", .cmdlet = "VirtualMachineType"}, kText, "RealizedVirtualMachine"),
    {{.json = "vm_subtype", .cmdlet = "VirtualMachineSubType"},
     kText,
     "Generation1 or Generation2.",
     [](const Object& hardware) -> Value {
       return "Generation" + std::to_string(hardware.hardware->settings().generation());
     }},
});
constexpr std::string_view kHardwareColumns[] = {"name", "generation", "processor_count",
                                                 "dynamic_memory", "folder"};
constexpr Association kHardwareAssociations[] = {
    {"Msvm_SettingsDefineState", "SettingData", "ManagedElement", &kVm, key_of}};

}  // namespace

Object hardware_object(const Class& type, const Snapshot& snapshot, const pb::Vm& vm) {
  Object object = {.type = &type, .snapshot = &snapshot, .key = vm.name(), .group = &vm};
  object.hardware = shared_hardware(snapshot.state, vm.name());
  return object;
}

const std::string& settings_of_vm(const Object& object) {
  return object.hardware->settings().options().settings();
}

Value vm_of_part(const Object& part) {
  return part.group->name();
}

Value instance_id(const Object& part, const std::string& suffix) {
  return "Microsoft:" + part.group->vm_id() + suffix;
}

const Class kHardware = {
    .name = "hardware",
    .schema = "Hardware",
    .cmdlet = "VirtualMachine",
    .help = "The settings and the virtual hardware of a VM.",
    .list = list_per_vm<kHardware>,
    .find = find_per_vm<kHardware>,
    .properties = kHardwareProperties,
    .columns = kHardwareColumns,
    .wmi = {kVirtualization,
            "Msvm_VirtualSystemSettingData",
            kInstanceIdKey,
            {},
            kHardwareAssociations},
    .comparison =
        {.term = "hardware of VM",
         .derived =
             "current_checkpoint current_checkpoint_name drives adapters checkpoints "
             "integration_services data error integration_version integration_state "
             "processor_usage replication_health replication operational_status primary_status "
             "primary_status_text status_texts secondary_status secondary_status_text "
             "system_file_bytes is_numa_aligned numa_nodes numa_sockets uses_smart_paging",
         .owner = key_of},
};

const Class kVmProcessor = {
    .name = "vm_processor",
    .schema = "VmProcessor",
    .cmdlet = "VMProcessor",
    .help = "The virtual processors of a VM. They are stored, but use no processor time.",
    .list = list_per_vm<kVmProcessor>,
    .find = find_per_vm<kVmProcessor>,
    .properties = kVmProcessorProperties,
    .columns = kVmProcessorColumns,
    .wmi = {kVirtualization, "Msvm_ProcessorSettingData", kInstanceIdKey, {}, kPartOfSettings},
    .comparison = kNotCompared,
};

const Class kVmMemory = {
    .name = "vm_memory",
    .schema = "VmMemory",
    .cmdlet = "VMMemory",
    .help = "The memory settings of a VM. Only the startup memory and the maximum have an effect.",
    .list = list_per_vm<kVmMemory>,
    .find = find_per_vm<kVmMemory>,
    .properties = kVmMemoryProperties,
    .columns = kVmMemoryColumns,
    .wmi = {kVirtualization, "Msvm_MemorySettingData", kInstanceIdKey, {}, kPartOfSettings},
    .comparison = kNotCompared,
};

}  // namespace failsim::model
