// Performs the runs of a service file on one cluster, and observes them.
//
// A run starts the services on fresh files, lets the workload write, performs the fault, waits for
// new writes, ends the workload, and repeats the check.
#pragma once

#include "tools/analysis/sweep/service/deployment.h"
#include "tools/analysis/sweep/service/workload.h"

namespace failsim::cli::sweep {

struct Options;
struct Run;
struct RunPlan;

// Its methods throw as those of the deployment do.
class ServiceRunner {
 public:
  // Creates the VMs, and runs their set-up. The references outlive this object.
  ServiceRunner(const Options& options, Client& client, const fs::path& folder,
                const Environment& environment);

  // Call it before the cluster is reset.
  void end_programs() const { deployment_.kill_all(); }
  void run(const RunPlan& plan, Run& run);

 private:
  class Attempt;

  const Options& options_;
  Client& client_;
  const fs::path folder_;
  const Environment environment_;
  Deployment deployment_;
};

}  // namespace failsim::cli::sweep
