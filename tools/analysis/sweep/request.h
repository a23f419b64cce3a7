// Describes a request of the swept command by what it asks, so that it is recognised in every run.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "cluster/base/names.h"
#include "tools/base/json.h"

namespace failsim::cli::sweep {

struct Request {
  std::string operation;  // as in the HTTP API; a WMI method has the operation that does the same
  bool is_change = false;
  // The operation and its objects: "pauseNode/HV02". A run appends "@2" to the second such request.
  // It contains neither ':' nor '+', and no ID of a task.
  std::string name;
  std::string title;            // "node pause HV02 --drain"
  std::string line;             // the method, the target and the beginning of the body
  std::set<std::string> words;  // every text in the request, case-folded
  std::string id;               // the header Request-Id
  std::string node;             // the node that received it
  std::string leader;
  std::uint64_t last_event = 0;  // the number of the newest event when it arrived
};

// `message` is a node's first message about the request (node/api/interception.h). Clients may
// call a node node-2, but the result has its own name.
Request describe_request(const json::object& message, const ClusterNames& names);

}  // namespace failsim::cli::sweep
