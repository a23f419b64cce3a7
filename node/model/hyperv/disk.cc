// Virtual hard disks.
#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/state/disks.h"
#include "node/model/computer/host_disks.h"
#include "node/model/hyperv/checkpoint_disks.h"
#include "node/model/hyperv/hardware.h"

namespace failsim::model {

struct DiskEntry {
  DiskFile file;
  std::vector<const pb::Vm*> users;
};

namespace {

// VhdType has Fixed before Dynamic.
constexpr std::string_view kVhdTypeNames[] = {"Fixed", "Dynamic", "Differencing"};
constexpr Enum kVhdType{"VhdType", Kind::kUint16, kRange<2, 4>, word_from<2, kVhdTypeNames>};
constexpr std::string_view kVhdFormatNames[] = {"VHD", "VHDX"};
constexpr Enum kVhdFormat{"VhdFormat", Kind::kUint16, kRange<2, 3>, word_from<2, kVhdFormatNames>};

Value disk_type(const Object& disk) {
  const std::string_view name = kDiskTypeNames[disk.disk->file.disk.type()];
  return std::ranges::find(kVhdTypeNames, name) - std::begin(kVhdTypeNames) + 2;
}

// Scripts for Windows Server 2012 R2 follow a chain of parents until they get null.
Value parent_of_disk(const Object& disk) {
  const std::string& parent = disk.disk->file.disk.parent();
  return parent.empty() && windows_release(disk.state()).major < 10 ? Value() : parent;
}

Value disk_vms(const Object& disk) {
  std::vector<std::string> names;
  for (const pb::Vm* vm : disk.disk->users) names.push_back(vm->name());
  return names;
}

Value number_when_mounted(const Object& disk) {
  const pb::Node* node = mounting_node(disk.state(), disk.disk->file.disk);
  if (node == nullptr) return {};
  const Snapshot on_node = {.state = disk.state(), .computer = node->id()};
  const Objects mounted = host_disks(kStorageDisk, on_node, kMountedUse);
  const auto found = std::ranges::find(mounted, disk.key, &Object::key);
  return found == mounted.end() ? Value() : disk_number(*found);
}

const std::string& settings_of_disk(const Object& disk) {
  return disk.disk->file.disk.settings();
}

// The own disk of a VM and the parent of a differencing disk count as partitioned.
Value minimum_disk_size(const Object& disk) {
  const DiskFile& file = disk.disk->file;
  const bool is_blank = file.owner == nullptr && file.disk.parent().empty() &&
                        (passive::value_in(file.disk.settings(), "PartitionStyle") == "RAW" ||
                         passive::value_in(file.disk.settings(), "Partitions") == "0");
  return is_blank ? Value() : file.disk.size_bytes();
}

constexpr auto kDiskProperties = with_passive<passive::Part::kDisk, settings_of_disk>({
    {{.json = "path", .cmdlet = "Path"}, kText, "The path of the disk.", key_of},
    {{.json = "format", .cmdlet = "VhdFormat"},
     one_of(kVhdFormat),
     "The format, which follows from the path.",
     [](const Object& disk) -> Value { return ascii_lower(disk.key.back()) == 'x' ? 3 : 2; }},
    {{.json = "type", .cmdlet = "VhdType"}, one_of(kVhdType), "The type of the disk.", disk_type},
    {{.json = "file_bytes", .cmdlet = "FileSize"},
     kUint64,
     "The space that the disk uses on its volume.",
     [](const Object& disk) -> Value { return disk.disk->file.file_bytes; }},
    {{.json = "size_bytes", .cmdlet = "Size"},
     kUint64,
     "The size of the disk as a guest sees it.",
     [](const Object& disk) -> Value { return disk.disk->file.disk.size_bytes(); }},
    {{.json = "parent", .cmdlet = "ParentPath"},
     or_null(kText),
     "The parent of a differencing disk. Without one, it is empty, or null in the profile 2012R2.",
     parent_of_disk},
    constant({.json = "fragmentation", .cmdlet = "FragmentationPercentage"}, kSint32, "0"),
    {{.json = "is_attached", .cmdlet = "Attached"},
     kFlag,
     "True if the disk is mounted, or if a VM that has it is running or paused.",
     [](const Object& disk) -> Value {
       return mounting_node(disk.state(), disk.disk->file.disk) != nullptr ||
              std::ranges::any_of(disk.disk->users,
                                  [](const pb::Vm* vm) { return holds_memory(*vm); });
     }},
    {{.json = "vms"}, many(reference_to(kVm)), "The VMs that have the disk in a drive.", disk_vms},
    {{.json = "volume"},
     or_null(reference_to(kVolume)),
     "The volume that the disk is on.",
     [](const Object& disk) { return null_if_empty(volume_of_path(disk.state(), disk.key)); }},
    {{.json = "id", .cmdlet = "DiskIdentifier"},
     kText,
     "A GUID that is derived from the path.",
     derived_id},
    constant({.json = "alignment", .cmdlet = "Alignment"}, kUint32, "1"),
    {{.json = "minimum_size_bytes", .cmdlet = "MinimumSize"},
     or_null(kUint64),
     "The end of the partition, which fills the disk. It is null for a blank disk.",
     minimum_disk_size},
    {{.json = "mounted_on"},
     kText,
     "The node that has mounted the disk, or empty text.",
     [](const Object& disk) -> Value {
       return passive::value_in(settings_of_disk(disk), "MountedOn");
     }},
    {{.json = "drive_letter"},
     kText,
     "The letter that the disk had when it was last mounted.",
     [](const Object& disk) -> Value {
       return passive::value_in(settings_of_disk(disk), "DriveLetter");
     }},
    {{.json = "disk_number", .cmdlet = "DiskNumber"},
     or_null(kUint32),
     "The number of the disk on the node that has mounted it.",
     number_when_mounted},
});
constexpr std::string_view kDiskColumns[] = {"path", "type", "size_bytes", "file_bytes", "vms"};

Object disk_object(const Snapshot& snapshot, DiskFile file, std::vector<const pb::Vm*> users) {
  if (file.owner != nullptr) users = {file.owner};
  Object object = {&kDisk, &snapshot, file.disk.path()};
  object.disk = std::make_shared<const DiskEntry>(DiskEntry{std::move(file), std::move(users)});
  return object;
}

// The disk of a checkpoint has the size and the settings of its base.
Objects list_checkpoint_disks(const Snapshot& snapshot) {
  Objects disks;
  for (const auto& [name, hardware] : snapshot.state.hardware()) {
    const pb::Vm* vm = snapshot.state.vm(name);
    for (const CheckpointDisk& layer : checkpoint_disks(*vm, *hardware)) {
      const std::optional<DiskFile> base = find_disk(snapshot.state, layer.base);
      if (!base) continue;
      pb::Disk disk = base->disk;
      disk.set_path(layer.path);
      disk.set_parent(layer.parent);
      disk.set_type(pb::DISK_DIFFERENCING);
      disks.push_back(
          disk_object(snapshot, {disk, file_bytes_of(disk)},
                      layer.is_in_use ? std::vector{vm} : std::vector<const pb::Vm*>()));
    }
  }
  return disks;
}

Objects list_disks(const Snapshot& snapshot) {
  auto users = disk_users(snapshot.state);
  Objects disks;
  for (const DiskFile& file : all_disks(snapshot.state)) {
    disks.push_back(disk_object(snapshot, file, users[folded(file.disk.path())]));
  }
  for (Object& disk : list_checkpoint_disks(snapshot)) disks.push_back(std::move(disk));
  return disks;
}

Result<Object> find_disk_object(const Snapshot& snapshot, const std::string& typed) {
  const ClusterState& state = snapshot.state;
  if (const auto layer = failsim::parse_path(typed, first_volume(state), {".avhdx", ".avhd"})) {
    for (Object& disk : list_checkpoint_disks(snapshot)) {
      if (folded(disk.key) == folded(layer.value())) return std::move(disk);
    }
    return no_such_disk(layer.value());
  }
  const Result<std::string> path = failsim::parse_path(typed, first_volume(state));
  if (!path) return path.error();
  const std::optional<DiskFile> file = find_disk(state, path.value());
  if (file && file->owner != nullptr) return disk_object(snapshot, *file, {});
  if (file) return disk_object(snapshot, *file, disk_users(state)[folded(path.value())]);
  return no_such_disk(path.value());
}

}  // namespace

const Class kDisk = {
    .name = "disk",
    .schema = "Disk",
    .cmdlet = "VirtualHardDisk",
    .help = "A virtual hard disk. It uses space on its volume, but has no contents.",
    .list = list_disks,
    .find = find_disk_object,
    .properties = kDiskProperties,
    .columns = kDiskColumns,
    .comparison = {.term = "virtual hard disk",
                   .derived = "file_bytes is_attached vms volume parent",
                   .contains_data = true,
                   .is_derived = [](const Object& disk) { return disk.key.ends_with(".avhdx"); }},
};

}  // namespace failsim::model
