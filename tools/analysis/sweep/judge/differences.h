// Lists what a run has changed in the objects, properties and records of a cluster.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "node/model/model.h"
#include "tools/analysis/sweep/judge/end_state.h"
#include "tools/analysis/sweep/judge/topic.h"

namespace failsim::cli::sweep::checks {

struct Difference {
  std::string kind;   // An example is "checkpoint".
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
};

// A difference has the same key in every run, even if a new object is named after the time.
using Differences = std::map<std::string, Difference>;

// Leaves out the states and owners of nodes and roles, and the parts of a deleted VM.
Differences differences_between(const EndState& start, const EndState& end);

// The class of the object must have a property with this JSON name.
std::string shown_field(const model::Object& object, std::string_view field);
// Returns nothing if the object, which is written as in an event, does not exist.
std::optional<std::string> shown_property(const ClusterState& state, const std::string& object,
                                          const std::string& property);

}  // namespace failsim::cli::sweep::checks
