#include "cluster/event/event_record.h"

#include <algorithm>

namespace failsim {
namespace {

bool has_value(const pb::EventRecord::Field& field, EventValue value) {
  switch (value) {
    case EventValue::kText:
      return field.has_text();
    case EventValue::kNumber:
      return field.has_number();
    case EventValue::kFlag:
      return field.has_flag();
    case EventValue::kNamed:
      return field.has_named();
  }
  return false;
}

const pb::EventRecord::Field* find_field(const pb::EventRecord& event, std::string_view name) {
  for (const pb::EventRecord::Field& field : event.fields()) {
    if (field.name() == name) return &field;
  }
  return nullptr;
}

}  // namespace

bool is_as_declared(const pb::EventRecord& event) {
  const EventKind* kind = find_event_kind(event.kind());
  if (kind == nullptr) return false;
  const auto is_same = [](const pb::EventRecord::Field& field, const EventField& declared) {
    return field.name() == declared.name && has_value(field, declared.value);
  };
  return std::equal(event.fields().begin(), event.fields().end(), kind->fields().begin(),
                    kind->fields().end(), is_same);
}

bool has_fields(const pb::EventRecord& event, std::initializer_list<EventFieldName> names) {
  return std::all_of(names.begin(), names.end(),
                     [&](EventFieldName name) { return find_field(event, name.text) != nullptr; });
}

const pb::EventRecord::Field& event_field(const pb::EventRecord& event, EventFieldName name) {
  const pb::EventRecord::Field* found = find_field(event, name.text);
  return found != nullptr ? *found : pb::EventRecord::Field::default_instance();
}

std::string field_text(const pb::EventRecord::Field& field) {
  switch (field.value_case()) {
    case pb::EventRecord::Field::kText:
      return field.text();
    case pb::EventRecord::Field::kNumber:
      return std::to_string(field.number());
    case pb::EventRecord::Field::kNamed:
      return field.named().name();
    case pb::EventRecord::Field::kFlag:
      return field.flag() ? "true" : "false";
    case pb::EventRecord::Field::VALUE_NOT_SET:
      break;
  }
  return "";
}

std::string vm_of(const pb::EventRecord& event) {
  return event.object().starts_with("vm/") ? event.object().substr(3) : "";
}

EventSeverity standing_of(const pb::EventRecord& event) {
  for (const event_fields::SeverityOverride& graver : event_fields::kSeverityOverrides) {
    if (graver.kind != event.kind()) continue;
    const pb::EventRecord::Field* field = find_field(event, graver.field);
    if (field != nullptr && field_text(*field) == graver.value) return {graver.level, graver.id};
  }
  const EventKind* kind = find_event_kind(event.kind());
  return kind == nullptr ? EventSeverity() : EventSeverity{kind->level, kind->id};
}

}  // namespace failsim
