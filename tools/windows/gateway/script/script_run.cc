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

// The message comes from the sandbox, so it may contain anything.
json::array texts_reported(const json::object& message, const char* key) {
  json::array texts;
  for (const json::value& text : cli::array_in(message, key))
    texts.emplace_back(as_one_line(cli::plain(text)));
  return texts;
}

}  // namespace

ScriptRun::ScriptRun(const cli::ClusterDirectory& directory, const Sandbox& sandbox, Host& host,
                     cli::JsonSocket& sweep)
    : directory_(directory),
      host_(host),
      sweep_(sweep),
      relay_(std::in_place, directory, sandbox, account_of(Role::kBreak)),
      page_(cli::lockstep_page(directory)) {}

void ScriptRun::run(const Job& job) {
  if (job.computer().process && page_ != nullptr) changes_.emplace(directory_).send(kNextChange);
  host_.send(job.order());
  while (!is_over()) step(job.computer());
  relay_.reset();
  changes_.reset();
}

void ScriptRun::stop(StopReason reason, const std::string& detail) {
  end_["stopped"] = static_cast<int>(reason);
  end_["detail"] = detail;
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
  while (!is_over()) {
    const std::optional<json::object> message = host_.take_message();
    if (!message) break;
    handle(*message);
  }
  if (is_over()) return;
  if (!is_open) {  // The script has called [Environment]::Exit, or PowerShell has crashed.
    handle({{"exit", host_.process().exit_status()}});
    is_spent_ = true;
  } else if (Clock::now() >= next_check_) {
    next_check_ = Clock::now() + kBetweenLimitChecks;
    const std::optional<std::string> excess = host_.process().excess();
    if (!excess) return;
    stop(StopReason::kResourceLimit, "was stopped. " + excess->substr(0, excess->rfind('.')));
    is_spent_ = true;
  }
}

void ScriptRun::handle(const json::object& message) {
  if (const json::value* const exit = message.if_contains("exit")) {
    end_["exit"] = exit->is_int64() ? static_cast<int>(exit->get_int64()) : kExitFailed;
    for (const char* key : {"errors", "warnings", "not_simulated"})
      end_[key] = texts_reported(message, key);
    return;
  }
  // A second request could fill the relay's socket, and block this process.
  if (std::exchange(owes_reply_, true))
    cli::fail(Code::kInvalidData, "The script has written to the channel of its sandbox.", "");
  if (message.contains("prompt")) {
    return sweep_.send({{"prompt", as_one_line(cli::plain(message.at("prompt")))},
                        {"is_stuck", ++prompts_since_request_ > kMostPromptsInRow}});
  }
  prompts_since_request_ = 0;
  relay_->socket().send(cli::object_in(message, "ask"));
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
  Clock::time_point deadline = began + (has_exited() ? kLongestSessionReset : kLongestStop);
  host_.interrupt();
  while (Clock::now() < deadline) {
    if (owes_reply_) reply({{"stop", true}});
    const std::optional<json::object> message = host_.take_message();
    if (!message && !host_.wait({}, kBetweenLimitChecks)) return false;
    host_.take_output();
    if (!message) continue;
    if (message->contains("ready")) return true;
    owes_reply_ = !message->contains("exit");
    if (!owes_reply_) deadline = began + kLongestSessionReset;
  }
  return false;
}

}  // namespace failsim::remote
