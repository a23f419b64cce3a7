#include "tools/whatif/keys.h"

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/resource_view.h"

namespace failsim::whatif {

bool is_of_config(const request::Argument& option) {
  return !option.fields.empty() &&
         option.fields.front().descriptor().containing_type() == pb::VmConfig::descriptor();
}

bool is_layout(const PropertySpec& spec) {
  return spec.name == "SiteCount" || spec.name == "NetworkCount";
}

std::vector<std::string> resources_of_vm(const std::string& vm) {
  return {vm_resource(vm), vm_resource("Configuration " + vm)};
}

Result<const PropertySpec*> property_called(const std::string& key,
                                            const std::vector<ObjectKind>& kinds,
                                            const std::vector<std::string>& other) {
  for (const ObjectKind kind : kinds) {
    if (const PropertySpec* spec = find(kind, key)) return spec;
  }
  std::vector<std::string_view> known(other.begin(), other.end());
  std::string next = other.empty() ? "" : "The valid keys are " + list_of(known) + ". ";
  for (const ObjectKind kind : kinds) {
    for (const PropertySpec& spec : properties_of(kind)) known.push_back(spec.name);
  }
  next += "docs/reference/properties.md lists the properties.";
  return Error{Code::kNotFound, "There is no \"" + shortened(key) + "\" here.",
               did_you_mean(key, known, next)};
}

pb::Request property_request(const PropertySpec& spec, const std::string& object,
                             const Value& value) {
  pb::Request request;
  pb::Request::SetProperty& set = *request.mutable_set_property();
  set.set_kind(std::string(name(spec.kind)));
  set.set_object(object);
  set.set_name(std::string(spec.name));
  set.set_value(encode_value(value).take());
  return request;
}

Result<pb::Request> witness_request(const std::string& typed) {
  const request::Form& form = *request::find_form("quorum set");
  return request::request_of(form, {form.verb(), {}, {{"--witness", folded(typed)}}}, {});
}

Result<std::uint64_t> parse_node_memory(const std::string& typed) {
  Result<std::uint64_t> bytes = parse_size(typed);
  if (!bytes || bytes.value() >= kMebibyte) return bytes;
  return Error{Code::kInvalidParameter, "A node needs at least 1 MiB.", "Write it like 512GiB."};
}

}  // namespace failsim::whatif
