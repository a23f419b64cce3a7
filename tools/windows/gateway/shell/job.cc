#include "tools/windows/gateway/shell/job.h"

#include <utility>

#include "cluster/base/units.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/base/errors.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostUnreadBytes = std::size_t{1} << 20;
// Most commands end right after their output, and one answer is sooner there than two.
constexpr std::chrono::milliseconds kWaitForEnd{20};
constexpr std::int64_t kEndedByControlC = -1073741510;  // STATUS_CONTROL_C_EXIT

// Some clients never end their input: on Windows such a line ends PowerShell all the same.
bool ends_in_exit(std::string_view script) {
  if (!script.ends_with('\n')) return false;
  script = trimmed(script);
  script.remove_prefix(script.rfind('\n') + 1);
  return is_same_word(script.substr(0, script.find(' ')), "exit");
}

std::string take_front(std::string& text, std::size_t most_bytes) {
  std::string front = text.substr(0, most_bytes);
  text.erase(0, front.size());
  return front;
}

}  // namespace

Job::Job(Command command, JobSettings settings)
    : command_(std::move(command)), settings_(std::move(settings)) {}

bool Job::feed(std::string_view bytes, bool is_end) {
  std::unique_lock lock(mutex_);
  if (has_input_ended_ || unread_.exit) return false;
  input_bytes_ += bytes.size();
  if (input_bytes_ > kLongestInputBytes) {
    const Error error{Code::kInvalidParameter,
                      "The input of a command is " + show_size(kLongestInputBytes) + " at most.",
                      ""};
    is_canceled_ = true;
    lock.unlock();
    fail(error);
    cli::fail(error);
  }
  input_ += bytes;
  const bool is_script = command_.is_read_from_input();
  has_input_ended_ = is_end || (is_script && ends_in_exit(input_));
  return (has_input_ended_ || !is_script) && !std::exchange(can_start_, true);
}

void Job::wait_for_output(const cli::ClusterDirectory& directory, std::chrono::nanoseconds limit,
                          std::size_t most_bytes) {
  std::unique_lock lock(mutex_);
  const auto has = [&](std::size_t bytes) {
    return unread_.exit || unread_.out.size() + unread_.err.size() >= bytes;
  };
  if (!cli::wait_in_cluster_time(directory, changed_, lock, limit, [&] { return has(1); })) return;
  cli::wait_in_cluster_time(directory, changed_, lock, kWaitForEnd,
                            [&] { return has(most_bytes); });
}

Job::Output Job::take(std::size_t most_bytes) {
  const std::lock_guard lock(mutex_);
  Output output;
  output.out = take_front(unread_.out, most_bytes);
  output.err = take_front(unread_.err, most_bytes - output.out.size());
  if (unread_.out.empty() && unread_.err.empty()) output.exit = unread_.exit;
  return output;
}

bool Job::is_collected() const {
  const std::lock_guard lock(mutex_);
  return unread_.exit && unread_.out.empty() && unread_.err.empty();
}

void Job::cancel() {
  const std::lock_guard lock(mutex_);
  if (unread_.exit) return;
  is_canceled_ = true;
  unread_.exit = kEndedByControlC;
  changed_.notify_all();
}

Command Job::command() const {
  const std::lock_guard lock(mutex_);
  if (!command_.is_read_from_input()) return command_;
  return {Command::Kind::kScript, from_code_page(input_, settings_.code_page)};
}

cli::json::object Job::order() const {
  constexpr const char* kKeys[] = {"script", "file", "cmd"};
  const Command what = command();
  cli::json::object environment = settings_.environment;
  for (const auto& [name, value] : environment_of(computer())) environment[name] = value;
  return {{kKeys[static_cast<std::size_t>(what.kind)], what.text},
          {"arguments", cli::json::array(what.arguments.begin(), what.arguments.end())},
          {"code_page", settings_.code_page},
          {"folder", settings_.folder},
          {"errors", what.has_errors_in_clixml ? "clixml" : "text"},
          {"is_interactive", what.is_interactive},
          {"environment", std::move(environment)}};
}

cli::json::object Job::take_input() {
  const std::lock_guard lock(mutex_);
  return {{"stdin", command_.is_read_from_input() ? "" : base64_of(std::exchange(input_, {}))},
          {"is_end", has_input_ended_}};
}

bool Job::is_full() const {
  const std::lock_guard lock(mutex_);
  return unread_.out.size() + unread_.err.size() >= kMostUnreadBytes;
}

bool Job::is_canceled() const {
  const std::lock_guard lock(mutex_);
  return is_canceled_;
}

void Job::write(Stream stream, std::string_view text) {
  const std::lock_guard lock(mutex_);
  if (unread_.exit) return;
  (stream == Stream::kOut ? unread_.out : unread_.err) += in_code_page(text, settings_.code_page);
  changed_.notify_all();
}

void Job::finish(std::int64_t exit) {
  const std::lock_guard lock(mutex_);
  if (!unread_.exit) unread_.exit = exit;
  changed_.notify_all();
}

void Job::fail(const Error& error) {
  write(Stream::kErr, error.message + (error.next.empty() ? "" : " " + error.next) + "\r\n");
  finish(1);
}

}  // namespace failsim::remote
