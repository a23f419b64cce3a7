#include "tools/backend/processes/recording/recorded_writes.h"

#include <algorithm>

#include "cluster/apply/references.h"
#include "cluster/apply/stored_hardware.h"
#include "tools/check/answer.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kPlacesInARead = 16;  // in turn: a cluster may have thousands
// These properties are not checked, because the cluster writes them too.
constexpr std::string_view kWrittenByCluster[] = {"MigrationState", "NextOfflineAction",
                                                  "PersistentState"};
constexpr const char* kExists = "exists";
constexpr const char* kDoesNot = "does not exist";

}  // namespace

void RecordedWrites::learn_names(const ClusterState& state) {
  if (state.nodes().size() <= named_nodes_) return;
  named_nodes_ = state.nodes().size();
  names_ = state.names();
}

std::optional<RecordedWrites::Write> RecordedWrites::write_of(const pb::Request& request) const {
  if (request.has_create_vm()) {
    return Write{{ObjectKind::kVm, request.create_vm().name(), ""}, kExists};
  }
  if (request.has_delete_vm()) {
    return Write{{ObjectKind::kVm, request.delete_vm().vm(), ""}, kDoesNot};
  }
  if (!request.has_set_property()) return std::nullopt;
  pb::Request::SetProperty set = request.set_property();
  use_own_names(names_, set);
  const auto kind = object_kind_named(set.kind());
  const auto value = decode_value(set.value());
  if (!kind || !value) return std::nullopt;
  const auto spec = lookup(*kind, set.name());
  if (!spec || std::ranges::count(kWrittenByCluster, spec.value()->name) != 0) return std::nullopt;
  return Write{{*kind, set.object(), std::string(spec.value()->name)}, to_text(value.value())};
}

std::string RecordedWrites::name_of(const Place& place) {
  std::string object(name(place.kind));
  if (!place.object.empty()) object += "/" + place.object;
  return place.property.empty() ? object : place.property + " of " + object + ", as recorded,";
}

std::string RecordedWrites::value_in(const ClusterState& state, const Place& place) {
  if (place.property.empty()) return state.vm(place.object) != nullptr ? kExists : kDoesNot;
  return to_text(state.property(place.kind, place.object, place.property));
}

bool RecordedWrites::is_deleted(const Place& place) const {
  const bool is_about_nodes = place.kind == ObjectKind::kNode || refers_to_nodes(place.property);
  if (was_node_evicted_ && is_about_nodes) return true;
  // Apply changes the spelling of the names in these values, and removes those of deleted objects.
  if (place.kind > ObjectKind::kNetwork || place.property == "FaultDomain") return true;
  if (was_anything_renamed_ || is_hardware_json(place.property)) return true;
  if (place.kind == ObjectKind::kNetwork && place.property.ends_with("Metric")) return true;
  const bool is_of_hardware = place.kind == ObjectKind::kGroup ||
                              place.property.starts_with("VirtualSwitch") ||
                              place.property.ends_with("Memory");
  if (was_hardware_changed_ && is_of_hardware) return true;
  if (place.kind == ObjectKind::kVolume) return was_volume_removed_;
  if (place.property == "ProviderNames") return !vms_deleted_.empty();  // one of them may be named
  const bool is_of_vm = place.kind == ObjectKind::kVm || place.kind == ObjectKind::kGroup;
  return is_of_vm && !place.property.empty() && vms_deleted_.contains(place.object);
}

void RecordedWrites::asked(const pb::Request& request, history::Checker& checker) {
  if (request.has_evict_node()) was_node_evicted_ = true;
  if (request.has_remove_volume()) was_volume_removed_ = true;
  if (request.body_case() >= pb::Request::kCreateObject) was_anything_renamed_ = true;
  if (request.body_case() >= pb::Request::kRenameVm) {
    (request.body_case() <= pb::Request::kRenameVolume ? was_anything_renamed_
                                                       : was_hardware_changed_) = true;
  }
  const auto write = write_of(request);
  if (!write || !begun_.insert({request.client(), request.sequence()}).second) return;
  places_[write->place].last_call = ++calls_;
  if (request.has_delete_vm()) vms_deleted_.insert(write->place.object);
  checker.tell(history::WriteBegan{name_of(write->place), write->value});
}

void RecordedWrites::answered(const pb::Request& request, const pb::Reply& reply,
                              history::Checker& checker) {
  const auto write = write_of(request);
  if (!write) return;
  Standing& standing = places_[write->place];
  standing.last_call = ++calls_;
  if (reply.code() == 0) {
    standing.is_acknowledged = true;
    checker.tell(history::WriteAcknowledged{name_of(write->place), write->value});
  } else if (reply.index() != 0) {
    checker.tell(history::WriteRefused{name_of(write->place), write->value});
  }
}

void RecordedWrites::read_begins(const handover::Process& process, std::uint64_t token) {
  reads_[{process, token}] = calls_;
}

// What was written meanwhile may be read or not.
void RecordedWrites::read_ends(const handover::Process& process, const ReadAllowed& answer,
                               const ClusterState& state, history::Checker& checker) {
  const auto read = reads_.extract({process, answer.token});
  if (read.empty() || answer.code != 0 || places_.empty()) return;
  auto place = places_.lower_bound(next_);
  for (std::size_t i = 0; i < std::min(kPlacesInARead, places_.size()); ++i, ++place) {
    if (place == places_.end()) place = places_.begin();
    const auto& [where, standing] = *place;
    const bool is_settled = standing.is_acknowledged && standing.last_call <= read.mapped();
    if (!is_settled || is_deleted(where)) continue;
    checker.tell(history::ReadSaw{name_of(where), value_in(state, where)});
  }
  next_ = place == places_.end() ? Place{} : place->first;
}

}  // namespace failsim::cli
