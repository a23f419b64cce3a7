#include "tools/analysis/sweep/program/supervision.h"

#include <algorithm>
#include <exception>
#include <mutex>
#include <utility>

#include <poll.h>
#include <sys/eventfd.h>

#include "cluster/base/units.h"
#include "node/base/system_calls.h"
#include "storage/posix_file.h"
#include "tools/analysis/sweep/program/process_status.h"
#include "tools/analysis/sweep/run_clock.h"
#include "tools/analysis/sweep/secrets.h"

namespace failsim::cli::sweep {
namespace {

// Notices that a program uses a processor for long without showing any progress.
class SpinDetector {
 public:
  bool is_spinning(pid_t root, std::int64_t progress, std::chrono::milliseconds limit) {
    const auto now = std::chrono::steady_clock::now();
    if (now - measured_at_ < std::chrono::seconds(1)) return false;
    measured_at_ = now;
    const std::chrono::milliseconds used = processor_time_of_tree(root);
    if (progress != progress_ || used == used_) used_at_progress_ = used;
    progress_ = progress;
    used_ = used;
    return used - used_at_progress_ >= limit;
  }

 private:
  std::chrono::steady_clock::time_point measured_at_ = std::chrono::steady_clock::now();
  std::optional<std::int64_t> progress_;
  std::chrono::milliseconds used_{0};
  std::chrono::milliseconds used_at_progress_{0};
};

class Supervision {
 public:
  Supervision(const LaunchCopy& launch, RunClock& clock, const ProgramStart& start,
              Secrets& secrets)
      : launch_(launch), clock_(clock), start_(start), secrets_(secrets), copies_(start.copies) {}
  ~Supervision() {
    for (const RunClock::AlarmId alarm : alarms_) clock_.cancel(alarm);
  }
  Supervision(const Supervision&) = delete;
  Supervision& operator=(const Supervision&) = delete;

  std::vector<ProgramEnd> run() {
    begin();
    const std::stop_callback on_kill(start_.kill, [this] { stop_all(StopReason::kKilled); });
    for (std::size_t index = 0; index < copies_.size(); ++index) {
      if (index > 0) {
        // The earlier copies may have ended before any time has passed.
        const auto turn = clock_.hold();
        launch(index);
      }
      while (auto files = read_all()) ::poll(files->data(), files->size(), kLookEveryMs);
    }
    const std::lock_guard lock(mutex_);
    std::vector<ProgramEnd> ends(copies_.size());
    std::ranges::transform(copies_, ends.begin(), [](Copy& copy) { return std::move(copy.end); });
    return ends;
  }

 private:
  static constexpr int kLookEveryMs = 20;
  static constexpr std::chrono::milliseconds kVirtualSpinLimit = std::chrono::seconds(30);
  static constexpr std::chrono::milliseconds kRealSpinLimit = std::chrono::minutes(5);

  struct Copy {
    std::unique_ptr<RunningCopy> running;
    std::shared_ptr<void> watch;
    SpinDetector spin;
    bool is_over = false;
    ProgramEnd end;
    std::size_t passed_on = 0;  // This many bytes of the output have gone to on_output.
  };

  void begin() {
    const auto turn = clock_.hold();
    began_ = clock_.now();
    alarms_.push_back(clock_.after(start_.limit, [this] { stop_all(StopReason::kTimeLimit); }));
    launch(0);
    // Copies that start at the same virtual time would race in real time.
    for (std::size_t index = 1; index < copies_.size(); ++index) {
      alarms_.push_back(
          clock_.after(std::chrono::milliseconds(index), [this, index] { launch(index); }));
    }
  }

  void launch(std::size_t index) {
    const std::lock_guard lock(mutex_);
    Copy& copy = copies_[index];
    if (copy.running || copy.is_over || start_.kill.stop_requested()) return;
    copy.running = launch_(index);
    copy.watch = clock_.watch(copy.running->root(), thread_);
    ::eventfd_write(launched_.get(), 1);
  }

  // Returns the descriptors to wait for, or nothing if no copy is running.
  std::optional<std::vector<pollfd>> read_all() {
    const std::lock_guard lock(mutex_);
    if (failure_) std::rethrow_exception(failure_);
    eventfd_t launches = 0;
    ::eventfd_read(launched_.get(), &launches);
    std::optional<std::vector<pollfd>> files;
    for (Copy& copy : copies_) {
      if (!copy.running) continue;
      if (!copy.is_over) read(copy);
      if (!copy.is_over) check_spinning(copy);
      if (copy.is_over) {
        copy.running.reset();
        continue;
      }
      if (!files) files.emplace(1, pollfd{launched_.get(), POLLIN, 0});
      for (const int file : copy.running->descriptors()) files->push_back({file, POLLIN, 0});
    }
    return files;
  }

  void read(Copy& copy) {
    ProgramEnd& end = copy.end;
    const OutputMark mark = {end.output.size(), clock_.now().count()};
    copy.running->read(end);
    if (end.output.size() > kMostOutputBytes) {
      end.output.resize(kMostOutputBytes);
      end.exit.reset();
      end.stopped = StopReason::kFlood;
      end.stop_detail =
          "wrote more than " + std::to_string(kMostOutputBytes >> 20) + " MiB of output";
    }
    if (end.output.size() > mark.offset) {
      if (end.output_marks.empty() || end.output_marks.back().time_ns != mark.time_ns)
        end.output_marks.push_back(mark);
      pass_on(copy, secrets_.mask(end.output, mark.offset));
    }
    if (end.exit || end.stopped != StopReason::kNone) finish(copy, end.stopped);
  }

  void pass_on(Copy& copy, std::size_t until) {
    if (!start_.on_output || until <= copy.passed_on) return;
    const std::size_t from = std::exchange(copy.passed_on, until);
    start_.on_output(std::string_view(copy.end.output).substr(from, until - from));
  }

  // An earlier prompt may have displayed an answer that turned out to be a password only later.
  void settle_secrets(Copy& copy) {
    ProgramEnd& end = copy.end;
    for (std::string* text : {&end.output, &end.prompt, &end.stop_detail}) secrets_.mask(*text);
    for (std::vector<std::string>* texts : {&end.errors, &end.warnings}) {
      for (std::string& text : *texts) secrets_.mask(text);
    }
    pass_on(copy, end.output.size());
    for (const std::string& answer : end.answers) {
      if (end.output.find(answer) != std::string::npos) secrets_.declare_public(answer);
    }
  }

  void check_spinning(Copy& copy) {
    const bool is_virtual = clock_.is_virtual();
    const std::chrono::milliseconds limit = is_virtual ? kVirtualSpinLimit : kRealSpinLimit;
    const std::int64_t progress = is_virtual ? clock_.waits() : std::ssize(copy.end.output);
    if (!copy.spin.is_spinning(copy.running->root(), progress, limit)) return;
    copy.end.stop_detail = "used a processor for " +
                           show_duration_ms(static_cast<std::uint64_t>(limit.count())) +
                           (is_virtual ? " without a request or a sleep" : " without any output");
    finish(copy, StopReason::kSpinning);
  }

  // It runs as a callback, so the supervising thread rethrows its exception.
  void stop_all(StopReason reason) {
    const std::lock_guard lock(mutex_);
    try {
      for (Copy& copy : copies_) {
        if (copy.running && !copy.is_over) read(copy);
        if (!copy.is_over) finish(copy, reason);
      }
    } catch (...) {
      failure_ = std::current_exception();
    }
  }

  void finish(Copy& copy, StopReason reason) {
    using std::chrono::milliseconds;
    ProgramEnd& end = copy.end;
    end.stopped = reason;
    end.limit = start_.limit;
    end.duration = duration_cast<milliseconds>(clock_.now() - began_);
    end.real_duration = duration_cast<milliseconds>(std::chrono::steady_clock::now() - real_began_);
    end.is_time_exact = clock_.is_exact();
    end.real_time_waits = clock_.real_time_waits();
    if (copy.running && !end.exit) copy.running->kill();
    settle_secrets(copy);
    copy.watch.reset();
    copy.is_over = true;
  }

  const LaunchCopy& launch_;
  RunClock& clock_;
  const ProgramStart& start_;
  Secrets& secrets_;
  const pid_t thread_ = current_thread_id();
  const FileDescriptor launched_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  const std::chrono::steady_clock::time_point real_began_ = std::chrono::steady_clock::now();
  RunClock::Nanoseconds began_{0};
  std::vector<RunClock::AlarmId> alarms_;

  std::mutex mutex_;  // This guards the members below.
  std::vector<Copy> copies_;
  std::exception_ptr failure_;
};

}  // namespace

std::vector<ProgramEnd> supervise(const LaunchCopy& launch, RunClock& clock,
                                  const ProgramStart& start, Secrets& secrets) {
  return Supervision(launch, clock, start, secrets).run();
}

}  // namespace failsim::cli::sweep
