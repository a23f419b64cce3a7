// The WMI methods of the object model.
//
// A method is two pure functions. The first builds a request for the Raft log from the arguments.
// The second derives the output from the reply and the state, and is called again after every
// change of the state until it has an answer. node/api/api_wmi.cc drives both.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/migration/job.h"
#include "cluster/proto/command.pb.h"
#include "node/model/model.h"

namespace failsim::model {

// What a client sent, as texts. A list has several. The properties of an embedded instance or a
// reference have dotted names, such as "ComputerSystem.Name". Names ignore letter case.
class Input {
 public:
  void add(const std::string& name, std::vector<std::string> texts);

  bool has(std::string_view name) const;
  const std::vector<std::string>& texts(std::string_view name) const;
  // Returns the first text, or an empty one.
  std::string text(std::string_view name) const;
  // Returns the names as the client spelled them.
  std::vector<std::string> names() const;

 private:
  struct Entry {
    std::string name;
    std::vector<std::string> texts;
  };

  std::map<std::string, Entry> entries_;  // by folded name
};

struct Parameter {
  std::string_view name;
  Type type;
  bool is_required = false;
  bool is_ignored = false;  // It is declared only so that the next one has its position.
};

// A call whose arguments have been checked against the declared parameters.
struct Call {
  const ClusterState& state() const { return object.state(); }
  // These return 0 and kNoNode for a missing argument.
  std::uint32_t number(std::string_view parameter) const;
  NodeId node(std::string_view parameter) const;

  const Object& object;
  const Input& input;
  Duration waited = 0;  // since the request was accepted
};

// The output parameters or the error of a call. It is empty while the call has not finished.
using Outcome = std::optional<Result<Fields>>;

struct Method {
  std::string_view name;
  // In the documented order, up to the last one that has an effect.
  std::span<const Parameter> parameters;
  // The HTTP operation that does the same. Its role and its injected faults apply to the method.
  std::string_view operation;
  // Null if the method only reads. A request without a body is not sent.
  Result<pb::Request> (*request)(const Call& call);
  // When the call is resumed after a wait, only the `task` of the reply is set.
  Outcome (*outcome)(const Call& call, const pb::Reply& reply);
  // It replaces `request` in a method that changes the records of the object's computer.
  Result<std::vector<records::Change>> (*changes)(const Call& call) = nullptr;
};

// Returns the names of the parameters by their positions.
std::vector<std::string> parameter_names(const Method& method);
// Returns why the arguments do not fit the parameters, if they do not.
std::optional<Error> check_arguments(const Method& method, const Call& call);
// Returns the arguments that have a value but no effect in failsim.
std::vector<std::string> ignored_arguments(const Method& method, const Input& input);
// Returns the error, or the ReturnValue that stands for it.
Result<Fields> failure_of(const Method& method, const Error& error);
// Returns true if the method reports a failure in its ReturnValue, as every Hyper-V method does.
bool fails_by_return_value(const Method& method);
// The ReturnValue of such a method for each error.
struct FailureValues {
  std::map<Code, std::uint32_t> special;
  std::uint32_t other = 0;
};
FailureValues failure_values(const Method& method);

// ---- For the declarations of methods ----

Field return_value(Value number);
// The outcome of a method that returns as soon as the cluster has accepted its request.
Outcome when_accepted(const Call& call, const pb::Reply& reply);
// The same for a Hyper-V method, which reports the result in ReturnValue.
Outcome completed_when_accepted(const Call& call, const pb::Reply& reply);
// The outcome of a method that returns when its task has ended, or at once if TimeOut is 0.
Outcome when_task_ends(const Call& call, const pb::Reply& reply);
// Builds the request that sets a stored property to the value with this text. With `expected`, the
// request is refused unless the property still has the value with that text.
Result<pb::Request> set_property_request(const ObjectName& object, const PropertySpec& spec,
                                         std::string_view text,
                                         const std::optional<std::string>& expected = std::nullopt);
// Builds the request that replaces a list which was read from `state`. The request is refused if
// another client changes the list first, so that neither change is lost.
Result<pb::Request> edit_list_request(const ClusterState& state, const ObjectName& object,
                                      std::string_view property,
                                      const std::vector<std::string>& items);
// Joins the items of a MULTI_SZ as set_property_request expects them.
Result<std::string> joined_items(const std::vector<std::string>& items);

}  // namespace failsim::model
