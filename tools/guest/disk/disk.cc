#include "tools/guest/disk/disk.h"

#include <cstdlib>
#include <future>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_future.hpp>
#include <sched.h>
#include <unistd.h>

#include "tools/base/errors.h"
#include "tools/guest/disk/rollback.h"
#include "tools/guest/disk/special_files.h"

namespace failsim::cli::guest {
namespace {

constexpr std::chrono::milliseconds kAgingStep{250};
// Timers and the keeper get their turn after so many requests.
constexpr int kRequestsPerTurn = 256;
constexpr std::chrono::microseconds kBusyWait{50};

fuse_session* new_session(Mirror& mirror) {
  char name[] = "failsim";
  char* words[] = {name};
  fuse_args arguments = FUSE_ARGS_INIT(1, words);
  fuse_session* const session =
      fuse_session_new(&arguments, &Mirror::operations(), sizeof(fuse_lowlevel_ops), &mirror);
  fuse_opt_free_args(&arguments);
  return session;
}

}  // namespace

Disk::Disk(FileDescriptor device, Mirror::Options options, std::optional<std::uint64_t> seed,
           std::function<void(SyncAnswer)> hold)
    : hold_(std::move(hold)),
      files_(seed),
      mirror_(*io_, files_, (options.sync = std::bind_front(&Disk::sync, this), options)),
      session_(new_session(mirror_), fuse_session_destroy) {
  // The session owns its copy of the descriptor.
  const std::string mounted =
      "/dev/fd/" + std::to_string(::fcntl(device.get(), F_DUPFD_CLOEXEC, 0));
  if (session_ == nullptr || fuse_session_mount(session_.get(), mounted.c_str()) != 0)
    fail(Code::kNoSystemResources, "libfuse cannot serve the disk of the VM.", "");
  requests_.emplace(*io_, std::move(device), [this] { serve(); });
  thread_ = std::thread([this] {
    // The kernel has applied the program's mask already. This thread gets a mask of its own.
    if (::unshare(CLONE_FS) == 0) ::umask(0);
    const auto work = boost::asio::make_work_guard(*io_);
    io_->run();
  });
}

Disk::~Disk() {
  stop();
  std::free(buffer_.mem);
}

// Requests come in bursts, and waking a thread costs more than serving one.
void Disk::serve() {
  auto last_request = std::chrono::steady_clock::now();
  for (int count = 0; count < kRequestsPerTurn;) {
    const int received = fuse_session_receive_buf(session_.get(), &buffer_);
    if (received == -EAGAIN) {
      if (std::chrono::steady_clock::now() > last_request + kBusyWait) break;
      std::this_thread::yield();
      continue;
    }
    if (received <= 0) return requests_.reset();  // The file system is no longer mounted.
    fuse_session_process_buf(session_.get(), &buffer_);
    last_request = std::chrono::steady_clock::now();
    ++count;
  }
  age();
}

// An idle disk has no timer.
void Disk::age() {
  if (files_.log().is_empty() || std::exchange(is_aging_, true)) return;
  aging_.expires_after(kAgingStep);
  aging_.async_wait([this](const boost::system::error_code& /*canceled*/) {
    if (writes_back_) files_.log().advance(std::chrono::nanoseconds(kAgingStep).count());
    files_.tidy();
    is_aging_ = false;
    age();
  });
}

void Disk::sync(FileId file, std::function<void(int)> reply) {
  ++syncs_;
  if (has_aborted_syncs_) return reply(EIO);
  if (!holds_syncs_) {
    make_durable(file);
    return reply(0);
  }
  held_[++last_sync_] = {file, std::move(reply)};
  hold_([this, weak = std::weak_ptr(io_), number = last_sync_](int error) {
    if (const auto io = weak.lock())
      boost::asio::post(*io, [this, number, error] { finish_sync(number, error); });
  });
}

void Disk::finish_sync(std::uint64_t number, int error) {
  const auto sync = held_.extract(number);
  if (!sync) return;
  if (error == 0) make_durable(sync.mapped().file);
  sync.mapped().reply(error);
  files_.tidy();
}

void Disk::make_durable(FileId file) {
  if (file == kNoFile) return files_.log().sync_all();
  if (files_.inodes().at(file).type == S_IFDIR) return files_.log().sync_directory(file);
  files_.log().sync_file(file);
}

// Dropping the cached pages makes the kernel write those that the program has changed through a
// mapping. That waits for the disk's thread, so it cannot happen there.
void Disk::sync_everything(std::function<void(int)> reply) {
  std::future<std::set<FileId>> files =
      boost::asio::post(*io_, boost::asio::use_future([this] { return mirror_.writable_files(); }));
  for (const FileId file : files.get())
    fuse_lowlevel_notify_inval_inode(session_.get(), file, 0, 0);
  boost::asio::post(*io_, [this, reply = std::move(reply)] {
    sync(kNoFile, reply);
    files_.tidy();
  });
}

void Disk::abort_syncs() {
  holds_syncs_ = true;
  boost::asio::post(*io_, [this] {
    has_aborted_syncs_ = true;
    while (!held_.empty()) finish_sync(held_.begin()->first, EIO);
  });
}

void Disk::stop() {
  if (!thread_.joinable()) return;
  io_->stop();
  thread_.join();
  while (!held_.empty()) finish_sync(held_.begin()->first, EIO);
  mirror_.close_all();
  requests_.reset();
  session_.reset();
}

std::optional<DiskLoss> Disk::close(bool has_crashed, const std::filesystem::path& base) {
  stop();
  std::optional<DiskLoss> loss;
  if (has_crashed) loss = roll_back(files_, base);
  replace_links_into_vm(files_.inodes());
  return loss;
}

}  // namespace failsim::cli::guest
