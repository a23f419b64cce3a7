// Times the healthchecks of a VM's program and its restarts after failures, and records them.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include <boost/asio/steady_timer.hpp>

#include "tools/guest/computer.h"
#include "tools/guest/program_record.h"

namespace failsim::cli::guest {

inline constexpr std::chrono::seconds kHealthcheckLimit{5};

// It exists as long as its computer. No time passes for it while the program is paused.
class ServiceManager {
 public:
  // The program has just started. The references outlive this object.
  ServiceManager(boost::asio::io_context& io, const Computer& computer, ProgramRecord& record,
                 std::function<void(const std::string&)> say);

  void pause();
  void resume();
  // Takes a message of init.
  void take(const std::string& news);

 private:
  using Clock = std::chrono::steady_clock;

  void after(Clock::duration delay, std::function<void()> step);
  void check();
  void take_result(int code, const std::string& output);
  void take_exit(int code);
  void restart();

  const Computer& computer_;
  ProgramRecord& record_;
  const std::function<void(const std::string&)> say_;
  std::shared_ptr<boost::asio::steady_timer> timer_;
  boost::asio::io_context& io_;
  Clock::time_point started_at_ = Clock::now();
  Clock::time_point checked_at_;
  Clock::duration restart_delay_{0};
  bool is_paused_ = false;
  bool is_checking_ = false;
  bool is_check_void_ = false;  // A pause has disturbed it.
  bool awaits_restart_ = false;
  bool has_complained_ = false;
};

}  // namespace failsim::cli::guest
