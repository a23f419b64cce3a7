#include "tools/scenario/processes/process_skip.h"

#include "tools/scenario/field.h"

namespace failsim::cli {

std::optional<std::string> reason_to_skip(const scenario::Scenario& scenario) {
  for (const scenario::Effect* effect : effects_of(scenario)) {
    const auto* inject = std::get_if<scenario::Inject>(effect);
    if (inject == nullptr || inject->order.kind->in_processes.is_performed) continue;
    const fault::Kind& kind = *inject->order.kind;
    return "the fault " + std::string(kind.name) +
           " is not supported on real processes: " + std::string(kind.in_processes.reason);
  }
  for (const scenario::Condition* condition : conditions_of(scenario)) {
    for (const scenario::Operand* operand : operands_of(*condition)) {
      const scenario::Field* field = scenario::find_field(operand->subject, operand->field);
      if (field != nullptr && field->is_virtual_only)
        return "real processes do not expose " + operand->field;
    }
  }
  if (!scenario.plant.empty()) return "real processes have no planted bugs";
  if (scenario.virtual_only) return "it is virtual-only; its README says why";
  return std::nullopt;
}

}  // namespace failsim::cli
