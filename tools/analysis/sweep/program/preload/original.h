// Finds the C library's own version of a function that the preloaded library replaces.
//
// The library links only to functions of glibc 2.28. It replaces newer ones too, and finds their
// originals at run time, so one build serves every later glibc.
#pragma once

#include <atomic>
#include <cerrno>

#include <dlfcn.h>

#define FAILSIM_REPLACEMENT extern "C" __attribute__((visibility("default")))

// The result is null if the C library lacks the function. A function that also has an obsolete
// version needs the name of its current one, because dlsym() ignores the default before glibc 2.36.
#define FAILSIM_ORIGINAL(name, ...)                                                            \
  ([] {                                                                                        \
    static Original cached;                                                                    \
    return reinterpret_cast<decltype(&(name))>(cached.find(#name __VA_OPT__(, ) __VA_ARGS__)); \
  }())

namespace failsim::preload {

inline constexpr char kConditionVersion[] = "GLIBC_2.3.2";
inline constexpr char kTimerVersion[] = "GLIBC_2.3.3";

// The C library declares many arguments as not null, although the kernel accepts or rejects null.
// The compiler refuses to compare such an argument directly.
inline bool is_null(const void* argument) {
  return argument == nullptr;
}

inline int fail_with(int error) {
  errno = error;
  return -1;
}

class Original {
 public:
  // An architecture that is younger than `version` has no obsolete version of the function.
  void* find(const char* name, const char* version = nullptr) {
    if (is_resolved_) return address_;
    void* const exact = version == nullptr ? nullptr : ::dlvsym(RTLD_NEXT, name, version);
    address_ = exact == nullptr ? ::dlsym(RTLD_NEXT, name) : exact;
    is_resolved_ = true;
    return address_;
  }

 private:
  std::atomic<void*> address_;
  std::atomic<bool> is_resolved_;
};

}  // namespace failsim::preload
