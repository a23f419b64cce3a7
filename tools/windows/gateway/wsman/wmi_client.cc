#include "tools/windows/gateway/wsman/wmi_client.h"

#include <map>

#include "node/api/wmi_json.h"
#include "tools/windows/gateway/coverage.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/xml.h"

namespace failsim::remote {
namespace {

Properties from_json(const json::object& values, const json::object& types,
                     const std::string& prefix = "");

Property item_from_json(std::string name, const json::value& value, const json::object& types,
                        const std::string& prefix) {
  using enum Property::Kind;
  const std::string type = cli::text_in(types, optional_key(prefix + name));
  if (value.is_null()) return {std::move(name)};
  if (type.starts_with("object")) {
    Properties parts = from_json(value.as_object(), types, prefix + name + ".");
    return {std::move(name), kEmbedded, "", std::move(parts)};
  }
  if (const json::object* to = value.if_object()) {
    return {std::move(name), kReference,
            cli::text_in(*to, "namespace") + "/" + cli::text_in(*to, "class"),
            from_json(cli::object_in(*to, "keys"), {})};
  }
  if (value.is_bool()) return text_property(std::move(name), value.get_bool() ? "true" : "false");
  const auto kind = type == "datetime" ? kDatetime : type == "interval" ? kInterval : kText;
  return {std::move(name), kind, cli::plain(value)};
}

Properties from_json(const json::object& values, const json::object& types,
                     const std::string& prefix) {
  Properties properties;
  for (const auto& [name, value] : values) {
    if (!value.is_array()) {
      properties.push_back(item_from_json(name, value, types, prefix));
      continue;
    }
    for (const json::value& item : value.get_array()) {
      properties.push_back(item_from_json(name, item, types, prefix));
    }
  }
  return properties;
}

// Collects the texts under their dotted names. Each name gets an array.
void flatten(const Properties& properties, const std::string& prefix, json::object& flat) {
  for (const Property& property : properties) {
    const std::string name = prefix + property.name;
    if (property.kind == Property::Kind::kEmbedded || property.kind == Property::Kind::kReference) {
      flatten(property.parts, name + ".", flat);
    } else {
      flat.emplace(name, json::array()).first->value().get_array().emplace_back(property.text);
    }
  }
}

json::object flattened(const Properties& properties) {
  json::object flat;
  flatten(properties, "", flat);
  return flat;
}

// Hyper-V takes embedded instances as strings in CIM-XML (DSP0201). A string that cannot be parsed
// stays a string, which the method refuses.
Properties with_embedded_instances(Properties input) {
  for (Property& argument : input) {
    if (!trimmed(argument.text).starts_with('<')) continue;
    const Result<Element> instance = parse_xml(argument.text);
    if (!instance || instance.value().name != "INSTANCE") continue;
    argument.kind = Property::Kind::kEmbedded;
    for (const Element& property : instance.value().children) {
      // No array that a method reads has more than one item.
      const Element& values =
          property.name == "PROPERTY.ARRAY" ? property["VALUE.ARRAY"] : property;
      argument.parts.push_back(text_property(property.attribute("NAME"), values["VALUE"].text));
    }
  }
  return input;
}

json::object body_for(const Access& access, const Instance& instance) {
  return {{"namespace", instance.space},
          {"computer", access.computer()},
          {"keys", flattened(instance.keys)}};
}

}  // namespace

std::vector<Instance> query_instances(Access& access, const std::string& space,
                                      const std::string& class_name, const std::string& wql) {
  const json::value answer =
      access.ask("POST", "/v1/wmi/query",
                 {{"namespace", space}, {"computer", access.computer()}, {"query", wql}});
  const json::object& result = answer.as_object();
  std::vector<Asked> asked = {{"class", class_name}};
  for (const json::value& name : cli::array_in(result, "unknown_properties")) {
    asked.push_back({"property", class_name + "." + cli::plain(name), false});
  }
  note_asked(access.directory(), asked);
  std::vector<Instance> instances;
  for (const json::value& item : cli::array_in(result, "instances")) {
    const json::object& one = item.as_object();
    const std::string of = cli::text_in(one, "class");
    const json::object& types = cli::object_in(cli::object_in(result, "types"), of);
    instances.push_back({cli::text_in(one, "namespace"), of,
                         from_json(cli::object_in(one, "keys"), {}),
                         from_json(cli::object_in(one, "properties"), types)});
  }
  return instances;
}

void put_instance(Access& access, const Instance& instance, const Properties& wanted) {
  // XML cannot carry every character, so a text counts as unchanged if its XML is the same.
  const auto as_xml = [](const json::array& texts) {
    std::string xml;
    for (const json::value& text : texts) xml += leaf("a", text.as_string());
    return xml;
  };
  const json::object current = flattened(instance.properties);
  json::object changed;
  for (const auto& [name, texts] : flattened(wanted)) {
    if (as_xml(texts.as_array()) != as_xml(cli::array_in(current, optional_key(name))))
      changed[name] = texts;
  }
  json::object body = body_for(access, instance);
  body["properties"] = std::move(changed);
  access.ask("PUT", path_of("wmi", instance.class_name), body);
}

Properties call_method(Access& access, const Instance& instance, const model::Method& method,
                       const Properties& input) {
  const json::object arguments = flattened(with_embedded_instances(input));
  // Strict mode has to refuse the call before it takes effect.
  const std::string name = instance.class_name + "." + std::string(method.name);
  std::vector<Asked> asked = {{"method", name}};
  for (const std::string& ignored : ignored_arguments(method, node::wmi_input(arguments))) {
    asked.push_back({"parameter", std::string(name).append("(" + ignored + ")"), false});
  }
  note_asked(access.directory(), asked);

  const std::string target = path_of("wmi", instance.class_name) + "/" + std::string(method.name);
  json::object body = body_for(access, instance);
  body["arguments"] = arguments;
  try {
    json::object answer = access.ask("POST", target, body).as_object();
    while (!cli::is_null_in(answer, "pending")) {
      for (const auto& [key, value] : cli::object_in(answer, "pending")) body[key] = value;
      answer = access.ask("POST", target + "/wait", body).as_object();
    }
    return from_json(cli::object_in(answer, "output"), cli::object_in(answer, "types"));
  } catch (const cli::Failure& failure) {
    // The role check, a scripted answer and a lost quorum also become a ReturnValue.
    const Result<model::Fields> output = failure_of(method, failure.error);
    if (!output) throw;
    json::object types;
    const json::object values = node::wmi_values(output.value(), types);
    return from_json(values, types);
  }
}

}  // namespace failsim::remote
