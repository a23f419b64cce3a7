#include "tools/analysis/sweep/judge/deadlines.h"

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/run_history.h"

namespace failsim::cli::sweep {

std::optional<Problem> missing_deadline(const Run& run) {
  for (const PerformedFault& fault : run.faults) {
    for (const LongWait& wait : run.long_waits) {
      const std::chrono::nanoseconds waited(fault.expired_ns - wait.from_ns);
      if (waited < kLongWait || wait.until_ns < fault.expired_ns) continue;
      const std::string activity = wait.is_for_response   ? "waiting for the answer to "
                                   : wait.request.is_read ? "polling "
                                                          : "retrying ";
      return checks::problem_at(&wait.request, kNoDeadline,
                                "after " + incident::span_text(waited.count()) +
                                    ", the program was still " + activity + wait.request.title);
    }
  }
  return std::nullopt;
}

}  // namespace failsim::cli::sweep
