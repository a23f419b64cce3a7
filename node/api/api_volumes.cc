// Shared volumes, as the cluster has agreed on them and as each node has them.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"
#include "cluster/state/object_name.h"
#include "cluster/state/volumes.h"
#include "node/api/api.h"
#include "node/api/json_words.h"

namespace failsim::node {
namespace {

boost::json::object volume_state(pb::VolumeState state) {
  return named(static_cast<std::uint32_t>(state), name(state));
}

boost::json::object volume_json(const ClusterState& state, const std::string& name) {
  const pb::SharedVolume volume = volume_named(state, name);
  const auto bytes = [&](std::string_view property) -> boost::json::value {
    const std::uint64_t set = state.property(ObjectKind::kVolume, name, property).number();
    return set == 0 ? boost::json::value() : boost::json::value(set * kMebibyte);
  };
  boost::json::array nodes;
  for (const auto& [id, node] : state.nodes()) {
    nodes.push_back(boost::json::object{{"name", node->name()},
                                        {"state", volume_state(state_on(state, volume, id))},
                                        {"reaches_disk", reaches(state, id, name)}});
  }
  boost::json::array vms;
  for (const auto& [vm, row] : state.vms()) {
    if (volume_of(*row) == name) vms.push_back(text(vm));
  }
  return {{"name", name},
          {"state", volume_state(volume.state())},
          {"owner_node", node_name(volume.coordinator())},
          {"is_offline", volume.is_offline()},
          {"is_as_at_birth", !state.volumes().contains(name)},
          {"size_bytes", bytes("Size")},
          {"used_bytes", bytes_used(state, name)},
          {"bytes_per_second", bytes("Speed")},
          {"vms", std::move(vms)},
          {"nodes", std::move(nodes)}};
}

}  // namespace

void Api::get_volumes(const CallPtr& call) {
  answer_list(call, no_vm, [](const ClusterState& state, const LiveByVm&) -> HttpResponse {
    boost::json::array volumes;
    for (const std::string& name : volume_names(state)) volumes.push_back(volume_json(state, name));
    return {200, boost::json::serialize(volumes)};
  });
}

void Api::get_volume(const CallPtr& call) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
  after_read(call, [this, call] {
    const ClusterState& state = node_.state();
    const std::string name = volume_called(state, call->names[0]);
    if (!state.has(ObjectKind::kVolume, name)) return refuse(call, no_such_volume(name));
    answer(call, volume_json(state, name));
  });
}

}  // namespace failsim::node
