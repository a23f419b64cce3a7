#include "node/model/method.h"

#include <algorithm>
#include <limits>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/task_result.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

Result<std::uint64_t> parse_argument(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == text.npos) return std::uint64_t{0};
  return parse_count(text.substr(first, text.find_last_not_of(" \t\r\n") + 1 - first), 0,
                     std::numeric_limits<std::uint32_t>::max());
}

std::string_view outermost(std::string_view name) {
  return name.substr(0, name.find('.'));
}

ReturnValue return_value_for(Code code) {
  // A scripted answer can name the return value itself.
  const auto same = static_cast<ReturnValue>(code);
  if (same >= ReturnValue::kFailed && same <= ReturnValue::kOutOfMemory) return same;
  switch (code) {
    case Code::kAccessDenied:
      return ReturnValue::kAccessDenied;
    case Code::kTimeout:
      return ReturnValue::kTimeout;
    case Code::kNoSystemResources:
      return ReturnValue::kOutOfMemory;
    case Code::kClusterBusy:
    case Code::kGroupMoving:
    case Code::kResourceLocked:
      return ReturnValue::kSystemInUse;
    case Code::kInvalidState:
    case Code::kResourceNotRunning:
    case Code::kVmNotRunning:
    case Code::kVmRunning:
    case Code::kVmPaused:
      return ReturnValue::kInvalidState;
    case Code::kNoQuorum:
    case Code::kNodeDown:
    case Code::kNodePaused:
    case Code::kNodeNotAvailable:
    case Code::kHostNodeNotAvailable:
      return ReturnValue::kSystemNotAvailable;
    default:
      const bool is_wrong = code == Code::kInvalidParameter || exit_code(code) == kExitNotFound;
      return is_wrong ? ReturnValue::kInvalidParameter : ReturnValue::kFailed;
  }
}

bool is_migration_check(const Method& method) {
  return method.operation == "checkMigration";
}

// A migration check has the return values of the CIM class instead of those of Hyper-V.
std::uint32_t failure_value(const Method& method, ReturnValue value) {
  if (!is_migration_check(method)) return static_cast<std::uint32_t>(value);
  CheckReturn result = CheckReturn::kFailed;
  if (value == ReturnValue::kTimeout) result = CheckReturn::kTimeout;
  if (value == ReturnValue::kInvalidParameter) result = CheckReturn::kInvalidParameter;
  if (value == ReturnValue::kInvalidState) result = CheckReturn::kInvalidState;
  return static_cast<std::uint32_t>(result);
}

}  // namespace

void Input::add(const std::string& name, std::vector<std::string> texts) {
  entries_[folded(name)] = {name, std::move(texts)};
}

bool Input::has(std::string_view name) const {
  return entries_.contains(folded(name));
}

const std::vector<std::string>& Input::texts(std::string_view name) const {
  static const std::vector<std::string> kNone;
  const auto found = entries_.find(folded(name));
  return found == entries_.end() ? kNone : found->second.texts;
}

std::string Input::text(std::string_view name) const {
  return texts(name).empty() ? "" : texts(name).front();
}

std::vector<std::string> Input::names() const {
  std::vector<std::string> all;
  all.reserve(entries_.size());
  for (const auto& [key, entry] : entries_) all.push_back(entry.name);
  return all;
}

std::uint32_t Call::number(std::string_view parameter) const {
  return static_cast<std::uint32_t>(parse_argument(input.text(parameter)).value());
}

NodeId Call::node(std::string_view parameter) const {
  const Result<Object> found = find_object(kNode, *object.snapshot, input.text(parameter));
  return found ? found.value().node->id() : kNoNode;
}

std::vector<std::string> parameter_names(const Method& method) {
  std::vector<std::string> names;
  for (const Parameter& parameter : method.parameters) {
    const std::string_view name = outermost(parameter.name);
    if (names.empty() || names.back() != name) names.emplace_back(name);
  }
  return names;
}

std::optional<Error> check_arguments(const Method& method, const Call& call) {
  for (const Parameter& parameter : method.parameters) {
    const auto invalid = [&](const std::string& why) {
      return Error{Code::kInvalidParameter,
                   "The parameter " + std::string(parameter.name) + " " + why, ""};
    };
    if (parameter.is_required && call.input.text(parameter.name).empty()) {
      return invalid("is missing.");
    }
    for (const std::string& text : call.input.texts(parameter.name)) {
      if (text.empty()) continue;
      if (is_integer(parameter.type.kind) && !parse_argument(text)) {
        return invalid("is not a number: " + shortened(text));
      }
      if (parameter.type.kind == Kind::kEmbedded) return invalid("is not an instance in CIM-XML.");
      if (parameter.type.kind != Kind::kReference) continue;
      const Result<Object> found = find_object(*parameter.type.target, *call.object.snapshot, text);
      if (!found) return found.error();
    }
  }
  return std::nullopt;
}

std::vector<std::string> ignored_arguments(const Method& method, const Input& input) {
  std::vector<std::string> ignored;
  for (const std::string& name : input.names()) {
    const std::string argument(outermost(name));
    const bool is_declared = std::ranges::any_of(method.parameters, [&](const Parameter& one) {
      return !one.is_ignored && is_same_name(outermost(one.name), argument);
    });
    const bool has_value = std::ranges::any_of(
        input.texts(name), [](const std::string& text) { return !text.empty() && text != "0"; });
    if (!is_declared && has_value && std::ranges::count(ignored, argument) == 0) {
      ignored.push_back(argument);
    }
  }
  return ignored;
}

bool fails_by_return_value(const Method& method) {
  return std::ranges::any_of(classes(), [&method](const Class* type) {
    return type->wmi.space == kVirtualization &&
           std::ranges::any_of(type->wmi.methods,
                               [&method](const Method& one) { return &one == &method; });
  });
}

FailureValues failure_values(const Method& method) {
  FailureValues values{{}, failure_value(method, ReturnValue::kFailed)};
  const auto add = [&](Code code) {
    const std::uint32_t value = failure_value(method, return_value_for(code));
    if (value != values.other) values.special.emplace(code, value);
  };
  for (const DeclaredError& error : declared_errors()) add(error.code);
  for (auto number = static_cast<std::uint32_t>(ReturnValue::kFailed);
       number <= static_cast<std::uint32_t>(ReturnValue::kOutOfMemory); ++number) {
    add(static_cast<Code>(number));
  }
  return values;
}

Result<Fields> failure_of(const Method& method, const Error& error) {
  if (!fails_by_return_value(method)) return error;
  Fields output;
  if (is_migration_check(method)) output.push_back({"IsMigratable", kFlag, false});
  output.push_back(return_value(failure_value(method, return_value_for(error.code))));
  return output;
}

Field return_value(Value number) {
  return {"ReturnValue", kUint32, std::move(number)};
}

Outcome when_accepted(const Call&, const pb::Reply& reply) {
  if (reply.code() == 0) return Fields{};
  return Error{static_cast<Code>(reply.code()), reply.message(), reply.next()};
}

Outcome completed_when_accepted(const Call&, const pb::Reply& reply) {
  return Fields{return_value(reply.code() == 0
                                 ? ReturnValue::kCompleted
                                 : return_value_for(static_cast<Code>(reply.code())))};
}

Outcome when_task_ends(const Call& call, const pb::Reply& reply) {
  const bool waits = call.input.text("TimeOut").empty() ||
                     !parse_argument(call.input.text("TimeOut")) || call.number("TimeOut") > 0;
  if (reply.code() != 0 || reply.task() == 0 || !waits) return when_accepted(call, reply);
  const pb::Task* task = call.state().task(reply.task());
  if (task == nullptr) return no_such_task(std::to_string(reply.task()));
  if (!task->complete()) return std::nullopt;
  if (task->result() == number(VMTaskResult::kSuccess)) return Fields{};
  if (task->error() != 0) {
    return Error{static_cast<Code>(task->error()), task->error_message(), task->error_next()};
  }
  return Error{Code::kOperationAborted, std::string(description(*task_result_of(task->result()))),
               ""};
}

Result<pb::Request> set_property_request(const ObjectName& object, const PropertySpec& spec,
                                         std::string_view text,
                                         const std::optional<std::string>& expected) {
  const Result<failsim::Value> value = parse(spec, text);
  if (!value) return value.error();
  Result<std::string> bytes = encode_value(value.value());
  if (!bytes) return bytes.error();
  pb::Request request;
  pb::Request::SetProperty& set = *request.mutable_set_property();
  set.set_kind(std::string(name(object.kind)));
  set.set_object(object.name);
  set.set_name(std::string(spec.name));
  set.set_value(bytes.take());
  if (expected) set.set_expected(*expected);
  return request;
}

Result<pb::Request> edit_list_request(const ClusterState& state, const ObjectName& object,
                                      std::string_view property,
                                      const std::vector<std::string>& items) {
  const Result<std::string> text = joined_items(items);
  if (!text) return text.error();
  const std::string expected = to_text(state.property(object.kind, object.name, property));
  return set_property_request(object, *find(object.kind, property), text.value(), expected);
}

Result<std::string> joined_items(const std::vector<std::string>& items) {
  std::string text;
  for (const std::string& item : items) {
    if (item.find(';') != item.npos) {
      return Error{Code::kInvalidData,
                   "The list item \"" + shortened(item) + "\" contains a semicolon.",
                   "Remove the semicolon."};
    }
    text += text.empty() ? item : ";" + item;
  }
  return text;
}

}  // namespace failsim::model
