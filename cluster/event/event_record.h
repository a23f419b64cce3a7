// Accessors for a stored cluster event (pb::EventRecord). Field names are checked at compile time
// against the declarations in event_table.h.
#pragma once

#include <initializer_list>
#include <string>

#include "cluster/event/event_table.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// Returns true if the record has a declared kind and exactly that kind's fields.
bool is_as_declared(const pb::EventRecord& event);

bool has_fields(const pb::EventRecord& event, std::initializer_list<EventFieldName> names);
// Empty if the record has no such field.
const pb::EventRecord::Field& event_field(const pb::EventRecord& event, EventFieldName name);
// For people: "5", "Running", "true".
std::string field_text(const pb::EventRecord::Field& field);
// The severity of an event, and its Windows event ID (0 if it has none).
struct EventSeverity {
  EventLevel level = EventLevel::kInformation;
  std::uint16_t id = 0;
};
EventSeverity standing_of(const pb::EventRecord& event);
// The VM that the event is about; empty if it is about something else.
std::string vm_of(const pb::EventRecord& event);

}  // namespace failsim
