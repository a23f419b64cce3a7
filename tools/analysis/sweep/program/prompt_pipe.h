// The standard input of a command. A process that blocks in reading it is asking the operator.
#pragma once

#include <string>

#include <sys/types.h>

#include "storage/posix_file.h"
#include "tools/analysis/sweep/program/answers.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep {

class PromptPipe {
 public:
  PromptPipe(const Options& options, CommandInput input);

  int input() const { return read_end_.get(); }
  ino_t inode() const { return inode_; }

  // Answers a reader below `root`, or stops the run in `end`. A reader that only wants data, such
  // as `cat`, gets the end of the file. `read_output` must bring `end.output` up to date.
  void serve(pid_t root, ProgramEnd& end, const std::function<void()>& read_output);

 private:
  Answers answers_;
  bool has_answers_;
  bool ends_when_read_;
  FileDescriptor read_end_;
  FileDescriptor write_end_;
  ino_t inode_ = 0;
  std::size_t answered_until_ = 0;  // The next prompt begins after this offset in the output.
};

}  // namespace failsim::cli::sweep
