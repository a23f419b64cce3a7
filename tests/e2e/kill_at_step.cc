// A library for LD_PRELOAD. It kills its process just before the N-th call that syncs, renames or
// removes a file, where N is the variable KILL_AT_STEP.
#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>

#include <dlfcn.h>
#include <unistd.h>

namespace {

std::atomic<int> steps_taken = 0;

template <typename... Arguments>
int counted_call(const char* name, Arguments... arguments) {
  const char* const last_step = std::getenv("KILL_AT_STEP");
  if (last_step != nullptr && std::to_string(++steps_taken) == last_step) std::raise(SIGKILL);
  return reinterpret_cast<int (*)(Arguments...)>(::dlsym(RTLD_NEXT, name))(arguments...);
}

}  // namespace

extern "C" int fsync(int file) {
  return counted_call("fsync", file);
}

extern "C" int rename(const char* from, const char* to) noexcept {
  return counted_call("rename", from, to);
}

extern "C" int unlink(const char* path) noexcept {
  return counted_call("unlink", path);
}
