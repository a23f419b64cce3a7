#include "node/base/log.h"

#include <array>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <limits>
#include <mutex>
#include <string>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "node/base/time_text.h"

namespace failsim::node {
namespace {

constexpr std::uint32_t kEverything = 3;

std::atomic<std::uint32_t> log_level = kEverything;
std::atomic<std::uint64_t> log_size_bytes = std::numeric_limits<std::uint64_t>::max();

void write_line(Level level, std::string_view text) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::string line = log_line(std::chrono::nanoseconds(now).count(), level, text);
  // A log nobody takes any more must not end the node.
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, line.data(), line.size());
}

// Where that cannot be done the log grows, which is better than none.
void cut_if_full() {
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  struct stat file = {};
  if (::fstat(STDERR_FILENO, &file) != 0 || !S_ISREG(file.st_mode)) return;
  if (static_cast<std::uint64_t>(file.st_size) < log_size_bytes / 2) return;
  std::error_code error;
  const std::string path = std::filesystem::read_symlink("/proc/self/fd/2", error);
  const std::string older = path + ".older";
  if (error || path.ends_with(".older") || ::rename(path.c_str(), older.c_str()) != 0) return;
  const int next = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (next < 0) return;
  ::dup2(next, STDERR_FILENO);
  ::close(next);
  write_line(Level::kWarning, "log: earlier lines are in " + older +
                                  "; older lines were discarded (ClusterLogSize)");
}

}  // namespace

std::string log_line(std::int64_t unix_time_ns, Level level, std::string_view text) {
  constexpr std::array kLevelNames = {" info  ", " warn  ", " error "};
  return rfc3339_utc(unix_time_ns) + kLevelNames.at(static_cast<std::size_t>(level)) +
         as_one_line(text) + '\n';
}

void log(Level level, std::string_view text) {
  if (kEverything - static_cast<std::uint32_t>(level) > log_level) return;
  cut_if_full();
  write_line(level, text);
}

void limit_log(std::uint32_t cluster_log_level, std::uint64_t size_bytes) {
  log_level = cluster_log_level;
  log_size_bytes = size_bytes;
}

}  // namespace failsim::node
