// Declares the wording of each kind of event. sentence.cc fills in the patterns, and the reference
// page of events prints them.
#pragma once

#include <span>
#include <string_view>

#include "cluster/event/event_table.h"

namespace failsim {

// The first row of a kind whose condition is true describes an event.
struct SentenceRow {
  EventKindName kind;
  // The pattern has no final period, and may contain these placeholders:
  //   {Object}, {object}  the object with its kind, such as "Group shop" or "group shop"
  //   {node}              the node on which the event happened
  //   {FIELD}             a field as it is stored
  //   {FIELD|FORMAT}      a field in one of the formats of sentence.cc
  std::string_view pattern;
  // If `field` is set, it must equal `value`, which may contain placeholders, too. The field
  // "reason_code" is the name of the event's reason (reasons.h).
  std::string_view field = {};
  std::string_view value = {};
};

std::span<const SentenceRow> sentence_rows();

}  // namespace failsim
