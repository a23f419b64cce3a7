#include "tools/guest/disk/file_undo.h"

#include <algorithm>

#include "cluster/raft/checksum.h"

namespace failsim::cli::guest {
namespace {

constexpr std::uint64_t kBytesOfPageEntry = 96;

std::string whole_page(std::string_view bytes) {
  std::string page(bytes);
  page.resize(kDiskPageBytes);
  return page;
}

}  // namespace

bool FileUndo::overwrite(std::uint64_t offset, std::string_view data, std::string_view pages) {
  while (!data.empty()) {
    const std::uint64_t within = offset % kDiskPageBytes;
    const std::string_view part = data.substr(0, kDiskPageBytes - within);
    std::string content = whole_page(pages.substr(0, kDiskPageBytes));
    const auto [entry, is_new] = pages_.try_emplace(offset - within);
    Page& page = entry->second;
    if (is_new) {
      page.durable = content.substr(0, content.find_last_not_of('\0') + 1);
      memory_bytes_ += kBytesOfPageEntry + page.durable.size();
    } else if (page.checksum != raft::crc32c(0, content)) {
      return false;
    }
    page.checksum = raft::crc32c(0, content.replace(within, part.size(), part));
    offset += part.size();
    data.remove_prefix(part.size());
    pages.remove_prefix(std::min<std::size_t>(pages.size(), kDiskPageBytes));
  }
  return true;
}

void FileUndo::resize(std::uint64_t size) {
  size_ = size;
  lowest_size_ = std::min(lowest_size_, size);
}

bool FileUndo::is_intact(const FileAccess& file) const {
  return std::ranges::all_of(pages_, [&file](const auto& entry) {
    return entry.second.checksum ==
           raft::crc32c(0, whole_page(file.read(entry.first, kDiskPageBytes)));
  });
}

std::uint64_t FileUndo::crash(const FileAccess& file, Tearing* tearing) const {
  const bool is_torn = tearing != nullptr && tearing->random.below(4) != 0;
  const std::uint64_t size = is_torn ? torn_size(tearing->random) : durable_size_;
  if (size != size_) file.resize(size);
  std::uint64_t lost = size_ - std::min(size_, size);
  for (const auto& [start, page] : pages_) {
    if (start >= size) break;
    const std::string present = file.read(start, kDiskPageBytes);
    std::string left = is_torn ? torn_page(start, present, size, *tearing) : page.durable;
    left.resize(present.size());
    if (left == present) continue;
    file.write(start, left);
    for (std::size_t at = 0; at < left.size() && start + at < size_; ++at)
      lost += left[at] == present[at] ? 0U : 1U;
  }
  return lost;
}

// A truncation has reached the disk, and a part of what was appended since.
std::uint64_t FileUndo::torn_size(Random& random) const {
  const std::uint64_t choice = random.below(4);
  if (choice == 0) return size_;
  const std::uint64_t end = lowest_size_ + random.below(size_ - lowest_size_ + 1);
  return choice == 1 ? lowest_size_ : std::max(lowest_size_, end - end % kSectorBytes);
}

std::string FileUndo::torn_page(std::uint64_t start, std::string present, std::uint64_t size,
                                Tearing& tearing) const {
  const std::string_view durable = pages_.at(start).durable;
  const std::string former =
      whole_page(durable.substr(0, lowest_size_ - std::min(lowest_size_, start)));
  for (std::uint64_t at = 0; at < present.size(); at += kSectorBytes) {
    const bool is_appended = std::min(size, start + at + kSectorBytes) > lowest_size_;
    if ((tearing.leaves_holes || !is_appended) && tearing.random.below(2) == 0)
      present.replace(at, kSectorBytes, former, at, kSectorBytes);
  }
  return present;
}

}  // namespace failsim::cli::guest
