// Evaluates the condition of a WQL query.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/model/value.h"
#include "node/model/wql.h"

namespace failsim::model {

// Returns a property of the object that is being tested, or nothing if it has no such property.
using PropertyReader = std::function<std::optional<Field>(std::string_view name)>;

// A missing property is null, and a dotted name reads a property of an embedded object. Texts are
// compared without regard to letter case. An enumeration equals both its number and its name. A
// list matches if one of its items does.
bool holds(const Condition& condition, const PropertyReader& read);

// Returns the properties that the condition reads, without the dotted parts.
std::vector<std::string> names_in(const Condition& condition);

}  // namespace failsim::model
