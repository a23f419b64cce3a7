#include "node/api/model_json.h"

#include "node/api/json_words.h"
#include "node/base/time_text.h"
#include "node/model/method.h"
#include "node/model/records/description.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

json::value text_or_null(std::string_view name) {
  return name.empty() ? json::value() : text(name);
}

json::object property_document(const model::Class& type, const model::Property& property) {
  const model::Type& of = property.type;
  std::string metric(property.names.metric);
  if (!metric.empty()) metric.insert(0, type.metrics.prefix);
  json::object document = {{"name", text_or_null(property.names.json)},
                           {"type", text(kind_name(of.kind))},
                           {"is_list", of.is_list},
                           {"is_nullable", of.is_nullable},
                           {"is_constant", property.get == nullptr && property.stored.empty()},
                           {"is_passive", property.is_passive},
                           {"stored", text_or_null(property.stored)},
                           {"wmi", text_or_null(property.names.wmi)},
                           {"cmdlet", text_or_null(property.names.cmdlet)},
                           {"metric", text_or_null(metric)},
                           {"help", text(model::help_of(type, property))}};
  if (of.target != nullptr) document["class"] = text(of.target->schema);
  if (of.enumeration == nullptr) return document;
  json::array values;
  for (const std::uint32_t value : of.enumeration->values) {
    values.push_back(named(value, of.enumeration->word(value)));
  }
  document["enumeration"] = json::object{{"name", text(of.enumeration->name)},
                                         {"is_bits", of.enumeration->is_bits},
                                         {"values", std::move(values)}};
  return document;
}

// Tells a client which ReturnValue stands for each error that the node or the gateway answers with.
json::object return_values_document(const model::Method& method) {
  const model::FailureValues failures = failure_values(method);
  json::object values = {{"other", failures.other}};
  for (const auto& [code, value] : failures.special) {
    values[std::to_string(static_cast<std::uint32_t>(code))] = value;
  }
  return values;
}

}  // namespace

json::value json_of(model::Type type, const model::Value& value) {
  using model::Kind;
  if (value.is_null) return nullptr;
  if (type.is_list) {
    json::array items;
    items.reserve(value.items.size());
    for (const model::Value& item : value.items) items.push_back(json_of(item_of(type), item));
    return items;
  }
  if (type.kind == Kind::kFlag) return value.number != 0;
  if (type.kind == Kind::kTime) return text(rfc3339_utc(value.signed_number()));
  if (type.kind == Kind::kEmbedded) return json_of(value.fields);
  if (type.kind == Kind::kEnum) {
    const auto number = static_cast<std::uint32_t>(value.number);
    return named(number, type.enumeration->word(number));
  }
  if (!is_integer(type.kind)) return text(scalar_text(type, value));
  return is_signed(type.kind) ? json::value(value.signed_number()) : json::value(value.number);
}

json::object json_of(const model::Fields& fields) {
  json::object object(fields.size());
  for (const model::Field& field : fields) object[field.name] = json_of(field.type, field.value);
  return object;
}

json::object json_of(const model::Object& object) {
  return json_of(model::read_all(object));
}

json::array model_document() {
  json::array classes;
  for (const model::Class* type : model::classes()) {
    json::array properties;
    for (const model::Property& property : type->properties) {
      properties.push_back(property_document(*type, property));
    }
    json::array columns;
    for (const std::string_view column : type->columns) columns.push_back(text(column));
    json::array methods;
    json::object parameters;
    json::object return_values;
    for (const model::Method& method : type->wmi.methods) {
      methods.push_back(text(method.name));
      const std::vector<std::string> names = parameter_names(method);
      parameters[method.name] = json::array(names.begin(), names.end());
      if (fails_by_return_value(method)) {
        return_values[method.name] = return_values_document(method);
      }
    }
    classes.push_back(json::object{{"name", text_or_null(type->name)},
                                   {"schema", text_or_null(type->schema)},
                                   {"wmi_namespace", text_or_null(type->wmi.space)},
                                   {"wmi", text_or_null(type->wmi.name)},
                                   {"cmdlet", text_or_null(type->cmdlet)},
                                   {"help", text(type->help)},
                                   {"properties", std::move(properties)},
                                   {"columns", std::move(columns)},
                                   {"methods", std::move(methods)},
                                   {"parameters", std::move(parameters)},
                                   {"return_values", std::move(return_values)}});
    if (type->record != nullptr) classes.back().get_object()["record"] = describe(*type->record);
  }
  return classes;
}

}  // namespace failsim::node
