// A step that ends its process, and a process that looks on.
#include <cerrno>
#include <csignal>
#include <cstring>
#include <iostream>
#include <memory>
#include <new>

#include <boost/json/serialize.hpp>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "storage/posix_file.h"
#include "tools/backend/processes/recording/replay.h"
#include "tools/backend/processes/recording/replay_text.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

// A number that the child writes and the parent reads, also when the child is gone.
class SharedNumber {
 public:
  SharedNumber() {
    void* const page = ::mmap(nullptr, sizeof(std::atomic<std::uint64_t>), PROT_READ | PROT_WRITE,
                              MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (page == MAP_FAILED) fail_errno("Sharing memory failed", "Try again.");
    number_ = new (page) std::atomic<std::uint64_t>(0);
  }
  ~SharedNumber() { ::munmap(number_, sizeof *number_); }
  SharedNumber(const SharedNumber&) = delete;
  SharedNumber& operator=(const SharedNumber&) = delete;

  std::atomic<std::uint64_t>& value() { return *number_; }

 private:
  std::atomic<std::uint64_t>* number_;
};

[[noreturn]] void run_child(const Recording& recording, const ReplayOptions& options,
                            std::atomic<std::uint64_t>& under_way, int channel) {
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  ::signal(SIGINT, SIG_DFL);
  const std::string text = json::serialize(replay(recording, options, under_way));
  ::_exit(append_all(FileDescriptor(channel), "a pipe", text) ? kExitFailed : 0);
}

// The recorded process went the same way if its recording ends in this step, too.
json::object crashed(const Recording& recording, std::uint64_t step, int status) {
  const bool recorded_too = step == recording.steps() && recording.end().empty() &&
                            (step == 0 || !recording.step(step).effects_hash);
  const Time now = step == 0 ? recording.started_at() : recording.step(step).now;
  const std::string event = step == 0 ? "the start" : event_text(recording.step(step).event);
  return {
      {"verdict", recorded_too ? "crashed" : "diverged"},
      {"steps", step},
      {"span_ns", now - recording.started_at()},
      {"effects_hash", nullptr},
      {"divergence", nullptr},
      {"crash",
       json::object{
           {"step", step}, {"now_ns", now}, {"event", event}, {"process", describe_end(status)}}},
      {"end", nullptr}};
}

}  // namespace

json::object replay_in_child(const Recording& recording, const ReplayOptions& options) {
  SharedNumber under_way;
  int channel[2];
  if (::pipe(channel) != 0) fail_errno("Opening a pipe failed", "Try again.");
  std::cout << std::flush;
  const pid_t child = ::fork();
  if (child < 0) fail_errno("Starting the replay failed", "Check the process limit.");
  if (child == 0) {
    ::close(channel[0]);
    run_child(recording, options, under_way.value(), channel[1]);
  }
  ::close(channel[1]);
  const std::string text = read_to_end(channel[0]).value_or("");
  ::close(channel[0]);
  int status = 0;
  TEMP_FAILURE_RETRY(::waitpid(child, &status, 0));
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) {
    return parse_object(text).value_or(json::object{});
  }
  if (options.lines != nullptr) *options.lines << std::endl;
  return crashed(recording, under_way.value(), status);
}

}  // namespace failsim::cli
