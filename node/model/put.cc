#include "node/model/put.h"

#include <algorithm>
#include <charconv>

#include "cluster/apply/apply.h"
#include "node/model/wmi.h"

namespace failsim::model {
namespace {

// The stored property behind a WMI property.
struct Destination {
  ObjectName object;
  const PropertySpec* spec;
  Type type;  // in WMI
};

std::optional<Destination> destination_of(const Object& object, std::string_view name) {
  const std::size_t dot = name.find('.');
  const Property* property = find_wmi_property(*object.type, name.substr(0, dot));
  if (property == nullptr) return std::nullopt;
  if (property->names.wmi == kPrivateProperties && dot != name.npos) {
    const std::optional<ObjectName> owner = object.type->wmi.private_object(object);
    if (!owner) return std::nullopt;
    for (const auto& [private_name, spec] : private_specs(object, owner->kind)) {
      if (is_same_name(private_name, name.substr(dot + 1))) {
        return Destination{*owner, spec, type_of(*spec)};
      }
    }
    return std::nullopt;
  }
  if (property->stored.empty() || dot != name.npos) return std::nullopt;
  const ObjectName owner = stored_object(object);
  return Destination{owner, find(owner.kind, property->stored), property->type};
}

// Converts the WMI value to the text that parse() takes for the stored property.
Result<std::string> stored_text(Type type, const std::vector<std::string>& texts) {
  if (type.is_list) return joined_items(texts);
  if (texts.size() > 1) {
    return Error{Code::kInvalidData, "A property that is not an array was given several values.",
                 "Give one value."};
  }
  const std::string text = texts.empty() ? "" : texts.front();
  if (type.kind == Kind::kFlag && is_same_name(text, "true")) return std::string("1");
  if (type.kind == Kind::kFlag && is_same_name(text, "false")) return std::string("0");
  std::int32_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  const bool is_sint32 = type.kind == Kind::kSint32 && error == std::errc() && stop == end;
  return is_sint32 ? std::to_string(static_cast<std::uint32_t>(number)) : text;
}

// Returns true if the property already has the value that a client has sent as these texts.
bool has_value(const Property& property, const Object& object, std::vector<std::string> texts) {
  const Value value = read(property, object);
  std::vector<std::string> current;
  for (const Value& item : property.type.is_list ? value.items : std::vector{value}) {
    if (!item.is_null) current.push_back(scalar_text(property.type, item));
  }
  std::erase(current, "");
  std::erase(texts, "");
  return property.type.kind == Kind::kFlag ? std::ranges::equal(current, texts, is_same_name)
                                           : current == texts;
}

std::optional<Error> first_refusal(ClusterState state, const std::vector<pb::Request>& requests) {
  pb::Command command;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    *command.mutable_request() = requests[i];
    command.mutable_request()->set_client("(trial)");  // no client can have this name
    command.mutable_request()->set_sequence(i);
    const pb::Reply reply = apply(state, command, 0).reply.value();
    if (reply.code() != 0) {
      return Error{static_cast<Code>(reply.code()), reply.message(), reply.next()};
    }
  }
  return std::nullopt;
}

}  // namespace

Result<Put> plan_put(const Object& object, const Input& wanted) {
  Put put;
  for (const std::string& name : wanted.names()) {
    if (const Property* own = find_wmi_property(*object.type, name); own && own->set != nullptr) {
      if (has_value(*own, object, wanted.texts(name))) continue;
      Type item = own->type;
      item.is_list = false;  // A list with a setter has one item.
      const Result<std::string> text = stored_text(item, wanted.texts(name));
      if (!text) return text.error();
      Result<pb::Request> request = own->set(object, text.value());
      if (!request) return request.error();
      put.requests.push_back(request.take());
      continue;
    }
    const std::optional<Destination> to = destination_of(object, name);
    if (!to || to->spec->access == Access::kReadOnly) {
      put.ignored.push_back(name);
      continue;
    }
    const Result<std::string> text = stored_text(to->type, wanted.texts(name));
    if (!text) return text.error();
    if (text.value() == to_text(read_stored(*object.snapshot, to->object, *to->spec))) continue;
    Result<pb::Request> request = set_property_request(to->object, *to->spec, text.value());
    if (!request) return request.error();
    put.requests.push_back(request.take());
  }
  if (auto error = first_refusal(object.state(), put.requests)) return *error;
  return put;
}

Result<pb::Request> plan_modification(const Object& object, const Input& wanted) {
  const Result<Put> put = plan_put(object, wanted);
  if (!put) return put.error();
  for (const std::string& name : put.value().ignored) {
    const Property* property = find_wmi_property(*object.type, name);
    // Clients write times in their own formats.
    if (property != nullptr &&
        (property->type.kind == Kind::kTime || has_value(*property, object, wanted.texts(name))))
      continue;
    return Error{Code::kInvalidParameter, "The property " + name + " cannot be changed.", ""};
  }
  if (put.value().requests.size() > 1) {
    return Error{Code::kInvalidParameter, "A call can change only one property.", ""};
  }
  return put.value().requests.empty() ? pb::Request() : put.value().requests.front();
}

}  // namespace failsim::model
