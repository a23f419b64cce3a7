#include "tools/analysis/sweep/program/command_program.h"

#include <algorithm>
#include <utility>

#include <fcntl.h>

#include "tools/analysis/sweep/program/preload/variables.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/program/prompt_pipe.h"
#include "tools/analysis/sweep/program/supervision.h"
#include "tools/analysis/sweep/run_clock.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/clock_library.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {
namespace {

// LD_PRELOAD cannot quote a space or a colon, so such a path is replaced by that of a descriptor.
std::string preloadable_clock_library() {
  std::string library = clock_library();
  if (library.find_first_of(" :") == std::string::npos) return library;
  static const FileDescriptor file(::open(library.c_str(), O_RDONLY | O_CLOEXEC));
  if (file.get() < 0) fail_errno("Opening " + library + " failed", "");
  return "/proc" / fs::read_symlink("/proc/self") / "fd" / std::to_string(file.get());
}

Environment with_clock(Environment environment, const RunClock& clock, const fs::path& folder) {
  if (!clock.is_virtual()) return environment;
  environment.merge(clock_variables(fs::absolute(lockstep_folder(clock.directory()))));
  environment[preload::kReadingsVariable] = fs::absolute(folder / "clock-readings");
  environment["LD_PRELOAD"] = in_front_of("LD_PRELOAD", preloadable_clock_library(), ':');
  // A sanitized program would refuse to start behind a preloaded library.
  environment["ASAN_OPTIONS"] = in_front_of("ASAN_OPTIONS", "verify_asan_link_order=0", ':');
  return environment;
}

class RunningCommand : public RunningCopy {
 public:
  // Without `prompts`, the command has no standard input.
  RunningCommand(const std::vector<std::string>& words, const Environment& environment,
                 std::optional<PromptPipe> prompts)
      : prompts_(std::move(prompts)),
        program_(words, environment, prompts_ ? prompts_->input() : -1) {}

  pid_t root() const override { return program_.guard(); }
  std::vector<int> descriptors() const override { return {program_.output()}; }
  void kill() override { program_.kill(); }

  void read(ProgramEnd& end) override {
    end.exit = program_.read(end.output);
    const auto now = std::chrono::steady_clock::now();
    if (end.exit || !prompts_ || now < next_look_) return;
    prompts_->serve(root(), end, [&] { end.exit = program_.read(end.output); });
    // A look reads the files of every thread, and no virtual time passes meanwhile.
    const auto cost = std::chrono::steady_clock::now() - now;
    next_look_ = now + std::max<std::chrono::nanoseconds>(kLookForPromptsEvery, 20 * cost);
  }

 private:
  static constexpr std::chrono::milliseconds kLookForPromptsEvery{50};

  std::optional<PromptPipe> prompts_;
  GuardedProgram program_;
  std::chrono::steady_clock::time_point next_look_ =
      std::chrono::steady_clock::now() + kLookForPromptsEvery;
};

class CommandProgram : public Program {
 public:
  CommandProgram(const Options& options, fs::path folder)
      : options_(options), folder_(std::move(folder)) {}

  std::vector<ProgramEnd> run(RunClock& clock, const ProgramStart& start) override {
    const auto launch = [&](std::size_t /*index*/) {
      Environment environment = with_clock(start.environment, clock, folder_);
      if (options_.answers.empty() && start.input == CommandInput::kEmpty)
        return std::make_unique<RunningCommand>(options_.command, environment, std::nullopt);
      PromptPipe prompts(options_, start.input);
      environment[preload::kPromptPipeVariable] = std::to_string(prompts.inode());
      return std::make_unique<RunningCommand>(options_.command, environment, std::move(prompts));
    };
    return supervise(launch, clock, start, *options_.secrets);
  }

 private:
  const Options& options_;
  const fs::path folder_;
};

}  // namespace

std::unique_ptr<Program> command_program(const Options& options, const fs::path& folder) {
  return std::make_unique<CommandProgram>(options, folder);
}

ProgramEnd run_command(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit, RunClock& clock, const fs::path& folder,
                       Secrets& secrets) {
  ProgramStart start;
  start.limit = limit;
  const auto launch = [&](std::size_t /*index*/) {
    return std::make_unique<RunningCommand>(words, with_clock(environment, clock, folder),
                                            std::nullopt);
  };
  return supervise(launch, clock, start, secrets).front();
}

}  // namespace failsim::cli::sweep
