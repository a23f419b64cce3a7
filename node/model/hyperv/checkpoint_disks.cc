#include "node/model/hyperv/checkpoint_disks.h"

#include <algorithm>

#include "cluster/state/disks.h"

namespace failsim::model {
namespace {

// Returns the checkpoint with this ID, followed by its ancestors.
std::vector<const pb::Checkpoint*> lineage_of(const pb::Hardware& hardware, std::string id) {
  std::vector<const pb::Checkpoint*> lineage;
  // A parent is older than its children, and the oldest checkpoint comes first.
  for (int i = hardware.checkpoints_size() - 1; i >= 0; --i) {
    if (hardware.checkpoints(i).id() != id) continue;
    lineage.push_back(&hardware.checkpoints(i));
    id = hardware.checkpoints(i).parent();
  }
  return lineage;
}

// C:\web.vhdx becomes C:\web_ID.avhdx.
std::string layer_path(const std::string& base, const pb::Checkpoint& checkpoint) {
  std::string id = checkpoint.id();
  for (char& c : id) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  const std::size_t dot = base.rfind('.');
  return base.substr(0, dot) + "_" + id + ".a" + base.substr(dot + 1);
}

// Returns the file that the VM wrote to after the checkpoint with this ID.
std::string layer_after(const pb::Vm& vm, const pb::Hardware& hardware, const std::string& base,
                        const std::string& id) {
  const auto has_base = [&](const pb::Drive& drive) {
    return !drive.is_dvd() && path_in(drive, vm) == base;
  };
  for (const pb::Checkpoint* checkpoint : lineage_of(hardware, id)) {
    if (std::ranges::any_of(checkpoint->settings().drives(), has_base)) {
      return layer_path(base, *checkpoint);
    }
  }
  return base;
}

}  // namespace

std::string written_disk(const pb::Vm& vm, const pb::Hardware& hardware, const std::string& base) {
  return layer_after(vm, hardware, base, hardware.current_checkpoint());
}

std::vector<CheckpointDisk> checkpoint_disks(const pb::Vm& vm, const pb::Hardware& hardware) {
  const auto in_use = lineage_of(hardware, hardware.current_checkpoint());
  std::vector<CheckpointDisk> disks;
  for (const pb::Checkpoint& checkpoint : hardware.checkpoints()) {
    for (const pb::Drive& drive : checkpoint.settings().drives()) {
      if (drive.is_dvd()) continue;
      const std::string base = path_in(drive, vm);
      disks.push_back({layer_path(base, checkpoint),
                       layer_after(vm, hardware, base, checkpoint.parent()), base,
                       std::ranges::count(in_use, &checkpoint) != 0});
    }
  }
  return disks;
}

}  // namespace failsim::model
