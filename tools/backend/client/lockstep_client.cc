#include "tools/backend/client/lockstep_client.h"

#include <cerrno>
#include <thread>

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/socket.h>

#include "tools/backend/client/control.h"

namespace failsim::cli {
namespace {

std::shared_ptr<lockstep::Page> map_clock_page(const fs::path& path, bool is_writable) {
  const FileDescriptor file(::open(path.c_str(), (is_writable ? O_RDWR : O_RDONLY) | O_CLOEXEC));
  if (file.get() < 0 && errno == ENOENT && !is_writable) return nullptr;
  if (file.get() < 0) fail_errno("Opening " + path.string() + " failed", "Check its permissions.");
  void* const address =
      ::mmap(nullptr, sizeof(lockstep::Page), is_writable ? PROT_READ | PROT_WRITE : PROT_READ,
             MAP_SHARED, file.get(), 0);
  if (address == MAP_FAILED)
    fail_errno("Mapping " + path.string() + " failed", "Choose a local directory with --dir.");
  return {static_cast<lockstep::Page*>(address),
          [](lockstep::Page* page) { ::munmap(page, sizeof *page); }};
}

[[noreturn]] void fail_without_clock() {
  fail(Code::kConnectionRefused, "The virtual cluster was stopped or reset.", "");
}

}  // namespace

fs::path lockstep_folder(const ClusterDirectory& directory) {
  return directory.path() / lockstep::kFolder;
}

std::shared_ptr<const lockstep::Page> lockstep_page(const ClusterDirectory& directory) {
  return map_clock_page(lockstep_folder(directory) / lockstep::kPageFile, false);
}

std::shared_ptr<lockstep::Page> writable_lockstep_page(const ClusterDirectory& directory) {
  const fs::path path = lockstep_folder(directory) / lockstep::kPageFile;
  make_directories(path.parent_path());
  if (!fs::exists(path)) replace_file(path, std::string(sizeof(lockstep::Page), '\0'));
  return map_clock_page(path, true);
}

LockstepConnection::LockstepConnection(const ClusterDirectory& directory)
    : socket_(connect_in(lockstep_folder(directory), lockstep::kSocketFile, SOCK_SEQPACKET)) {
  if (socket_.get() < 0) fail_without_clock();
}

// A child that another thread has just forked still has a copy of the descriptor.
LockstepConnection::~LockstepConnection() {
  ::shutdown(socket_.get(), SHUT_RDWR);
}

void LockstepConnection::send(const lockstep::Message& message) const {
  if (::send(socket_.get(), &message, sizeof message, MSG_NOSIGNAL) < 0) fail_without_clock();
}

bool LockstepConnection::receive(int stop) const {
  pollfd waiting[] = {{socket_.get(), POLLIN, 0}, {stop, POLLIN, 0}};
  while (::poll(waiting, 2, -1) < 0 && errno == EINTR) {
  }
  lockstep::Reply reply;
  return ::recv(socket_.get(), &reply, sizeof reply, MSG_DONTWAIT) == sizeof reply;
}

void LockstepConnection::wait(const lockstep::Message& message) const {
  send(message);
  if (!receive()) fail_without_clock();
}

bool wait_in_cluster_time(const ClusterDirectory& directory, std::condition_variable& changed,
                          std::unique_lock<std::mutex>& lock, std::chrono::nanoseconds limit,
                          const std::function<bool()>& holds) {
  if (holds()) return true;
  const auto page = lockstep_page(directory);
  if (page == nullptr) return changed.wait_for(lock, limit, holds);
  const LockstepConnection clock(directory);
  clock.send({.value = page->steady_ns + limit.count()});
  bool is_over = false;
  const std::jthread timer([&, mutex = lock.mutex()] {
    clock.receive();
    const std::lock_guard own(*mutex);
    is_over = true;
    changed.notify_all();
  });
  changed.wait(lock, [&] { return is_over || holds(); });
  ::shutdown(clock.descriptor(), SHUT_RDWR);
  changed.wait(lock, [&] { return is_over; });
  return holds();
}

}  // namespace failsim::cli
