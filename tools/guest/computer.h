// The computer on which a VM's program runs, from its start to its end: the processes and the disk.
//
// The keeper has at most one. No process and no mount outlives the object.
#pragma once

#include <memory>
#include <optional>

#include "tools/guest/disk/disk.h"
#include "tools/guest/init.h"
#include "tools/guest/trapped_calls.h"
#include "tools/guest/tree_pause.h"

namespace failsim::cli::guest {

class Computer {
 public:
  // The functions are called through the event loop.
  struct Devices {
    std::optional<std::uint64_t> disk_seed = {};
    bool holds_syncs = false;
    std::function<void(SyncAnswer)> hold = nullptr;  // It gets each sync that the disk holds.
    // It gets each trapped call on a socket, and returns the answer.
    std::function<std::optional<int>(const CallNotice&)> open_port = nullptr;
    // It gets init's messages kChecked and kExited.
    std::function<void(const std::string&)> take_news = [](const std::string& /*news*/) {};
  };

  // Starts the program, or throws a Failure with the reason. The process must have no other thread.
  Computer(boost::asio::io_context& io, const BootPlan& plan, Devices devices);
  ~Computer() {
    if (channel_.get() >= 0) end(false);
  }
  Computer(const Computer&) = delete;
  Computer& operator=(const Computer&) = delete;

  // Returns null with `--signals-only`.
  Disk* disk() { return disk_.get(); }
  void pause() { pause_->begin(); }
  void resume() { pause_->end(); }
  // Sends init one of the keeper's messages.
  void tell(const char* order) const;
  // Sends SIGTERM to every process of the program.
  void terminate() const;
  // Call it after SIGCHLD. Returns the exit code once the last process has ended.
  std::optional<int> reap();
  // Kills what is left of the program. After a crash, it returns what the disk has lost. Call it at
  // most once.
  std::optional<DiskLoss> end(bool has_crashed);

 private:
  void boot(const BootPlan& plan);
  void take_news();
  void take_call(const CallNotice& notice, const TrappedCalls::Answer& answer);

  boost::asio::io_context& io_;
  const Devices devices_;
  const Isolation isolation_;
  const std::filesystem::path directory_;
  FileDescriptor channel_;
  std::optional<Readable> news_;
  pid_t init_ = 0;  // It is 0 once it has been reaped.
  std::optional<TreePause> pause_;
  std::unique_ptr<Disk> disk_;
  std::optional<TrappedCalls> traps_;
  std::optional<TrappedCalls> check_traps_;
};

}  // namespace failsim::cli::guest
