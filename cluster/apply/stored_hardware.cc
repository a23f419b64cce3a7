#include "cluster/apply/stored_hardware.h"

#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/state/functional_level.h"
#include "cluster/state/vm_hardware.h"

namespace failsim {
namespace {

// A client may have created a disk at the path by which the JSON names the VM's own disk.
void prefer_created_disk(const ClusterState& state, const std::string& vm,
                         pb::VmSettings& settings) {
  const auto created = state.disks().find(folded(own_disk_alias(vm)));
  if (created == state.disks().end()) return;
  for (pb::Drive& drive : *settings.mutable_drives()) {
    if (drive.has_own_disk()) drive.set_path(created->second->path());
    drive.clear_has_own_disk();
  }
}

// An older program takes a setting that it does not know for invalid JSON.
std::optional<Error> stored_settings_refused(const ClusterState& state,
                                             const std::string& settings) {
  std::optional<Error> error = passive::too_new(settings, functional_level(state));
  if (error) error->code = Code::kInvalidData;
  return error;
}

}  // namespace

bool is_hardware_json(std::string_view property) {
  return property == kHardwareJson || property == kCheckpointsJson || property == kDisksJson;
}

bool is_long_json(const std::string& text) {
  constexpr std::size_t kFormerLimit = 16'384;
  return stored_length(Value::sz(text)) > kFormerLimit;
}

std::optional<Error> write_hardware_json(ClusterState& state, const std::string& object,
                                         std::string_view property, const std::string& text) {
  // An older program refuses this key.
  if (version_in_force(state) < ApplyVersion::kConfiguration && has_settings_key(text)) {
    return Error{Code::kInvalidData, "Settings need ClusterFunctionalLevel 11.",
                 "Run: failsim upgrade"};
  }
  if (property == kDisksJson) {
    Result<std::vector<pb::Disk>> disks = read_disks_json(text);
    if (!disks) return disks.error();
    for (const pb::Disk& disk : disks.value()) {
      if (auto error = stored_settings_refused(state, disk.settings())) return error;
    }
    for (const auto& [key, row] : SharedMap(state.disks())) state.erase_disk(key);
    for (pb::Disk& disk : disks.take()) state.put(std::move(disk));
    state.erase_property(ObjectKind::kCluster, "", property);
    return std::nullopt;
  }
  pb::Hardware hardware = hardware_row(state, object);
  hardware.set_vm(object);
  const auto read = property == kHardwareJson ? read_hardware_json : read_checkpoints_json;
  if (auto error = read(text, hardware)) return error;
  // Shorter texts were always accepted without this check.
  if ((hardware.checkpoints_size() > kMostCheckpoints || hardware.data_size() > kMostDataItems) &&
      is_long_json(text)) {
    return Error{Code::kInvalidData,
                 "A VM has at most " + std::to_string(kMostCheckpoints) + " checkpoints and " +
                     std::to_string(kMostDataItems) + " key-value items.",
                 "Remove some of them."};
  }
  if (auto error = stored_settings_refused(state, hardware.settings().options().settings()))
    return error;
  prefer_created_disk(state, object, *hardware.mutable_settings());
  for (pb::Checkpoint& checkpoint : *hardware.mutable_checkpoints()) {
    if (auto error = stored_settings_refused(state, checkpoint.settings().options().settings()))
      return error;
    prefer_created_disk(state, object, *checkpoint.mutable_settings());
  }
  state.put(std::move(hardware));
  state.erase_property(ObjectKind::kVm, object, property);
  return std::nullopt;
}

void convert_stored_hardware(Change& change) {
  ClusterState& state = change.state();
  for (const std::string_view property : {kDisksJson, kHardwareJson, kCheckpointsJson}) {
    const ObjectKind kind = property == kDisksJson ? ObjectKind::kCluster : ObjectKind::kVm;
    for (const std::string& object : state.objects_with(kind, property)) {
      const std::string text = state.stored_property(kind, object, property)->text();
      if (const auto error = write_hardware_json(state, object, property, text)) {
        change.event("hardware-invalid", object.empty() ? "cluster" : "vm/" + object)
            .text("reason", error->message);
      }
    }
  }
}

}  // namespace failsim
