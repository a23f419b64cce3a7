#include "cluster/state/cluster_state.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <limits>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/base/unicode.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/state/configuration.h"
#include "cluster/state/disks.h"
#include "cluster/state/job_row.h"
#include "cluster/state/leases.h"
#include "cluster/state/networks.h"
#include "cluster/state/property_views.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

template <typename Map, typename Key>
auto find_row(const Map& map, const Key& key) -> const typename Map::mapped_type::element_type* {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : found->second.get();
}

void set_member(std::shared_ptr<std::set<TaskId>>& jobs, TaskId job, bool is_member) {
  if (jobs->contains(job) == is_member) return;
  if (is_member) {
    unshared(jobs).insert(job);
  } else {
    unshared(jobs).erase(job);
  }
}

}  // namespace

std::uint64_t reserved_memory(const ClusterState& state) {
  constexpr std::uint32_t kNothing = 0xFFFFFFFF;
  const std::uint32_t mebibytes = state.cluster_dword("RootMemoryReserved");
  return mebibytes == kNothing ? 0 : std::uint64_t{mebibytes} << 20;
}

std::uint64_t reserved_on(const ClusterState& state, const pb::Node& node) {
  return std::min(reserved_memory(state), node.memory_bytes());
}

std::string guest_name_of(const ClusterState& state, const std::string& vm) {
  const pb::Vm* row = state.has_renamed_vms() ? state.vm(vm) : nullptr;
  return row == nullptr ? vm : guest_name_of(*row);
}

std::string vm_name_of_guest(const ClusterState& state, const std::string& guest) {
  const pb::Vm* row = state.has_renamed_vms() ? state.vm_of_guest(guest) : nullptr;
  return row == nullptr ? guest : row->name();
}

std::string spare_guest_name(const std::string& vm, const std::string& vm_id) {
  constexpr std::size_t kBytesOfName = 100;  // With the GUID, this still fits a file name.
  return std::string(cut_to_bytes(vm, kBytesOfName)) + "," + vm_id;  // No VM name has a comma.
}

bool holds_memory(const pb::Vm& vm) {
  return vm.want() != pb::GUEST_ABSENT || vm.keeps_memory();
}

bool needs_memory(const pb::Vm& vm) {
  return holds_memory(vm) || vm.waits_for_room();
}

bool is_wanted(const ClusterState& state, const pb::Vm& group) {
  if (!group.only_group()) return needs_memory(group);
  const std::vector<const pb::Resource*> resources = state.resources_of(group.name());
  return std::any_of(resources.begin(), resources.end(),
                     [](const pb::Resource* one) { return one->wanted(); });
}

bool is_active(const ClusterState& state, const pb::Vm& group) {
  if (!group.only_group()) return holds_memory(group);
  if (!group.stopped_for_drain()) return !group.left_failed() && is_wanted(state, group);
  return std::ranges::any_of(state.resources_of(group.name()), [](const pb::Resource* resource) {
    return resource->state() != pb::RESOURCE_OFFLINE && resource->state() != pb::RESOURCE_FAILED;
  });
}

bool should_run(const pb::Vm& vm) {
  return vm.want() == pb::GUEST_RUNNING || vm.waits_for_room();
}

bool is_guest_dead(const ClusterState& state, const pb::Vm& vm) {
  const pb::Node* owner = state.node(vm.owner());
  return owner->fenced() || owner->incarnation() != vm.owner_incarnation();
}

ClusterState ClusterState::born(const pb::Bootstrap& bootstrap) {
  ClusterState state;
  pb::Cluster cluster;
  cluster.set_cluster_id(bootstrap.cluster_id());
  cluster.set_name(bootstrap.cluster_name());
  cluster.set_recovery_epoch(bootstrap.recovery_epoch());
  cluster.set_first_event(1);
  *cluster.mutable_site_names() = bootstrap.site_names();
  *cluster.mutable_network_names() = bootstrap.network_names();
  cluster.set_first_volume(bootstrap.first_volume());
  state.put(std::move(cluster));
  for (const pb::Bootstrap::Node& birth : bootstrap.nodes()) {
    pb::Node node;
    node.set_id(birth.id());
    node.set_name(birth.name().empty() ? node_name(birth.id()) : birth.name());
    node.set_store_id(birth.store_id());
    node.set_state(pb::NODE_JOINING);
    node.set_memory_bytes(birth.memory_bytes());
    node.set_address(birth.address());
    node.set_site(birth.site());
    if (birth.is_vacant()) {
      node.set_state(pb::NODE_DOWN);
      node.set_seat(pb::SEAT_NONE);
      node.set_evicted(true);
    }
    state.put(std::move(node));
  }
  for (const pb::Bootstrap::Property& property : bootstrap.properties()) {
    const PropertySpec* spec = find(ObjectKind::kCluster, property.name());
    const Result<Value> value = decode_value(property.value());
    assert(spec != nullptr);
    assert(value.ok());
    state.put_property(ObjectKind::kCluster, "", spec->name, value.value());
  }
  if (const Value* json = state.stored_property(ObjectKind::kCluster, "", kDisksJson)) {
    // A stored bootstrap may contain invalid JSON, which describes no disks.
    if (Result<std::vector<pb::Disk>> disks = read_disks_json(json->text())) {
      for (pb::Disk& disk : disks.take()) state.put(std::move(disk));
    }
  }
  state.erase_property(ObjectKind::kCluster, "", kDisksJson);
  pb::Cluster bounded = state.cluster();
  bounded.set_lease_bound_ns(state.role_lease_length());
  state.put(std::move(bounded));
  return state;
}

const pb::Node* ClusterState::node_named(std::string_view exact) const {
  const pb::Node* row = find_node(exact);
  return row != nullptr && row->name() == exact ? row : nullptr;
}

const pb::Node* ClusterState::find_node(std::string_view typed) const {
  const pb::Node* row = node(names_->find_node(typed));
  return row != nullptr && !row->evicted() ? row : nullptr;
}

const pb::Vm* ClusterState::vm(const std::string& name) const {
  return find_row(vms_, name);
}
const pb::Vm* ClusterState::vm_of_guest(const std::string& guest) const {
  const auto renamed = renamed_vms_.find(guest);
  if (renamed != renamed_vms_.end()) return vm(renamed->second);
  const pb::Vm* row = vm(guest);
  return row != nullptr && row->guest_name().empty() ? row : nullptr;
}
const pb::Vm* ClusterState::group(const std::string& name) const {
  const pb::Vm* row = vm(name);
  if (row == nullptr) row = find_row(groups_without_vm_, name);
  return row != nullptr ? row : find_row(core_groups_, name);
}
std::vector<const pb::Vm*> ClusterState::groups() const {
  std::vector<const pb::Vm*> groups;
  groups.reserve(vms_.size() + groups_without_vm_.size());
  for (const auto& [name, row] : vms_) groups.push_back(row.get());
  for (const auto& [name, row] : groups_without_vm_) groups.push_back(row.get());
  return groups;
}
std::vector<const pb::Vm*> ClusterState::groups_on(NodeId node) const {
  std::vector<const pb::Vm*> owned;
  owners_.for_each_group(node, [&](const std::string& name) { owned.push_back(group(name)); });
  return owned;
}

std::vector<std::string> ClusterState::objects_listing(
    ObjectKind kind, std::string_view property, const std::vector<std::string>& names) const {
  if (names.empty()) return {};
  return property_index_.objects_listing(*find(kind, property), names);
}

const pb::Resource* ClusterState::resource(const std::string& name) const {
  return find_row(resources_, name);
}

std::vector<const pb::Resource*> ClusterState::resources_of(const std::string& group) const {
  std::vector<const pb::Resource*> resources;
  for (auto one = resources_by_group_.lower_bound({group, ""});
       one != resources_by_group_.end() && one->first.first == group; ++one) {
    resources.push_back(resource(one->first.second));
  }
  return resources;
}
const pb::Task* ClusterState::task(TaskId id) const {
  return find_row(tasks_, id);
}

const pb::Task* ClusterState::job_of(const pb::Vm& vm) const {
  return vm.job() == 0 ? nullptr : task(vm.job());
}

const pb::Task* ClusterState::open_migration(const pb::Vm& vm) const {
  const pb::Task* job = job_of(vm);
  if (job != nullptr && job->job().phase() != 0) return job;
  for (const TaskId id : waiting_jobs()) {
    if (tasks_.at(id)->job().vm() == vm.name()) return tasks_.at(id).get();
  }
  return job;
}

const pb::Task* ClusterState::last_migration(const std::string& vm) const {
  const auto behind = migrations_.upper_bound({vm, std::numeric_limits<TaskId>::max()});
  if (behind == migrations_.begin()) return nullptr;
  const auto& [of, id] = std::prev(behind)->first;
  return of == vm ? task(id) : nullptr;
}

const pb::Reply* ClusterState::reply(const std::string& client, std::uint64_t sequence) const {
  const pb::StoredReply* stored = find_row(replies_, reply_key(client, sequence));
  return stored == nullptr ? nullptr : &stored->reply();
}

bool ClusterState::has(ObjectKind kind, const std::string& object) const {
  switch (kind) {
    case ObjectKind::kVm:
      return vm(object) != nullptr;
    case ObjectKind::kGroup:
      return group(object) != nullptr;
    case ObjectKind::kResource:
      return resource(object) != nullptr || vm_of_resource(*this, object) != nullptr ||
             is_witness_resource(*this, object);
    case ObjectKind::kNode:
      return node_named(object) != nullptr;
    case ObjectKind::kCluster:
      return object.empty();
    case ObjectKind::kVolume:
      return object == first_volume(*this) || volumes_.contains(object);
    case ObjectKind::kNetwork: {
      const NetworkId id = find_network(*this, object);
      return id != 0 && names_->network(id) == object;
    }
    case ObjectKind::kSwitch:
      return switch_called(*this, object) == object;
    default:
      return is_set(kind, object, "Name");
  }
}

const Value* ClusterState::stored_property(ObjectKind kind, const std::string& object,
                                           std::string_view name) const {
  const PropertySpec* spec = find(kind, name);
  assert(spec != nullptr);
  return property_index_.value_of(*spec, object);
}

Value ClusterState::property(ObjectKind kind, const std::string& object,
                             std::string_view name) const {
  const PropertySpec* spec = find(kind, name);
  assert(spec != nullptr);
  if (const auto view = property_view(*this, kind, object, spec->name)) return *view;
  const Value* stored = property_index_.value_of(*spec, object);
  return stored != nullptr ? *stored : usual_value(*this, object, *spec);
}

bool ClusterState::is_set(ObjectKind kind, const std::string& object, std::string_view name) const {
  return stored_property(kind, object, name) != nullptr;
}

std::vector<std::string> ClusterState::objects_with(ObjectKind kind,
                                                    std::string_view property) const {
  const PropertySpec* spec = find(kind, property);
  assert(spec != nullptr);
  return property_index_.objects_with(*spec);
}

std::uint32_t ClusterState::cluster_dword(std::string_view name) const {
  return static_cast<std::uint32_t>(property(ObjectKind::kCluster, "", name).number());
}

MigrationState ClusterState::migration_state(const std::string& vm) const {
  // Scenarios read this after every event, so the property table is searched only once.
  static const PropertySpec& kProperty = *find(ObjectKind::kVm, "MigrationState");
  const Value* value = property_index_.value_of(kProperty, vm);
  if (value == nullptr) return MigrationState::kNoMigration;
  const auto state = migration_state_of(static_cast<std::uint32_t>(value->number()));
  assert(state.has_value());
  return *state;
}

// More than a run lasts, and little enough to count with.
constexpr std::uint32_t kLongestIsolation = 366 * 86'400;

SiteId ClusterState::preferred_site(ObjectKind kind, const std::string& group) const {
  if (layout().sites == 1) return kNoSite;
  return names_->find_site(property(kind, group, "PreferredSite").text());
}

void ClusterState::read_settings() {
  const Value* profile = stored_property(ObjectKind::kCluster, "", "Profile");
  profile_ = profile == nullptr ? &profiles().front() : find_profile(profile->text());
  Layout layout{cluster_dword("SiteCount"), cluster_dword("NetworkCount"),
                cluster_dword("SiteLatency") * kMillisecond};
  for (const auto* table : {&nodes_, &evicted_}) {
    for (const auto& [id, row] : *table) {
      if (row->site() != kNoSite) layout.placed.at(row->site() - 1) |= bit_of(id);
    }
  }
  order_networks(*this, layout);
  const std::string far = layout.sites > 1 ? "CrossSite" : "SameSubnet";
  const Duration near_delay = cluster_dword("SameSubnetDelay") * kMillisecond;
  const Duration far_delay = cluster_dword(far + "Delay") * kMillisecond;
  heartbeat_intervals_ = {layout, near_delay, far_delay};
  detection_times_ = {layout, near_delay * cluster_dword("SameSubnetThreshold"),
                      far_delay * cluster_dword(far + "Threshold")};
  constexpr std::uint32_t kIsolatedAlways = 2;
  const bool isolates = cluster_dword("ResiliencyLevel") == kIsolatedAlways;
  const std::uint32_t seconds = isolates ? cluster_dword("ResiliencyDefaultPeriod") : 0;
  isolation_period_ = std::min(seconds, kLongestIsolation) * kSecond;
  role_lease_length_ =
      role_lease_length_for(detection_time(), cluster_dword("LogElectionTimeout") * kMillisecond);
}

std::uint64_t ClusterState::memory_free(const pb::Node& node) const {
  const std::uint64_t taken = memory_in_use(node.id()) + reserved_on(*this, node);
  return node.memory_bytes() - std::min(taken, node.memory_bytes());
}

void ClusterState::put(pb::Cluster row) {
  if (!std::ranges::equal(row.site_names(), names_->own_sites())) {
    SiteId id = 0;
    for (const std::string& name : row.site_names()) unshared(names_).name_site(++id, name);
  }
  if (!std::ranges::equal(row.network_names(), names_->own_networks())) {
    for (int i = 0; i < int{kLastNetwork}; ++i) {
      unshared(names_).name_network(static_cast<NetworkId>(i + 1),
                                    i < row.network_names_size() ? row.network_names(i) : "");
    }
  }
  RowPtr<pb::Cluster> shared = shared_row(std::move(row));
  touched_[cluster_key()] = {shared, nullptr};
  cluster_ = std::move(shared);
}

void ClusterState::put(pb::Node row) {
  const NodeId id = row.id();
  RowPtr<pb::Node> shared = shared_row(std::move(row));
  touched_[node_key(id)] = {shared, nullptr};
  const bool is_evicted = shared->evicted();
  OwnerIndex::Totals totals = owners_.of(id);
  const std::uint32_t generation = generation_of(shared->incarnation());
  const bool is_new =
      totals.row == nullptr || generation != generation_of(totals.row->incarnation());
  const bool changes_layout = is_new && (shared->site() != kNoSite || generation != 0);
  if (is_new && shared->name() != names_->node(id)) unshared(names_).name_node(id, shared->name());
  has_ever_evicted_ = has_ever_evicted_ || is_evicted || generation != 0;
  if (is_new || totals.row->incarnation() != shared->incarnation()) {
    totals.vms_of_process = static_cast<std::uint32_t>(
        std::ranges::count_if(groups_on(id), [&shared](const pb::Vm* group) {
          return !group->only_group() && group->owner_incarnation() == shared->incarnation();
        }));
  }
  owners_.put_node(shared.get(), totals.vms_of_process);
  (is_evicted ? evicted_ : nodes_).put(id, std::move(shared));
  if (is_evicted || generation != 0) (is_evicted ? nodes_ : evicted_).erase(id);
  if (changes_layout) read_settings();
}

void ClusterState::put(pb::Vm row) {
  const std::string name = row.name();
  group_names_.add(name);
  RowPtr<pb::Vm> shared = shared_row(std::move(row));
  const pb::Vm* former = group(name);
  if (shared->is_core()) {
    if (former != nullptr && !former->is_core()) {
      owners_.remove_group(*former);
      groups_without_vm_.erase(name);
    }
    touched_[group_key(name)] = {shared, nullptr};
    return core_groups_.put(name, std::move(shared));
  }
  if (former == nullptr || former->owner() != shared->owner() ||
      former->owner_incarnation() != shared->owner_incarnation() ||
      former->is_unclustered() != shared->is_unclustered()) {
    if (former != nullptr) owners_.remove_group(*former);
    owners_.add_group(*shared);
  }
  if (shared->only_group()) {
    touched_[group_key(name)] = {shared, nullptr};
    groups_without_vm_.put(name, std::move(shared));
    return;
  }
  touched_[vm_key(name)] = {shared, nullptr};
  file_index_.update_vm(former, shared.get());
  if (former == nullptr && !shared->guest_name().empty()) {
    renamed_vms_.put(shared->guest_name(), name);
  }
  if (former != nullptr) {
    owners_.remove_memory(*former, job_of(*former));
    if (former->job() != shared->job()) set_member(jobs_in_flight_, former->job(), false);
  }
  owners_.add_memory(*shared, job_of(*shared));
  if (shared->job() != 0) set_member(jobs_in_flight_, shared->job(), true);
  vms_.put(name, std::move(shared));
}

void ClusterState::put(pb::Resource row) {
  const std::string name = row.name();
  resource_names_.add(name);
  const pb::Resource* former = resource(name);
  if (former != nullptr && former->group() != row.group()) {
    resources_by_group_.erase({former->group(), name});
  }
  resources_by_group_.put({row.group(), name});
  RowPtr<pb::Resource> shared = shared_row(std::move(row));
  touched_[resource_key(name)] = {shared, nullptr};
  resources_.put(name, std::move(shared));
}

void ClusterState::put(pb::SharedVolume row) {
  const std::string name = row.name();
  RowPtr<pb::SharedVolume> shared = shared_row(std::move(row));
  touched_[volume_key(name)] = {shared, nullptr};
  volumes_.put(name, std::move(shared));
}

void ClusterState::put(pb::Hardware row) {
  const std::string vm = row.vm();
  RowPtr<pb::Hardware> shared = shared_row(std::move(row));
  touched_[hardware_key(vm)] = {shared, nullptr};
  file_index_.update_hardware(find_row(hardware_, vm), shared.get());
  hardware_.put(vm, std::move(shared));
}

void ClusterState::put(pb::Disk row) {
  const std::string path = folded(row.path());
  RowPtr<pb::Disk> shared = shared_row(std::move(row));
  touched_[disk_key(path)] = {shared, nullptr};
  file_index_.update_disk(find_row(disks_, path), shared.get());
  disks_.put(path, std::move(shared));
}

void ClusterState::put(pb::Task row) {
  const TaskId id = row.id();
  set_member(waiting_jobs_, id, row.has_job() && waits_for_its_turn(row.job()));
  if (row.has_job() && !migrations_.contains({row.job().vm(), id})) {
    migrations_.put({row.job().vm(), id});
  }
  RowPtr<pb::Task> shared = shared_row(std::move(row));
  touched_[task_key(id)] = {shared, nullptr};
  const pb::Vm* moved = vm(shared->job().vm());  // null unless it is a migration
  if (moved != nullptr) owners_.remove_memory(*moved, job_of(*moved));
  tasks_.put(id, std::move(shared));
  if (moved != nullptr) owners_.add_memory(*moved, job_of(*moved));
}

void ClusterState::put(pb::EventRecord row) {
  const std::uint64_t number = row.number();
  RowPtr<pb::EventRecord> shared = shared_row(std::move(row));
  touched_[event_key(number)] = {shared, nullptr};
  events_.put(number, std::move(shared));
}

void ClusterState::put(pb::StoredReply row) {
  std::string key = reply_key(row.client(), row.sequence());
  replies_by_order_.put(row.order(), key);
  RowPtr<pb::StoredReply> shared = shared_row(std::move(row));
  touched_[key] = {shared, nullptr};
  replies_.put(std::move(key), std::move(shared));
}

void ClusterState::put_property(ObjectKind kind, const std::string& object, std::string_view name,
                                const Value& value) {
  const PropertySpec* spec = find(kind, name);
  assert(spec != nullptr);
  assert(!validate(*spec, value).has_value());
  const std::string key = property_key(kind, object, spec->name);
  RowPtr<Value> shared = shared_row(value);
  touched_[key] = {nullptr, shared};
  property_index_.put(key, shared);
  properties_.put(key, std::move(shared));
  const bool is_free_text = spec->format == Format::kSz && spec->name != "Profile";
  if ((kind == ObjectKind::kCluster || kind == ObjectKind::kNetwork) && !is_free_text) {
    read_settings();
  }
}

void ClusterState::erase_property(ObjectKind kind, const std::string& object,
                                  std::string_view name) {
  const std::string key = property_key(kind, object, name);
  if (!properties_.erase(key)) return;
  touched_[key] = {};
  property_index_.put(key, nullptr);
  if (kind == ObjectKind::kCluster || kind == ObjectKind::kNetwork) read_settings();
}

void ClusterState::move_properties(ObjectKind kind, const std::string& from,
                                   const std::string& to) {
  erase_properties(kind, to);
  for (const PropertySpec& spec : properties_of(kind)) {
    const Value* value = property_index_.value_of(spec, from);
    if (value != nullptr) put_property(kind, to, spec.name, Value(*value));
  }
  erase_properties(kind, from);
}

void ClusterState::erase_properties(ObjectKind kind, const std::string& object) {
  const std::string prefix = property_key(kind, object, "");
  for (auto row = properties_.lower_bound(prefix);
       row != properties_.end() && row->first.starts_with(prefix);
       row = properties_.lower_bound(prefix)) {
    touched_[row->first] = {};
    property_index_.put(row->first, nullptr);
    properties_.erase(row->first);
  }
}

void ClusterState::erase_group(const std::string& name) {
  for (const pb::Resource* resource : resources_of(name)) erase_resource(resource->name());
  if (const pb::Vm* erased = group(name)) owners_.remove_group(*erased);
  if (const pb::Vm* erased = vm(name)) {
    owners_.remove_memory(*erased, job_of(*erased));
    set_member(jobs_in_flight_, erased->job(), false);
    renamed_vms_.erase(erased->guest_name());
    file_index_.update_vm(erased, nullptr);
    file_index_.update_hardware(find_row(hardware_, name), nullptr);
    vms_.erase(name);
    if (hardware_.erase(name)) touched_[hardware_key(name)] = {};
  }
  touched_[groups_without_vm_.erase(name) ? group_key(name) : vm_key(name)] = {};
  group_names_.remove(name);
  erase_properties(ObjectKind::kVm, name);
  erase_properties(ObjectKind::kGroup, name);
}

void ClusterState::erase_resource(const std::string& name) {
  if (!resources_.contains(name)) return;
  const HeldRow<pb::Resource> erased = resources_.at(name);  // `name` may be its own
  resources_by_group_.erase({erased->group(), name});
  resources_.erase(name);
  resource_names_.remove(name);
  touched_[resource_key(name)] = {};
  erase_properties(ObjectKind::kResource, name);
}

void ClusterState::erase_volume(const std::string& name) {
  volumes_.erase(name);
  touched_[volume_key(name)] = {};
  erase_properties(ObjectKind::kVolume, name);
}

void ClusterState::erase_disk(const std::string& path) {
  const std::string key = folded(path);
  file_index_.update_disk(find_row(disks_, key), nullptr);
  if (disks_.erase(key)) touched_[disk_key(key)] = {};
}

void ClusterState::erase_task(TaskId id) {
  if (const pb::Task* erased = task(id)) {
    const std::string of = erased->job().vm();  // empty unless it is a migration
    const pb::Vm* moved = vm(of);
    if (moved != nullptr) owners_.remove_memory(*moved, job_of(*moved));
    tasks_.erase(id);
    migrations_.erase({of, id});
    if (moved != nullptr) owners_.add_memory(*moved, job_of(*moved));
  }
  set_member(waiting_jobs_, id, false);
  touched_[task_key(id)] = {};
}

void ClusterState::erase_event(std::uint64_t number) {
  events_.erase(number);
  touched_[event_key(number)] = {};
}

void ClusterState::trim_replies(std::size_t keep) {
  while (replies_by_order_.size() > keep) {
    const auto& [order, key] = *replies_by_order_.begin();
    replies_.erase(key);
    touched_[key] = {};
    replies_by_order_.erase(order);
  }
}

}  // namespace failsim
