// Requests after which every class of the object model has an object.
#pragma once

#include <string>
#include <vector>

#include "node/model/method.h"

namespace failsim {

inline std::vector<pb::Request> requests_for_optional_parts(const ClusterState& state,
                                                            const std::string& vm) {
  std::vector<pb::Request> requests(3);
  requests[0].mutable_add_switch()->set_name("lan");
  requests[1].mutable_create_checkpoint()->set_vm(vm);
  requests[2].mutable_set_guest_data()->set_vm(vm);
  requests[2].mutable_set_guest_data()->set_key("OSName");
  for (const char* object : {"affinity_rule/near", "group_set/back", "available_disk/spare"}) {
    requests.emplace_back().mutable_create_object()->set_object(object);
  }
  pb::Request::SetVm& replicated = *requests.emplace_back().mutable_set_vm();
  replicated.set_vm(vm);
  replicated.mutable_options()->set_settings("ReplicationState=Replicating");
  pb::Request::AddAdapter& tagged = *requests.emplace_back().mutable_add_adapter();
  tagged.set_vm(vm);
  tagged.mutable_options()->set_vlan(7);
  pb::Request::CreateVm& old = *requests.emplace_back().mutable_create_vm();
  old.set_name("with-bios");
  *old.mutable_config() = state.vm(vm)->config();
  old.mutable_hardware()->set_generation(1);
  requests.push_back(model::set_property_request({ObjectKind::kCluster, ""},
                                                 *find(ObjectKind::kCluster, "S2DEnabled"), "1")
                         .take());
  for (const char* is_on : {"1", "0"}) {  // A repair follows.
    const PropertySpec& spec = *find(ObjectKind::kNode, "StorageMaintenanceMode");
    requests.push_back(
        model::set_property_request({ObjectKind::kNode, "node-1"}, spec, is_on).take());
  }
  return requests;
}

}  // namespace failsim
