// Groups and their resources, those of VMs included.
#include <utility>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/state/object_name.h"
#include "cluster/state/resource_view.h"
#include "node/api/api.h"
#include "node/api/render.h"

namespace failsim::node {

namespace json = boost::json;

void Api::get_groups(const CallPtr& call) {
  answer_list(call, no_vm, [](const ClusterState& state, const LiveByVm&) -> HttpResponse {
    json::array groups;
    for (const pb::Vm* group : state.groups()) groups.push_back(render::group(state, *group));
    return {200, json::serialize(groups)};
  });
}

void Api::get_group(const CallPtr& call) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
  after_read(call, [this, call] {
    const pb::Vm* const group = node_.state().group(node_.state().vm_name(call->names[0]));
    if (group == nullptr) return refuse(call, no_such_group(call->names[0]));
    answer(call, render::group(node_.state(), *group));
  });
}

void Api::get_resources(const CallPtr& call) {
  answer_list(call, no_vm, [](const ClusterState& state, const LiveByVm&) -> HttpResponse {
    json::array resources;
    for (const pb::Vm* group : state.groups()) {
      for (const ResourceView& one : resources_in(state, *group)) {
        resources.push_back(render::resource(state, one));
      }
    }
    return {200, json::serialize(resources)};
  });
}

void Api::get_resource(const CallPtr& call) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
  after_read(call, [this, call] {
    const ClusterState& state = node_.state();
    const std::string name = resource_called(state, call->names[0]);
    if (!state.has(ObjectKind::kResource, name)) {
      return refuse(call, no_such_resource(call->names[0]));
    }
    answer(call, render::resource(state, resource_named(state, name)));
  });
}

}  // namespace failsim::node
