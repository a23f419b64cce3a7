#include "tools/backend/clock_library.h"

#include "tools/backend/birth.h"
#include "tools/backend/client/lockstep_protocol.h"
#include "tools/base/errors.h"

namespace failsim::cli {

fs::path clock_library() {
  fs::path library = node_executable().replace_filename("failsim-clock.so");
  if (!fs::exists(library)) {
    fail(Code::kNotFound, "The library " + library.string() + " is missing.",
         "Build or install all of failsim.");
  }
  return library;
}

std::map<std::string, std::string> clock_variables(const fs::path& folder) {
  // The thread pool of .NET would otherwise wait in real time before it adds a thread, and would
  // spin before it blocks. Diagnostics add threads to watch, and telemetry waits for a real server.
  return {{lockstep::kFolderVariable, folder.string()},
          {"POWERSHELL_TELEMETRY_OPTOUT", "1"},
          {"DOTNET_EnableDiagnostics", "0"},
          {"DOTNET_ThreadPool_ForceMinWorkerThreads", "64"},
          {"DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0"},
          // Otherwise, a worker of .NET 11 that wakes up at once spins until the clock has moved.
          {"DOTNET_ThreadPool_UnfairSemaphoreWakeCooldown", "0"}};
}

}  // namespace failsim::cli
