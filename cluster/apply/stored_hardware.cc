#include "cluster/apply/stored_hardware.h"

#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/stored_json.h"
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

}  // namespace

bool is_hardware_json(std::string_view property) {
  return property == kHardwareJson || property == kCheckpointsJson || property == kDisksJson;
}

bool is_long_json(const std::string& text) {
  constexpr std::size_t kShortLength = 16'384;
  return stored_length(Value::sz(text)) > kShortLength;
}

std::optional<Error> write_hardware_json(ClusterState& state, const std::string& object,
                                         std::string_view property, const std::string& text) {
  if (property == kDisksJson) {
    Result<std::vector<pb::Disk>> disks = read_disks_json(text);
    if (!disks) return disks.error();
    for (const auto& [key, row] : SharedMap(state.disks())) state.erase_disk(key);
    for (pb::Disk& disk : disks.take()) state.put(std::move(disk));
    return std::nullopt;
  }
  pb::Hardware hardware = hardware_row(state, object);
  hardware.set_vm(object);
  const auto read = property == kHardwareJson ? read_hardware_json : read_checkpoints_json;
  if (auto error = read(text, hardware)) return error;
  // A short text cannot have enough entries to do harm.
  if ((hardware.checkpoints_size() > kMostCheckpoints || hardware.data_size() > kMostDataItems) &&
      is_long_json(text)) {
    return Error{Code::kInvalidData,
                 "A VM has at most " + std::to_string(kMostCheckpoints) + " checkpoints and " +
                     std::to_string(kMostDataItems) + " key-value items.",
                 "Remove some of them."};
  }
  prefer_created_disk(state, object, *hardware.mutable_settings());
  for (pb::Checkpoint& checkpoint : *hardware.mutable_checkpoints()) {
    prefer_created_disk(state, object, *checkpoint.mutable_settings());
  }
  state.put(std::move(hardware));
  return std::nullopt;
}

}  // namespace failsim
