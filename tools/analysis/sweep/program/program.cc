#include "tools/analysis/sweep/program/program.h"

#include "cluster/base/units.h"
#include "tools/analysis/sweep/program/process_tree.h"

namespace failsim::cli::sweep {

std::string ending_text(const ProgramEnd& end) {
  if (end.exit) {
    const std::string last = last_line_of(end.output);
    return "exited with " + std::to_string(*end.exit) + (last.empty() ? "" : ": " + last);
  }
  if (!end.stop_detail.empty()) return end.stop_detail;
  if (end.stopped == StopReason::kPrompt)
    return "asked the operator" + (end.prompt.empty() ? "" : ": " + last_line_of(end.prompt));
  if (end.stopped == StopReason::kKilled) return "was killed";
  return "did not end within " + show_duration_ms(static_cast<std::uint64_t>(end.limit.count()));
}

}  // namespace failsim::cli::sweep
