#include "tools/backend/cluster_file/hardware_reader.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/state/disks.h"
#include "tools/backend/cluster_file/hardware_yaml.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {

std::string volume_in_path(const std::string& path) {
  constexpr std::string_view kRoot = ":\\clusterstorage\\";
  constexpr std::size_t kBegin = 1 + kRoot.size();
  if (path.size() <= kBegin || folded(path.substr(1, kRoot.size())) != kRoot) return "";
  return path.substr(kBegin, path.find('\\', kBegin) - kBegin);
}

void HardwareReader::declare_volume(const std::string& name) {
  if (volumes_.empty()) first_volume_ = name;
  volumes_.insert(folded(name));
}

void HardwareReader::declare_disk(const std::string& path) {
  if (const auto full = parse_path(path, first_volume_)) disks_.insert(folded(full.value()));
}

// The keys become one write of the property Hardware. Unlike the requests for single devices, that
// works while the VM runs, and does not search the other VMs.
void HardwareReader::read(const Entry& vm, Entries& fields, const std::string& volume,
                          const std::string& guest) {
  read_adapters(fields, vm.key);
  const Entry* disks = fields.take("disks");
  const Entry* images = fields.take("images");
  const auto folder = builder_.parsed(
      fields.take("folder"), [this](const std::string& typed) { return checked_path(typed); });
  const auto is_compatible = builder_.parsed(fields.take("processor-compatibility"), truth_called);
  if (disks == nullptr && images == nullptr && !folder && !is_compatible) return;
  pb::Hardware hardware;
  hardware.set_vm(vm.key);
  const Entry* given = fields.take("hardware");
  const Result<std::string> json =
      given == nullptr ? as_written("") : hardware_json_in(*given, builder_);
  if (!json) return builder_.refuse(vm, json.error());
  if (const auto error = read_hardware_json(json.value(), hardware))
    return builder_.refuse(vm, *error);
  pb::VmSettings& settings = *hardware.mutable_settings();
  pb::Vm row;
  row.set_name(vm.key);
  row.set_guest_name(guest);
  row.set_volume(volume.empty() ? first_volume_ : volume);
  if (disks != nullptr) read_drives(*disks, false, row, settings);
  if (images != nullptr) read_drives(*images, true, row, settings);
  if (folder) settings.set_path(*folder);
  if (is_compatible) {
    settings.mutable_options()->set_migration_compatibility(*is_compatible ? pb::SETTING_ON
                                                                           : pb::SETTING_OFF);
  }
  const PropertySpec& spec = *find(ObjectKind::kVm, kHardwareJson);
  const Value value = Value::sz(hardware_json(hardware));
  if (const auto error = validate(spec, value)) return builder_.refuse(vm, *error);
  builder_.add(Stage::kProperties, vm.position) = property_request(spec, vm.key, value);
}

void HardwareReader::read_drives(const Entry& entry, bool are_images, const pb::Vm& vm,
                                 pb::VmSettings& settings) {
  constexpr std::uint64_t kUndeclaredDiskBytes = 127 * kGibibyte;
  const Result<std::vector<std::string>> texts = texts_in(entry);
  if (!texts) return builder_.refuse(entry, texts.error());
  builder_.count_entries(texts.value().size());
  std::set<std::string> attached;
  for (const pb::Drive& drive : settings.drives()) attached.insert(folded(path_in(drive, vm)));
  for (const std::string& typed : texts.value()) {
    if (typed.empty()) continue;
    const Result<std::string> path = checked_path(typed);
    if (!path) return builder_.refuse(entry, path.error());
    if (!attached.insert(folded(path.value())).second) continue;
    pb::DrivePlace wanted;
    if (are_images && settings.generation() == 1) wanted.set_controller(pb::CONTROLLER_IDE);
    const std::optional<pb::DrivePlace> place = free_place(settings, wanted);
    if (!place)
      return builder_.refuse(entry, {Code::kInvalidData, "The VM has too many drives.", ""});
    pb::Drive& drive = *settings.add_drives();
    *drive.mutable_place() = *place;
    drive.set_is_dvd(are_images);
    drive.set_path(path.value());
    // Other files, such as the .avhdx of a checkpoint, are needed without being disks of failsim.
    const bool is_disk = !are_images && parse_path(path.value(), first_volume_).ok();
    if (!is_disk || !disks_.insert(folded(path.value())).second) continue;
    auto& create = *builder_.add(Stage::kDisks, entry.position).mutable_create_disk();
    create.set_path(path.value());
    create.set_size_bytes(kUndeclaredDiskBytes);
  }
}

Result<std::string> HardwareReader::checked_path(const std::string& typed) const {
  if (auto error = setting_refused("A path", typed)) return *error;
  std::string path = typed;
  std::ranges::replace(path, '/', '\\');
  if (!path.starts_with("\\\\") && path.find(":\\") != 1) {
    return Error{Code::kInvalidData, "\"" + shortened(typed) + "\" is not a full path.",
                 R"(Write it like 'C:\ClusterStorage\Volume1\data.vhdx', in single quotes.)"};
  }
  const std::string volume = volume_in_path(path);
  if (volume.empty()) return path;
  if (volumes_.contains(folded(volume))) return path.replace(0, kVolumesRoot.size(), kVolumesRoot);
  return Error{Code::kInvalidData, "There is no volume \"" + shortened(volume) + "\".",
               "Add it to 'volumes', or correct the path."};
}

void HardwareReader::read_adapters(Entries& fields, const std::string& vm) {
  const Entry* all = fields.take("adapters");
  if (all == nullptr) return;
  std::size_t count = 0;
  const auto connect = [&](const std::string& name) -> pb::AdapterOptions& {
    builder_.count_entries(1);
    pb::AdapterOptions& options = add_adapter(vm, count++ == 0, all->position);
    options.set_switch_name(builder_.spelling_of(name));
    return options;
  };
  if (!all->value.IsSequence()) {
    const Result<std::vector<std::string>> names = names_in(*all);
    if (!names) return builder_.refuse(*all, names.error());
    for (const std::string& name : names.value()) connect(name);
    return;
  }
  for (const YAML::Node& item : all->value) {
    if (item.IsScalar()) {
      connect(scenario::item_text(item));
      continue;
    }
    Entries keys(item, "An adapter", problems_);
    pb::AdapterOptions& options =
        connect(builder_.parsed(builder_.needed(keys, "switch", *all), as_written).value_or(""));
    if (const auto name = builder_.parsed(keys.take("name"), as_written)) options.set_name(*name);
    if (!builder_.parsed(keys.take("protected"), truth_called).value_or(true)) {
      options.set_settings("ClusterMonitored=False");
    }
    builder_.read_properties(keys, {}, "");
  }
}

// Every VM is created with its first adapter.
pb::AdapterOptions& HardwareReader::add_adapter(const std::string& vm, bool is_first,
                                                scenario::Position position) {
  pb::Request& request = builder_.add(Stage::kSwitches, position);
  const auto options_of = [&vm](auto* change) -> pb::AdapterOptions& {
    change->set_vm(vm);
    return *change->mutable_options();
  };
  return is_first ? options_of(request.mutable_set_adapter())
                  : options_of(request.mutable_add_adapter());
}

}  // namespace failsim::whatif
