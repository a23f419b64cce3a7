// Virtual runs and recordings on the page. Each serves it until Control-C or SIGTERM.
#pragma once

#include <functional>
#include <string>

#include "tools/client/directory.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::watch {

// Gets the link to the page, and the directory by which `failsim --dir` reads the cluster.
using Announce = std::function<void(const std::string& link, const cli::fs::path& directory)>;

// A cluster with two VMs on each node, to which nothing happens but what is done on the page.
void play_virtual(std::uint32_t nodes, const Announce& announce);
// The page only watches. The verdict is inconclusive if the run is left before its end.
scenario::Verdict watch_virtual(const scenario::Scenario& scenario,
                                scenario::VirtualRunOptions options, const Announce& announce);
void watch_recording(const cli::ClusterDirectory& directory, const Announce& announce);

}  // namespace failsim::watch
