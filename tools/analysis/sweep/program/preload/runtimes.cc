#include "tools/analysis/sweep/program/preload/runtimes.h"

#include <cstring>
#include <initializer_list>

#include <link.h>
#include <sched.h>
#include <sys/prctl.h>

// The address is null in other programs.
// NOLINTNEXTLINE(readability-identifier-naming): Python has named it.
extern "C" __attribute__((weak, visibility("default"))) int Py_IsInitialized();

namespace failsim::preload {
namespace {

struct CodeRange {
  bool contains(const void* address) const {
    const auto number = reinterpret_cast<std::uintptr_t>(address);
    return number < end && number >= begin;
  }

  void take_from(const dl_phdr_info& object) {
    for (int i = 0; i < object.dlpi_phnum; ++i) {
      const auto& segment = object.dlpi_phdr[i];
      if (segment.p_type != PT_LOAD) continue;
      if (begin == 0) begin = object.dlpi_addr + segment.p_vaddr;
      end = object.dlpi_addr + segment.p_vaddr + segment.p_memsz;
    }
  }

  std::atomic<std::uintptr_t> begin;
  std::atomic<std::uintptr_t> end;  // It is 0 in a program without that runtime.
};

CodeRange dotnet_code;
CodeRange python_code;
thread_local Nanoseconds ahead_of_real_time;

}  // namespace

void find_runtimes() {
  const auto look_at = [](dl_phdr_info* object, std::size_t, void*) {
    CodeRange range = {};
    range.take_from(*object);
    if (std::strstr(object->dlpi_name, "/libcoreclr.so") != nullptr) dotnet_code.take_from(*object);
    if (python_code.end == 0 && (range.contains(reinterpret_cast<void*>(&Py_IsInitialized)) ||
                                 std::strstr(object->dlpi_name, "/libpython") != nullptr))
      python_code.take_from(*object);
    return 0;
  };
  if (dotnet_code.end == 0) ::dl_iterate_phdr(look_at, nullptr);
}

bool is_in_dotnet(void* address) {
  return dotnet_code.contains(address);
}

bool is_in_python(void* address) {
  return python_code.contains(address);
}

ThreadRole role_of_this_thread() {
  if (dotnet_code.end == 0) return ThreadRole::kNotDotnet;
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
  if (dotnet_code.end == 0 || is_in_dotnet(__builtin_return_address(0)))
    return FAILSIM_ORIGINAL(sched_getcpu)();
  errno = ENOSYS;
  return -1;
}

}  // namespace failsim::preload
