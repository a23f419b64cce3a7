// Where PowerShell is missing: one cmdlet with constant arguments, and `| ConvertTo-Json` at most.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/shell/job.h"

namespace failsim::remote {

struct CmdletCall {
  std::string name;
  std::vector<std::string> words;  // its parameters, each with its "-", and its values
  bool is_json = false;
};

// Nothing if it takes PowerShell to tell what the script means.
std::optional<CmdletCall> parse_cmdlet_call(std::string_view script);

// False, with nothing done, if the job is no such cmdlet that is known here.
bool run_single_cmdlet(Access& access, Job& job);

}  // namespace failsim::remote
