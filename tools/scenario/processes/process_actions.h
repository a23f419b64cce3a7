// Runs the commands of a scenario on a cluster of processes.
#pragma once

#include <cstdint>
#include <future>
#include <map>
#include <string>

#include "tools/backend/client/client.h"
#include "tools/scenario/action.h"

namespace failsim::cli {

// The newest migration of each VM, as far as is known without asking: a cluster whose log stands
// still answers no reads.
using NewestJobs = std::map<std::string, std::uint64_t>;

// Returns the reply that the command line would get. `jobs` says what job(VM) is.
pb::Reply perform_action(const scenario::Action& action, const NewestJobs& jobs, Client& client);

// Performs `up`, which perform_action cannot: the supervisor becomes a child of the calling thread,
// so only the main thread may call this. The result is ready when the cluster is.
std::future<pb::Reply> bring_up(const ClusterDirectory& directory, bool netns);

// Of the command line.
inline constexpr Client::Milliseconds kActionLimit{30'000};

}  // namespace failsim::cli
