// The operator's actions as requests to the cluster: what the node's interface makes of the command
// line's calls, for the virtual world. Recorded sessions need the opposite direction.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/names.h"
#include "cluster/proto/command.pb.h"
#include "tools/scenario/action.h"

namespace failsim::scenario {

using request::node_named;

// These read the arguments of `job request-state-change`, also for the command line. The first
// returns the number of a state such as "suspend", in any letter case. The second returns true if
// a timeout is written as a CIM interval, valid or not, and false for a duration.
std::optional<std::uint32_t> requested_state_named(const std::string& typed);
bool is_interval(const std::string& text);

// Whether it is a request-state-change whose period looks like a CIM interval and is none. That is
// no error of the interface but an answer of the job, 32773, and nothing is requested.
bool has_malformed_interval(const Action& action);

// The request of any verb but node kill, start and stop. An Error is the answer that the node's
// interface gives without asking the cluster: no such node, no such property, a value out of range.
// `newest_job` is asked for the word job(VM); 0: it has none.
Result<pb::Request> request_of(const Action& action, std::uint32_t nodes,
                               const std::function<TaskId(const std::string& vm)>& newest_job,
                               const ClusterNames& names = {});

// How a task of the cluster is called where the action will be performed: "4" or "job(web)".
using TaskWord = std::function<std::string(TaskId)>;

// This is the inverse of request_of(), and leaves out the options that have their defaults. It
// returns nothing for a request that is no operator's action, or that sets an undeclared property.
std::optional<Action> action_of(const pb::Request& request, const TaskWord& task_word);

}  // namespace failsim::scenario
