#include "tools/windows/gateway/script/file_tree.h"

#include <algorithm>
#include <cerrno>
#include <fstream>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "storage/posix_file.h"
#include "tools/base/errors.h"

namespace failsim::remote {
namespace {

constexpr int kDeepestFolder = 100;
constexpr int kOpenEntry = O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;

// The result names the open file, even if its own path has been replaced by a link.
cli::fs::path path_of_open(const FileDescriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.get());
}

void check_written(bool is_done, const std::string& name) {
  if (!is_done) cli::fail_errno("Restoring the script's file " + as_one_line(name) + " failed", "");
}

struct TreeReader {
  [[noreturn]] void refuse(const std::string& limit) const {
    cli::fail_usage("The folder " + as_one_line(root.string()) + " has more than " + limit +
                        ", which is the limit for a script's folder.",
                    "Move the script and the files that it needs into a folder of their own.");
  }

  void read_folder(const FileDescriptor& folder, const cli::fs::path& path, int depth,
                   FileTree& tree) {
    if (depth > kDeepestFolder) refuse(std::to_string(kDeepestFolder) + " levels");
    for (const auto& found : cli::fs::directory_iterator(path_of_open(folder))) {
      FileTree entry{found.path().filename()};
      if (is_left_out && is_left_out(path / entry.name)) continue;
      if (++used.entries > limits.entries) refuse(std::to_string(limits.entries) + " files");
      if (read_entry(folder, path, depth, entry)) tree.entries.push_back(std::move(entry));
    }
    std::ranges::sort(tree.entries, {}, &FileTree::name);
  }

  // Returns false if the entry is left out, or has just been removed.
  bool read_entry(const FileDescriptor& folder, const cli::fs::path& path, int depth,
                  FileTree& entry) {
    const FileDescriptor file(::openat(folder.get(), entry.name.c_str(), O_PATH | kOpenEntry));
    struct stat status = {};
    if (file.get() < 0 && (errno == ENOENT || errno == EACCES)) return false;
    if (file.get() < 0 || ::fstat(file.get(), &status) != 0)
      cli::fail_errno("Reading " + as_one_line((path / entry.name).string()) + " failed", "");
    entry.modified = status.st_mtim;
    if (S_ISLNK(status.st_mode)) {
      entry.kind = FileTree::Kind::kLink;
      entry.content = cli::fs::read_symlink(path_of_open(folder) / entry.name);
      return true;
    }
    if (::access(path_of_open(file).c_str(), R_OK) != 0) return false;
    if (S_ISDIR(status.st_mode)) read_folder(file, path / entry.name, depth + 1, entry);
    if (!S_ISREG(status.st_mode)) return S_ISDIR(status.st_mode);
    used.bytes += static_cast<std::uint64_t>(status.st_size);
    if (used.bytes > limits.bytes) refuse(show_size(limits.bytes));
    entry.kind = FileTree::Kind::kFile;
    entry.content.resize(static_cast<std::size_t>(status.st_size));
    std::ifstream stream(path_of_open(file), std::ios::binary);
    entry.content.resize(
        static_cast<std::size_t>(stream.read(entry.content.data(), status.st_size).gcount()));
    return true;
  }

  const cli::fs::path& root;
  const TreeLimits limits;
  const std::function<bool(const cli::fs::path&)>& is_left_out;
  TreeLimits used = {};
};

void write_entries(const FileTree& tree, const FileDescriptor& folder) {
  for (const FileTree& entry : tree.entries) {
    const char* const name = entry.name.c_str();
    if (entry.kind == FileTree::Kind::kLink) {
      check_written(::symlinkat(entry.content.c_str(), folder.get(), name) == 0, name);
      continue;
    }
    const bool is_folder = entry.kind == FileTree::Kind::kFolder;
    if (is_folder) check_written(::mkdirat(folder.get(), name, 0700) == 0, name);
    const int flags = is_folder ? O_DIRECTORY : O_WRONLY | O_CREAT | O_EXCL;
    const FileDescriptor file(::openat(folder.get(), name, flags | kOpenEntry, 0600));
    check_written(file.get() >= 0, name);
    if (is_folder) {
      write_entries(entry, file);
    } else {
      check_written(::write(file.get(), entry.content.data(), entry.content.size()) ==
                        std::ssize(entry.content),
                    name);
    }
    const timespec times[] = {entry.modified, entry.modified};
    check_written(::futimens(file.get(), times) == 0, name);
  }
}

FileDescriptor open_tree(const cli::fs::path& folder) {
  Result<FileDescriptor> opened = open_file(folder, O_RDONLY | O_DIRECTORY);
  if (!opened) cli::fail(opened.error());
  return opened.take();
}

}  // namespace

FileTree read_tree(const cli::fs::path& folder, TreeLimits limits,
                   const std::function<bool(const cli::fs::path&)>& is_left_out) {
  FileTree tree;
  TreeReader{folder, limits, is_left_out}.read_folder(open_tree(folder), folder, 0, tree);
  return tree;
}

void write_tree(const FileTree& tree, const cli::fs::path& folder) {
  for (const auto& entry : cli::fs::directory_iterator(folder)) cli::fs::remove_all(entry);
  write_entries(tree, open_tree(folder));
}

}  // namespace failsim::remote
