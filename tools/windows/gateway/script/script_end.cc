#include "tools/windows/gateway/script/script_end.h"

#include <algorithm>

#include "cluster/base/unicode.h"

namespace failsim::remote {

using cli::sweep::StopReason;

void ScriptEnd::exit(int code) {
  stopped_ = StopReason::kNone;
  if (exit_ == 0) exit_ = code;
}

void ScriptEnd::stop(StopReason reason, const std::string& detail) {
  if (reason == StopReason::kComputerOff && exit_ != 0) return;
  stopped_ = reason;
  detail_ = detail;
}

// The message comes from the sandbox, so it may contain anything.
void ScriptEnd::add_remarks(const cli::json::object& message) {
  for (auto& kind : remarks_) {
    const cli::json::array earlier = kind.value().as_array();
    for (const cli::json::value& text : cli::array_in(message, optional_key(kind.key_c_str()))) {
      const cli::json::value line(as_one_line(cli::plain(text)));
      if (std::ranges::count(earlier, line) == 0) kind.value().as_array().push_back(line);
    }
  }
}

bool ScriptEnd::may_continue() const {
  return stopped_ == StopReason::kNone || stopped_ == StopReason::kComputerOff;
}

cli::json::object ScriptEnd::message() const {
  cli::json::object message = remarks_;
  if (stopped_ == StopReason::kNone) {
    message["exit"] = exit_;
  } else {
    message["stopped"] = static_cast<int>(stopped_);
    message["detail"] = detail_;
  }
  return message;
}

}  // namespace failsim::remote
