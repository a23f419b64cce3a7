// Turns the JSON properties Hardware, Checkpoints and VirtualHardDisks into rows
// (cluster/hardware/stored_json.h).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

bool is_hardware_json(std::string_view property);
// Returns true if the JSON is longer than apply versions before 13 accept.
bool is_long_json(const std::string& text);
// Replaces the rows that the property shows. After an error, nothing has changed.
std::optional<Error> write_hardware_json(ClusterState& state, const std::string& object,
                                         std::string_view property, const std::string& text);
// Converts what older releases stored. A property that is not valid stays, and an event reports it.
void convert_stored_hardware(Change& change);

}  // namespace failsim
