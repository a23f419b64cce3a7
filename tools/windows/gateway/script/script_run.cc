#include "tools/windows/gateway/script/script_run.h"

#include <utility>

#include <poll.h>

#include "cluster/base/unicode.h"

namespace failsim::remote {
namespace {

using cli::sweep::StopReason;

constexpr std::chrono::milliseconds kBetweenLimitChecks{200};
// After this time, starting another PowerShell is likely to be quicker than waiting.
constexpr std::chrono::seconds kLongestStop{3};
constexpr std::chrono::seconds kLongestSessionReset{30};
// A script that keeps asking does not accept its answer.
constexpr int kMostPromptsInRow = 200;
constexpr lockstep::Message kNextChange = {
    .value = INT64_MAX, .verb = lockstep::Verb::kDeadline, .ends_at_change = 1};

}  // namespace

ScriptRun::ScriptRun(const cli::ClusterDirectory& directory, const Sandbox& sandbox, Host& host,
                     cli::JsonSocket& sweep, StartupTasks& tasks, ScriptEnd& end)
    : directory_(directory),
      host_(host),
      sweep_(sweep),
      tasks_(tasks),
      end_(end),
      relay_(std::in_place, directory, sandbox, account_of(Role::kBreak)),
      page_(cli::lockstep_page(directory)) {}

void ScriptRun::run(const Computer& computer, const json::object& order) {
  if (computer.process && page_ != nullptr) changes_.emplace(directory_).send(kNextChange);
  host_.send(order);
  while (!is_over_) step(computer);
  relay_.reset();
  changes_.reset();
  tasks_.check_none_due_beside(computer);
}

void ScriptRun::stop(StopReason reason, const std::string& detail) {
  is_over_ = true;
  end_.stop(reason, detail);
}

void ScriptRun::step(const Computer& computer) {
  const bool is_open = host_.wait(
      {sweep_.descriptor(), relay_->socket().descriptor(), changes_ ? changes_->descriptor() : -1},
      kBetweenLimitChecks);
  if (const std::string output = host_.take_output(); !output.empty())
    sweep_.send({{"output", output}});
  std::optional<json::object> answer = sweep_.take();
  if (answer && answer->contains("stop")) return stop(StopReason::kKilled);
  if (!answer) answer = relay_->socket().take();
  pollfd change = {changes_ ? changes_->descriptor() : -1, POLLIN, 0};
  if (::poll(&change, 1, 0) > 0)
    changes_->receive() ? changes_->send(kNextChange) : changes_.reset();
  if (computer.is_gone())
    return stop(StopReason::kComputerOff, "ended when its computer " + computer.name + " went off");
  if (answer) reply(*answer);
  while (!is_over_) {
    const std::optional<json::object> message = host_.take_message();
    if (!message) break;
    handle(*message, computer);
  }
  if (is_over_) return;
  if (!is_open) {
    cli::fail(Code::kOperationAborted,
              "PowerShell has crashed or was killed, with the status " +
                  std::to_string(host_.process().exit_status()) + ".",
              "Check whether this machine has run out of memory, and raise --sandbox-memory if the "
              "script needs more.");
  }
  if (Clock::now() >= next_check_) {
    next_check_ = Clock::now() + kBetweenLimitChecks;
    const std::optional<std::string> excess = host_.process().excess();
    if (!excess) return;
    stop(StopReason::kResourceLimit, "was stopped. " + excess->substr(0, excess->rfind('.')));
    is_spent_ = true;
  }
}

void ScriptRun::handle(const json::object& message, const Computer& computer) {
  if (const json::value* const exit = message.if_contains("exit")) {
    end_.exit(exit->is_int64() ? static_cast<int>(exit->get_int64()) : kExitFailed);
    end_.add_remarks(message);
    is_over_ = true;
    has_returned_ = !message.contains("is_abrupt");
    owes_reply_ = owes_reply_ || !has_returned_;
    return;
  }
  // A second request could fill the relay's socket, and block this process.
  if (std::exchange(owes_reply_, true))
    cli::fail(Code::kInvalidData, "The script has written to the channel of its sandbox.", "");
  if (message.contains("prompt")) {
    return sweep_.send({{"prompt", as_one_line(cli::plain(message.at("prompt")))},
                        {"is_secret", cli::flag_in(message, "is_secret")},
                        {"is_stuck", ++prompts_since_request_ > kMostPromptsInRow}});
  }
  prompts_since_request_ = 0;
  const json::object& request = cli::object_in(message, "ask");
  if (cli::text_in(request, "target").ends_with("/records")) tasks_.check_none_due_beside(computer);
  relay_->socket().send(request);
}

void ScriptRun::reply(const json::object& message) {
  owes_reply_ = false;
  host_.send(message);
}

bool ScriptRun::recover() {
  try {
    return !is_spent_ && await_readiness();
  } catch (const cli::Failure&) {
    return false;  // The channel is broken. The run is over, so this only costs a new process.
  }
}

// PowerShell runs the `finally` blocks of a script that it stops. They get no service, and their
// output is dropped, because a process that is killed would not run them.
bool ScriptRun::await_readiness() {
  const Clock::time_point began = Clock::now();
  Clock::time_point deadline = began + (has_returned_ ? kLongestSessionReset : kLongestStop);
  host_.interrupt();
  while (Clock::now() < deadline) {
    if (owes_reply_) reply({{"stop", true}});
    const std::optional<json::object> message = host_.take_message();
    if (!message && !host_.wait({}, kBetweenLimitChecks)) return false;
    host_.take_output();
    if (!message) continue;
    if (message->contains("ready")) return true;
    owes_reply_ = !message->contains("exit") || message->contains("is_abrupt");
    end_.add_remarks(*message);
    if (!owes_reply_) deadline = began + kLongestSessionReset;
  }
  return false;
}

}  // namespace failsim::remote
