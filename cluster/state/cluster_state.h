// What the cluster has agreed on: nodes, VMs, tasks and jobs, properties, events of record.
//
// Rows are immutable, and copies share them and their tables (shared_map.h): a copy costs the same
// however large the state is. It changes only through its editing functions, which remember the
// touched rows until they are taken for the store; the commands that use them are in apply.h.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/durable.h"
#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/layout.h"
#include "cluster/base/names.h"
#include "cluster/base/ring.h"
#include "cluster/base/time.h"
#include "cluster/migration/migration_state.h"
#include "cluster/property/clusprop.h"
#include "cluster/property/profile.h"
#include "cluster/property/property_table.h"
#include "cluster/proto/hardware.pb.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/file_index.h"
#include "cluster/state/held_row.h"
#include "cluster/state/name_index.h"
#include "cluster/state/owner_index.h"
#include "cluster/state/property_index.h"
#include "cluster/state/row_key.h"
#include "cluster/state/shared_map.h"

namespace failsim {

template <typename Key, typename Row>
using Table = SharedMap<Key, HeldRow<Row>>;

class ClusterState {
 public:
  ClusterState() { read_settings(); }

  // The state before the first log entry.
  static ClusterState born(const pb::Bootstrap& bootstrap);
  // The state whose rows a store or a snapshot gave back.
  static ClusterState from_rows(const std::vector<RowChange>& rows);

  const pb::Cluster& cluster() const { return *cluster_; }
  // Without those that were evicted.
  const Table<NodeId, pb::Node>& nodes() const { return nodes_; }
  // The highest number that a node ever had.
  NodeId last_node() const { return nth_node(nodes_ever()); }
  bool has_ever_evicted() const { return has_ever_evicted_; }
  std::optional<Ring> ring() const { return Ring::of(nodes_ever()); }
  const Table<std::string, pb::Vm>& vms() const { return vms_; }
  // Each VM has a group of its name; these are the others.
  const Table<std::string, pb::Vm>& groups_without_vm() const { return groups_without_vm_; }
  // See core_groups.h. Only group() and this table include the core groups.
  const Table<std::string, pb::Vm>& core_groups() const { return core_groups_; }
  // With a VM and without.
  std::vector<const pb::Vm*> groups() const;
  std::vector<const pb::Vm*> groups_on(NodeId node) const;
  // Does not count unclustered VMs.
  std::uint32_t count_groups_on(NodeId node) const {
    return owners_.of(node).groups - owners_.of(node).unclustered_vms;
  }
  std::uint32_t groups_without_vm_on(NodeId node) const {
    return owners_.of(node).groups_without_vm;
  }
  // Counts the VMs of the node's current process, but not those that an earlier one left behind.
  std::uint32_t vms_of_process(NodeId node) const { return owners_.of(node).vms_of_process; }
  // See PropertyIndex. affinity.h and group_sets.h interpret the lists.
  std::vector<std::string> objects_listing(ObjectKind kind, std::string_view property,
                                           const std::vector<std::string>& names) const;
  bool has_related_groups() const { return property_index_.has_related_groups(); }
  // Those whose properties say how they behave; the others follow from the VMs (resource_view.h).
  const Table<std::string, pb::Resource>& resources() const { return resources_; }
  // Without the first one, as long as nobody has said anything of it (volumes.h).
  const Table<std::string, pb::SharedVolume>& volumes() const { return volumes_; }
  // These two are read through hardware_row() and disks.h, which also know the defaults.
  const Table<std::string, pb::Hardware>& hardware() const { return hardware_; }
  const Table<std::string, pb::Disk>& disks() const { return disks_; }  // by folded path
  const FileIndex& file_index() const { return file_index_; }
  const Table<TaskId, pb::Task>& tasks() const { return tasks_; }
  const Table<std::uint64_t, pb::EventRecord>& events() const { return events_; }

  // Null if there is none.
  const pb::Node* node(NodeId id) const {  // also one that was evicted: old rows name it
    return owners_.of(id).row;
  }
  // These two never return an evicted node. Rows refer to a node by its exact name, while users may
  // type any case, or the default name.
  const pb::Node* node_named(std::string_view exact) const;
  const pb::Node* find_node(std::string_view typed) const;
  const ClusterNames& names() const { return *names_; }
  const pb::Vm* vm(const std::string& name) const;
  // The inverse of guest_name_of().
  const pb::Vm* vm_of_guest(const std::string& guest) const;
  // Maps the name of each guest to that of its VM, if the two differ.
  const SharedMap<std::string, std::string>& renamed_vms() const { return renamed_vms_; }
  bool has_renamed_vms() const { return !renamed_vms_.empty(); }
  const pb::Vm* group(const std::string& name) const;  // with a VM or without
  const pb::Resource* resource(const std::string& name) const;
  std::vector<const pb::Resource*> resources_of(const std::string& group) const;
  // The name of the VM or group that is meant: letters may be typed in another case. As typed if
  // none is.
  std::string vm_name(const std::string& typed) const { return group_names_.find(typed); }
  std::string resource_name(const std::string& typed) const { return resource_names_.find(typed); }
  const pb::Task* task(TaskId id) const;
  // The migration of this VM that is in flight; null if none is.
  const pb::Task* job_of(const pb::Vm& vm) const;
  // As job_of, or the migration of this VM that waits for its turn, also while the one before it
  // comes to its end.
  const pb::Task* open_migration(const pb::Vm& vm) const;
  // The migrations that the row of a VM names.
  const std::set<TaskId>& jobs_in_flight() const { return *jobs_in_flight_; }
  // Migrations that wait for their turn, longest first.
  const std::set<TaskId>& waiting_jobs() const { return *waiting_jobs_; }
  // The latest migration of this VM, in flight or ended, as long as its task is kept.
  const pb::Task* last_migration(const std::string& vm) const;
  const pb::Reply* reply(const std::string& client, std::uint64_t sequence) const;

  // Whether there is such an object; the cluster has no name.
  bool has(ObjectKind kind, const std::string& object) const;
  // The value in force: the stored one or the default of the table, which has to declare it.
  Value property(ObjectKind kind, const std::string& object, std::string_view name) const;
  // Returns the value that was written last, or null. Unlike property(), this computes nothing.
  const Value* stored_property(ObjectKind kind, const std::string& object,
                               std::string_view name) const;
  // Whether the property was ever written; else its usual value holds.
  bool is_set(ObjectKind kind, const std::string& object, std::string_view name) const;
  // The groups for which this property was ever set, by the names of their VMs.
  std::vector<std::string> groups_with(std::string_view property) const {
    return objects_with(ObjectKind::kGroup, property);
  }
  std::vector<std::string> objects_with(ObjectKind kind, std::string_view property) const;
  const Profile& profile() const { return *profile_; }
  // The value of a DWORD property of the cluster that the table declares.
  std::uint32_t cluster_dword(std::string_view name) const;
  MigrationState migration_state(const std::string& vm) const;

  const Layout& layout() const { return detection_times_.layout; }
  // Of the cluster, or of a group; kNoSite if it names none.
  SiteId preferred_site(ObjectKind kind = ObjectKind::kCluster,
                        const std::string& group = "") const;
  // SameSubnetDelay x SameSubnetThreshold, and CrossSiteDelay x CrossSiteThreshold.
  const TimeByDistance& detection_times() const { return detection_times_; }
  Duration detection_time() const { return detection_times_.longest(); }
  Duration role_lease_length() const { return role_lease_length_; }
  // Returns for how long a node may be isolated (node_trouble.h).
  Duration isolation_period() const { return isolation_period_; }
  // Returns for how long guests keep running without a word from the cluster.
  Duration lease_length() const { return role_lease_length_ + isolation_period_; }
  // SameSubnetDelay and CrossSiteDelay.
  const TimeByDistance& heartbeat_intervals() const { return heartbeat_intervals_; }
  Duration heartbeat_interval() const { return heartbeat_intervals_.shortest(); }
  // What policies count in minutes and hours: cluster time, and what clients have let pass.
  Duration policy_time() const { return cluster().time_ns() + cluster().passed_ns(); }

  // Memory that VMs owned by the node and migrations to it hold or have reserved.
  std::uint64_t memory_in_use(NodeId node) const { return owners_.of(node).memory_in_use; }
  std::uint64_t memory_free(const pb::Node& node) const;

  // Every row, ordered by key: what a snapshot carries.
  std::vector<RowChange> rows() const;
  // A hash over the decoded fields of every row (see Wording in field_hash.h). Rows that have not
  // changed since it was asked for last cost nothing but the walk.
  std::uint64_t hash() const;

  // ---- editing: only by apply ----
  void put(pb::Cluster row);
  void put(pb::Node row);
  void put(pb::Vm row);
  void put(pb::Resource row);
  void put(pb::SharedVolume row);
  void put(pb::Hardware row);
  void put(pb::Disk row);
  void put(pb::Task row);
  void put(pb::EventRecord row);
  void put(pb::StoredReply row);
  void put_property(ObjectKind kind, const std::string& object, std::string_view name,
                    const Value& value);
  // With its resources and all their properties; its VM, too.
  void erase_group(const std::string& name);
  void erase_resource(const std::string& name);
  void erase_volume(const std::string& name);
  void erase_disk(const std::string& path);
  void erase_task(TaskId id);
  void erase_event(std::uint64_t number);
  void erase_properties(ObjectKind kind, const std::string& object);
  void erase_property(ObjectKind kind, const std::string& object, std::string_view name);
  // Gives the properties of `from` to `to`, which loses its own.
  void move_properties(ObjectKind kind, const std::string& from, const std::string& to);
  void trim_replies(std::size_t keep);
  // The rows changed since the last call, each once, with its newest value.
  std::vector<RowChange> take_changes();

 private:
  using Jobs = std::shared_ptr<std::set<TaskId>>;  // few: copied whole when they change

  std::uint32_t nodes_ever() const {
    return static_cast<std::uint32_t>(nodes_.size() + evicted_.size());
  }
  void read_settings();
  std::uint64_t hash_rows() const;

  HeldRow<pb::Cluster> cluster_ = RowPtr<pb::Cluster>(std::make_shared<pb::Cluster>());
  Table<NodeId, pb::Node> nodes_;
  Table<NodeId, pb::Node> evicted_;
  Table<std::string, pb::Vm> vms_;
  Table<std::string, pb::Vm> groups_without_vm_;
  Table<std::string, pb::Vm> core_groups_;
  NameIndex group_names_;  // with a VM and without
  Table<std::string, pb::Resource> resources_;
  SharedMap<std::pair<std::string, std::string>> resources_by_group_;
  NameIndex resource_names_;
  Table<std::string, pb::SharedVolume> volumes_;
  Table<std::string, pb::Hardware> hardware_;
  Table<std::string, pb::Disk> disks_;
  Table<TaskId, pb::Task> tasks_;
  Jobs waiting_jobs_ = std::make_shared<std::set<TaskId>>();
  SharedMap<std::pair<std::string, TaskId>> migrations_;  // of each VM, those that are kept
  Table<std::uint64_t, pb::EventRecord> events_;
  Table<std::string, pb::StoredReply> replies_;             // by row key
  SharedMap<std::uint64_t, std::string> replies_by_order_;  // oldest first
  Table<std::string, Value> properties_;                    // by row key; default = no row

  // Follow from the rows above, and change with them: asked for too often to be looked up.
  OwnerIndex owners_;
  PropertyIndex property_index_;
  FileIndex file_index_;
  SharedMap<std::string, std::string> renamed_vms_;  // by the names of their guests
  bool has_ever_evicted_ = false;
  std::shared_ptr<ClusterNames> names_ = std::make_shared<ClusterNames>();
  const Profile* profile_ = nullptr;
  TimeByDistance heartbeat_intervals_;
  TimeByDistance detection_times_;
  Duration role_lease_length_ = 0;
  Duration isolation_period_ = 0;
  Jobs jobs_in_flight_ = std::make_shared<std::set<TaskId>>();
  // Of the rows as they were when the changes were taken last, if anybody has asked: one for all
  // copies. Null before that.
  std::shared_ptr<std::optional<std::uint64_t>> hash_;

  // A changed row by its key, serialized when it is taken; both null = erased.
  struct Touched {
    RowPtr<google::protobuf::Message> row;
    RowPtr<Value> value;
  };
  std::map<std::string, Touched> touched_;
};

// The highest number that a member of it can come to have.
inline NodeId last_member(const ClusterState& state) {
  return state.ring() ? state.last_node() : kLastMember;
}
inline Layout layout_of(const pb::Bootstrap& bootstrap) {
  return ClusterState::born(bootstrap).layout();
}
// What the node keeps for itself (RootMemoryReserved).
std::uint64_t reserved_memory(const ClusterState& state);
std::uint64_t reserved_on(const ClusterState& state, const pb::Node& node);
// Returns the name by which hypervisors and the shared volume know the VM. It is fixed when the VM
// is created, so that renaming the VM disturbs neither its guest nor its files.
inline const std::string& guest_name_of(const pb::Vm& vm) {
  return vm.guest_name().empty() ? vm.name() : vm.guest_name();
}
// These two translate between both names. A name that no VM has is returned as it is.
std::string guest_name_of(const ClusterState& state, const std::string& vm);
std::string vm_name_of_guest(const ClusterState& state, const std::string& guest);
// Returns the name for the guest of a new VM if a renamed VM's guest still has the VM's name.
std::string spare_guest_name(const std::string& vm, const std::string& vm_id);
// What it was started with, and what its guest has got since.
inline std::uint64_t assigned_memory(const pb::Vm& vm) {
  return vm.config().memory_bytes() + vm.grown_bytes();
}
// Returns true if the owner has memory for the VM, even while a reset or a move has stopped it.
bool holds_memory(const pb::Vm& vm);
// Whether a node has to keep memory for the VM; not while one is off, unless it waits for room.
bool needs_memory(const pb::Vm& vm);
// Whether anything of the group is to be online.
bool is_wanted(const ClusterState& state, const pb::Vm& group);
// Returns true if the group is online or on its way there, rather than waiting to be started.
bool is_active(const ClusterState& state, const pb::Vm& group);
// Whether the VM is to run, now or as soon as a node has room.
bool should_run(const pb::Vm& vm);
// Whether the process that owned the VM last is certainly dead, and its guest with it.
bool is_guest_dead(const ClusterState& state, const pb::Vm& vm);

// Returns true if this process of the node is Up.
inline bool lives(const ClusterState& state, NodeId id, Incarnation incarnation) {
  const pb::Node* node = state.node(id);
  return node != nullptr && node->state() == pb::NODE_UP && node->incarnation() == incarnation;
}
inline bool owner_lives(const ClusterState& state, const pb::Vm& vm) {
  return lives(state, vm.owner(), vm.owner_incarnation());
}

}  // namespace failsim
