#include "tools/backend/client/event_message.h"

#include "cluster/event/sentence.h"

namespace failsim::cli {

std::string event_message(const json::object& event) {
  if (event.contains("message")) return text_in(event, "message");
  pb::EventRecord record;
  record.set_kind(std::string(event.at("kind").as_string()));
  record.set_object(std::string(event.at("object").as_string()));
  for (const auto& [key, value] : event) {
    pb::EventRecord::Field& field = *record.add_fields();
    field.set_name(std::string(key));
    if (value.is_string()) field.set_text(text_in(event, field.name()));
    if (value.is_number()) field.set_number(number_in(event, field.name()));
    if (value.is_bool()) field.set_flag(value.get_bool());
    if (value.is_object()) field.mutable_named()->set_name(enum_name_in(event, field.name()));
  }
  return sentence_of(record, text_in(event, "node"));
}

}  // namespace failsim::cli
