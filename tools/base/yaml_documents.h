// Reads a YAML file that must contain exactly one document. It guards against inputs on which
// yaml-cpp would loop forever.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/yaml_node.h"

namespace failsim::scenario {

// Passes the document to `read`, which adds to `problems`. Returns those problems and any YAML
// syntax errors. `what` names the file's content in messages, for example "scenario".
std::vector<Problem> read_document(std::string_view text, const std::string& what,
                                   Problems& problems,
                                   const std::function<void(const YAML::Node&)>& read);

}  // namespace failsim::scenario
