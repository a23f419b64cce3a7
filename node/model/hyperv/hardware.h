// What the classes for the virtual hardware of a VM share.
#pragma once

#include <map>
#include <string>

#include "cluster/hardware/hardware.h"
#include "node/model/classes.h"
#include "node/model/passive.h"

namespace failsim::model {

// Returns the object of `type` for the hardware of a VM, with the key of the VM.
Object hardware_object(const Class& type, const Snapshot& snapshot, const pb::Vm& vm);

// Class::list and Class::find for a class that has one object for each VM.
template <const Class& kType>
Objects list_per_vm(const Snapshot& snapshot) {
  Objects objects;
  for (const Object& vm : kVm.list(snapshot))
    objects.push_back(hardware_object(kType, snapshot, *vm.group));
  return objects;
}
template <const Class& kType>
Result<Object> find_per_vm(const Snapshot& snapshot, const std::string& name) {
  const Result<Object> vm = kVm.find(snapshot, name);
  if (!vm) return vm.error();
  return hardware_object(kType, snapshot, *vm.value().group);
}

// The parts of one VM, in the classes that have several objects for each VM.
Objects adapters_of(const Object& hardware);
std::string adapter_guid(const Object& adapter);
// Returns the addresses that the adapter has while its guest runs.
std::vector<std::string> addresses_of(const Object& adapter);
Objects drives_of(const Object& hardware);
Objects checkpoints_of(const Object& hardware);
Objects services_of(const Object& hardware);
Objects guest_data_of(const Object& hardware);
// Returns the key-value items that the guest reports, including the built-in ones.
std::map<std::string, std::string> guest_items_of(const Object& hardware);

const std::string& settings_of_vm(const Object& object);
Value vm_of_part(const Object& part);
// Returns an InstanceID, which begins with the GUID of the VM.
Value instance_id(const Object& part, const std::string& suffix);

inline constexpr Property kVmOfPart = {{.json = "vm"}, reference_to(kVm), "The VM.", vm_of_part};
inline constexpr Property kResourcePool =
    constant({.json = "resource_pool", .cmdlet = "ResourcePoolName"}, kText, "Primordial");
inline constexpr Association kPartOfSettings[] = {
    {"Msvm_VirtualSystemSettingDataComponent", kPart, kWhole, &kHardware, vm_of_part}};
inline constexpr std::string_view kSystemNameKey[] = {"SystemName"};
inline constexpr Association kDeviceOfVm[] = {{"Msvm_SystemDevice", kPart, kWhole, &kVm, key_of}};

// Hyper-V numbers On before Off.
inline constexpr const Enum& kOnOffState = kChoiceEnum<&passive::kOnOff>;
inline Value on_off_state(pb::OnOff value) {
  return value == pb::SETTING_ON ? 0 : 1;
}

}  // namespace failsim::model
