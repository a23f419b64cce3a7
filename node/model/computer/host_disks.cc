#include "node/model/computer/host_disks.h"

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/configuration.h"
#include "cluster/state/disks.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/volumes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

constexpr std::uint64_t kSystemDriveBytes = 128 * kGibibyte;
constexpr std::uint64_t kSystemDriveFreeBytes = 96 * kGibibyte;

const pb::Disk* mounted_row(const Object& disk) {
  const auto found = disk.state().disks().find(folded(disk.key));
  return found == disk.state().disks().end() ? nullptr : &*found->second;
}

}  // namespace

Objects host_disks(const Class& type, const Snapshot& snapshot, int uses) {
  // Without quorum, the cluster's disks are not available.
  if (snapshot.computers != nullptr && !snapshot.computers->has_quorum)
    uses &= ~(kSharedUse | kResourceUse);
  Objects disks;
  int number = 0;
  const auto add = [&](DiskUse use, const std::string& key) {
    Object disk = {.type = &type,
                   .snapshot = &snapshot,
                   .key = key,
                   .node = &host_of(snapshot),
                   .part = number++};
    if (use == kResourceUse) disk.resource = resource_named(snapshot.state, key);
    if ((use & uses) != 0) disks.push_back(std::move(disk));
  };
  add(kSystemUse, "C:");
  for (const std::string& name : volume_names(snapshot.state)) add(kSharedUse, name);
  for (const auto& [name, resource] : snapshot.state.resources()) {
    if (resource->type() == kPhysicalDisk) add(kResourceUse, name);
  }
  for (const std::string& name : configuration_names(snapshot.state, ObjectKind::kAvailableDisk))
    add(kNoUse, name);
  for (const auto& [key, disk] : snapshot.state.disks()) {
    if (mounting_node(snapshot.state, *disk) == &host_of(snapshot)) add(kMountedUse, disk->path());
  }
  return disks;
}

DiskUse use_of(const Object& disk) {
  if (disk.part == 0) return kSystemUse;
  if (!disk.resource.name.empty()) return kResourceUse;
  if (mounted_row(disk) != nullptr) return kMountedUse;
  return disk.state().has(ObjectKind::kVolume, disk.key) ? kSharedUse : kNoUse;
}

bool is_shared(const Object& volume) {
  return use_of(volume) == kSharedUse;
}

std::string layout_of(const Object& disk, std::string_view name, std::string_view usual) {
  const DiskUse use = use_of(disk);
  if (use == kSystemUse) return std::string(usual);
  if (use == kMountedUse)
    return std::string(passive::value_in(mounted_row(disk)->settings(), name));
  const ObjectKind unshared = use == kNoUse ? ObjectKind::kAvailableDisk : ObjectKind::kResource;
  return list_entry(disk.state(), {use == kSharedUse ? ObjectKind::kVolume : unshared, disk.key},
                    "DiskLayout", name, usual);
}

bool has_partition(const Object& disk) {
  return layout_of(disk, "PartitionStyle") != "RAW" && layout_of(disk, "Partitions") != "0";
}

std::uint64_t total_bytes(const Object& disk) {
  const ClusterState& state = disk.state();
  switch (use_of(disk)) {
    case kSystemUse:
      return kSystemDriveBytes;
    case kSharedUse:
      return capacity_of(state, disk.key);
    case kResourceUse:
      return state.property(ObjectKind::kResource, disk.key, "DiskSize").number() * kMebibyte;
    case kMountedUse:
      return mounted_row(disk)->size_bytes();
    default:
      return state.property(ObjectKind::kAvailableDisk, disk.key, "Size").number() * kMebibyte;
  }
}

std::uint64_t free_bytes(const Object& volume) {
  if (use_of(volume) == kSystemUse) return kSystemDriveFreeBytes;
  return is_shared(volume) ? bytes_free(volume.state(), volume.key) : total_bytes(volume);
}

std::string guid_of_volume(const Object& volume) {
  if (use_of(volume) == kSystemUse)
    return derived_guid(volume.state(), "SystemDrive", volume.node->name());
  return derived_guid(volume.state(), "ClusterSharedVolume", volume.key);
}

std::string folder_of_volume(const Object& volume) {
  if (is_shared(volume)) return std::string(kVolumesRoot) + "\\" + volume.key;
  const std::string letter = use_of(volume) == kSystemUse ? "C" : layout_of(volume, "DriveLetter");
  return letter.empty() ? "" : letter + ":";
}

Value volume_guid(const Object& volume) {
  return guid_of_volume(volume);
}

Value device_path(const Object& volume) {
  return R"(\\?\Volume{)" + guid_of_volume(volume) + R"(}\)";
}

Value volume_label(const Object& volume) {
  if (use_of(volume) == kSystemUse) return "System";
  return layout_of(volume, "Label", resource_name_of_volume(volume.state(), volume.key));
}

Value file_system(const Object& volume) {
  return is_shared(volume) ? "CSVFS" : layout_of(volume, "FileSystem", "NTFS");
}

Value disk_number(const Object& disk) {
  return static_cast<std::uint32_t>(disk.part);
}

Value guid_of_disk(const Object& disk) {
  return "{" + derived_guid(disk.state(), "Disk", guid_of_volume(disk)) + "}";
}

std::string resource_name_of_volume(const ClusterState& state, const std::string& volume) {
  return has_pool(state) ? volume : volume_resource_name(volume);
}

}  // namespace failsim::model
