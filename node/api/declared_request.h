// Converts an HTTP request into the pb::Request that cluster/request/form.h declares for it.
#pragma once

#include <string>
#include <vector>

#include "cluster/request/form.h"
#include "cluster/state/cluster_state.h"
#include "node/api/arguments.h"

namespace failsim::node {

// `names` are the path parameters, in order. Invalid input is reported through `arguments`.
pb::Request request_in(const request::Form& form, const std::vector<std::string>& names,
                       Arguments& arguments, const ClusterState& state);

}  // namespace failsim::node
