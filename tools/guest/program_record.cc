#include "tools/guest/program_record.h"

namespace failsim::cli::guest {

void ProgramRecord::change(const std::function<void(ProgramStatus&)>& edit) {
  edit(status_);
  is_status_unwritten_ = true;
  write();
}

void ProgramRecord::note_start(bool follows_failure) {
  change([follows_failure](ProgramStatus& status) {
    if (status.runs.size() == ProgramStatus::kRunsKept) status.runs.erase(status.runs.begin());
    status.runs.push_back({unix_now()});
    status.state = ProgramStatus::State::kRunning;
    status.is_healthy = !status.has_healthcheck;
    ++status.starts;
    if (follows_failure) ++status.restarts;
  });
}

// The log would discard older output, too.
void ProgramRecord::append_to_log(std::string_view text) {
  unwritten_output_ += text;
  if (unwritten_output_.size() > kMostProgramLogBytes / 2)
    unwritten_output_.erase(0, kMostProgramLogBytes / 4);
  write();
}

void ProgramRecord::write() {
  try {
    if (is_status_unwritten_) folder_.write_status(status_);
    is_status_unwritten_ = false;
    if (!unwritten_output_.empty()) folder_.append_to_log(unwritten_output_);
    unwritten_output_.clear();
  } catch (const Failure&) {
    retry_.expires_after(std::chrono::milliseconds(250));
    retry_.async_wait([this](const boost::system::error_code& canceled) {
      if (!canceled) write();
    });
  }
}

}  // namespace failsim::cli::guest
