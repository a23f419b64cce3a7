// Watches a running program: collects its output, applies its limits and lets virtual time pass.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <sys/types.h>

#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

// Its methods are called from several threads, but by one at a time.
class RunningCopy {
 public:
  virtual ~RunningCopy() = default;

  // The copy consists of this process and its descendants.
  virtual pid_t root() const = 0;
  // One of these is readable whenever read() has something to do.
  virtual std::vector<int> descriptors() const = 0;
  // Appends to `end.output`. If the copy is over, it sets `end.exit`, or `end.stopped` and
  // `end.prompt`. It must not block.
  virtual void read(ProgramEnd& end) = 0;
  // This is called if the copy ends without an exit code. It waits for the processes to die.
  virtual void kill() = 0;
};

// Starts the copy with this index. It is called during a turn of the RunClock.
using LaunchCopy = std::function<std::unique_ptr<RunningCopy>(std::size_t index)>;

// Returns when every copy has exited or was stopped. It masks the secrets in what the program
// prints, and declares the answers public that the output still shows.
std::vector<ProgramEnd> supervise(const LaunchCopy& launch, RunClock& clock,
                                  const ProgramStart& start, Secrets& secrets);

}  // namespace failsim::cli::sweep
