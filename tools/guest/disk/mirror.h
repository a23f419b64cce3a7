// Answers the kernel's FUSE requests, so that a VM's program sees the whole tree of this machine.
//
// The kernel caches no attributes and almost no names, so the program sees every change from
// outside at once. It checks no permissions either: each request is performed as the user who made
// it, and the real file system decides. Only the disk's thread may use this class.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <set>

#include <dirent.h>

#include "tools/guest/disk/file_locks.h"
#include "tools/guest/disk/files.h"

namespace failsim::cli::guest {

class Mirror {
 public:
  struct Options {
    pid_t init = 0;
    // The VM's user namespace has only the user's own IDs. The kernel refuses to change a file of
    // an unknown owner, such as /tmp, so every file then appears as the user's.
    bool has_one_user = false;
    // The kernel may cache these names and those above them for a second.
    std::vector<std::filesystem::path> fixed_paths = {};
    // It has to make the file or directory durable, and call `reply` with 0 or an errno.
    std::function<void(FileId, std::function<void(int)> reply)> sync = nullptr;
  };

  Mirror(boost::asio::io_context& io, Files& files, Options options);

  // The user data of the session must point to the mirror.
  static const fuse_lowlevel_ops& operations();
  // Returns the files that the program can have mapped for writing.
  std::set<FileId> writable_files() const;
  // Closes the program's files and releases its locks.
  void close_all();

 private:
  struct Handle {
    FileDescriptor file;
    FileId id = kNoFile;
    int flags = 0;
    std::unique_ptr<DIR, int (*)(DIR*)> listing = {nullptr, ::closedir};
  };

  template <auto kMethod, typename... Arguments>
  static void serve(fuse_req_t request, fuse_ino_t id, Arguments... arguments);
  void act_as_sender(fuse_req_t request);
  struct stat shown_status(Inode& inode, struct stat status);
  fuse_entry_param entry_for(Inode& inode, const struct stat& status);
  void reply_entry(fuse_req_t request, Inode& inode);
  void add_handle(Inode& inode, FileDescriptor opened, fuse_file_info* file);

  // ---- mirror.cc: names and attributes ----
  void lookup(fuse_req_t request, Inode& directory, const char* name);
  void forget(fuse_req_t request, Inode& inode, std::uint64_t count);
  void getattr(fuse_req_t request, Inode& inode, fuse_file_info* file);
  void setattr(fuse_req_t request, Inode& inode, struct stat* to, int what, fuse_file_info* file);
  void access(fuse_req_t request, Inode& inode, int mode);
  void readlink(fuse_req_t request, Inode& inode);
  void statfs(fuse_req_t request, Inode& inode);
  void mknod(fuse_req_t request, Inode& directory, const char* name, mode_t mode, dev_t device);
  void mkdir(fuse_req_t request, Inode& directory, const char* name, mode_t mode);
  void symlink(fuse_req_t request, Inode& directory, const char* name, const char* target);
  void link(fuse_req_t request, Inode& inode, fuse_ino_t directory, const char* name);
  void remove(fuse_req_t request, Inode& directory, const char* name, int flags);
  void rename(fuse_req_t request, Inode& from, const char* name, fuse_ino_t to,
              const char* new_name, unsigned flags);
  void getxattr(fuse_req_t request, Inode& inode, const char* name, std::size_t size);
  void setxattr(fuse_req_t request, Inode& inode, const char* name, const char* value,
                std::size_t size, int flags);

  // ---- mirror_handles.cc: open files ----
  void create(fuse_req_t request, Inode& directory, const char* name, mode_t mode,
              fuse_file_info* file);
  void open(fuse_req_t request, Inode& inode, fuse_file_info* file);
  FileDescriptor open_again(Inode& inode, int flags);
  void read(fuse_req_t request, Inode& inode, std::size_t size, off_t offset, fuse_file_info* file);
  void write(fuse_req_t request, Inode& inode, const char* data, std::size_t size, off_t offset,
             fuse_file_info* file);
  void fallocate(fuse_req_t request, Inode& inode, int mode, off_t offset, off_t bytes,
                 fuse_file_info* file);
  void fsync(fuse_req_t request, Inode& inode, int data_only, fuse_file_info* file);
  void flush(fuse_req_t request, Inode& inode, fuse_file_info* file);
  void release(fuse_req_t request, Inode& inode, fuse_file_info* file);
  void readdir(fuse_req_t request, Inode& inode, std::size_t size, off_t offset,
               fuse_file_info* file);
  void flock(fuse_req_t request, Inode& inode, fuse_file_info* file, int operation);
  void getlk(fuse_req_t request, Inode& inode, fuse_file_info* file, struct flock* range);
  void setlk(fuse_req_t request, Inode& inode, fuse_file_info* file, struct flock* range,
             int waits);

  // Files of several file systems appear on one device, so their numbers must differ.
  ino_t shown_number(Identity identity) const;

  Files& files_;
  Inodes& inodes_;
  const Options options_;
  FileLocks locks_;
  Inode& host_tree_;
  std::set<Identity> fixed_;
  std::map<std::uint64_t, Handle> handles_;  // The key is the descriptor.
  std::pair<uid_t, gid_t> user_;             // The thread acts as this user.
};

}  // namespace failsim::cli::guest
