#include "cluster/state/control_code.h"

#include <charconv>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/property/clusprop.h"

namespace failsim {
namespace {

constexpr ControlCode kCodes[] = {ControlCode::kStartMigration, ControlCode::kCancelMigration,
                                  ControlCode::kSetNextOfflineAction};

std::optional<std::uint32_t> number_of(std::string_view text) {
  int base = 10;
  if (text.starts_with("0x") || text.starts_with("0X")) {
    base = 16;
    text.remove_prefix(2);
  }
  std::uint32_t number = 0;
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number, base);
  if (error != std::errc() || stop != end) return std::nullopt;
  return number;
}

std::optional<std::uint32_t> offline_action_of(std::string_view text) {
  constexpr std::string_view kActions[] = {"TurnOff", "Save", "Shutdown", "ShutdownForce"};
  for (std::uint32_t action = 0; action < std::size(kActions); ++action) {
    if (text == kActions[action] || number_of(text) == action) return action;
  }
  return std::nullopt;
}

}  // namespace

std::string_view name(ControlCode code) {
  if (code == ControlCode::kSetNextOfflineAction) return "SET_NEXT_OFFLINE_ACTION";
  return code == ControlCode::kStartMigration ? "START_MIGRATION" : "CANCEL_MIGRATION";
}

std::optional<ControlCode> control_code_of(std::string_view text) {
  const auto number = number_of(text);
  for (const ControlCode code : kCodes) {
    if (text == name(code) || number == static_cast<std::uint32_t>(code)) return code;
  }
  return std::nullopt;
}

std::optional<Error> control_refused(std::string_view code, std::string_view input) {
  const auto known = control_code_of(code);
  if (!known) {
    return Error{Code::kInvalidParameter,
                 "There is no control code '" + shortened(code) + "' of a VM.",
                 "Give START_MIGRATION (0x01600004), CANCEL_MIGRATION (0x01600008) or "
                 "SET_NEXT_OFFLINE_ACTION (0x01600014)."};
  }
  if (known == ControlCode::kSetNextOfflineAction && !offline_action_of(input)) {
    return Error{Code::kInvalidParameter, "SET_NEXT_OFFLINE_ACTION needs an action.",
                 "Give TurnOff, Save, Shutdown or ShutdownForce, or 0 to 3: --action, or the "
                 "argument 'action'."};
  }
  if (known != ControlCode::kStartMigration || !input.empty()) return std::nullopt;
  return Error{Code::kInvalidParameter, "START_MIGRATION needs a target node.",
               "Name the node: --to NODE, or the argument 'to'."};
}

pb::Request control_request(ControlCode code, const std::string& vm, NodeId target,
                            const std::string& input) {
  pb::Request request;
  if (code == ControlCode::kSetNextOfflineAction) {
    pb::Request::SetProperty& set = *request.mutable_set_property();
    set.set_kind("vm");
    set.set_object(vm);
    set.set_name("NextOfflineAction");
    set.set_value(encode_value(Value::dword(offline_action_of(input).value_or(4))).take());
    return request;
  }
  if (code == ControlCode::kCancelMigration) {
    request.mutable_cancel_migration()->set_vm(vm);
    request.mutable_cancel_migration()->set_only_begun(true);
    return request;
  }
  request.mutable_migrate()->set_vm(vm);
  request.mutable_migrate()->set_target(target);
  request.mutable_migrate()->set_target_name(input);
  return request;
}

std::uint32_t control_return(ControlCode code, const pb::Reply& reply) {
  if (reply.code() != 0) return reply.code();
  const JobState pending =
      code == ControlCode::kStartMigration ? JobState::kNew : JobState::kShuttingDown;
  const bool is_pending = reply.job_state() == static_cast<std::uint32_t>(pending);
  return static_cast<std::uint32_t>(is_pending ? Code::kIoPending : Code::kOk);
}

}  // namespace failsim
