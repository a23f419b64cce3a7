#include "tools/guest/disk/mirror.h"

#include <array>

#include <sys/fsuid.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "tools/backend/client/directory.h"
#include "tools/base/files.h"
#include "tools/guest/disk/special_files.h"

namespace failsim::cli::guest {
namespace {

constexpr double kFixedNameSeconds = 1;

void negotiate(void* /*mirror*/, fuse_conn_info* connection) {
  connection->want &= ~unsigned{FUSE_CAP_SPLICE_READ};
  connection->want |= connection->capable & FUSE_CAP_CACHE_SYMLINKS;
}

timespec time_to_set(const timespec& time, int what, int is_set, int is_now) {
  if ((what & is_now) != 0) return {0, UTIME_NOW};
  return (what & is_set) != 0 ? time : timespec{0, UTIME_OMIT};
}

}  // namespace

Mirror::Mirror(boost::asio::io_context& io, Files& files, Options options)
    : files_(files),
      inodes_(files.inodes()),
      options_(std::move(options)),
      locks_(io),
      host_tree_(inodes_.add_mount_point()),
      user_(::geteuid(), ::getegid()) {
  for (fs::path path : options_.fixed_paths) {
    for (; path.has_relative_path(); path = path.parent_path()) {
      if (struct stat status = {}; ::lstat(path.c_str(), &status) == 0)
        fixed_.insert(identity_of(status));
    }
  }
}

// ---- Requests -----------------------------------------------------------------------------------

template <auto kMethod, typename... Arguments>
void Mirror::serve(fuse_req_t request, fuse_ino_t id, Arguments... arguments) {
  Mirror& mirror = *static_cast<Mirror*>(fuse_req_userdata(request));
  try {
    mirror.act_as_sender(request);
    (mirror.*kMethod)(request, mirror.inodes_.at(id), arguments...);
  } catch (const FileError& error) {
    // The log may hold the space of removed files, which a real disk would have by now.
    if (error.number == ENOSPC && mirror.files_.free_removed_files())
      return serve<kMethod>(request, id, arguments...);
    fuse_reply_err(request, error.number);
  }
  mirror.files_.tidy();
}

const fuse_lowlevel_ops& Mirror::operations() {
  static const fuse_lowlevel_ops operations = [] {
    fuse_lowlevel_ops all = {};
    all.init = negotiate;
    all.lookup = serve<&Mirror::lookup>;
    all.forget = serve<&Mirror::forget>;
    all.getattr = serve<&Mirror::getattr>;
    all.setattr = serve<&Mirror::setattr>;
    all.access = serve<&Mirror::access>;
    all.readlink = serve<&Mirror::readlink>;
    all.statfs = serve<&Mirror::statfs>;
    all.mknod = serve<&Mirror::mknod>;
    all.mkdir = serve<&Mirror::mkdir>;
    all.symlink = [](fuse_req_t request, const char* target, fuse_ino_t id, const char* name) {
      serve<&Mirror::symlink>(request, id, name, target);
    };
    all.link = serve<&Mirror::link>;
    all.unlink = [](auto... arguments) { serve<&Mirror::remove>(arguments..., 0); };
    all.rmdir = [](auto... arguments) { serve<&Mirror::remove>(arguments..., AT_REMOVEDIR); };
    all.rename = serve<&Mirror::rename>;
    all.getxattr = serve<&Mirror::getxattr>;
    all.listxattr = [](fuse_req_t request, fuse_ino_t id, std::size_t size) {
      serve<&Mirror::getxattr>(request, id, nullptr, size);
    };
    all.setxattr = serve<&Mirror::setxattr>;
    all.removexattr = [](auto... arguments) {
      serve<&Mirror::setxattr>(arguments..., nullptr, 0U, -1);
    };
    all.create = serve<&Mirror::create>;
    all.open = all.opendir = serve<&Mirror::open>;
    all.read = serve<&Mirror::read>;
    all.write = serve<&Mirror::write>;
    all.fallocate = serve<&Mirror::fallocate>;
    all.fsync = all.fsyncdir = serve<&Mirror::fsync>;
    all.flush = serve<&Mirror::flush>;
    all.release = all.releasedir = serve<&Mirror::release>;
    all.readdir = serve<&Mirror::readdir>;
    all.flock = serve<&Mirror::flock>;
    all.getlk = serve<&Mirror::getlk>;
    all.setlk = serve<&Mirror::setlk>;
    return all;
  }();
  return operations;
}

// Only a program of root can change its user. The wrapper of setgroups would change all threads.
void Mirror::act_as_sender(fuse_req_t request) {
  const fuse_ctx& sender = *fuse_req_ctx(request);
  if (options_.has_one_user || sender.pid == 0 || user_ == std::pair(sender.uid, sender.gid))
    return;
  user_ = {sender.uid, sender.gid};
  std::array<gid_t, 256> groups = {};
  const int count = fuse_req_getgroups(request, groups.size(), groups.data());
  checked(::syscall(SYS_setgroups, std::clamp<int>(count, 0, groups.size()), groups.data()));
  ::setfsgid(sender.gid);
  ::setfsuid(sender.uid);
}

// ---- Attributes ---------------------------------------------------------------------------------

ino_t Mirror::shown_number(Identity identity) const {
  const ino_t device = identity.first ^ inodes_.at(Inodes::kRoot).identity.first;
  return identity.second ^ (device << ClusterDirectory::kPlaceBits);
}

struct stat Mirror::shown_status(Inode& inode, struct stat status) {
  status.st_ino = shown_number(identity_of(status));
  if (options_.has_one_user) std::tie(status.st_uid, status.st_gid) = user_;
  if (is_special(inode.type)) {
    status.st_mode = S_IFLNK | ACCESSPERMS;
    status.st_size = std::ssize(kHostTree + Inodes::path_of(inode));
  } else if (inode.type == S_IFLNK) {
    const mode_t type = type_behind_link(target_of(inodes_.descriptor_of(inode)));
    if (type == 0) return status;
    status.st_mode = inode.special_mode != 0 ? inode.special_mode : type | S_IRWXU;
    status.st_size = 0;
  }
  return status;
}

fuse_entry_param Mirror::entry_for(Inode& inode, const struct stat& status) {
  fuse_entry_param entry = {};
  entry.ino = inode.id;
  entry.attr = shown_status(inode, status);
  if (&inode == &host_tree_ || fixed_.contains(inode.identity))
    entry.entry_timeout = kFixedNameSeconds;
  ++inode.lookups;
  return entry;
}

void Mirror::reply_entry(fuse_req_t request, Inode& inode) {
  const fuse_entry_param entry = entry_for(inode, inodes_.status_of(inode));
  fuse_reply_entry(request, &entry);
}

void Mirror::lookup(fuse_req_t request, Inode& directory, const char* name) {
  if (directory.id == Inodes::kRoot && name == std::string_view(kHostTree).substr(1))
    return reply_entry(request, host_tree_);
  struct stat status = {};
  Inode* const inode = inodes_.find(directory, name, status);
  if (inode == nullptr) return void(fuse_reply_err(request, ENOENT));
  const fuse_entry_param entry = entry_for(*inode, status);
  fuse_reply_entry(request, &entry);
}

void Mirror::forget(fuse_req_t request, Inode& inode, std::uint64_t count) {
  inode.lookups -= count;
  inodes_.release(inode.id);
  fuse_reply_none(request);
}

void Mirror::getattr(fuse_req_t request, Inode& inode, fuse_file_info* /*file*/) {
  const struct stat status = shown_status(inode, inodes_.status_of(inode));
  fuse_reply_attr(request, &status, 0);
}

void Mirror::setattr(fuse_req_t request, Inode& inode, struct stat* to, int what,
                     fuse_file_info* file) {
  const auto sets = [what](int attribute) { return (what & attribute) != 0; };
  if (sets(FUSE_SET_ATTR_SIZE)) {
    const FileDescriptor opened = file == nullptr ? open_again(inode, O_WRONLY) : FileDescriptor();
    files_.truncate(inode, file == nullptr ? opened.get() : static_cast<int>(file->fh),
                    static_cast<std::uint64_t>(to->st_size));
  }
  const std::string path = inodes_.handle_path(inode);
  files_.change_attributes(inode, [&] {
    if (sets(FUSE_SET_ATTR_UID | FUSE_SET_ATTR_GID)) {
      checked(::chown(path.c_str(), sets(FUSE_SET_ATTR_UID) ? to->st_uid : ~uid_t{},
                      sets(FUSE_SET_ATTR_GID) ? to->st_gid : ~gid_t{}));
    }
    if (sets(FUSE_SET_ATTR_MODE) && inode.special_mode != 0) {
      inode.special_mode = to->st_mode;
    } else if (sets(FUSE_SET_ATTR_MODE)) {
      checked(::chmod(path.c_str(), to->st_mode));
    }
    if (sets(FUSE_SET_ATTR_SIZE) || !sets(FUSE_SET_ATTR_ATIME | FUSE_SET_ATTR_MTIME)) return;
    const timespec times[] = {
        time_to_set(to->st_atim, what, FUSE_SET_ATTR_ATIME, FUSE_SET_ATTR_ATIME_NOW),
        time_to_set(to->st_mtim, what, FUSE_SET_ATTR_MTIME, FUSE_SET_ATTR_MTIME_NOW)};
    checked(::utimensat(AT_FDCWD, path.c_str(), times, 0));
  });
  getattr(request, inode, file);
}

// The C library would answer by the effective user, which is that of the whole process.
void Mirror::access(fuse_req_t request, Inode& inode, int mode) {
  constexpr long kFaccessat2 = 439;
  checked(
      ::syscall(kFaccessat2, inodes_.descriptor_of(inode), "", mode, AT_EMPTY_PATH | AT_EACCESS));
  fuse_reply_err(request, 0);
}

void Mirror::readlink(fuse_req_t request, Inode& inode) {
  const std::string target = is_special(inode.type) ? kHostTree + Inodes::path_of(inode)
                                                    : target_of(inodes_.descriptor_of(inode));
  fuse_reply_readlink(request, target.c_str());
}

void Mirror::statfs(fuse_req_t request, Inode& inode) {
  struct statvfs status = {};
  checked(::fstatvfs(inodes_.descriptor_of(inode), &status));
  fuse_reply_statfs(request, &status);
}

// Without a name, this lists the names.
void Mirror::getxattr(fuse_req_t request, Inode& inode, const char* name, std::size_t size) {
  // The kernel asks this before every write, and ignores the answer on this mount.
  if (name != nullptr && name == std::string_view("security.capability"))
    return void(fuse_reply_err(request, ENODATA));
  const std::string path = inodes_.handle_path(inode);
  std::string value(size, '\0');
  const auto length = static_cast<std::size_t>(
      checked(name == nullptr ? ::listxattr(path.c_str(), value.data(), size)
                              : ::getxattr(path.c_str(), name, value.data(), size)));
  size == 0 ? fuse_reply_xattr(request, length) : fuse_reply_buf(request, value.data(), length);
}

// With negative flags, this removes the attribute.
void Mirror::setxattr(fuse_req_t request, Inode& inode, const char* name, const char* value,
                      std::size_t size, int flags) {
  const std::string path = inodes_.handle_path(inode);
  files_.change_attributes(inode, [&] {
    checked(flags < 0 ? ::removexattr(path.c_str(), name)
                      : ::setxattr(path.c_str(), name, value, size, flags));
  });
  fuse_reply_err(request, 0);
}

// ---- Names --------------------------------------------------------------------------------------

void Mirror::mknod(fuse_req_t request, Inode& directory, const char* name, mode_t mode,
                   dev_t device) {
  Inode& inode = files_.create(directory, name, [&](int parent) {
    if (!is_special(mode)) return ::mknodat(parent, name, mode, device);
    const std::string path = Inodes::path_of(directory) + "/" + name;
    return ::symlinkat(link_into_vm(options_.init, path, mode).c_str(), parent, name);
  });
  if (is_special(mode)) inode.special_mode = mode;
  reply_entry(request, inode);
}

void Mirror::mkdir(fuse_req_t request, Inode& directory, const char* name, mode_t mode) {
  reply_entry(request, files_.create(directory, name,
                                     [&](int parent) { return ::mkdirat(parent, name, mode); }));
}

void Mirror::symlink(fuse_req_t request, Inode& directory, const char* name, const char* target) {
  reply_entry(request, files_.create(directory, name, [&](int parent) {
    return ::symlinkat(target, parent, name);
  }));
}

void Mirror::link(fuse_req_t request, Inode& inode, fuse_ino_t directory, const char* name) {
  files_.link(inode, inodes_.at(directory), name);
  reply_entry(request, inode);
}

void Mirror::remove(fuse_req_t request, Inode& directory, const char* name, int flags) {
  files_.remove(directory, name, flags);
  fuse_reply_err(request, 0);
}

void Mirror::rename(fuse_req_t request, Inode& from, const char* name, fuse_ino_t to,
                    const char* new_name, unsigned flags) {
  files_.rename(from, name, inodes_.at(to), new_name, flags);
  fuse_reply_err(request, 0);
}

}  // namespace failsim::cli::guest
