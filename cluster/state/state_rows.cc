// Converts a ClusterState to and from the rows that stores and snapshots hold, and hashes it.
#include <cassert>
#include <utility>

#include "cluster/state/cluster_state.h"
#include "cluster/state/field_hash.h"

namespace failsim {
namespace {

template <typename Row>
Row parsed(const std::string& bytes) {
  Row row;
  const bool well_formed = row.ParseFromString(bytes);
  assert(well_formed);
  return row;
}

}  // namespace

ClusterState ClusterState::from_rows(const std::vector<RowChange>& rows) {
  ClusterState state;
  for (const RowChange& row : rows) {
    assert(row.value.has_value());
    const std::string& key = row.key;
    if (key == "cluster") {
      state.put(parsed<pb::Cluster>(*row.value));
    } else if (key.starts_with("node/")) {
      state.put(parsed<pb::Node>(*row.value));
    } else if (key.starts_with("vm/") || key.starts_with("group/")) {
      state.put(parsed<pb::Vm>(*row.value));
    } else if (key.starts_with("resource/")) {
      state.put(parsed<pb::Resource>(*row.value));
    } else if (key.starts_with("volume/")) {
      state.put(parsed<pb::SharedVolume>(*row.value));
    } else if (key.starts_with("hardware/")) {
      state.put(parsed<pb::Hardware>(*row.value));
    } else if (key.starts_with("disk/")) {
      state.put(parsed<pb::Disk>(*row.value));
    } else if (key.starts_with("task/")) {
      state.put(parsed<pb::Task>(*row.value));
    } else if (key.starts_with("event/")) {
      state.put(parsed<pb::EventRecord>(*row.value));
    } else if (key.starts_with("reply/")) {
      state.put(parsed<pb::StoredReply>(*row.value));
    } else {
      assert(key.starts_with("property/"));
      Result<Value> value = decode_value(*row.value);
      assert(value.ok());
      const RowPtr<Value> shared = shared_row(value.take());
      state.properties_.put(key, shared);
      state.property_index_.put(key, shared);
    }
    state.touched_.clear();
  }
  state.read_settings();
  return state;
}

std::vector<RowChange> ClusterState::rows() const {
  std::vector<RowChange> rows;
  rows.push_back({cluster_key(), cluster_->SerializeAsString()});
  for (const auto& [path, row] : disks_) rows.push_back({disk_key(path), row->SerializeAsString()});
  for (const auto& [number, row] : events_) {
    rows.push_back({event_key(number), row->SerializeAsString()});
  }
  auto all_groups = groups_without_vm_;
  for (const auto& [name, row] : core_groups_) all_groups.put(name, row);
  for (const auto& [name, row] : all_groups) {
    rows.push_back({group_key(name), row->SerializeAsString()});
  }
  for (const auto& [vm, row] : hardware_) {
    rows.push_back({hardware_key(vm), row->SerializeAsString()});
  }
  auto all_nodes = nodes_;
  for (const auto& [id, row] : evicted_) all_nodes.put(id, row);
  for (const auto& [id, row] : all_nodes) rows.push_back({node_key(id), row->SerializeAsString()});
  for (const auto& [key, value] : properties_) {
    rows.push_back({key, encode_value(*value).value()});
  }
  for (const auto& [key, row] : replies_) rows.push_back({key, row->SerializeAsString()});
  for (const auto& [name, row] : resources_) {
    rows.push_back({resource_key(name), row->SerializeAsString()});
  }
  for (const auto& [id, row] : tasks_) rows.push_back({task_key(id), row->SerializeAsString()});
  for (const auto& [name, row] : vms_) rows.push_back({vm_key(name), row->SerializeAsString()});
  for (const auto& [name, row] : volumes_) {
    rows.push_back({volume_key(name), row->SerializeAsString()});
  }
  return rows;
}

std::uint64_t ClusterState::hash() const {
  if (hash_ == nullptr || !touched_.empty()) return hash_rows();
  if (!hash_->has_value()) *hash_ = hash_rows();
  return **hash_;
}

std::uint64_t ClusterState::hash_rows() const {
  std::uint64_t hash = cluster_.hash();
  const auto add = [&](const auto& rows) {
    for (const auto& [key, row] : rows) hash = hash_number(row.hash(), hash);
  };
  add(nodes_);
  add(evicted_);
  add(vms_);
  add(groups_without_vm_);
  add(core_groups_);
  add(resources_);
  add(volumes_);
  add(hardware_);
  add(disks_);
  add(tasks_);
  add(events_);
  add(replies_);
  for (const auto& [key, value] : properties_) {
    hash = hash_number(value.hash(), hash_bytes(key, hash));
  }
  return hash;
}

std::vector<RowChange> ClusterState::take_changes() {
  std::vector<RowChange> changes;
  changes.reserve(touched_.size());
  while (!touched_.empty()) {
    auto entry = touched_.extract(touched_.begin());
    const Touched& touched = entry.mapped();
    RowChange change{std::move(entry.key()), std::nullopt};
    if (touched.row != nullptr) change.value = touched.row->SerializeAsString();
    if (touched.value != nullptr) change.value = encode_value(*touched.value).take();
    changes.push_back(std::move(change));
  }
  if (!changes.empty()) hash_ = std::make_shared<std::optional<std::uint64_t>>();
  return changes;
}

}  // namespace failsim
