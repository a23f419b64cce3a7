#include "tools/analysis/sweep/service/folder_copy.h"

#include <algorithm>

#include "tools/backend/client/directory.h"
#include "tools/guest/disk/vm_root.h"

namespace failsim::cli::sweep {
namespace {

bool is_within(const fs::path& path, const fs::path& folder) {
  return (path / "").string().starts_with((folder / "").string());
}

class FolderCopy {
 public:
  FolderCopy(const fs::path& from, const fs::path& to)
      : from_(fs::canonical(from)), to_(fs::weakly_canonical(to)) {}

  // Everything is counted before anything is copied.
  void run() {
    for (const bool copies : {false, true}) {
      bytes_ = files_ = 0;
      add_folder(from_, to_, copies);
    }
  }

 private:
  void add_folder(const fs::path& folder, const fs::path& copy, bool copies) {
    if (copies) fs::create_directory(copy);
    for (const fs::directory_entry& entry : fs::directory_iterator(folder))
      add(entry.path(), copy / entry.path().filename(), copies);
    if (copies) fs::permissions(copy, fs::status(folder).permissions() | fs::perms::owner_all);
  }

  void add(const fs::path& path, const fs::path& copy, bool copies) {
    std::error_code absent;
    const fs::path real = fs::weakly_canonical(path, absent);
    const fs::file_status status = fs::status(real, absent);
    const bool is_system =
        fs::is_symlink(path) &&
        std::ranges::any_of(guest::kSystemFolders, std::bind_front(is_within, real));
    count(fs::is_regular_file(status) && !is_system ? fs::file_size(real) : 0);
    if (is_system || (fs::is_symlink(path) && is_within(real, from_))) {
      if (copies)
        fs::create_symlink(
            is_within(real, from_)
                ? (to_ / real.lexically_relative(from_)).lexically_relative(copy.parent_path())
                : real,
            copy);
    } else if (fs::is_regular_file(status)) {
      if (copies) fs::copy_file(real, copy);
    } else if (fs::is_directory(status) && !is_left_out(real)) {
      add_folder(real, copy, copies);
    }
  }

  bool is_left_out(const fs::path& folder) const {
    std::error_code absent;
    return folder.filename() == ".git" || is_within(to_, folder) || is_within(from_, folder) ||
           fs::exists(ClusterDirectory(folder).token_file(), absent) ||
           fs::exists(folder / "latest" / "report.html", absent) ||
           fs::exists(folder / "sweep.json", absent);
  }

  void count(std::uint64_t bytes) {
    ++files_;
    bytes_ += bytes;
    if (files_ <= kMostCopiedFiles && bytes_ <= kMostCopiedBytes) return;
    fail_usage("Each VM gets a copy of " + from_.string() + ", but that has more than " +
                   (files_ > kMostCopiedFiles ? std::to_string(kMostCopiedFiles) + " files"
                                              : show_size(kMostCopiedBytes)) +
                   ".",
               "Move the service file into a folder with only what its commands need.");
  }

  const fs::path from_;
  const fs::path to_;
  std::uint64_t bytes_ = 0;
  std::uint64_t files_ = 0;
};

}  // namespace

void copy_service_folder(const fs::path& from, const fs::path& to) {
  try {
    FolderCopy(from, to).run();
  } catch (const fs::filesystem_error& error) {
    fail(Code::kInvalidState,
         "The folder of the service file cannot be copied: " + error.path1().string() + ": " +
             error.code().message() + ".",
         "");
  }
}

}  // namespace failsim::cli::sweep
