// The actions of a scenario, performed on a cluster of processes.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <string>

#include "cluster/base/error.h"
#include "tools/backend/client/client.h"
#include "tools/scenario/action.h"

namespace failsim::cli {

struct Performed {
  Code code = Code::kOk;
  std::string message;
  json::value body;
};

// Converts a Failure that the call throws to a result.
Performed result_of_call(const std::function<json::value()>& call);

// The newest migration of each VM, as far as is known without asking: a cluster whose log stands
// still answers no reads.
using NewestJobs = std::map<std::string, std::uint64_t>;

// As the command line would: asks the cluster, or sends a signal to a node's process. Returns with
// the answer, whatever it is. `jobs` says what job(VM) is.
Performed perform_action(const scenario::Action& action, const NewestJobs& jobs, Client& client,
                         scenario::Version version);

// Performs `up`, which perform_action cannot: the supervisor becomes a child of the calling thread,
// so only the main thread may call this. The result is ready when the cluster is.
std::future<Performed> bring_up(const ClusterDirectory& directory, bool netns);

// Of the command line.
inline constexpr Client::Milliseconds kActionLimit{30'000};

}  // namespace failsim::cli
