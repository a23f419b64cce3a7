// Hyper-V's management service, its settings, and the summaries of VMs that it returns. These
// classes exist only in WMI.
#include <algorithm>
#include <map>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_row.h"
#include "node/model/hyperv/hardware.h"
#include "node/model/hyperv/vm_status.h"
#include "node/model/method.h"
#include "node/model/put.h"
#include "node/model/wmi.h"

namespace failsim::model {
namespace {

// Reads a WMI property from another class that has an object for the same VM.
Value read_from(const Class& type, std::string_view property, Object object) {
  object.type = &type;
  return read(*find_wmi_property(type, property), object);
}

Value summary_of_guest(const Object& vm, Value value) {
  return shown_state(vm.state(), *vm.group) == VmState::kRunning ? std::move(value) : Value();
}

// Hyper-V reports the largest sint32 for a percentage that does not apply.
constexpr std::string_view kNoPercentage = "2147483647";

constexpr Property kSummaryProperties[] = {
    {{.wmi = "Name"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.wmi = "ElementName"}, kText, "The `label` of the VM.", vm_label},
    {{.wmi = "CreationTime"},
     or_null(kTime),
     "When the VM was created.",
     [](const Object& vm) { return read_from(kHardware, "CreationTime", vm); }},
    {{.wmi = "Notes"},
     kText,
     "Free-form notes.",
     [](const Object& vm) -> Value { return vm.hardware->settings().options().notes(); }},
    {{.wmi = "NumberOfProcessors"},
     kUint16,
     "The number of virtual processors.",
     [](const Object& vm) { return read_from(kVmProcessor, "VirtualQuantity", vm); }},
    {{.wmi = "Version"},
     kText,
     "The configuration version.",
     [](const Object& vm) { return read_from(kHardware, "Version", vm); }},
    {{.wmi = "EnabledState"},
     kUint16,
     "The power state of the VM.",
     [](const Object& vm) { return read_from(kVm, "EnabledState", vm); }},
    constant({.wmi = "ProcessorLoad"}, kUint16, "0"),
    {{.wmi = "MemoryUsage"},
     kUint64,
     "The memory that the VM uses, in MB.",
     [](const Object& vm) -> Value {
       return read(kVm, "assigned_memory_bytes", vm).number / kMebibyte;
     }},
    {{.wmi = "Heartbeat"},
     or_null(kUint16),
     "The status of the heartbeat of a running guest.",
     [](const Object& vm) { return summary_of_guest(vm, read(kVm, "heartbeat", vm)); }},
    {{.wmi = "UpTime"},
     kUint64,
     "The `OnTimeInMilliseconds` of the VM.",
     [](const Object& vm) { return read_from(kVm, "OnTimeInMilliseconds", vm); }},
    {{.wmi = "GuestOperatingSystem"},
     or_null(kText),
     "The item `OSName` of a running guest.",
     [](const Object& vm) { return summary_of_guest(vm, guest_items_of(vm).at("OSName")); }},
    kVmHealthState,
    kVmOperationalStatus,
    kVmStatusDescriptions,
    constant({.wmi = "MemoryAvailable"}, kSint32, kNoPercentage),
    constant({.wmi = "AvailableMemoryBuffer"}, kSint32, kNoPercentage),
};

// The numbers by which GetSummaryInformation asks for the properties above, in their order.
constexpr std::string_view kSummaryNumbers[] = {"0",   "1",   "2",   "3",   "4",   "10",
                                                "100", "101", "103", "104", "105", "106",
                                                "109", "110", "111", "112", "113"};
static_assert(std::size(kSummaryNumbers) == std::size(kSummaryProperties));

// The properties that were not asked for are null.
Value requested_summary(const Object& vm, const std::vector<std::string>& requested) {
  Fields fields;
  for (std::size_t i = 0; i < std::size(kSummaryProperties); ++i) {
    const Property& property = kSummaryProperties[i];
    const bool is_wanted = std::ranges::find(requested, kSummaryNumbers[i]) != requested.end();
    fields.push_back({property.names.wmi, property.type, is_wanted ? read(property, vm) : Value()});
  }
  return fields;
}

// Each item of SettingData contains the InstanceID of a VM's settings. Without any, all VMs count.
Outcome get_summaries(const Call& call, const pb::Reply&) {
  constexpr std::string_view kPrefix = "microsoft:";
  constexpr std::size_t kGuidLength = 36;
  std::vector<std::string> settings = call.input.texts("SettingData");
  if (settings.empty()) settings = call.input.texts("SettingData.InstanceID");
  const Objects all = kSummary.list(*call.object.snapshot);
  std::map<std::string, const Object*> by_guid;
  for (const Object& vm : all) by_guid[folded(vm.group->vm_id())] = &vm;
  if (settings.empty()) {
    for (const Object& vm : all) settings.push_back(instance_id(vm, "").text);
  }
  std::vector<Value> summaries;
  for (const std::string& item : settings) {
    const std::string text = folded(item);
    const std::size_t at = text.find(kPrefix);
    const auto found = at == std::string::npos
                           ? by_guid.end()
                           : by_guid.find(text.substr(at + kPrefix.size(), kGuidLength));
    if (found == by_guid.end()) return Fields{return_value(ReturnValue::kInvalidParameter)};
    summaries.push_back(
        requested_summary(*found->second, call.input.texts("RequestedInformation")));
  }
  return Fields{{"SummaryInformation", many(embedded(kSummary)), std::move(summaries)},
                return_value(ReturnValue::kCompleted)};
}

// The only argument is an embedded instance, whose InstanceID names the settings to change.
Result<pb::Request> modify_settings(const Call& call) {
  Input wanted;
  for (const std::string& name : call.input.names()) {
    if (const std::size_t dot = name.find('.'); dot != name.npos)
      wanted.add(name.substr(dot + 1), call.input.texts(name));
  }
  for (const Class* type : {&kHardware, &kVmProcessor, &kVmMemory}) {
    for (const Object& settings : type->list(*call.object.snapshot)) {
      if (read_from(*type, "InstanceID", settings).text == wanted.text("InstanceID"))
        return plan_modification(settings, wanted);
    }
  }
  return Error{Code::kInvalidParameter,
               "These are not the settings of a VM, its processor or its memory.", ""};
}

constexpr Parameter kSystemSettingsParameter[] = {{"SystemSettings.InstanceID", kText, true}};
constexpr Parameter kResourceSettingsParameter[] = {{"ResourceSettings.InstanceID", kText, true}};
constexpr Parameter kSummaryParameters[] = {{"SettingData", many(kText)},
                                            {"RequestedInformation", many(kUint32)}};
constexpr Method kManagementMethods[] = {
    {"GetSummaryInformation", kSummaryParameters, "listVms", nullptr, get_summaries},
    {"ModifySystemSettings", kSystemSettingsParameter, "setVm", modify_settings,
     completed_when_accepted},
    {"ModifyResourceSettings", kResourceSettingsParameter, "setVm", modify_settings,
     completed_when_accepted}};

constexpr Property kManagementProperties[] = {
    constant({.wmi = "CreationClassName"}, kText, "Msvm_VirtualSystemManagementService"),
    constant({.wmi = "Name"}, kText, "vmms"),
    constant({.wmi = "Status"}, kText, "OK"),
    {{.wmi = "SystemName"}, kText, "The name of the node.", key_of},
    constant({.wmi = "EnabledState"}, kUint16, "2"),
    constant({.wmi = "HealthState"}, kUint16, "5"),
};

constexpr Property kManagementSettingsProperties[] = {
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the settings.",
     [](const Object& host) -> Value { return "Microsoft:" + host.key; }},
    {{.wmi = "DefaultExternalDataRoot"},
     kText,
     "The folder for new VMs.",
     [](const Object& host) { return read(kVmHost, "vm_path", host); }},
    {{.wmi = "DefaultVirtualHardDiskPath"},
     kText,
     "The folder for new disks.",
     [](const Object& host) { return read(kVmHost, "disk_path", host); }},
};

}  // namespace

const Class kSummary = {
    .help = "The summary of a VM, as Hyper-V Manager lists it.",
    .list = list_per_vm<kSummary>,
    .properties = kSummaryProperties,
    .wmi = {kVirtualization, "Msvm_SummaryInformation", kNameKey},
};

const Class kManagementService = {
    .help = "The service that manages the VMs of a node.",
    .list = host_objects<kManagementService>,
    .properties = kManagementProperties,
    .wmi = {kVirtualization, "Msvm_VirtualSystemManagementService", kSystemKeys,
            kManagementMethods},
};

const Class kManagementSettings = {
    .help = "The default folders of a node.",
    .list = host_objects<kManagementSettings>,
    .properties = kManagementSettingsProperties,
    .wmi = {kVirtualization, "Msvm_VirtualSystemManagementServiceSettingData", kInstanceIdKey},
};

}  // namespace failsim::model
