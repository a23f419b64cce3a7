#include "tools/guest/disk/inodes.h"

#include <fcntl.h>

namespace failsim::cli::guest {
namespace {

constexpr std::size_t kSpareDescriptors = 512;

FileDescriptor open_inode(int directory, const std::string& name, struct stat& status) {
  FileDescriptor file(::openat(directory, name.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
  if (file.get() >= 0) checked(::fstat(file.get(), &status));
  if (file.get() < 0 && errno != ENOENT) throw FileError();
  return file;
}

}  // namespace

Inodes::Inodes(const UndoLog& log) : log_(log) {
  struct stat status = {};
  FileDescriptor descriptor = open_inode(AT_FDCWD, "/", status);
  Inode& root = add(status);
  root.descriptor = std::move(descriptor);
  root.handles = 1;
  ids_[root.identity] = kRoot;
}

Inode& Inodes::add(const struct stat& status) {
  const FileId id = ++last_id_;
  inodes_[id] = std::make_shared<Inode>(Inode{id, identity_of(status), status.st_mode & S_IFMT});
  return at(id);
}

Inode& Inodes::add_mount_point() {
  struct stat status = {};
  FileDescriptor descriptor = open_inode(AT_FDCWD, "/", status);
  Inode& inode = add(status);
  inode.descriptor = std::move(descriptor);
  inode.handles = 1;
  return inode;
}

// The number of a closed inode may have been given to another file since.
Inode* Inodes::known(const struct stat& status) const {
  const auto id = ids_.find(identity_of(status));
  if (id == ids_.end() || at(id->second).type != (status.st_mode & S_IFMT)) return nullptr;
  return &at(id->second);
}

Inode* Inodes::find(Inode& directory, const std::string& name, struct stat& status) {
  const int parent = descriptor_of(directory);
  if (::fstatat(parent, name.c_str(), &status, AT_SYMLINK_NOFOLLOW) != 0) {
    if (errno != ENOENT) throw FileError();
    return nullptr;
  }
  Inode* inode = known(status);
  if (inode == nullptr || inode->descriptor.get() < 0) {
    FileDescriptor descriptor = open_inode(parent, name, status);
    if (descriptor.get() < 0) return nullptr;
    inode = known(status);
    if (inode == nullptr) {
      inode = &add(status);
      ids_[inode->identity] = inode->id;
      release(inode->id);
    }
    inode->descriptor = std::move(descriptor);
    opened_.push_back(inodes_.at(inode->id));
  }
  move(*inode, directory, name);
  return inode;
}

void Inodes::move(Inode& inode, Inode& directory, const std::string& name) {
  // Another process may have swapped a directory and its parent.
  for (const Inode* above = &directory; above != nullptr; above = above->parent.get()) {
    if (above == &inode) return;
  }
  inode.parent = inodes_.at(directory.id);
  inode.name = name;
  inode.is_nameless = false;
}

int Inodes::descriptor_of(Inode& inode) {
  if (inode.descriptor.get() >= 0) return inode.descriptor.get();
  struct stat status = {};
  FileDescriptor descriptor = open_inode(descriptor_of(*inode.parent), inode.name, status);
  // The kernel then looks the whole path up again.
  if (descriptor.get() < 0 || identity_of(status) != inode.identity) throw FileError{ESTALE};
  inode.descriptor = std::move(descriptor);
  if (inodes_.contains(inode.id)) opened_.push_back(inodes_.at(inode.id));
  return inode.descriptor.get();
}

std::string Inodes::handle_path(Inode& inode) {
  return "/proc/self/fd/" + std::to_string(descriptor_of(inode));
}

struct stat Inodes::status_of(Inode& inode) {
  struct stat status = {};
  checked(::fstat(descriptor_of(inode), &status));
  return status;
}

std::string Inodes::path_of(const Inode& inode) {
  std::string path;
  for (const Inode* part = &inode; part->parent != nullptr; part = part->parent.get())
    path.insert(0, "/" + part->name);
  return path;
}

bool Inodes::must_stay_open(const Inode& inode) const {
  return inode.handles != 0 || log_.refers_to(inode.id) ||
         (inode.is_nameless ? inode.lookups != 0 : inode.special_mode != 0);
}

void Inodes::tidy() {
  for (const FileId id : std::exchange(released_, {})) {
    if (!inodes_.contains(id) || at(id).lookups != 0 || must_stay_open(at(id))) continue;
    if (const auto entry = ids_.find(at(id).identity); entry != ids_.end() && entry->second == id)
      ids_.erase(entry);
    inodes_.erase(id);
  }
  if (opened_.size() < needed_descriptors_ + kSpareDescriptors) return;
  std::erase_if(opened_, [this](const std::weak_ptr<Inode>& opened) {
    const std::shared_ptr<Inode> inode = opened.lock();
    if (inode != nullptr && must_stay_open(*inode)) return false;
    if (inode != nullptr) inode->descriptor = FileDescriptor();
    return true;
  });
  needed_descriptors_ = opened_.size();
}

}  // namespace failsim::cli::guest
