// The parts of which a VM has several: drives, network adapters, checkpoints, integration services
// and key-value items.
#include <algorithm>

#include "cluster/state/disks.h"
#include "cluster/state/links.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"
#include "node/model/hyperv/checkpoint_disks.h"
#include "node/model/hyperv/hardware.h"

namespace failsim::model {
namespace {

// `key_of_part` returns the key of the part with a position.
template <typename KeyOf>
Objects parts_of(const Class& type, const Object& hardware, int count, KeyOf key_of_part) {
  Objects parts;
  for (int position = 0; position < count; ++position) {
    Object& part = parts.emplace_back(hardware);
    part.type = &type;
    part.part = position;
    part.key = key_of_part(position);
  }
  return parts;
}

template <Objects (*kParts)(const Object&)>
Objects list_parts(const Snapshot& snapshot) {
  Objects all;
  for (const Object& hardware : kHardware.list(snapshot)) {
    for (Object& part : kParts(hardware)) all.push_back(std::move(part));
  }
  return all;
}

bool guest_runs(const Object& part) {
  return shown_state(part.state(), *part.group) == VmState::kRunning;
}

// ---- Drives ----

constexpr Enum kControllerType{
    "ControllerType", Kind::kUint16, kRange<0, 1>,
    [](std::uint32_t value) { return std::string(value == 0 ? "IDE" : "SCSI"); }};

const pb::Drive& drive_row(const Object& drive) {
  return drive.hardware->settings().drives(drive.part);
}

std::string place_text(const pb::DrivePlace& place) {
  return std::string(kControllerNames[place.controller()]) + "-" + std::to_string(place.number()) +
         "-" + std::to_string(place.location());
}

Value drive_name(const Object& drive) {
  const pb::DrivePlace& place = drive_row(drive).place();
  return std::string(drive_row(drive).is_dvd() ? "DVD" : "Hard") + " Drive on " +
         std::string(kControllerNames[place.controller()]) + " controller number " +
         std::to_string(place.number()) + " at location " + std::to_string(place.location());
}

Value drive_path(const Object& drive) {
  return null_if_empty(path_in(drive_row(drive), *drive.group));
}

Value drive_file(const Object& drive) {
  if (drive_row(drive).is_dvd()) return drive_path(drive);
  return written_disk(*drive.group, *drive.hardware, drive_path(drive).text);
}

const std::string& settings_of_drive(const Object& drive) {
  return drive_row(drive).settings();
}

constexpr auto kDriveProperties = with_passive<passive::Part::kDrive, settings_of_drive>({
    kVmOfPart,
    {{.json = "name", .wmi = "ElementName", .cmdlet = "Name"},
     kText,
     "The kind and the place of the drive.",
     drive_name},
    {{.json = "is_dvd"},
     kFlag,
     "True for a DVD drive.",
     [](const Object& drive) -> Value { return drive_row(drive).is_dvd(); }},
    {{.json = "controller", .cmdlet = "ControllerType"},
     one_of(kControllerType),
     "The type of the controller.",
     [](const Object& drive) -> Value {
       return drive_row(drive).place().controller() == pb::CONTROLLER_IDE ? 0 : 1;
     }},
    {{.json = "number", .cmdlet = "ControllerNumber"},
     kSint32,
     "The number of the controller.",
     [](const Object& drive) -> Value { return drive_row(drive).place().number(); }},
    {{.json = "location", .cmdlet = "ControllerLocation"},
     kSint32,
     "The location on the controller.",
     [](const Object& drive) -> Value { return drive_row(drive).place().location(); }},
    {{.json = "path"}, or_null(kText), "The disk or the ISO file in the drive.", drive_path},
    {{.json = "file", .cmdlet = "Path"},
     or_null(kText),
     "The same, or the differencing disk that a checkpoint has put on top of the disk.",
     drive_file},
    {{.wmi = "HostResource"},
     many(kText),
     "The same as `file`.",
     [](const Object& drive) -> Value {
       return drive_path(drive).is_null ? std::vector<Value>() : std::vector{drive_file(drive)};
     }},
    {{.wmi = "ResourceSubType"},
     kText,
     "The kind of medium.",
     [](const Object& drive) -> Value {
       return drive_row(drive).is_dvd() ? "Microsoft:Hyper-V:Virtual CD/DVD Disk"
                                        : "Microsoft:Hyper-V:Virtual Hard Disk";
     }},
    {{.json = "id", .wmi = "InstanceID", .cmdlet = "Id"},
     kText,
     "Identifies the drive.",
     [](const Object& drive) {
       return instance_id(drive, "\\" + place_text(drive_row(drive).place()));
     }},
    constant({.wmi = "ResourceType"}, kUint16, "31"),
    kResourcePool,
    constant({.json = "disk_number", .cmdlet = "DiskNumber"}, or_null(kUint32), ""),
});
constexpr std::string_view kDriveColumns[] = {"vm",       "controller", "number",
                                              "location", "is_dvd",     "path"};

// ---- Network adapters ----

const pb::Adapter& adapter_row(const Object& adapter) {
  return adapter.hardware->settings().adapters(adapter.part);
}

bool is_cut_off(const Object& adapter) {
  return adapter.group->disconnected_ns() != 0 &&
         !adapter_problem(adapter.state(), *adapter.group, adapter_row(adapter)).empty();
}

Value adapter_switch(const Object& adapter) {
  return switch_of(adapter.state(), adapter.group->name(), adapter_row(adapter));
}

template <auto kSetting>
Value adapter_guard(const Object& adapter) {
  return on_off_state((adapter_row(adapter).options().*kSetting)());
}

Value guest_addresses(const Object& adapter) {
  return guest_runs(adapter) ? addresses_of(adapter) : std::vector<std::string>();
}

const std::string& settings_of_adapter(const Object& adapter) {
  return adapter_row(adapter).options().settings();
}

constexpr auto kAdapterProperties = with_passive<passive::Part::kAdapter, settings_of_adapter>({
    kVmOfPart,
    {{.json = "slot"},
     kUint32,
     "Identifies the adapter within its VM.",
     [](const Object& adapter) -> Value { return adapter_row(adapter).slot(); }},
    {{.json = "name", .wmi = "ElementName", .cmdlet = "Name"},
     kText,
     "The name of the adapter.",
     [](const Object& adapter) -> Value { return adapter_row(adapter).options().name(); }},
    {{.json = "switch", .cmdlet = "SwitchName"},
     kText,
     "The virtual switch that the adapter is connected to.",
     adapter_switch},
    {{.json = "is_connected", .cmdlet = "Connected"},
     kFlag,
     "True if the adapter is connected to a switch, and has lost neither it nor its network.",
     [](const Object& adapter) -> Value {
       return !adapter_switch(adapter).text.empty() && !is_cut_off(adapter);
     }},
    {{.json = "mac", .wmi = "Address", .cmdlet = "MacAddress"},
     kText,
     "The MAC address.",
     [](const Object& adapter) -> Value {
       return mac_of(adapter_row(adapter), adapter.group->vm_id());
     }},
    {{.json = "has_dynamic_mac", .cmdlet = "DynamicMacAddressEnabled"},
     kFlag,
     "True if the MAC address is derived from the GUID of the VM.",
     [](const Object& adapter) -> Value { return adapter_row(adapter).options().mac().empty(); }},
    {{.json = "vlan"},
     kUint32,
     "The VLAN in access mode, or 0.",
     [](const Object& adapter) -> Value { return adapter_row(adapter).options().vlan(); }},
    {{.json = "mac_spoofing", .cmdlet = "MacAddressSpoofing"},
     one_of(kOnOffState),
     "The setting for MAC address spoofing.",
     adapter_guard<&pb::AdapterOptions::mac_spoofing>},
    {{.json = "dhcp_guard", .cmdlet = "DhcpGuard"},
     one_of(kOnOffState),
     "The setting for the DHCP guard.",
     adapter_guard<&pb::AdapterOptions::dhcp_guard>},
    {{.json = "router_guard", .cmdlet = "RouterGuard"},
     one_of(kOnOffState),
     "The setting for the router guard.",
     adapter_guard<&pb::AdapterOptions::router_guard>},
    {{.json = "addresses", .cmdlet = "IPAddresses"},
     many(kText),
     "The IP addresses that the guest reports while it runs. Unless they were set, a connected "
     "adapter has one that is derived from its MAC address.",
     guest_addresses},
    {{.wmi = "StaticMacAddress"},
     kFlag,
     "True if the MAC address was set.",
     [](const Object& adapter) -> Value { return !adapter_row(adapter).options().mac().empty(); }},
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the adapter.",
     [](const Object& adapter) { return instance_id(adapter, "\\" + adapter_guid(adapter)); }},
    constant({.wmi = "ResourceType"}, kUint16, "10"),
    {{.json = "id", .cmdlet = "Id"},
     kText,
     "Identifies the adapter.",
     [](const Object& adapter) { return instance_id(adapter, "\\" + adapter_guid(adapter)); }},
    {{.json = "adapter_id", .cmdlet = "AdapterId"},
     kText,
     "A GUID that is derived from the slot and the GUID of the VM.",
     [](const Object& adapter) -> Value { return adapter_guid(adapter); }},
    {{.json = "switch_id", .cmdlet = "SwitchId"},
     or_null(kText),
     "The ID of the switch on the owner node.",
     [](const Object& adapter) -> Value {
       const std::string name = adapter_switch(adapter).text;
       if (name.empty()) return {};
       return derived_guid(adapter.state(), kSwitch.cmdlet, group_owner(adapter).text + "/" + name);
     }},
    {{.json = "status", .cmdlet = "Status"},
     kText,
     "Ok, or LostCommunication without the switch or its network. It is empty unless the VM runs.",
     [](const Object& adapter) -> Value {
       if (!guest_runs(adapter)) return "";
       return is_cut_off(adapter) ? "LostCommunication" : "Ok";
     }},
    constant({.json = "is_management_os", .cmdlet = "IsManagementOs"}, kFlag, "false"),
    constant({.json = "vmq_usage", .cmdlet = "VmqUsage"}, kSint32, "0"),
    constant({.json = "iov_usage", .cmdlet = "IovUsage"}, kSint32, "0"),
    constant({.json = "iov_queue_pairs_assigned", .cmdlet = "IovQueuePairsAssigned"}, kUint32, "0"),
    constant({.json = "acls", .cmdlet = "AclList"}, many(kText), ""),
    constant({.json = "extended_acls", .cmdlet = "ExtendedAclList"}, many(kText), ""),
    constant({.json = "is_external", .cmdlet = "IsExternalAdapter"}, kFlag, "false"),
    constant({.json = "mandatory_features", .cmdlet = "MandatoryFeatureId"}, many(kText), ""),
    constant({.json = "resource_pool", .cmdlet = "ResourcePoolName"}, kText, ""),
});
constexpr std::string_view kAdapterColumns[] = {"vm",  "slot", "name",     "switch",
                                                "mac", "vlan", "addresses"};

// ---- Checkpoints ----

const pb::Checkpoint& checkpoint_row(const Object& checkpoint) {
  return checkpoint.hardware->checkpoints(checkpoint.part);
}

Value parent_name(const Object& checkpoint) {
  const auto& all = checkpoint.hardware->checkpoints();
  const auto parent =
      std::ranges::find(all, checkpoint_row(checkpoint).parent(), &pb::Checkpoint::id);
  return parent == all.end() ? Value() : parent->name();
}

constexpr Enum kSnapshotType{"SnapshotType", Kind::kUint16, kRange<0, 0>,
                             [](std::uint32_t) { return std::string("Standard"); }};

// Returns the hardware that the VM had, with the disks that it wrote to before the checkpoint.
Object hardware_at(const Object& checkpoint) {
  pb::Hardware before = *checkpoint.hardware;
  *before.mutable_settings() = checkpoint_row(checkpoint).settings();
  before.set_current_checkpoint(checkpoint_row(checkpoint).parent());
  Object vm = checkpoint;
  vm.key = checkpoint.group->name();
  vm.hardware = shared_row(std::move(before));
  return vm;
}

Value at_checkpoint(const Object& checkpoint, std::string_view property) {
  return read(kHardware, property, hardware_at(checkpoint));
}

Value checkpoint_drives(const Object& checkpoint) {
  return embed_all(drives_of(hardware_at(checkpoint)));
}

constexpr Property kCheckpointProperties[] = {
    kVmOfPart,
    {{.json = "name", .wmi = "ElementName", .cmdlet = "Name"},
     kText,
     "The name of the checkpoint.",
     [](const Object& checkpoint) -> Value { return checkpoint_row(checkpoint).name(); }},
    {{.json = "id", .wmi = "ConfigurationID", .cmdlet = "Id"},
     kText,
     "The GUID of the checkpoint.",
     [](const Object& checkpoint) -> Value { return checkpoint_row(checkpoint).id(); }},
    constant({.json = "type", .cmdlet = "SnapshotType"}, one_of(kSnapshotType), "0"),
    {{.json = "created", .wmi = "CreationTime", .cmdlet = "CreationTime"},
     kTime,
     "When the checkpoint was created.",
     [](const Object& checkpoint) -> Value {
       return checkpoint_row(checkpoint).created_ms() * kMillisecond;
     }},
    {{.json = "parent", .cmdlet = "ParentSnapshotId"},
     or_null(kText),
     "The GUID of the checkpoint that this one descends from.",
     [](const Object& checkpoint) {
       return parent_name(checkpoint).is_null ? Value() : checkpoint_row(checkpoint).parent();
     }},
    {{.json = "parent_name", .cmdlet = "ParentSnapshotName"},
     or_null(kText),
     "The name of the checkpoint that this one descends from.",
     parent_name},
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the checkpoint.",
     [](const Object& checkpoint) {
       return instance_id(checkpoint, "\\" + checkpoint_row(checkpoint).id());
     }},
    {{.wmi = "VirtualSystemIdentifier"}, kText, "The GUID of the VM.", guid_of_vm},
    constant({.wmi = "VirtualSystemType"}, kText, "Microsoft:Hyper-V:Snapshot:Realized"),
    constant({.json = "system_file_bytes", .cmdlet = "SizeOfSystemFiles"}, kSint64, "65536"),
    {{.json = "drives"}, many(embedded(kDrive)), "The drives that the VM had.", checkpoint_drives},
    {{.json = "memory_bytes", .cmdlet = "MemoryStartup"},
     kSint64,
     "The startup memory that the VM had.",
     [](const Object& checkpoint) -> Value { return checkpoint_row(checkpoint).memory_bytes(); }},
    {{.json = "notes", .cmdlet = "Notes"},
     kText,
     "The notes that the VM had.",
     [](const Object& checkpoint) -> Value {
       return checkpoint_row(checkpoint).settings().options().notes();
     }},
    {{.json = "generation", .cmdlet = "Generation"},
     kSint32,
     "The generation of the VM.",
     [](const Object& checkpoint) { return at_checkpoint(checkpoint, "generation"); }},
    {{.json = "version", .cmdlet = "Version"},
     kText,
     "The configuration version of the VM.",
     [](const Object& checkpoint) { return at_checkpoint(checkpoint, "version"); }},
    {{.json = "processor_count", .cmdlet = "ProcessorCount"},
     kSint64,
     "The number of processors that the VM had.",
     [](const Object& checkpoint) { return at_checkpoint(checkpoint, "processor_count"); }},
    {{.json = "dynamic_memory", .cmdlet = "DynamicMemoryEnabled"},
     kFlag,
     "True if the VM had dynamic memory.",
     [](const Object& checkpoint) { return at_checkpoint(checkpoint, "dynamic_memory"); }},
    constant({.json = "state", .cmdlet = "State"}, kText, "Off"),
    constant({.json = "is_automatic", .cmdlet = "IsAutomaticCheckpoint"}, kFlag, "false"),
};
constexpr std::string_view kCheckpointColumns[] = {"vm", "name", "id", "created", "parent_name"};
constexpr Association kCheckpointAssociations[] = {
    {"Msvm_SnapshotOfVirtualSystem", "Dependent", "Antecedent", &kVm, vm_of_part}};

// ---- Integration services and key-value items ----

// Scripts find a service by this GUID, because Windows translates its name.
constexpr std::string_view kIntegrationServiceGuids[std::size(kIntegrationServices)] = {
    "6C09BB55-D683-4DA0-8931-C9BF705F6480", "84EAAE65-2F2E-45F5-9BB5-0E857DC8EB47",
    "2A34B1C2-FD73-4043-8A5B-DD2159BC743F", "9F8233AC-BE49-4C79-8EE3-E7E1985B2077",
    "2497F4DE-E9FA-4204-80E4-4B75C46419C0", "5CED1297-4598-4915-A5FC-AD21BB4D02A4"};

struct ServiceStatus {
  std::string_view word;
  std::string_view description;
};

// Every service runs in the guest, so all of them fail with its heartbeat.
ServiceStatus service_status(const Object& service) {
  if (!holds_memory(*service.group)) return {};
  switch (heartbeat_of(service.state(), *service.group)) {
    case Heartbeat::kNoContact:
      return {"NoContact", "No Contact"};
    case Heartbeat::kLostCommunication:
      return {"LostCommunication", "Lost Communication"};
    case Heartbeat::kPaused:
      return {"Dormant", "Paused"};
    default:
      return {"Ok", "OK"};
  }
}

ServiceStatus application_status(const Object& service) {
  if (kIntegrationServices[service.part] != "Heartbeat" || service_status(service).word != "Ok")
    return {};
  if (!service.group->has_failed_application()) return {"Ok", "OK"};
  return {"ApplicationCritical", "Application Critical"};
}

constexpr Property kIntegrationServiceProperties[] = {
    kVmOfPart,
    {{.json = "id", .cmdlet = "Id"},
     kText,
     "The GUIDs of the VM and of the service.",
     [](const Object& service) {
       return instance_id(service, "\\" + std::string(kIntegrationServiceGuids[service.part]));
     }},
    {{.json = "name", .cmdlet = "Name"},
     kText,
     "The name of the service.",
     [](const Object& service) -> Value {
       return std::string(kIntegrationServices[service.part]);
     }},
    {{.json = "is_enabled", .cmdlet = "Enabled"},
     kFlag,
     "True if the service is enabled.",
     [](const Object& service) -> Value {
       return std::ranges::count(service.hardware->settings().disabled_services(),
                                 kIntegrationServices[service.part]) == 0;
     }},
    {{.json = "status", .cmdlet = "PrimaryStatusDescription"},
     kText,
     "OK, No Contact, Lost Communication or Paused. It is empty while the VM is off or saved.",
     [](const Object& service) -> Value { return service_status(service).description; }},
    {{.json = "operational_status", .cmdlet = "PrimaryOperationalStatus"},
     or_null(kText),
     "The same status as one word.",
     [](const Object& service) { return null_if_empty(service_status(service).word); }},
    {{.json = "secondary_status", .cmdlet = "SecondaryOperationalStatus"},
     or_null(kText),
     "The health of the guest's applications, which only a working Heartbeat service reports.",
     [](const Object& service) { return null_if_empty(application_status(service).word); }},
    {{.json = "secondary_status_text", .cmdlet = "SecondaryStatusDescription"},
     or_null(kText),
     "The same health in words.",
     [](const Object& service) { return null_if_empty(application_status(service).description); }},
};
constexpr std::string_view kIntegrationServiceColumns[] = {"vm", "name", "is_enabled", "status"};

constexpr Property kGuestDataProperties[] = {
    kVmOfPart,
    {{.json = "key"},
     kText,
     "The name of the item.",
     [](const Object& item) -> Value { return item.hardware->data(item.part).key(); }},
    {{.json = "value"},
     kText,
     "The value of the item.",
     [](const Object& item) -> Value { return item.hardware->data(item.part).value(); }},
};
constexpr std::string_view kGuestDataColumns[] = {"vm", "key", "value"};

}  // namespace

std::string adapter_guid(const Object& adapter) {
  const std::string key =
      adapter.group->vm_id() + "/" + std::to_string(adapter_row(adapter).slot());
  return derived_guid(adapter.state(), kAdapter.cmdlet, key);
}

std::vector<std::string> addresses_of(const Object& adapter) {
  const std::string& chosen = adapter_row(adapter).options().addresses();
  if (!chosen.empty() || adapter_switch(adapter).text.empty())
    return parse_addresses(chosen).value();
  const std::string mac = mac_of(adapter_row(adapter), adapter.group->vm_id());
  const auto byte = [&mac](std::size_t index) {
    return std::stoi(mac.substr(2 * index, 2), nullptr, 16);
  };
  return {"10." + std::to_string(byte(3)) + "." + std::to_string(byte(4)) + "." +
          std::to_string(1 + byte(5) % 254)};
}

Objects drives_of(const Object& hardware) {
  const auto& drives = hardware.hardware->settings().drives();
  return parts_of(kDrive, hardware, drives.size(),
                  [&](int i) { return hardware.key + "/" + place_text(drives[i].place()); });
}

Objects adapters_of(const Object& hardware) {
  const auto& adapters = hardware.hardware->settings().adapters();
  return parts_of(kAdapter, hardware, adapters.size(),
                  [&](int i) { return hardware.key + "/" + std::to_string(adapters[i].slot()); });
}

Objects checkpoints_of(const Object& hardware) {
  const auto& checkpoints = hardware.hardware->checkpoints();
  return parts_of(kCheckpoint, hardware, checkpoints.size(),
                  [&](int i) { return hardware.key + "/" + checkpoints[i].id(); });
}

Objects services_of(const Object& hardware) {
  return parts_of(kIntegrationService, hardware, std::ssize(kIntegrationServices),
                  [&](int i) { return hardware.key + "/" + std::string(kIntegrationServices[i]); });
}

Objects guest_data_of(const Object& hardware) {
  const auto& data = hardware.hardware->data();
  return parts_of(kGuestData, hardware, data.size(),
                  [&](int i) { return hardware.key + "/" + data[i].key(); });
}

const Class kDrive = {
    .name = "drive",
    .schema = "Drive",
    .cmdlet = "HardDiskDrive",
    .help = "A hard disk drive or DVD drive of a VM. Its key has the form web/SCSI-0-0.",
    .list = list_parts<drives_of>,
    .properties = kDriveProperties,
    .columns = kDriveColumns,
    .wmi =
        {kVirtualization, "Msvm_StorageAllocationSettingData", kInstanceIdKey, {}, kPartOfSettings},
    .comparison = {.derived = "file", .owner = vm_of_part, .is_named_by_owner = true},
};

const Class kAdapter = {
    .name = "adapter",
    .schema = "Adapter",
    .cmdlet = "VMNetworkAdapter",
    .help = "A network adapter of a VM. Its key is the VM and the slot, such as web/0.",
    .list = list_parts<adapters_of>,
    .properties = kAdapterProperties,
    .columns = kAdapterColumns,
    .wmi = {kVirtualization,
            "Msvm_SyntheticEthernetPortSettingData",
            kInstanceIdKey,
            {},
            kPartOfSettings},
    .comparison = {.term = "network adapter",
                   .derived = "is_connected mac addresses switch_id status",
                   .owner = vm_of_part,
                   .is_named_by_owner = true},
};

const Class kCheckpoint = {
    .name = "checkpoint",
    .schema = "Checkpoint",
    .cmdlet = "VMSnapshot",
    .help =
        "A checkpoint, which saves the settings of a VM. Its key is the VM, a slash and the ID.",
    .list = list_parts<checkpoints_of>,
    .properties = kCheckpointProperties,
    .columns = kCheckpointColumns,
    .wmi = {kVirtualization,
            "Msvm_VirtualSystemSettingData",
            kInstanceIdKey,
            {},
            kCheckpointAssociations},
    .comparison = {.derived = "parent parent_name system_file_bytes drives memory_bytes state type",
                   .contains_data = true,
                   .identity = "id",
                   .owner = vm_of_part,
                   .is_named_by_owner = true},
};

const Class kIntegrationService = {
    .name = "integration_service",
    .schema = "IntegrationService",
    .cmdlet = "VMIntegrationComponent",
    .help = "An integration service of a VM. Its key is the VM, a slash and the name.",
    .list = list_parts<services_of>,
    .properties = kIntegrationServiceProperties,
    .columns = kIntegrationServiceColumns,
    .comparison = {.derived = "status operational_status secondary_status secondary_status_text",
                   .owner = vm_of_part,
                   .is_named_by_owner = true},
};

const Class kGuestData = {
    .name = "guest_data",
    .schema = "GuestData",
    .help =
        "An item of the key-value pair exchange. Its key is the VM, a slash and the item's key.",
    .list = list_parts<guest_data_of>,
    .properties = kGuestDataProperties,
    .columns = kGuestDataColumns,
    .comparison = {.owner = vm_of_part, .is_named_by_owner = true},
};

}  // namespace failsim::model
