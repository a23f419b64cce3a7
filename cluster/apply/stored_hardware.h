// Turns the JSON properties Hardware, Checkpoints and VirtualHardDisks into rows
// (cluster/hardware/stored_json.h).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

bool is_hardware_json(std::string_view property);
// Returns true if the JSON has more than 16,384 characters.
bool is_long_json(const std::string& text);
// Replaces the rows that the property shows. After an error, nothing has changed.
std::optional<Error> write_hardware_json(ClusterState& state, const std::string& object,
                                         std::string_view property, const std::string& text);

}  // namespace failsim
