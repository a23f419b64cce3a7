// Lets a test run out of file descriptors.
#pragma once

#include <sys/resource.h>

namespace failsim {

// While an object of this class exists, this process and the programs that it starts have this soft
// limit on open files.
class LimitedDescriptors {
 public:
  explicit LimitedDescriptors(rlim_t most) {
    getrlimit(RLIMIT_NOFILE, &before_);
    const rlimit limited = {most, before_.rlim_max};
    setrlimit(RLIMIT_NOFILE, &limited);
  }
  ~LimitedDescriptors() { setrlimit(RLIMIT_NOFILE, &before_); }

 private:
  rlimit before_{};
};

// The undefined-behaviour sanitizer opens a pipe to check that an object is readable. Without
// descriptors, it reports every object as invalid.
#ifdef FAILSIM_SANITIZE_UNDEFINED
inline constexpr bool kSanitizerNeedsDescriptors = true;
#else
inline constexpr bool kSanitizerNeedsDescriptors = false;
#endif

}  // namespace failsim
