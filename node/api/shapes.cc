#include "node/api/shapes.h"

#include <algorithm>
#include <utility>

#include "node/model/classes.h"

namespace failsim::node {
namespace {

std::string_view http_type_of(const model::Type& of) {
  if (of.kind == model::Kind::kEmbedded) return of.target->schema;
  if (of.kind == model::Kind::kFlag || of.kind == model::Kind::kEnum) return kind_name(of.kind);
  return is_integer(of.kind) ? "integer" : "string";
}

// Adds the shape of a class of the object model, and those of the classes that it embeds.
void add_shape(const model::Class& type, std::vector<HttpShape>& shapes) {
  if (std::ranges::count(shapes, type.schema, &HttpShape::name) != 0) return;
  HttpShape shape{type.schema, type.help, {}};
  for (const model::Property& property : type.properties) {
    if (property.names.json.empty()) continue;
    shape.fields.emplace_back(type, property.names.json);
    if (property.type.kind == model::Kind::kEmbedded) add_shape(*property.type.target, shapes);
  }
  if (&type == &model::kNode) {
    shape.fields.emplace_back("transport?: any",
                              "The message counters, which a node reports only about itself.");
  }
  shapes.push_back(std::move(shape));
}

}  // namespace

ShapeField::ShapeField(std::string_view declaration, std::string_view sentence,
                       std::span<const std::string_view> allowed)
    : HttpField(fields_of(declaration).front()), help(sentence), words(allowed) {}

ShapeField::ShapeField(std::string_view json_name, const model::Type& of, std::string_view sentence)
    : HttpField{.name = json_name,
                .type = http_type_of(of),
                .is_list = of.is_list,
                .may_be_null = of.is_nullable},
      help(sentence),
      enumeration(of.enumeration),
      is_time(of.kind == model::Kind::kTime) {}

ShapeField::ShapeField(const model::Class& owner, std::string_view json_name)
    : ShapeField(json_name, find_property(owner, json_name)->type,
                 help_of(owner, *find_property(owner, json_name))) {}

std::span<const HttpShape> http_shapes() {
  static const auto kAll = [] {
    std::vector<HttpShape> shapes = declared_shapes();
    for (const model::Class* type : model::classes()) {
      if (!type->schema.empty()) add_shape(*type, shapes);
    }
    return shapes;
  }();
  return kAll;
}

}  // namespace failsim::node
