// What was observed of the services in one run. The verdict and the report are computed from it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/time.h"

namespace failsim::cli::sweep {

// What the check has found of the acknowledged writes.
struct Audit {
  static constexpr std::size_t kMostExamples = 3;

  std::vector<std::int64_t> lost_ns = {};  // The lost writes were acknowledged at these times.
  std::vector<std::string> examples = {};
  // This line was acknowledged more often than it was found, so it may hide a loss.
  std::string repeated = {};
};

struct ServiceVm {
  std::string name;
  std::string log = {};
  std::uint64_t restarts = 0;
  std::vector<std::string> losses = {};  // These sentences say what its crashes did to its disk.
  std::string doubt = {};
  std::uint64_t syncs_of_start = 0;
  std::uint64_t syncs_under_load = 0;
};

// All times are Unix times.
struct ServiceRun {
  std::vector<ServiceVm> vms;
  std::string struck_vm;  // It is empty for a fault of the whole cluster.
  std::optional<Duration> max_unavailable;

  std::vector<std::int64_t> acknowledged_ns;
  std::int64_t stopped_ns = 0;  // The workload was ended at this time.
  std::string workload_errors;
  std::string check_errors;
  std::optional<Audit> audit;  // It is empty unless a check has exited with 0.

  bool has_struck = false;
  // This clause says why the service did not start or recover. It is usually empty.
  std::string failure;
  std::string failure_log;  // This is the output that explains it.
  // This clause says why the run proves nothing, whatever the service did. It is usually empty.
  std::string doubt;
};

}  // namespace failsim::cli::sweep
