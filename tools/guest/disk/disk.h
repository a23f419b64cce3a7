// The disk of a VM from the start of its program to the end: a FUSE server on a thread of its own.
//
// Writes go straight to the user's files, and an undo log remembers what is not durable yet. The
// server never syncs those files, because only the guest crashes. The keeper's thread uses this
// class, and decides about each sync while the volume is not healthy.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <thread>

#include <boost/asio/io_context.hpp>

#include "node/model/program_status.h"
#include "tools/guest/disk/mirror.h"
#include "tools/guest/readable.h"

namespace failsim::cli::guest {

// Ends a sync that the disk holds. It makes the data durable if `error` is 0.
using SyncAnswer = std::function<void(int error)>;

class Disk {
 public:
  // `device` is /dev/fuse, and has been mounted. `hold` is called on the disk's thread.
  Disk(FileDescriptor device, Mirror::Options options, std::optional<std::uint64_t> seed,
       std::function<void(SyncAnswer)> hold);
  // Stops the server. A process that still uses the disk gets errors.
  ~Disk();
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

  std::uint64_t syncs() const { return syncs_; }
  void set_holds_syncs(bool holds) { holds_syncs_ = holds; }
  // While this is set, unsynced changes grow old and become durable.
  void set_writes_back(bool writes_back) { writes_back_ = writes_back; }
  // Serves sync(2) and syncfs(2), which FUSE does not pass on. `reply` is called on any thread.
  void sync_everything(std::function<void(int)> reply);
  // Fails every held and later sync. Call it only when the program cannot notice that any more.
  void abort_syncs();
  // Call it once, when all processes of the program have ended. After a crash, it returns what was
  // lost. Paths below `base` are relative.
  std::optional<DiskLoss> close(bool has_crashed, const std::filesystem::path& base);

 private:
  void serve();
  void sync(FileId file, std::function<void(int)> reply);
  void finish_sync(std::uint64_t number, int error);
  void make_durable(FileId file);
  void age();
  void stop();

  struct HeldSync {
    FileId file = kNoFile;  // It is kNoFile for the whole disk.
    std::function<void(int)> reply;
  };

  const std::function<void(SyncAnswer)> hold_;
  std::atomic<std::uint64_t> syncs_ = 0;
  std::atomic<bool> holds_syncs_ = true;
  std::atomic<bool> writes_back_ = true;

  // Only the disk's thread uses these while it runs.
  const std::shared_ptr<boost::asio::io_context> io_ = std::make_shared<boost::asio::io_context>(1);
  Files files_;
  Mirror mirror_;
  std::unique_ptr<fuse_session, void (*)(fuse_session*)> session_;
  fuse_buf buffer_ = {};  // NOLINT(bugprone-invalid-enum-default-initialization): It has no flags.
  std::optional<Readable> requests_;
  boost::asio::steady_timer aging_{*io_};
  bool is_aging_ = false;
  std::map<std::uint64_t, HeldSync> held_;
  std::uint64_t last_sync_ = 0;
  bool has_aborted_syncs_ = false;

  std::thread thread_;
};

}  // namespace failsim::cli::guest
