#include "cluster/vm/task_result.h"

#include <array>
#include <cassert>

namespace failsim {
namespace {

struct ResultRow {
  VMTaskResult result;
  std::string_view name;
  std::string_view description;
};

constexpr std::array<ResultRow, kVMTaskResultCount> kResults = {{
    {VMTaskResult::kSuccess, "Success", "The task did what it was asked to do."},
    {VMTaskResult::kCancelled, "Cancelled", "The task was canceled before it was done."},
    {VMTaskResult::kUnexpectedError, "UnexpectedError",
     "The task failed for a reason that has no result of its own."},
    {VMTaskResult::kOutOfMemoryError, "OutOfMemoryError",
     "The node has too little free memory for the task."},
    {VMTaskResult::kDiskRelatedError, "DiskRelatedError",
     "The task could not write to its disk; check that there is enough free space."},
    {VMTaskResult::kIncompatibleSavedStateError, "IncompatibleSavedStateError",
     "The saved state does not fit this virtual machine, so it cannot be restored."},
    {VMTaskResult::kTimeOutError, "TimeOutError", "The task did not end within its time limit."},
    {VMTaskResult::kIllegalValueError, "IllegalValueError",
     "The task found a setting with an invalid value."},
    {VMTaskResult::kThreadCrashError, "ThreadCrashError",
     "The thread that performed the task crashed."},
    {VMTaskResult::kShutdownAbort, "ShutdownAbort", "The requested shutdown was aborted."},
}};

constexpr bool results_are_numbered() {
  for (std::size_t i = 0; i < kResults.size(); ++i) {
    if (static_cast<std::size_t>(kResults[i].result) != i) return false;
  }
  return true;
}
static_assert(results_are_numbered());

const ResultRow& row_of(VMTaskResult result) {
  assert(static_cast<std::size_t>(result) < kResults.size());
  return kResults[static_cast<std::size_t>(result)];
}

}  // namespace

std::string_view name(VMTaskResult result) {
  return row_of(result).name;
}

std::string_view description(VMTaskResult result) {
  return row_of(result).description;
}

std::optional<VMTaskResult> task_result_of(std::uint32_t number) {
  if (number >= kResults.size()) return std::nullopt;
  return static_cast<VMTaskResult>(number);
}

}  // namespace failsim
