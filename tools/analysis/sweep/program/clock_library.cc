#include "tools/analysis/sweep/program/clock_library.h"

#include "tools/analysis/sweep/program/preload/variables.h"
#include "tools/backend/birth.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {

fs::path clock_library() {
  fs::path library = node_executable().replace_filename("failsim-clock.so");
  if (!fs::exists(library)) {
    fail(Code::kNotFound, "The library " + library.string() + " is missing.",
         "Build or install all of failsim.");
  }
  return library;
}

Environment clock_variables(const fs::path& folder) {
  // The thread pool of .NET would otherwise wait in real time before it adds a thread, and would
  // spin before it blocks. Diagnostics add threads to watch, and telemetry waits for a real server.
  return {{preload::kClockVariable, folder.string()},
          {"POWERSHELL_TELEMETRY_OPTOUT", "1"},
          {"DOTNET_EnableDiagnostics", "0"},
          {"DOTNET_ThreadPool_ForceMinWorkerThreads", "64"},
          {"DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0"},
          // Otherwise, a worker of .NET 11 that wakes up at once spins until the clock has moved.
          {"DOTNET_ThreadPool_UnfairSemaphoreWakeCooldown", "0"}};
}

}  // namespace failsim::cli::sweep
