// Translates between the JSON of the properties Hardware and Checkpoints, and the YAML mappings
// that stand for it in a cluster file. The keys are the same. In the JSON, the settings of a
// checkpoint are a text with further JSON; in the file, they are a mapping, too.
#pragma once

#include <string>

#include <boost/json/value.hpp>

#include "tools/backend/cluster_file/step_builder.h"

namespace failsim::whatif {

bool is_hardware(const PropertySpec& spec);

// Returns any JSON value as YAML on one line.
std::string flow_yaml(const boost::json::value& value);
// Returns a mapping on one line. A text that is not a JSON object becomes a string.
std::string hardware_yaml(const std::string& text);

// Returns the JSON for an entry, whose value is a mapping or a string with that JSON. Only the
// cluster checks the keys and values.
Result<std::string> hardware_json_in(const Entry& entry, StepBuilder& builder);

}  // namespace failsim::whatif
