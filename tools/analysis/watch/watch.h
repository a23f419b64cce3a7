// Entry points that show a simulation or a recording on the dashboard. Each serves the dashboard
// until Control-C or SIGTERM.
#pragma once

#include <functional>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::watch {

// Receives the dashboard's URL, and the directory that `failsim --dir` can use to read the cluster.
using Announce = std::function<void(const std::string& link, const cli::fs::path& directory)>;

// Simulates a cluster with two VMs per node, controlled only from the dashboard.
void play_virtual(std::uint32_t nodes, const Announce& announce);
// Runs a scenario with a read-only dashboard. The verdict is inconclusive if the run is
// interrupted.
scenario::Verdict watch_virtual(const scenario::Scenario& scenario,
                                scenario::VirtualRunOptions options, const Announce& announce);
void watch_recording(const cli::ClusterDirectory& directory, const Announce& announce);

}  // namespace failsim::watch
