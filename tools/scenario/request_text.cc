#include "tools/scenario/request_text.h"

#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/property/clusprop.h"
#include "cluster/property/property_table.h"
#include "cluster/vm/lifecycle.h"
#include "tools/scenario/requests.h"

namespace failsim::scenario {
namespace {

Action action(std::string verb, std::vector<std::string> words) {
  return Action{std::move(verb), std::move(words), {}};
}

std::optional<Action> property_action(const pb::Request::SetProperty& request) {
  const auto value = decode_value(request.value());
  if (!value) return std::nullopt;
  const std::string object =
      request.object().empty() ? request.kind() : request.kind() + "/" + request.object();
  return action("property set", {object, request.name(), to_text(value.value())});
}

Action state_change_action(const pb::Request::RequestStateChange& request,
                           const TaskWord& task_word) {
  const std::uint32_t state = request.requested_state();
  const bool is_named = state >= 2 && state <= 6;
  Action change =
      action("job request-state-change",
             {task_word(request.job()),
              is_named ? std::string(requested_state_name(state)) : std::to_string(state)});
  if (request.timeout_ns() != 0)
    change.options["--timeout"] = format_interval(request.timeout_ns());
  return change;
}

std::optional<Action> vm_method(const pb::Request::VmMethod& request) {
  const auto method = vm_method_of(request.method());
  if (!method || !is_asked_for(*method)) return std::nullopt;
  return action("vm " + std::string(verb(*method)), {request.vm()});
}

}  // namespace

std::optional<Action> action_of(const pb::Request& request, const TaskWord& task_word) {
  if (const request::Form* form = request::form_of(request)) {
    return request::typed_of(*form, request, task_word);
  }
  if (request.has_vm_method()) return vm_method(request.vm_method());
  if (request.has_set_property()) return property_action(request.set_property());
  if (request.has_request_state_change()) {
    return state_change_action(request.request_state_change(), task_word);
  }
  return std::nullopt;
}

}  // namespace failsim::scenario
