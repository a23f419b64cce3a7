#include "tools/analysis/sweep/program/preload/dotnet.h"

#include <cstring>
#include <initializer_list>

#include <link.h>
#include <sched.h>
#include <sys/prctl.h>

namespace failsim::preload {
namespace {

// These addresses enclose the code of the runtime. The end is 0 in other programs.
std::atomic<std::uintptr_t> runtime_begin;
std::atomic<std::uintptr_t> runtime_end;
thread_local Nanoseconds ahead_of_real_time;

}  // namespace

void find_runtime() {
  const auto look_at = [](dl_phdr_info* library, std::size_t, void*) {
    if (std::strstr(library->dlpi_name, "/libcoreclr.so") == nullptr) return 0;
    runtime_begin = library->dlpi_addr;
    for (int i = 0; i < library->dlpi_phnum; ++i) {
      const auto& segment = library->dlpi_phdr[i];
      if (segment.p_type == PT_LOAD)
        runtime_end = runtime_begin + segment.p_vaddr + segment.p_memsz;
    }
    return 1;
  };
  if (runtime_end == 0) ::dl_iterate_phdr(look_at, nullptr);
}

bool is_in_runtime(void* address) {
  const auto number = reinterpret_cast<std::uintptr_t>(address);
  return number < runtime_end && number >= runtime_begin;
}

ThreadRole role_of_this_thread() {
  if (runtime_end == 0) return ThreadRole::kNotDotnet;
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
  if (runtime_end == 0 || is_in_runtime(__builtin_return_address(0)))
    return FAILSIM_ORIGINAL(sched_getcpu)();
  errno = ENOSYS;
  return -1;
}

}  // namespace failsim::preload
