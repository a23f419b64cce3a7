#include "tools/base/files.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdint>

#include <boost/algorithm/hex.hpp>
#include <fcntl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/base/system_calls.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

std::atomic<bool> syncs_files = true;

const char* const kCheckDisk = "Check the permissions and the free space there.";

void write_all(int file, std::string_view content, const fs::path& path) {
  while (!content.empty()) {
    const ssize_t written = ::write(file, content.data(), content.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) {
      const int reason = errno;
      ::close(file);
      errno = reason;
      fail_errno("Writing " + path.string() + " failed", kCheckDisk);
    }
    content.remove_prefix(static_cast<std::size_t>(written));
  }
}

// Why what lies there is not to be trusted; nothing if it is, or if nothing is there.
std::optional<std::string> strangeness_of(const fs::path& path) {
  struct stat found = {};
  if (::lstat(path.c_str(), &found) != 0) return std::nullopt;
  if (S_ISLNK(found.st_mode)) return "is a symbolic link";
  if (found.st_uid != ::geteuid()) return "belongs to another user";
  return std::nullopt;
}

[[noreturn]] void refuse_strange(const fs::path& path, const std::string& strange) {
  fail(Code::kAccessDenied, path.string() + " " + strange + ", so failsim does not use it.",
       "Find out who created it and remove it, or choose another directory with --dir.");
}

}  // namespace

std::optional<std::string> read_to_end(int descriptor) {
  std::string content;
  char buffer[16384];
  ssize_t got = 0;
  while ((got = TEMP_FAILURE_RETRY(::read(descriptor, buffer, sizeof buffer))) > 0) {
    content.append(buffer, static_cast<std::size_t>(got));
  }
  return got < 0 ? std::nullopt : std::optional(std::move(content));
}

std::optional<std::string> read_file(const fs::path& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) {
    if (errno == ENOENT || errno == ENOTDIR) return std::nullopt;
    fail_errno("Reading " + path.string() + " failed", "Check the permissions there.");
  }
  std::optional<std::string> content = read_to_end(file);
  ::close(file);
  if (!content) fail_errno("Reading " + path.string() + " failed", "Check the disk.");
  return content;
}

std::optional<std::string> read_own_file(const fs::path& path) {
  if (const auto strange = strangeness_of(path)) refuse_strange(path, *strange);
  return read_file(path);
}

void replace_file(const fs::path& path, std::string_view content) {
  const fs::path draft = path.string() + ".new-" + std::to_string(current_thread_id());
  remove_file(draft);  // of a process that was killed meanwhile and had the same number
  const int file =
      ::open(draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
  if (file < 0) fail_errno("Creating " + draft.string() + " failed", kCheckDisk);
  DraftGuard guard(draft);
  write_all(file, content, draft);
  if (syncs_files && ::fsync(file) != 0) {
    ::close(file);
    fail_errno("Writing " + draft.string() + " failed", kCheckDisk);
  }
  ::close(file);
  if (::rename(draft.c_str(), path.c_str()) != 0) {
    fail_errno("Replacing " + path.string() + " failed", kCheckDisk);
  }
  guard.keep();
}

void stop_syncing_files() {
  syncs_files = false;
}

void claim_directory(const fs::path& path) {
  if (::chmod(path.c_str(), 0700) != 0) {
    fail_errno("Restricting " + path.string() + " to its owner failed", "Choose another one.");
  }
  std::error_code error;
  for (fs::recursive_directory_iterator entry(path, error), end; !error && entry != end;
       entry.increment(error)) {
    if (const auto strange = strangeness_of(entry->path())) refuse_strange(entry->path(), *strange);
  }
}

void remove_file(const fs::path& path) {
  if (::unlink(path.c_str()) != 0 && errno != ENOENT) {
    fail_errno("Removing " + path.string() + " failed", "Check the permissions there.");
  }
}

std::vector<fs::path> files_below(const fs::path& directory, std::string_view extension) {
  // Step by step: the files of a running node come and go meanwhile.
  std::vector<fs::path> found;
  std::error_code error;
  fs::recursive_directory_iterator entry(directory, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    if (entry->path().extension() == extension) found.push_back(entry->path());
  }
  if (error) {
    fail(Code::kAccessDenied, "Reading " + directory.string() + " failed: " + error.message() + ".",
         "Check its permissions.");
  }
  std::sort(found.begin(), found.end());
  return found;
}

void make_directories(const fs::path& path) {
  if (path.empty() || fs::is_directory(path)) return;
  make_directories(path.parent_path());
  if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) {
    fail_errno("Creating the directory " + path.string() + " failed",
               "Choose a writable directory.");
  }
  if (!fs::is_directory(path)) {
    errno = ENOTDIR;
    fail_errno("Using the directory " + path.string() + " failed", "Choose another one.");
  }
}

std::string random_hex(std::size_t bytes) {
  std::string drawn(bytes, '\0');
  if (::getrandom(drawn.data(), drawn.size(), 0) != static_cast<ssize_t>(drawn.size())) {
    fail_errno("The kernel gave no random bytes", "Try again.");
  }
  return boost::algorithm::hex_lower(drawn);
}

std::string last_line(const fs::path& path) {
  std::string content = read_file(path).value_or("");
  while (!content.empty() && content.back() == '\n') content.pop_back();
  const std::size_t start = content.rfind('\n');
  return start == std::string::npos ? content : content.substr(start + 1);
}

}  // namespace failsim::cli
