#include "tools/scenario/model_field.h"

#include <algorithm>
#include <map>

#include "cluster/base/unicode.h"
#include "node/model/classes.h"

namespace failsim::scenario {
namespace {

std::optional<FieldType> field_type_of(const model::Type& type) {
  using model::Kind;
  if (type.is_list) return std::nullopt;
  if (is_integer(type.kind)) return FieldType::kNumber;
  if (type.kind == Kind::kFlag) return FieldType::kFlag;
  if (type.kind == Kind::kEnum) {
    return type.enumeration->is_bits ? FieldType::kStatus : FieldType::kChoice;
  }
  if (type.kind == Kind::kReference && type.target == &model::kNode) return FieldType::kNode;
  if (type.kind == Kind::kReference || type.kind == Kind::kText) return FieldType::kText;
  return std::nullopt;
}

// What stands in the parentheses after a subject, for messages.
std::string_view object_word(const model::Class& type) {
  if (&type == &model::kCluster) return "";
  if (&type == &model::kTask) return "last or number";
  if (&type == &model::kJob) return "NUMBER";
  return &type == &model::kVm || &type == &model::kMigration ? "VM" : "NAME";
}

}  // namespace

std::vector<Subject> model_subjects() {
  std::vector<Subject> all;
  for (const model::Class* type : model::classes()) {
    // A condition sees only the replicated state, which has no records.
    if (!type->name.empty() && type->record == nullptr)
      all.push_back({type->name, object_word(*type)});
  }
  return all;
}

std::vector<Field> model_fields() {
  std::vector<Field> all;
  for (const Subject& subject : model_subjects()) {
    const model::Class& type = *model::find_class(subject.name);
    if (!subject.object.empty()) {
      all.push_back({.subject = type.name,
                     .name = "exists",
                     .type = FieldType::kFlag,
                     .help = "The object exists.",
                     .of = &type});
    }
    for (const model::Property& property : type.properties) {
      const model::Names& names = property.names;
      if (names.json.empty() || !field_type_of(property.type)) continue;
      if (!names.scenario.empty()) {
        all.push_back(field_of(type.name, names.scenario, type, names.json));
      }
      if (names.scenario == names.json) continue;
      all.push_back(field_of(type.name, names.json, type, names.json));
    }
  }
  return all;
}

Field field_of(std::string_view subject, std::string_view name, const model::Class& type,
               std::string_view json_name) {
  const model::Property& property = *find_property(type, json_name);
  Field field{.subject = subject,
              .name = name,
              .type = field_type_of(property.type).value(),
              .help = help_of(type, property),
              .of = &type,
              .property = &property};
  if (field.type == FieldType::kChoice) field.choices = choices_of(*property.type.enumeration);
  return field;
}

std::span<const std::string_view> choices_of(const model::Enum& enumeration) {
  struct Words {
    std::vector<std::string> texts;
    std::vector<std::string_view> views;
  };
  static const auto kWords = [] {
    std::map<const model::Enum*, Words> all;
    for (const model::Class* type : model::classes()) {
      for (const model::Property& property : type->properties) {
        const model::Enum* one = property.type.enumeration;
        if (one == nullptr || all.contains(one)) continue;
        Words& words = all[one];
        for (const std::uint32_t value : one->values) {
          words.texts.push_back(without_spaces(one->word(value)));
        }
        // A task has no result until it ends, and not every answer has the state of a job.
        if (one == &model::kTaskResult || one == &model::kJobState)
          words.texts.emplace_back("none");
        words.views.assign(words.texts.begin(), words.texts.end());
      }
    }
    return all;
  }();
  return kWords.at(&enumeration).views;
}

std::optional<std::string> canonical_text(const Field& field, const model::Value& value) {
  const model::Type& type = field.property->type;
  if (value.is_null) {
    const bool has_none = field.type != FieldType::kNumber && field.type != FieldType::kFlag;
    return has_none ? std::optional<std::string>("none") : std::nullopt;
  }
  if (field.type != FieldType::kChoice) return scalar_text(type, value);
  return without_spaces(type.enumeration->word(static_cast<std::uint32_t>(value.number)));
}

std::optional<std::string> read_field(const Field& field, const model::Snapshot& snapshot,
                                      const std::string& object) {
  const Result<model::Object> found =
      find_object(*field.of, snapshot, object.empty() ? snapshot.state.cluster().name() : object);
  if (field.property == nullptr) return found ? "true" : "false";
  if (!found) return std::nullopt;
  return canonical_text(field, read(*field.property, found.value()));
}

}  // namespace failsim::scenario
