// Requests after which every class of the object model has an object.
#pragma once

#include <string>
#include <vector>

#include "cluster/proto/command.pb.h"

namespace failsim {

inline std::vector<pb::Request> requests_for_optional_parts(const std::string& vm) {
  std::vector<pb::Request> requests(3);
  requests[0].mutable_add_switch()->set_name("lan");
  requests[1].mutable_create_checkpoint()->set_vm(vm);
  requests[2].mutable_set_guest_data()->set_vm(vm);
  requests[2].mutable_set_guest_data()->set_key("OSName");
  for (const char* object : {"affinity_rule/near", "group_set/back", "available_disk/spare"}) {
    requests.emplace_back().mutable_create_object()->set_object(object);
  }
  return requests;
}

}  // namespace failsim
