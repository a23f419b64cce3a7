#include "tools/guest/disk/files.h"

#include <algorithm>
#include <cstdio>

#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

namespace failsim::cli::guest {
namespace {

std::uint64_t size_in(const struct stat& status) {
  return static_cast<std::uint64_t>(status.st_size);
}

}  // namespace

std::string read_at(int descriptor, std::uint64_t offset, std::uint64_t bytes) {
  std::string content(bytes, '\0');
  content.resize(static_cast<std::size_t>(
      checked(::pread(descriptor, content.data(), bytes, static_cast<off_t>(offset)))));
  return content;
}

struct stat Files::examine(Inode& inode) {
  const struct stat status = inodes_.status_of(inode);
  if (inode.stamp != Stamp(status)) log_.abandon(inode.id, "another process has changed it");
  return status;
}

struct stat Files::stamp(Inode& inode) {
  const struct stat status = inodes_.status_of(inode);
  inode.stamp.emplace(status);
  return status;
}

bool Files::free_removed_files() {
  std::vector<FileId> removed;
  for (const auto& [id, inode] : inodes_.all()) {
    if (inode->is_nameless && inode->handles == 0 && log_.refers_to(id)) removed.push_back(id);
  }
  for (const FileId id : removed) log_.write_back(id);
  if (removed.empty()) return false;
  log_.sync_names();
  tidy();
  return true;
}

void Files::tidy() {
  for (const FileId id : log_.take_released()) inodes_.release(id);
  inodes_.tidy();
}

void Files::change_attributes(Inode& file, const std::function<void()>& change) {
  examine(file);
  change();
  stamp(file);
}

// ---- Names --------------------------------------------------------------------------------------

Inode& Files::entry(Inode& directory, const std::string& name) {
  struct stat status = {};
  Inode* const inode = inodes_.find(directory, name, status);
  if (inode == nullptr) throw FileError{ENOENT};
  return *inode;
}

Inode& Files::create(Inode& directory, const std::string& name,
                     const std::function<int(int)>& make) {
  change_attributes(directory, [&] { checked(make(inodes_.descriptor_of(directory))); });
  Inode& file = entry(directory, name);
  const struct stat status = stamp(file);
  log_.record({.file = file.id,
               .to = {directory.id, name},
               .is_directory = file.type == S_IFDIR,
               .is_new_file = true});
  if (file.type == S_IFREG && status.st_size != 0)
    log_.abandon(file.id, "another process has changed it");
  return file;
}

void Files::link(Inode& file, Inode& directory, const std::string& name) {
  examine(directory);
  change_attributes(file, [&] {
    checked(::linkat(AT_FDCWD, inodes_.handle_path(file).c_str(), inodes_.descriptor_of(directory),
                     name.c_str(), AT_SYMLINK_FOLLOW));
  });
  stamp(directory);
  log_.record({.file = file.id, .to = {directory.id, name}});
}

void Files::remove(Inode& directory, const std::string& name, int flags) {
  Inode& file = entry(directory, name);
  examine(directory);
  change_attributes(
      file, [&] { checked(::unlinkat(inodes_.descriptor_of(directory), name.c_str(), flags)); });
  stamp(directory);
  file.is_nameless = true;
  log_.record(
      {.file = file.id, .from = {directory.id, name}, .is_directory = file.type == S_IFDIR});
}

void Files::rename(Inode& from, const std::string& name, Inode& to, const std::string& new_name,
                   unsigned flags) {
  if ((flags & ~unsigned{RENAME_NOREPLACE | RENAME_EXCHANGE}) != 0) throw FileError{EINVAL};
  Inode& file = entry(from, name);
  struct stat status = {};
  Inode* const replaced = inodes_.find(to, new_name, status);
  std::vector<Inode*> touched = {&from, &to, &file};
  if (replaced != nullptr) touched.push_back(replaced);
  for (Inode* const inode : touched) examine(*inode);
  checked(::renameat2(inodes_.descriptor_of(from), name.c_str(), inodes_.descriptor_of(to),
                      new_name.c_str(), flags));
  if (replaced == &file) return;  // Linux keeps both names.
  for (Inode* const inode : touched) stamp(*inode);
  for (Inode* const inode : {&file, replaced == nullptr ? &file : replaced})
    inode->moved_ns = std::min(inode->moved_ns, inode->stamp->changed);
  const bool is_exchange = (flags & RENAME_EXCHANGE) != 0;
  inodes_.move(file, to, new_name);
  if (replaced != nullptr && is_exchange) inodes_.move(*replaced, from, name);
  if (replaced != nullptr && !is_exchange) replaced->is_nameless = true;
  log_.record({.file = file.id,
               .from = {from.id, name},
               .to = {to.id, new_name},
               .replaced = replaced == nullptr ? kNoFile : replaced->id,
               .is_exchange = is_exchange,
               .is_directory = file.type == S_IFDIR});
}

// ---- Content ------------------------------------------------------------------------------------

// No crash can bring back a file whose removal is durable.
bool Files::is_recorded(const Inode& file, const struct stat& status) const {
  return status.st_nlink != 0 || log_.refers_to(file.id);
}

// Returns nothing if the file is abandoned.
std::optional<std::string> Files::pages_of(Inode& file, int descriptor, std::uint64_t size,
                                           std::uint64_t begin, std::uint64_t end) {
  if (log_.why_abandoned(file.id) != nullptr) return std::nullopt;
  begin -= begin % kDiskPageBytes;
  end = std::min(size, (end + kDiskPageBytes - 1) / kDiskPageBytes * kDiskPageBytes);
  try {
    return begin < end ? read_at(descriptor, begin, end - begin) : "";
  } catch (const FileError&) {
    log_.resize(file.id, size, size);
    log_.abandon(file.id, "its former content could not be read");
    return std::nullopt;
  }
}

std::size_t Files::write(Inode& file, int descriptor, std::optional<std::uint64_t> offset,
                         std::string_view data) {
  const struct stat before = examine(file);
  const std::uint64_t size = size_in(before);
  const std::uint64_t begin = offset.value_or(size);
  const bool records = is_recorded(file, before);
  const std::optional<std::string> pages =
      records ? pages_of(file, descriptor, size, begin, begin + data.size()) : std::nullopt;
  const iovec piece = {const_cast<char*>(data.data()), data.size()};
  data = data.substr(
      0, static_cast<std::size_t>(checked(::pwritev2(
             descriptor, &piece, 1, static_cast<off_t>(begin), offset ? 0 : RWF_APPEND))));
  const std::uint64_t new_size = size_in(stamp(file));
  if (!records) return data.size();
  log_.resize(file.id, size, new_size);
  if (new_size != std::max(size, begin + data.size()))
    log_.abandon(file.id, "another process has changed it");
  if (pages) log_.overwrite(file.id, new_size, begin, data, *pages);
  return data.size();
}

void Files::truncate(Inode& file, int descriptor, std::uint64_t size) {
  erase(file, descriptor, size, UINT64_MAX,
        [&] { return ::ftruncate(descriptor, static_cast<off_t>(size)); });
}

void Files::allocate(Inode& file, int descriptor, int mode, std::uint64_t offset,
                     std::uint64_t bytes) {
  const bool erases = (mode & (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE)) != 0;
  erase(file, descriptor, offset, erases ? offset + bytes : offset, [&] {
    return ::fallocate(descriptor, mode, static_cast<off_t>(offset), static_cast<off_t>(bytes));
  });
}

// `call` turns the range into zeros or cuts it off, and may change the size.
void Files::erase(Inode& file, int descriptor, std::uint64_t begin, std::uint64_t end,
                  const std::function<int()>& call) {
  const struct stat before = examine(file);
  const std::uint64_t size = size_in(before);
  end = std::min(end, size);
  begin = std::min(begin, end);
  const bool records = is_recorded(file, before) && end - begin <= kMostUndoBytes / 2;
  const std::optional<std::string> pages =
      records && begin != end ? pages_of(file, descriptor, size, begin, end) : std::nullopt;
  checked(call());
  const std::uint64_t new_size = size_in(stamp(file));
  if (!records) return log_.write_back(file.id);
  if (new_size != size) log_.resize(file.id, size, new_size);
  if (pages) log_.overwrite(file.id, new_size, begin, std::string(end - begin, '\0'), *pages);
}

}  // namespace failsim::cli::guest
