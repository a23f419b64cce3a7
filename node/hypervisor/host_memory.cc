#include "node/hypervisor/host_memory.h"

#include <algorithm>
#include <fstream>
#include <limits>

#include "cluster/base/units.h"

namespace failsim::node {
namespace {

constexpr std::uint64_t kUnlimited = std::numeric_limits<std::uint64_t>::max();

// The number behind the word, in a file of lines like "file 4096"; `otherwise` if there is none.
std::uint64_t number_of(const std::string& file, const std::string& word, std::uint64_t otherwise) {
  std::ifstream lines(file);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(word)) continue;
    const std::size_t begin = line.find_first_of("0123456789", word.size());
    if (begin == std::string::npos) return otherwise;  // "max"
    const std::size_t end = line.find_first_not_of("0123456789", begin);
    const auto number = parse_count(line.substr(begin, end - begin), 0, kUnlimited);
    return number ? number.value() : otherwise;
  }
  return otherwise;
}

// One of the two versions of control groups, as the kernel shows it.
struct Groups {
  std::string line;    // of /proc/self/cgroup, up to the path of the group
  std::string folder;  // of all groups
  std::string limit;
  std::string usage;
};
const Groups kVersions[] = {
    {"0::", "/sys/fs/cgroup", "/memory.max", "/memory.current"},
    {":memory:", "/sys/fs/cgroup/memory", "/memory.limit_in_bytes", "/memory.usage_in_bytes"}};

// "/user.slice/session"; empty if there is none.
std::string own_group(const std::string& root, const Groups& groups) {
  std::ifstream lines(root + "/proc/self/cgroup");
  for (std::string line; std::getline(lines, line);) {
    const std::size_t at = line.find(groups.line);
    if (at != std::string::npos) return line.substr(at + groups.line.size());
  }
  return "";
}

// Cached files make room when it is wanted.
std::uint64_t left_in(const std::string& group, const Groups& groups) {
  const std::uint64_t limit = number_of(group + groups.limit, "", kUnlimited);
  if (limit == kUnlimited) return kUnlimited;
  const std::uint64_t usage = number_of(group + groups.usage, "", 0);
  const std::uint64_t files = number_of(group + "/memory.stat", "file ", 0) +
                              number_of(group + "/memory.stat", "total_cache ", 0);
  return limit - std::min(usage - std::min(files, usage), limit);
}

}  // namespace

std::uint64_t host_memory_free(const std::string& root) {
  const std::uint64_t kibibytes = number_of(root + "/proc/meminfo", "MemAvailable:", kUnlimited);
  std::uint64_t free = kibibytes == kUnlimited ? kUnlimited : kibibytes * 1024;
  for (const Groups& groups : kVersions) {
    // A group has what every group above it leaves to it.
    const std::string folder = root + groups.folder;
    std::string group = own_group(root, groups);
    while (true) {
      free = std::min(free, left_in(folder + group, groups));
      if (group.empty()) break;
      group.resize(group.rfind('/'));
    }
  }
  return free;
}

std::optional<std::string> host_memory_refusal(const std::string& node, const std::string& vm,
                                               std::uint64_t bytes) {
  const std::uint64_t free = host_memory_free();
  if (bytes <= free) return std::nullopt;
  return "VM '" + vm + "' needs " + show_mebibytes(bytes) + " and the host of " + node + " has " +
         show_mebibytes(free) + " of memory left";
}

}  // namespace failsim::node
