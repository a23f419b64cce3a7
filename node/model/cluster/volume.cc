// Cluster Shared Volumes (CSVs).
#include "cluster/base/units.h"
#include "cluster/state/object_name.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"
#include "node/model/classes.h"
#include "node/model/computer/host_disks.h"

namespace failsim::model {
namespace {

constexpr Enum kVolumeState{"ClusterSharedVolumeState", Kind::kUint32, kRange<0, 4>,
                            word_of<pb::VolumeState>};

pb::SharedVolume volume_row(const Object& volume) {
  return volume_named(volume.state(), volume.key);
}

// A stored size or speed of 0 means that there is no limit.
Value volume_limit(const Object& volume, std::string_view property) {
  const std::uint64_t limit =
      volume.state().property(ObjectKind::kVolume, volume.key, property).number();
  return limit == 0 ? Value() : Value(limit * kMebibyte);
}

constexpr Property kVolumeOnNodeProperties[] = {
    {{.json = "name"}, reference_to(kNode), "The node.", name_of_node},
    {{.json = "state"},
     one_of(kVolumeState),
     "The state of the volume on the node.",
     [](const Object& volume) -> Value {
       return state_on(volume.state(), volume_row(volume), volume.node->id());
     }},
    {{.json = "reaches_disk"},
     kFlag,
     "True if the node has direct access to the disk.",
     [](const Object& volume) -> Value {
       return reaches(volume.state(), volume.node->id(), volume.key);
     }},
};
constexpr Class kVolumeOnNode = {.schema = "VolumeOnNode",
                                 .help = "A volume as one node sees it.",
                                 .properties = kVolumeOnNodeProperties};

Value volume_on_nodes(const Object& volume) {
  std::vector<Value> nodes;
  Object on_node = volume;
  for (const auto& [id, node] : volume.state().nodes()) {
    on_node.node = &*node;
    nodes.push_back(embed(kVolumeOnNode, on_node));
  }
  return nodes;
}

Value vms_needing_volume(const Object& volume) {
  const ClusterState& state = volume.state();
  std::vector<std::string> names = vms_on_volume(state, volume.key);
  std::erase_if(names, [&](const std::string& vm) {
    return std::ranges::count(volumes_of(state, *state.vm(vm)), volume.key) == 0;
  });
  return names;
}

Value volume_health(const Object& volume) {
  if (!has_pool(volume.state())) return {};
  return std::string(name(health_of(volume.state(), volume_row(volume))));
}

Value volume_resiliency(const Object& volume) {
  if (!has_pool(volume.state())) return {};
  return std::string(resiliency_of(volume.state(), volume.key).name);
}

Value volume_repair_percent(const Object& volume) {
  const std::vector<Repair> repairs = repairs_of(volume.state(), volume_row(volume));
  if (repairs.empty()) return {};
  return repairs.back().percent_at(volume.snapshot->policy_now());
}

constexpr Property kVolumeProperties[] = {
    {{.json = "name"}, kText, "The name of the volume.", key_of},
    stored({.json = "state"}, one_of(kVolumeState), "State"),
    stored({.json = "owner_node"}, reference_to(kNode), "OwnerNode"),
    {{.json = "is_offline"},
     kFlag,
     "True if an administrator has taken the volume offline.",
     [](const Object& volume) -> Value { return volume_row(volume).is_offline(); }},
    {{.json = "is_as_at_birth"},
     kFlag,
     "True for the default volume until it is first changed.",
     [](const Object& volume) -> Value { return !volume.state().volumes().contains(volume.key); }},
    {{.json = "size_bytes"},
     or_null(kUint64),
     "The size of the volume, if it is limited.",
     [](const Object& volume) { return volume_limit(volume, "Size"); }},
    {{.json = "used_bytes"},
     kUint64,
     "The space that disks, undo disks and saved states use.",
     [](const Object& volume) -> Value { return bytes_used(volume.state(), volume.key); }},
    {{.json = "capacity_bytes"},
     kUint64,
     "The size that Windows tools show. It is 10 TiB if the size is not limited.",
     [](const Object& volume) -> Value { return capacity_of(volume.state(), volume.key); }},
    {{.json = "bytes_per_second"},
     or_null(kUint64),
     "The speed of the volume, if it is limited.",
     [](const Object& volume) { return volume_limit(volume, "Speed"); }},
    {{.json = "vms"},
     many(reference_to(kVm)),
     "The VMs whose files are on the volume.",
     vms_needing_volume},
    {{.json = "nodes"},
     many(embedded(kVolumeOnNode)),
     "The volume as each node sees it.",
     volume_on_nodes},
    {{.json = "resource_name"},
     kText,
     "The name that `Get-ClusterSharedVolume` shows.",
     [](const Object& volume) -> Value {
       return resource_name_of_volume(volume.state(), volume.key);
     }},
    stored({.json = "is_in_maintenance"}, kFlag, "MaintenanceMode"),
    {{.json = "health"},
     or_null(kText),
     "With Storage Spaces Direct: Healthy, Degraded, Repairing or Detached.",
     volume_health},
    {{.json = "resiliency"},
     or_null(kText),
     "With Storage Spaces Direct: the effective `Resiliency`, such as ThreeWayMirror.",
     volume_resiliency},
    {{.json = "missing_copies"},
     kText,
     "The nodes whose copies do not count, and why.",
     [](const Object& volume) -> Value {
       return missing_copies(volume.state(), volume_row(volume));
     }},
    ticking({{.json = "repair_percent"},
             or_null(kUint32),
             "The progress of the repair, if one is under way.",
             volume_repair_percent}),
};
constexpr std::string_view kVolumeColumns[] = {"name", "state", "owner_node", "used_bytes"};

Objects list_volumes(const Snapshot& snapshot) {
  return objects_named(kVolume, snapshot, volume_names(snapshot.state));
}

Result<Object> find_volume(const Snapshot& snapshot, const std::string& typed) {
  std::string name = volume_called(snapshot.state, typed);
  if (!snapshot.state.has(ObjectKind::kVolume, name)) return no_such_volume(name);
  return Object{&kVolume, &snapshot, std::move(name)};
}

}  // namespace

const Class kVolume = {
    .name = "volume",
    .schema = "Volume",
    .path = "/v1/volumes",
    .help = "A Cluster Shared Volume (CSV), which stores the files of VMs.",
    .list = list_volumes,
    .find = find_volume,
    .properties = kVolumeProperties,
    .columns = kVolumeColumns,
    .stored = ObjectKind::kVolume,
    .comparison = {.derived = "state owner_node is_as_at_birth used_bytes capacity_bytes vms nodes "
                              "health resiliency missing_copies"},
};

}  // namespace failsim::model
