// Reconstructs the values of fields from events, for states that were too short to appear in a
// sample.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>

#include "cluster/proto/state.pb.h"

namespace failsim::cli {

class PastValues {
 public:
  // Sets the field that the event changes to its value before the event.
  void undo(const pb::EventRecord& event);
  // If the event is a failover, this moves to the moment before it, in which the guest executes
  // nowhere, and returns true.
  bool enter_failover(const pb::EventRecord& event);
  // Moves to the moment after the event. Returns false if the event changes no field.
  bool apply(const pb::EventRecord& event);
  // Returns nothing if no event has set the field.
  std::optional<std::string> look(const std::string& subject, const std::string& object,
                                  const std::string& field) const;

 private:
  bool set(const pb::EventRecord& event, const pb::EventRecord::Field& value);

  std::map<std::tuple<std::string, std::string, std::string>, std::string> values_;
};

}  // namespace failsim::cli
