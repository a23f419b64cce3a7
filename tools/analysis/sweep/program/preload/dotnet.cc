#include "tools/analysis/sweep/program/preload/dotnet.h"

#include <cstring>
#include <initializer_list>

#include <link.h>
#include <sched.h>
#include <sys/prctl.h>

namespace failsim::preload {
namespace {

std::atomic<const link_map*> runtime_library;
thread_local Nanoseconds ahead_of_real_time;

}  // namespace

bool is_in_runtime(void* address) {
  dl_find_object found;
  if (::_dl_find_object(address, &found) != 0) return false;
  if (runtime_library == nullptr &&
      std::strstr(found.dlfo_link_map->l_name, "/libcoreclr.so") != nullptr) {
    runtime_library = found.dlfo_link_map;
  }
  return found.dlfo_link_map == runtime_library;
}

ThreadRole role_of_this_thread() {
  if (runtime_library == nullptr) return ThreadRole::kNotDotnet;
  char name[16] = {};
  ::prctl(PR_GET_NAME, name);
  const auto begins_with = [&](const char* text) { return std::strstr(name, text) == name; };
  if (begins_with(".NET Timer")) return ThreadRole::kTimers;
  if (begins_with(".NET TP Worker")) return ThreadRole::kPoolWorker;
  for (const char* own : {".NET Tiered", ".NET Finalizer", ".NET TP Gate", ".NET BGC",
                          ".NET Server GC", ".NET EventPipe", ".NET Debug", ".NET SynchMan"}) {
    if (begins_with(own)) return ThreadRole::kHousekeeping;
  }
  return ThreadRole::kProgram;
}

Nanoseconds read_clock_for_runtime() {
  const Nanoseconds real = real_now();
  ahead_of_real_time = now() - real;
  return real;
}

Nanoseconds runtime_deadline_at(const timespec& time) {
  return nanoseconds_in(time) + ahead_of_real_time;
}

// .NET measures the speed of this function in a loop that ends only when the clock moves. If the
// function fails, it uses the IDs of threads instead.
FAILSIM_REPLACEMENT int sched_getcpu() noexcept {
  if (runtime_library == nullptr || is_in_runtime(__builtin_return_address(0)))
    return FAILSIM_ORIGINAL(sched_getcpu)();
  errno = ENOSYS;
  return -1;
}

}  // namespace failsim::preload
