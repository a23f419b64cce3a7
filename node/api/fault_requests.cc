#include "node/api/fault_requests.h"

#include <algorithm>

#include "cluster/property/property_table.h"
#include "node/model/model.h"

namespace failsim::node {

bool is_fault_property(std::string_view name) {
  return std::ranges::any_of(kFaultProperties, [name](std::string_view fault) {
    return model::is_same_name(fault, name);
  });
}

bool injects_fault(const pb::Request& request) {
  if (request.has_fail_resource() || request.has_hang_guest() || request.has_fail_application()) {
    return true;
  }
  const pb::Request::SetProperty& set = request.set_property();
  if (!is_fault_property(set.name())) return false;
  const std::optional<ObjectKind> kind = object_kind_named(set.kind());
  const PropertySpec* const spec = kind ? find(*kind, set.name()) : nullptr;
  const Result<Value> value = decode_value(set.value());
  return spec != nullptr && value && to_text(value.value()) != to_text(default_value(*spec));
}

}  // namespace failsim::node
