#include "tools/cli/merged_logs.h"

#include <algorithm>
#include <set>
#include <utility>

#include <sys/stat.h>

#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kLogTimeLength = std::string_view("2027-01-31T14:02:10.000Z").size();

bool begins_with_time(const std::string& line) {
  return line.size() >= kLogTimeLength && line[4] == '-' && line[10] == 'T' &&
         line[kLogTimeLength - 1] == 'Z';
}

std::streamoff start_of_tail(std::ifstream& file, std::uint64_t lines) {
  constexpr std::streamoff kBlockBytes = 65'536;
  const std::streamoff size = file.seekg(0, std::ios::end).tellg();
  if (lines == 0) return size;
  if (std::cmp_greater(lines, size)) return 0;
  // The last byte belongs to the last line, even if it is a line break.
  for (std::streamoff end = size - 1; end > 0; end -= kBlockBytes) {
    const std::streamoff begin = std::max<std::streamoff>(0, end - kBlockBytes);
    std::string block(static_cast<std::size_t>(end - begin), ' ');
    file.seekg(begin).read(block.data(), end - begin);
    for (std::size_t after = block.size(); after > 0; --after) {
      if (block[after - 1] == '\n' && --lines == 0)
        return begin + static_cast<std::streamoff>(after);
    }
  }
  return 0;
}

}  // namespace

bool MergedLogs::Log::open_new_file() {
  struct stat status = {};
  if (::stat(path.c_str(), &status) != 0) return false;
  if (status.st_ino == inode && status.st_size >= file.tellg()) return false;
  inode = status.st_ino;
  file = std::ifstream(path, std::ios::binary);
  if (!file && errno != ENOENT)
    fail_errno("Reading " + path.string() + " failed", "Check its permissions.");
  return true;
}

bool MergedLogs::Log::read_line(bool is_final) {
  bool is_complete = false;
  do {
    std::string part;
    is_complete = std::getline(file, part).good();
    line += part;
    file.clear();
  } while (!is_complete && open_new_file());
  if (begins_with_time(line)) time = line.substr(0, kLogTimeLength);
  return is_complete || (is_final && !line.empty());
}

void MergedLogs::add(NodeId node, const std::filesystem::path& path, std::uint64_t tail) {
  if (logs_.contains(node)) return;
  Log& log = logs_[node];
  log.path = path;
  if (log.open_new_file()) log.file.seekg(start_of_tail(log.file, tail));
}

void MergedLogs::print_new(bool is_final, const Print& print) {
  std::set<std::pair<std::string, NodeId>> next;
  for (auto& [node, log] : logs_) {
    if (log.read_line(is_final)) next.emplace(log.time, node);
  }
  while (!next.empty()) {
    const NodeId node = next.extract(next.begin()).value().second;
    Log& log = logs_.at(node);
    print(node, std::exchange(log.line, ""));
    if (log.read_line(is_final)) next.emplace(log.time, node);
  }
}

}  // namespace failsim::cli
