// Implements count(CONDITION): the number of objects for which the condition is true when `*`
// stands for the object.
#pragma once

#include <optional>
#include <string>

#include "cluster/property/property_table.h"
#include "tools/scenario/condition.h"

namespace failsim::scenario {

// Returns the kind of object that `*` stands for in the operand, or nothing if it has no `*`.
std::optional<ObjectKind> wildcard_kind(const Operand& operand);
// Returns the kind of object that the condition counts. A condition about both VMs and their groups
// counts VMs. Returns kInvalidParameter unless there is exactly one kind that can be counted.
Result<ObjectKind> counted_kind(const Condition& counted);
// Returns nothing if the objects cannot be listed.
std::optional<std::string> count_objects(const Condition& counted, const Look& look);

}  // namespace failsim::scenario
