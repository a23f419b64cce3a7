// Lists what a run has changed in the objects, properties and records of a cluster.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "node/model/model.h"
#include "tools/analysis/sweep/judge/end_state.h"
#include "tools/analysis/sweep/judge/topic.h"

namespace failsim::cli::sweep::checks {

struct Difference {
  enum class Source : std::uint8_t { kObject, kProperty, kRecord };

  Source source = Source::kObject;
  std::string kind;   // Messages call the object by this term, such as "network adapter".
  std::string name;   // An example is "nightly of web".
  std::string field;  // It is empty if the object was created or deleted.
  bool is_of_new_object = false;
  std::string before;
  std::string after;
  std::string owner;  // The object belongs to this VM, group or node, if it belongs to any.
  Topic topic;
  std::string object_key;  // This is the key of the creation or deletion of its object.

  bool is_creation() const { return field.empty() && is_of_new_object; }
  bool is_deletion() const { return field.empty() && !is_of_new_object; }
  // Returns what the object model declares for the object's class.
  const model::Comparison& declared() const;
  // Returns true if the object was deleted, and another was created under its name.
  bool is_replacement() const;
};

// A difference has the same key in every run, even if a new object is named after the time.
using Differences = std::map<std::string, Difference>;

// Walks all classes of the object model. It leaves out what they declare as derived, such as the
// states and owners of nodes and roles, and the parts of a deleted object.
Differences differences_between(const EndState& start, const EndState& end);

std::string term_of(const model::Class& type);
// Returns the objects that a comparison looks at.
model::Objects compared_objects(const model::Class& type, const model::Snapshot& snapshot);
// Returns the name of the object with which this one is deleted, or an empty text.
std::string owner_of(const model::Object& object);
// The class of the object must have a property with this JSON name.
std::string shown_field(const model::Object& object, std::string_view field);
// Returns nothing if the object, which is written as in an event, does not exist.
std::optional<std::string> shown_property(const ClusterState& state, const std::string& object,
                                          const std::string& property);

}  // namespace failsim::cli::sweep::checks
