// The one document of a YAML file, of which yaml-cpp would read some for ever.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/scenario/yaml_node.h"

namespace failsim::scenario {

// Gives the document to `read`, which adds to `problems`. Returns them, with what is wrong with the
// text as YAML. `what` the file holds: "scenario".
std::vector<Problem> read_document(std::string_view text, const std::string& what,
                                   Problems& problems,
                                   const std::function<void(const YAML::Node&)>& read);

}  // namespace failsim::scenario
