// Takes a program's locks on the files of this machine, so that other VMs and processes see them.
//
// Each owner of POSIX locks gets a descriptor of its own, with open file description locks. The
// disk has one thread, so a request that has to wait is tried again until it succeeds.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <string>

#include <boost/asio/steady_timer.hpp>
#include <fcntl.h>

#include "tools/guest/disk/inodes.h"
#include "tools/guest/disk/libfuse.h"

namespace failsim::cli::guest {

class FileLocks {
 public:
  explicit FileLocks(boost::asio::io_context& io) : timer_(io) {}

  // These three reply to the request. The handle in `file` is a descriptor.
  void flock(fuse_req_t request, const fuse_file_info& file, int operation);
  void test(fuse_req_t request, Inode& inode, const fuse_file_info& file, struct flock range);
  void set(fuse_req_t request, Inode& inode, const fuse_file_info& file, struct flock range,
           bool waits);

  // Closing any descriptor of a file releases its owner's POSIX locks.
  void release_owner(const Inode& inode, std::uint64_t owner);
  // Call it after the handle has been closed.
  void release_handle(const Inode& inode, std::uint64_t handle);
  // Ends all waits, and releases all locks.
  void clear();

 private:
  struct Owner {
    FileDescriptor file;
    std::uint64_t handle = 0;  // It took its first lock through this handle.
  };
  using Attempt = std::function<int()>;

  int descriptor_for(Inode& inode, const fuse_file_info& file);
  void acquire(fuse_req_t request, Attempt attempt, bool waits);
  void retry();

  std::map<std::pair<FileId, std::uint64_t>, Owner> owners_;
  std::list<std::pair<fuse_req_t, Attempt>> waiting_;
  boost::asio::steady_timer timer_;
};

}  // namespace failsim::cli::guest
