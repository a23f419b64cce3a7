// The part of the mirror that serves open files and directories.
#include <unistd.h>

#include "tools/guest/disk/mirror.h"

namespace failsim::cli::guest {
namespace {

bool is_for_writing(int flags) {
  return (flags & O_ACCMODE) != O_RDONLY;
}

// The kernel would split an append at the end of a page, and another VM could write in between.
// Older kernels cannot map a file that bypasses their cache, but none maps one that is write-only.
bool bypasses_cache(int flags) {
  return (flags & O_APPEND) != 0 && (flags & O_ACCMODE) == O_WRONLY;
}

}  // namespace

std::set<FileId> Mirror::writable_files() const {
  std::set<FileId> files;
  for (const auto& [descriptor, handle] : handles_) {
    if ((handle.flags & O_ACCMODE) == O_RDWR) files.insert(handle.id);
  }
  return files;
}

void Mirror::close_all() {
  locks_.clear();
  handles_.clear();
}

void Mirror::add_handle(Inode& inode, FileDescriptor opened, fuse_file_info* file) {
  file->fh = static_cast<std::uint64_t>(opened.get());
  file->direct_io = bypasses_cache(file->flags);
  handles_.emplace(file->fh, Handle{std::move(opened), inode.id, file->flags});
  ++inode.handles;
}

void Mirror::create(fuse_req_t request, Inode& directory, const char* name, mode_t mode,
                    fuse_file_info* file) {
  FileDescriptor opened;
  Inode& inode = files_.create(directory, name, [&](int parent) {
    opened = FileDescriptor(::openat(parent, name, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, mode));
    // Another process has been faster. The kernel then looks the name up again.
    if (opened.get() < 0 && errno == EEXIST && (file->flags & O_EXCL) == 0) errno = ESTALE;
    return opened.get();
  });
  const fuse_entry_param entry = entry_for(inode, inodes_.status_of(inode));
  add_handle(inode, std::move(opened), file);
  fuse_reply_create(request, &entry, file);
}

// The undo log has to read what a write replaces.
FileDescriptor Mirror::open_again(Inode& inode, int flags) {
  const std::string path = inodes_.handle_path(inode);
  int opened = ::open(path.c_str(), (is_for_writing(flags) ? O_RDWR : O_RDONLY) | O_CLOEXEC);
  if (opened < 0 && errno == EACCES) opened = ::open(path.c_str(), (flags & O_ACCMODE) | O_CLOEXEC);
  return FileDescriptor(checked(opened));
}

void Mirror::open(fuse_req_t request, Inode& inode, fuse_file_info* file) {
  FileDescriptor opened = open_again(inode, file->flags);
  if ((file->flags & O_TRUNC) != 0) files_.truncate(inode, open_again(inode, O_WRONLY).get(), 0);
  add_handle(inode, std::move(opened), file);
  fuse_reply_open(request, file);
}

void Mirror::read(fuse_req_t request, Inode& /*inode*/, std::size_t size, off_t offset,
                  fuse_file_info* file) {
  const std::string data =
      read_at(static_cast<int>(file->fh), static_cast<std::uint64_t>(offset), size);
  fuse_reply_buf(request, data.data(), data.size());
}

void Mirror::write(fuse_req_t request, Inode& inode, const char* data, std::size_t size,
                   off_t offset, fuse_file_info* file) {
  const bool appends = (file->flags & O_APPEND) != 0 && file->writepage == 0;
  const std::size_t written = files_.write(
      inode, static_cast<int>(file->fh),
      appends ? std::nullopt : std::optional(static_cast<std::uint64_t>(offset)), {data, size});
  // After a write through its cache, the kernel asks for the sync itself.
  if ((file->flags & O_DSYNC) == 0 || !bypasses_cache(handles_.at(file->fh).flags))
    return void(fuse_reply_write(request, written));
  options_.sync(inode.id, [request, written](int error) {
    error == 0 ? fuse_reply_write(request, written) : fuse_reply_err(request, error);
  });
}

void Mirror::fallocate(fuse_req_t request, Inode& inode, int mode, off_t offset, off_t bytes,
                       fuse_file_info* file) {
  files_.allocate(inode, static_cast<int>(file->fh), mode, static_cast<std::uint64_t>(offset),
                  static_cast<std::uint64_t>(bytes));
  fuse_reply_err(request, 0);
}

void Mirror::fsync(fuse_req_t request, Inode& inode, int /*data_only*/, fuse_file_info* /*file*/) {
  options_.sync(inode.id, [request](int error) { fuse_reply_err(request, error); });
}

void Mirror::flush(fuse_req_t request, Inode& inode, fuse_file_info* file) {
  locks_.release_owner(inode, file->lock_owner);
  fuse_reply_err(request, 0);
}

void Mirror::release(fuse_req_t request, Inode& inode, fuse_file_info* file) {
  handles_.erase(file->fh);
  locks_.release_handle(inode, file->fh);
  --inode.handles;
  inodes_.release(inode.id);
  fuse_reply_err(request, 0);
}

void Mirror::readdir(fuse_req_t request, Inode& inode, std::size_t size, off_t offset,
                     fuse_file_info* file) {
  auto& listing = handles_.at(file->fh).listing;
  if (listing == nullptr)
    listing.reset(::fdopendir(checked(::fcntl(static_cast<int>(file->fh), F_DUPFD_CLOEXEC, 0))));
  if (listing == nullptr) throw FileError();
  ::seekdir(listing.get(), offset);
  std::string entries(size, '\0');
  std::size_t used = 0;
  while (const dirent* entry = ::readdir(listing.get())) {
    struct stat status = {};
    status.st_ino = shown_number({inode.identity.first, entry->d_ino});
    // The guest sees another type for some of the others (special_files.h), and has to ask.
    if (entry->d_type == DT_REG || entry->d_type == DT_DIR)
      status.st_mode = DTTOIF(mode_t{entry->d_type});
    const std::size_t bytes = fuse_add_direntry(request, entries.data() + used, size - used,
                                                entry->d_name, &status, entry->d_off);
    if (bytes > size - used) break;
    used += bytes;
  }
  fuse_reply_buf(request, entries.data(), used);
}

void Mirror::flock(fuse_req_t request, Inode& /*inode*/, fuse_file_info* file, int operation) {
  locks_.flock(request, *file, operation);
}

void Mirror::getlk(fuse_req_t request, Inode& inode, fuse_file_info* file, struct flock* range) {
  locks_.test(request, inode, *file, *range);
}

void Mirror::setlk(fuse_req_t request, Inode& inode, fuse_file_info* file, struct flock* range,
                   int waits) {
  locks_.set(request, inode, *file, *range, waits != 0);
}

}  // namespace failsim::cli::guest
