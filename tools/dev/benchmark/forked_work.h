// Runs a measurement in a child process, so that its memory use is isolated and several
// measurements can run in parallel.
#pragma once

#include <csignal>
#include <cstdio>
#include <exception>
#include <stdexcept>
#include <string>
#include <type_traits>

#include <sys/prctl.h>
#include <unistd.h>

#include "storage/posix_file.h"
#include "tools/dev/benchmark/command.h"

namespace failsim::bench {

template <typename Figures>
class ForkedWork {
  static_assert(std::is_trivially_copyable_v<Figures>);

 public:
  // Starts the child immediately. `work` returns the figures.
  template <typename Work>
  explicit ForkedWork(Work work) {
    int ends[2] = {};
    if (::pipe(ends) != 0) throw std::runtime_error("A pipe could not be made.");
    answer_ = FileDescriptor(ends[0]);
    const FileDescriptor told(ends[1]);
    child_ = ::fork();
    if (child_ < 0) throw std::runtime_error("A process could not be started.");
    if (child_ > 0) return;
    // Signals are left to a thread that a child does not have (cleanup.h).
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    try {
      const Figures figures = work();
      ::_exit(::write(told.get(), &figures, sizeof figures) == sizeof figures ? 0 : 1);
    } catch (const std::exception& error) {
      std::fprintf(stderr, "%s\n", error.what());
      ::_exit(1);
    }
  }

  // Waits for the child and returns its figures; call it once. `what` names the work in errors.
  Figures take(const std::string& what) const {
    Figures figures = {};
    const bool is_told = ::read(answer_.get(), &figures, sizeof figures) == sizeof figures;
    if (wait_for_command(child_) == 0 && is_told) return figures;
    throw std::runtime_error(what + " did not come to its end.");
  }

 private:
  FileDescriptor answer_;
  pid_t child_ = 0;
};

}  // namespace failsim::bench
