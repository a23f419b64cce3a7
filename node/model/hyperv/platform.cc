// The firmware, security, video and port settings of a VM. None of them affects the guest.
#include "node/model/hyperv/hardware.h"

namespace failsim::model {
namespace {

constexpr auto kFirmwareProperties = with_passive<passive::Part::kFirmware, settings_of_vm>({
    kVmOfPart,
    {{.json = "secure_boot", .cmdlet = "SecureBoot"},
     one_of(kOnOffState),
     "The state of Secure Boot.",
     [](const Object& firmware) {
       return on_off_state(
           effective_options(firmware.hardware->settings().options()).secure_boot());
     }},
    {{.json = "secure_boot_template", .cmdlet = "SecureBootTemplate"},
     kText,
     "The certificates that Secure Boot trusts.",
     [](const Object& firmware) -> Value {
       return effective_options(firmware.hardware->settings().options()).secure_boot_template();
     }},
});
constexpr std::string_view kFirmwareColumns[] = {"vm", "secure_boot", "secure_boot_template"};

constexpr auto kVmSecurityProperties = with_passive<passive::Part::kSecurity, settings_of_vm>({
    kVmOfPart,
    constant({.json = "is_shielded", .cmdlet = "Shielded"}, kFlag, "false"),
    constant({.json = "has_key_storage_drive", .cmdlet = "KsdEnabled"}, kFlag, "false"),
});
constexpr std::string_view kVmSecurityColumns[] = {"vm", "tpm_enabled"};

constexpr auto kVmBiosProperties = with_passive<passive::Part::kBios, settings_of_vm>({kVmOfPart});
constexpr std::string_view kVmBiosColumns[] = {"vm", "num_lock_enabled", "startup_order"};

constexpr auto kVmVideoProperties =
    with_passive<passive::Part::kVideo, settings_of_vm>({kVmOfPart});
constexpr std::string_view kVmVideoColumns[] = {"vm", "resolution_type", "horizontal_resolution",
                                                "vertical_resolution"};

constexpr auto kVmPortsProperties =
    with_passive<passive::Part::kPorts, settings_of_vm>({kVmOfPart});
constexpr std::string_view kVmPortsColumns[] = {"vm", "com_path1", "com_path2", "scsi_controllers"};

template <const Class& kType, std::uint32_t kGeneration>
Objects list_of_generation(const Snapshot& snapshot) {
  Objects all = list_per_vm<kType>(snapshot);
  std::erase_if(
      all, [](const Object& one) { return one.hardware->settings().generation() != kGeneration; });
  return all;
}

}  // namespace

const Class kFirmware = {
    .name = "vm_firmware",
    .schema = "Firmware",
    .cmdlet = "VMFirmware",
    .help = "The firmware of a VM of generation 2.",
    .list = list_of_generation<kFirmware, 2>,
    .properties = kFirmwareProperties,
    .columns = kFirmwareColumns,
    .comparison = kNotCompared,
};

const Class kVmSecurity = {
    .name = "vm_security",
    .schema = "VmSecurity",
    .cmdlet = "VMSecurity",
    .help = "The security settings of a VM. They are stored, but have no effect.",
    .list = list_per_vm<kVmSecurity>,
    .find = find_per_vm<kVmSecurity>,
    .properties = kVmSecurityProperties,
    .columns = kVmSecurityColumns,
    .comparison = kNotCompared,
};

const Class kVmBios = {
    .name = "vm_bios",
    .schema = "VmBios",
    .cmdlet = "VMBios",
    .help = "The BIOS of a VM of generation 1.",
    .list = list_of_generation<kVmBios, 1>,
    .properties = kVmBiosProperties,
    .columns = kVmBiosColumns,
    .comparison = kNotCompared,
};

const Class kVmVideo = {
    .name = "vm_video",
    .schema = "VmVideo",
    .cmdlet = "VMVideo",
    .help = "The video settings of a VM.",
    .list = list_per_vm<kVmVideo>,
    .find = find_per_vm<kVmVideo>,
    .properties = kVmVideoProperties,
    .columns = kVmVideoColumns,
    .comparison = kNotCompared,
};

const Class kVmPorts = {
    .name = "vm_ports",
    .schema = "VmPorts",
    .cmdlet = "VMPorts",
    .help = "The COM ports of a VM, and the number of its SCSI controllers.",
    .list = list_per_vm<kVmPorts>,
    .find = find_per_vm<kVmPorts>,
    .properties = kVmPortsProperties,
    .columns = kVmPortsColumns,
    .comparison = kNotCompared,
};

}  // namespace failsim::model
