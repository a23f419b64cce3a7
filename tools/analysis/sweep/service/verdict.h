// Judges the services of a run. Everything here is a pure function of what was observed.
#pragma once

#include <string_view>

#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/service/workload.h"

namespace failsim::cli::sweep {

// `printed` is the standard output of the check.
Audit audit_of(const Acknowledgements& acknowledged, std::string_view printed);

// This includes the time from the last write to the end of the workload.
Duration longest_gap(const ServiceRun& run);
// Returns the name of the only service, or "the service".
std::string subject_of(const ServiceRun& run);
// Returns a text such as "1,742".
std::string with_commas(std::uint64_t number);

// `allowed` has the names of --allow. Without a fault, no failure counts against the service.
Judgement judge_service(const Run& run, const std::vector<std::string>& allowed);

}  // namespace failsim::cli::sweep
