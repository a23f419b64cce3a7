#include "tools/guest/disk/rollback.h"

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <map>
#include <set>

#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "tools/base/files.h"
#include "tools/guest/disk/special_files.h"

namespace failsim::cli::guest {
namespace {

// The undo of one file or name throws this, or a FileError, and then leaves it as it is.
struct Conflict {
  std::string why;
};

class Rollback {
 public:
  Rollback(Files& files, fs::path base)
      : files_(files), inodes_(files.inodes()), base_(std::move(base)) {}

  DiskLoss run() {
    UndoLog::Crash crash = files_.log().crash();
    // The undo changes stamps, so every file is examined before the first step.
    for (const auto& [file, content] : crash.contents) examine(inodes_.at(file), content);
    for (const NameChange& change : crash.names) examine(change);
    for (const auto& [id, content] : crash.contents) {
      Inode& file = inodes_.at(id);
      if (inodes_.status_of(file).st_nlink == 0 && !restored_.contains(id)) continue;
      attempt(Inodes::path_of(file),
              [&] { undo(file, *content, crash.tearing ? &*crash.tearing : nullptr); });
    }
    for (const NameChange& change : crash.names)
      attempt(path_of(change.to ? change.to : change.from), [&] { undo(change); });
    return summary();
  }

 private:
  void attempt(const std::string& path, const std::function<void()>& step) {
    try {
      step();
    } catch (const Conflict& conflict) {
      kept_.try_emplace(shown(path), conflict.why);
    } catch (const FileError& error) {
      kept_.try_emplace(shown(path),
                        "the undo failed (" + std::string(strerror(error.number)) + ")");
    }
  }

  std::string path_of(const Name& name) const {
    return Inodes::path_of(inodes_.at(name.directory)) + "/" + name.text;
  }

  std::string shown(const std::string& path) const {
    const std::string prefix = (base_ / "").string();
    return as_one_line(path.starts_with(prefix) ? path.substr(prefix.size()) : path);
  }

  // The program may have written to a file that its owner may not open, such as an object of Git.
  FileDescriptor open(Inode& file, int flags) {
    const std::string path = inodes_.handle_path(file);
    FileDescriptor opened(::open(path.c_str(), flags | O_CLOEXEC | O_NONBLOCK));
    if (opened.get() >= 0) return opened;
    if (errno != EACCES) throw FileError();
    const mode_t mode = inodes_.status_of(file).st_mode & ALLPERMS;
    checked(::chmod(path.c_str(), mode | S_IRUSR | S_IWUSR));
    opened = FileDescriptor(::open(path.c_str(), flags | O_CLOEXEC | O_NONBLOCK));
    checked(::chmod(path.c_str(), mode));
    checked(opened.get());
    return opened;
  }

  static FileAccess access_to(const FileDescriptor& opened) {
    const int file = opened.get();
    return {std::bind_front(read_at, file),
            [file](std::uint64_t offset, std::string_view bytes) {
              if (checked(::pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(offset))) !=
                  std::ssize(bytes))
                throw FileError{ENOSPC};
            },
            [file](std::uint64_t size) { checked(::ftruncate(file, static_cast<off_t>(size))); }};
  }

  // ---- Other writers ----

  // The kernel refuses a read lease while any process has the file open for writing.
  void examine(Inode& file, const FileUndo* content = nullptr) {
    if (!examined_.insert(file.id).second) return;
    files_.examine(file);
    if (file.type != S_IFREG) return;
    try {
      const FileDescriptor opened = open(file, O_RDONLY);
      if (::fcntl(opened.get(), F_SETLEASE, F_RDLCK) != 0 && errno == EAGAIN)
        files_.log().abandon(file.id, "another process has it open for writing");
      if (content != nullptr && !content->is_intact(access_to(opened)))
        files_.log().abandon(file.id, "another process has changed it");
    } catch (const FileError&) {
      if (content != nullptr) files_.log().abandon(file.id, "it could not be read");
    }
  }

  void examine(const NameChange& change) {
    if (!change.to || change.replaced != kNoFile)
      restored_.insert(change.to ? change.replaced : change.file);
    if (!change.to) return;
    for (const FileId id : {change.file, change.is_exchange ? change.replaced : change.file}) {
      Inode& file = inodes_.at(id);
      examine(file);
      if (file.type == S_IFDIR && change.from && has_foreign_entry(file))
        files_.log().abandon(id, "another process has changed a file in it");
    }
  }

  // Moving the directory back would take such an entry from the place where its writer has put it.
  bool has_foreign_entry(Inode& directory) {
    std::error_code unreadable;
    for (fs::recursive_directory_iterator entry(inodes_.handle_path(directory), unreadable), end;
         entry != end; entry.increment(unreadable)) {
      struct stat status = {};
      if (::lstat(entry->path().c_str(), &status) != 0) return true;
      const Inode* const known = inodes_.known(status);
      if (Stamp(status).changed >= directory.moved_ns &&
          (known == nullptr || known->stamp != Stamp(status) ||
           files_.log().why_abandoned(known->id) != nullptr))
        return true;
    }
    return static_cast<bool>(unreadable);
  }

  void require_own(FileId file) const {
    if (const std::string* why = files_.log().why_abandoned(file)) throw Conflict{*why};
  }

  // ---- The undo ----

  void undo(Inode& file, const FileUndo& content, Tearing* tearing) {
    require_own(file.id);
    const off_t size = inodes_.status_of(file).st_size;
    const std::uint64_t bytes = content.crash(access_to(open(file, O_RDWR)), tearing);
    if (bytes == 0 && size == inodes_.status_of(file).st_size) return;
    LostFile& lost = lost_[shown(Inodes::path_of(file))];
    lost.bytes += bytes;
  }

  bool has_name(FileId file, const Name& name) {
    struct stat status = {};
    return ::fstatat(directory_of(name), name.text.c_str(), &status, AT_SYMLINK_NOFOLLOW) == 0 &&
           identity_of(status) == identity_of(inodes_.status_of(inodes_.at(file)));
  }

  int directory_of(const Name& name) { return inodes_.descriptor_of(inodes_.at(name.directory)); }

  void undo(const NameChange& change) {
    const char* const to = change.to.text.c_str();
    if (!change.to) {
      restore(inodes_.at(change.file), change.from);
    } else if (!has_name(change.file, change.to) ||
               (change.is_exchange && !has_name(change.replaced, change.from))) {
      if (!change.from) return;  // The new name is gone anyway.
      throw Conflict{"another process has removed or replaced it"};
    } else if (change.from) {
      require_own(change.file);
      if (change.is_exchange) require_own(change.replaced);
      check_name(::renameat2(directory_of(change.to), to, directory_of(change.from),
                             change.from.text.c_str(),
                             change.is_exchange ? RENAME_EXCHANGE : RENAME_NOREPLACE));
      inodes_.move(inodes_.at(change.file), inodes_.at(change.from.directory), change.from.text);
      if (change.replaced != kNoFile && !change.is_exchange)
        restore(inodes_.at(change.replaced), change.to);
    } else {
      require_own(change.file);
      check_name(::unlinkat(directory_of(change.to), to, change.is_directory ? AT_REMOVEDIR : 0));
    }
    lost_[shown(path_of(change.to ? change.to : change.from))].name_change = !change.to ? "removal"
                                                                             : change.from
                                                                                 ? "renaming"
                                                                                 : "creation";
  }

  static void check_name(int result) {
    if (result < 0 && errno == EEXIST) throw Conflict{"another file has taken its former name"};
    if (result < 0 && errno == ENOTEMPTY) throw Conflict{"it contains another file"};
    checked(result);
  }

  // Linux cannot give a name to a file that has lost its last one, so such a file is copied.
  void restore(Inode& file, const Name& name) {
    const int directory = directory_of(name);
    const char* const text = name.text.c_str();
    const struct stat status = inodes_.status_of(file);
    const std::string original = inodes_.handle_path(file);
    if (file.type != S_IFDIR && status.st_nlink != 0) {
      check_name(::linkat(AT_FDCWD, original.c_str(), directory, text, AT_SYMLINK_FOLLOW));
      return inodes_.move(file, inodes_.at(name.directory), name.text);
    }
    if (file.type == S_IFDIR) {
      check_name(::mkdirat(directory, text, S_IRWXU));
    } else if (file.type == S_IFLNK) {
      check_name(::symlinkat(target_of(inodes_.descriptor_of(file)).c_str(), directory, text));
    } else if (file.type == S_IFREG) {
      copy(open(file, O_RDONLY), directory, text);
    } else {
      check_name(::mknodat(directory, text, status.st_mode, status.st_rdev));
    }
    const FileDescriptor former = std::exchange(
        file.descriptor,
        FileDescriptor(checked(::openat(directory, text, O_PATH | O_NOFOLLOW | O_CLOEXEC))));
    inodes_.move(file, inodes_.at(name.directory), name.text);
    copy_attributes(original, status, file);
  }

  static void copy(const FileDescriptor& from, int directory, const char* name) {
    const FileDescriptor to(
        ::openat(directory, name, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, S_IRUSR | S_IWUSR));
    check_name(to.get());
    ssize_t copied = 0;
    while ((copied = ::sendfile(to.get(), from.get(), nullptr, kGibibyte)) > 0) {
    }
    if (copied == 0) return;
    const FileError error;
    checked(::unlinkat(directory, name, 0));  // A part would look like a damaged file.
    throw error;
  }

  // An ordinary user may have removed a file of another owner, and cannot give it back to them.
  void copy_attributes(const std::string& original, const struct stat& status, Inode& copy) {
    const std::string path = inodes_.handle_path(copy);
    std::string names(XATTR_LIST_MAX, '\0');
    std::string value(XATTR_SIZE_MAX, '\0');
    const ssize_t listed = ::listxattr(original.c_str(), names.data(), names.size());
    for (const char* name = names.data(); name < names.data() + listed;
         name += std::strlen(name) + 1) {
      const ssize_t size = ::getxattr(original.c_str(), name, value.data(), value.size());
      if (size >= 0) ::setxattr(path.c_str(), name, value.data(), static_cast<size_t>(size), 0);
    }
    if (::chown(path.c_str(), status.st_uid, status.st_gid) != 0 && errno != EPERM &&
        errno != EINVAL)
      throw FileError();
    if (copy.type != S_IFLNK) checked(::chmod(path.c_str(), status.st_mode & ALLPERMS));
    const timespec times[] = {status.st_atim, status.st_mtim};
    checked(::utimensat(AT_FDCWD, path.c_str(), times, 0));
  }

  DiskLoss summary() {
    DiskLoss loss{.file_count = lost_.size(), .kept_count = kept_.size()};
    for (auto& [path, lost] : lost_) {
      lost.path = path;
      loss.bytes += lost.bytes;
      loss.files.push_back(lost);
    }
    std::ranges::stable_sort(loss.files, std::greater(), &LostFile::bytes);
    loss.files.resize(std::min(loss.files.size(), DiskLoss::kMostNamed));
    for (const auto& [path, why] : kept_) {
      if (loss.kept.size() < DiskLoss::kMostNamed)
        loss.kept.emplace_back(path).append(", because ").append(why);
    }
    return loss;
  }

  Files& files_;
  Inodes& inodes_;
  const fs::path base_;
  std::set<FileId> examined_;
  std::set<FileId> restored_;  // These files get back a name.
  std::map<std::string, LostFile> lost_;
  std::map<std::string, std::string> kept_;
};

}  // namespace

DiskLoss roll_back(Files& files, const fs::path& base) {
  return Rollback(files, base).run();
}

}  // namespace failsim::cli::guest
