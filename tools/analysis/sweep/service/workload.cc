#include "tools/analysis/sweep/service/workload.h"

#include <algorithm>

#include <fcntl.h>
#include <poll.h>
#include <termios.h>

#include "tools/analysis/sweep/service/deployment.h"
#include "tools/guest/kernel.h"
#include "tools/guest/program_record.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kErrorBytesKept = std::size_t{64} << 10;
constexpr std::chrono::milliseconds kStopInterval{20};
constexpr std::chrono::milliseconds kDelayAfterIdleStart{100};

}  // namespace

std::string_view write_in(std::string_view line) {
  constexpr std::string_view kSpace = " \t\r";
  line.remove_prefix(std::min(line.size(), line.find_first_not_of(kSpace)));
  return line.substr(0, line.find_last_not_of(kSpace) + 1);
}

Workload::Workload(const fs::path& folder, const Command& command, Environment environment)
    : thread_([=, this](const std::stop_token& stop) mutable {
        try {
          while (!stop.stop_requested() && obstacle().empty()) {
            const std::int64_t began = guest::unix_now();
            run_once(stop, folder, command, environment);
            if (writes_since(began) == 0) std::this_thread::sleep_for(kDelayAfterIdleStart);
          }
        } catch (const Failure& failure) {
          const std::lock_guard lock(mutex_);
          seen_.obstacle = "the workload could not be run: " + failure.error.message;
        }
      }) {}

// This process keeps the other side open, so that the terminal never hangs up.
void Workload::run_once(const std::stop_token& stop, const fs::path& folder, const Command& command,
                        Environment& environment) {
  const FileDescriptor terminal(guest::must(
      ::posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK), "Opening a terminal"));
  std::array<char, 64> name = {};
  ::unlockpt(terminal.get());
  ::ptsname_r(terminal.get(), name.data(), name.size());
  const FileDescriptor other_side(
      guest::must(::open(name.data(), O_RDWR | O_NOCTTY | O_CLOEXEC), "Opening a terminal"));
  termios modes = {};
  ::cfmakeraw(&modes);
  ::tcsetattr(other_side.get(), TCSANOW, &modes);

  environment["FAILSIM_WORKLOAD_START"] = std::to_string(++seen_.starts);
  unfinished_line_.clear();
  GuardedProgram program(in_folder(folder, command, name.data()), environment);
  std::string& errors = seen_.errors;
  std::optional<int> exit;
  while (!exit && !stop.stop_requested() && obstacle().empty()) {
    pollfd waiting[] = {{terminal.get(), POLLIN, 0}, {program.output(), POLLIN, 0}};
    ::poll(waiting, 2, kStopInterval.count());
    take_lines(terminal.get());
    if (waiting[1].revents != 0) exit = program.read(errors);
    if (errors.size() > 2 * kErrorBytesKept) errors.erase(0, errors.size() - kErrorBytesKept);
  }
  errors += program.kill();
  while (take_lines(terminal.get())) {
  }
  const std::lock_guard lock(mutex_);
  if (seen_.writes.empty() && is_missing_program(exit))
    seen_.obstacle =
        "the workload exited with " + std::to_string(*exit) + ", as for a missing program";
}

bool Workload::take_lines(int terminal) {
  std::array<char, 65536> text;
  const ssize_t size = ::read(terminal, text.data(), text.size());
  if (size <= 0) return false;
  const std::int64_t now = guest::unix_now();
  std::string& line = unfinished_line_;
  const std::lock_guard lock(mutex_);
  for (const char character : std::string_view(text.data(), static_cast<std::size_t>(size))) {
    if (line.size() > kLongestWriteLine)
      seen_.obstacle = "the workload printed a line of more than " + show_size(kLongestWriteLine);
    if (seen_.writes.size() > kMostWrites || bytes_ > kMostWriteBytes) {
      seen_.obstacle = "the workload printed more than " + std::to_string(kMostWrites) +
                       " lines or " + show_size(kMostWriteBytes);
    }
    if (!seen_.obstacle.empty()) return false;
    if (character != '\n') {
      line += character;
      continue;
    }
    if (const std::string_view write = write_in(line); !write.empty()) {
      seen_.writes.emplace_back(write);
      seen_.times_ns.push_back(now);
      bytes_ += write.size();
    }
    line.clear();
  }
  return true;
}

std::size_t Workload::writes_since(std::int64_t time_ns) const {
  const std::lock_guard lock(mutex_);
  return static_cast<std::size_t>(seen_.times_ns.end() -
                                  std::ranges::lower_bound(seen_.times_ns, time_ns));
}

std::string Workload::obstacle() const {
  const std::lock_guard lock(mutex_);
  return seen_.obstacle;
}

Acknowledgements Workload::stop() {
  thread_.request_stop();
  thread_.join();
  return std::move(seen_);
}

}  // namespace failsim::cli::sweep
