#include "tools/scenario/requests.h"

#include <algorithm>
#include <cassert>
#include <limits>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/algorithm/string/predicate.hpp>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/property/clusprop.h"
#include "cluster/property/property_table.h"
#include "cluster/request/words.h"
#include "cluster/state/control_code.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/lifecycle.h"

namespace failsim::scenario {
namespace {

using NewestJob = std::function<TaskId(const std::string&)>;

Result<pb::Request> set_property(const Action& action) {
  const auto object = parse_object(action.words[0]);
  if (!object) {
    return Error{Code::kInvalidParameter,
                 "\"" + shortened(action.words[0]) + "\" is not an object.",
                 "Give vm/NAME, group/NAME, node/NAME, volume/NAME or cluster."};
  }
  const ObjectKind kind = object->kind;
  const auto spec = lookup(kind, action.words[1]);
  if (!spec) {
    std::vector<std::string_view> known;
    for (const PropertySpec& property : properties_of(kind)) known.push_back(property.name);
    return Error{spec.error().code, spec.error().message,
                 did_you_mean(action.words[1], known, spec.error().next)};
  }
  const auto value = parse(*spec.value(), action.words[2]);
  if (!value) return value.error();
  const auto bytes = encode_value(value.value());
  if (!bytes) return bytes.error();
  pb::Request request;
  pb::Request::SetProperty& set = *request.mutable_set_property();
  set.set_kind(std::string(name(kind)));
  set.set_object(object->name);
  set.set_name(std::string(spec.value()->name));
  set.set_value(bytes.value());
  return request;
}

TaskId task_of(const std::string& word, const NewestJob& newest_job) {
  if (word.starts_with("job(")) return newest_job(word.substr(4, word.size() - 5));
  return parse_count(word, 1, std::numeric_limits<TaskId>::max()).take();
}

Result<pb::Request> control(const Action& action, std::uint32_t nodes, const ClusterNames& names) {
  const std::string& code = action.words[1];
  const std::string named = control_input(code, action.option("--to"), action.option("--action"));
  if (auto error = control_refused(code, named)) return *error;
  const NodeId target = names.find_node(named);
  return control_request(*control_code_of(code), action.words[0],
                         target <= nodes ? target : kNoNode, named);
}

Result<pb::Request> request_state_change(const Action& action, const NewestJob& newest_job) {
  pb::Request request;
  pb::Request::RequestStateChange& change = *request.mutable_request_state_change();
  change.set_job(task_of(action.words[0], newest_job));
  const std::string& typed = action.words[1];
  const auto number = parse_count(typed, 0, std::numeric_limits<std::uint32_t>::max());
  const auto state =
      number ? static_cast<std::uint32_t>(number.value()) : requested_state_named(typed);
  if (!state) {
    return Error{Code::kInvalidParameter,
                 "\"" + shortened(typed) + "\" is not a state that can be requested.",
                 "Give a number, or Start, Suspend, Terminate, Kill or Service."};
  }
  change.set_requested_state(*state);
  if (action.has("--timeout") && !has_malformed_interval(action)) {
    const std::string text = action.option("--timeout");
    const auto period = is_interval(text) ? parse_interval(text) : parse_duration(text);
    if (!period) return period.error();
    change.set_timeout_ns(period.value());
  }
  return request;
}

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

std::optional<std::uint32_t> requested_state_named(const std::string& typed) {
  for (std::uint32_t number = 2; number <= 6; ++number) {
    if (boost::iequals(requested_state_name(number), typed)) return number;
  }
  return std::nullopt;
}

bool is_interval(const std::string& text) {
  return text.size() == 25 || text.find_first_of(":*") != std::string::npos;
}

bool has_malformed_interval(const Action& action) {
  if (action.verb != "job request-state-change") return false;
  const std::string text = action.option("--timeout");
  return is_interval(text) && !parse_interval(text);
}

Result<pb::Request> request_of(const Action& action, std::uint32_t nodes,
                               const NewestJob& newest_job, const ClusterNames& names) {
  if (const request::Form* form = request::find_form(action.verb)) {
    const auto node = [nodes, &names](const std::string& name) {
      const NodeId named = names.find_node(name);
      return named <= nodes ? named : kNoNode;
    };
    return request::request_of(*form, action, {node, newest_job});
  }
  if (action.verb == "vm control") return control(action, nodes, names);
  if (action.verb == "property set") return set_property(action);
  if (action.verb == "job request-state-change") return request_state_change(action, newest_job);
  const auto method = vm_method_of_verb(action.verb.substr(3));
  assert(method.has_value());
  pb::Request request;
  request.mutable_vm_method()->set_vm(action.words[0]);
  request.mutable_vm_method()->set_method(static_cast<std::uint32_t>(*method));
  return request;
}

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
