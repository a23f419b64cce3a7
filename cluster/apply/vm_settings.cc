#include "cluster/apply/vm_settings.h"

#include <algorithm>
#include <utility>

#include "cluster/apply/adapters.h"
#include "cluster/apply/disks.h"
#include "cluster/apply/drives.h"
#include "cluster/apply/hardware_edit.h"
#include "cluster/apply/unclustered.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/state/disks.h"
#include "cluster/vm/vm_config.h"

namespace failsim {
namespace {

std::optional<Error> set_options(const ClusterState& state, HardwareEdit& edit,
                                 const pb::VmOptions& changes) {
  if (auto error = options_refused(changes)) return error;
  if (edit.settings().generation() == 1 &&
      (changes.has_secure_boot() || changes.has_secure_boot_template())) {
    return Error{Code::kInvalidParameter,
                 "VM '" + edit.vm.name() + "' is of generation 1, which has no Secure Boot.",
                 "Create a VM with --generation 2."};
  }
  pb::VmOptions& options = *edit.settings().mutable_options();
  const pb::VmOptions before = effective_options(options);
  Result<std::string> settings =
      passive::merged(passive::Part::kVm, options.settings(), changes.settings());
  if (!settings) return settings.error();
  options.MergeFrom(changes);
  settings.value().empty() ? options.clear_settings() : options.set_settings(settings.take());
  const std::string option = change_that_needs_off(before, effective_options(options));
  if (!option.empty()) return edit.unless_off(state, "its setting " + option);
  // As on Hyper-V, the range of Dynamic Memory can only widen while the VM runs.
  const bool raises_minimum = before.has_minimum_memory_bytes() &&
                              options.minimum_memory_bytes() > before.minimum_memory_bytes();
  return raises_minimum ? edit.unless_off(state, "a higher minimum memory") : std::nullopt;
}

std::optional<Error> set_maximum_memory(const ClusterState& state, HardwareEdit& edit,
                                        std::uint64_t bytes) {
  if (bytes % kMebibyte != 0 || bytes > kVmMemoryMax) {
    return Error{Code::kInvalidParameter,
                 "The maximum memory cannot be " + std::to_string(bytes) + " bytes.",
                 "Give a multiple of 1 MiB up to 12 TiB."};
  }
  edit.maximum_memory_mb = static_cast<std::uint32_t>(bytes / kMebibyte);
  if (bytes == 0 || bytes >= assigned_memory(edit.vm) || edit.vm.grown_bytes() == 0) {
    return std::nullopt;
  }
  return edit.unless_off(state, "a maximum below its current memory");
}

std::optional<Error> memory_range_refused(const HardwareEdit& edit) {
  const std::uint64_t startup = edit.vm.config().memory_bytes();
  const std::uint64_t minimum = edit.hardware.settings().options().minimum_memory_bytes();
  const std::uint64_t maximum = edit.maximum_memory_mb * kMebibyte;
  if (minimum <= startup && (maximum == 0 || startup <= maximum)) return std::nullopt;
  return Error{Code::kInvalidParameter,
               "The startup memory of VM '" + edit.vm.name() + "', " + show_size(startup) +
                   (minimum > startup ? ", is below its minimum of " + show_size(minimum)
                                      : ", is above its maximum of " + show_size(maximum)) +
                   ".",
               "Change both in one request."};
}

std::optional<Error> set_service(HardwareEdit& edit, const std::string& typed, bool is_enabled) {
  if (typed.empty()) return std::nullopt;
  const auto* service = std::ranges::find(kIntegrationServices, folded(typed), folded);
  if (service == std::end(kIntegrationServices)) {
    return Error{Code::kNotFound, "There is no integration service '" + shortened(typed) + "'.",
                 "See 'failsim object show hardware " + quoted_name(edit.vm.name()) + "'."};
  }
  auto& disabled = *edit.settings().mutable_disabled_services();
  disabled.erase(std::remove(disabled.begin(), disabled.end(), *service), disabled.end());
  if (!is_enabled) disabled.Add(std::string(*service));
  return std::nullopt;
}

}  // namespace

std::optional<Error> set_startup_memory(const ClusterState& state, HardwareEdit& edit,
                                        std::uint64_t bytes) {
  pb::VmConfig& config = *edit.vm.mutable_config();
  if (bytes == config.memory_bytes()) return std::nullopt;
  config.set_memory_bytes(bytes);
  config.set_working_set_bytes(std::min(config.working_set_bytes(), bytes));
  if (auto error = vm_config_refused(config)) return error;
  return edit.unless_off(state, "its startup memory");
}

Result<std::string> unused_vm_id(const ClusterState& state, const std::string& typed) {
  if (auto error = validate(*find(ObjectKind::kVm, "VmId"), Value::sz(typed))) return *error;
  std::string id;
  for (const char c : typed) {
    if (c != '{' && c != '}') id += c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  for (const auto& [name, vm] : state.vms()) {
    if (vm->vm_id() != id) continue;
    return Error{Code::kAlreadyExists, "VM '" + name + "' already has this GUID.",
                 "Create the VM with a new GUID."};
  }
  return id;
}

Result<std::optional<pb::Disk>> equip(const Change& change, HardwareEdit& edit,
                                      const pb::Request::FirstHardware& first) {
  const ClusterState& state = change.state();
  const bool has_one_wish = first.disk().empty() ? first.disk_size_bytes() == 0 : !first.no_disk();
  if (first.generation() > 2 || !has_one_wish) {
    return Error{
        Code::kInvalidParameter, "The hardware of the new VM contradicts itself.",
        "The generation is 1 or 2, --disk-size needs --disk, and --no-disk excludes both."};
  }
  if (auto error = setting_refused("--folder", first.folder())) return *error;
  if (first.generation() != 0) edit.settings().set_generation(first.generation());
  edit.settings().set_path(first.folder());
  if (auto error =
          connect(state, edit, *edit.settings().mutable_adapters(0), first.switch_name())) {
    return *error;
  }
  edit.settings().clear_drives();
  std::optional<pb::Disk> created;
  if (first.no_disk()) return created;
  if (first.disk_size_bytes() != 0) {
    pb::Request::CreateDisk request;
    request.set_path(first.disk());
    request.set_size_bytes(first.disk_size_bytes());
    Result<pb::Disk> disk = new_disk(state, request);
    if (!disk) return disk.error();
    created = disk.take();
  }
  pb::Request::AddDrive drive;
  drive.set_path(first.disk().empty() ? own_disk_path(edit.vm) : first.disk());
  if (first.generation() == 1) drive.mutable_place()->set_controller(pb::CONTROLLER_IDE);
  if (auto error = add_drive(change, edit, drive)) return *error;
  if (created) {  // It may have the path that the VM's own disk would have.
    edit.settings().mutable_drives(0)->clear_has_own_disk();
    edit.settings().mutable_drives(0)->set_path(created->path());
  }
  return created;
}

std::optional<Error> set_vm(const Change& change, HardwareEdit& edit,
                            const pb::Request::SetVm& request) {
  const ClusterState& state = change.state();
  std::optional<Error> error =
      passive::check_expected(passive::Part::kVm, edit.hardware.settings().options().settings(),
                              request.expected_settings());
  if (!error) error = set_options(state, edit, request.options());
  if (!error && request.has_memory_bytes()) {
    error = set_startup_memory(state, edit, request.memory_bytes());
  }
  if (!error && request.has_maximum_memory_bytes()) {
    error = set_maximum_memory(state, edit, request.maximum_memory_bytes());
  }
  const bool sets_memory = request.has_memory_bytes() || request.has_maximum_memory_bytes() ||
                           request.options().has_minimum_memory_bytes();
  if (!error && sets_memory) error = memory_range_refused(edit);
  if (!error) error = set_service(edit, request.enable_service(), true);
  if (!error) error = set_service(edit, request.disable_service(), false);
  if (!error && !request.folder().empty()) {
    error = setting_refused("--folder", request.folder());
    edit.settings().set_path(request.folder());
  }
  if (!error && request.has_clustered()) {
    edit.is_clustered = request.clustered() == pb::SETTING_ON;
    error = clustering_refused(change, edit.vm, *edit.is_clustered);
  }
  return error;
}

std::optional<Error> set_guest_data(const Change&, HardwareEdit& edit,
                                    const pb::Request::SetGuestData& request) {
  if (request.key().empty()) {
    return Error{Code::kInvalidParameter, "The item has no key.", "Give one with --key."};
  }
  if (auto error = setting_refused("--key", request.key())) return error;
  if (auto error = setting_refused("--value", request.value())) return error;
  auto& data = *edit.hardware.mutable_data();
  const auto found = std::ranges::find(data, request.key(), &pb::Hardware::Item::key);
  if (found != data.end()) {
    data.erase(found);
  } else if (request.remove()) {
    return Error{Code::kNotFound,
                 "VM '" + edit.vm.name() + "' has no item '" + shortened(request.key()) + "'.",
                 "See 'failsim object list guest_data'."};
  }
  if (request.remove()) return std::nullopt;
  if (data.size() >= kMostDataItems) {
    return Error{Code::kNoSystemResources,
                 "A VM has at most " + std::to_string(kMostDataItems) + " items.",
                 "Remove one with --remove."};
  }
  pb::Hardware::Item& item = *data.Add();
  item.set_key(request.key());
  item.set_value(request.value());
  std::sort(data.pointer_begin(), data.pointer_end(),
            [](const auto* one, const auto* other) { return one->key() < other->key(); });
  return std::nullopt;
}

}  // namespace failsim
