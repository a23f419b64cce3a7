// The unsynced changes to the content of one file, and what a crash leaves of them.
//
// For each changed page, it keeps the durable content and a checksum of what the program left
// there. The checksum reveals another writer even if the file's change time is too coarse for that.
// The class is pure: the caller reads and writes the file.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "cluster/base/random.h"

namespace failsim::cli::guest {

inline constexpr std::uint64_t kDiskPageBytes = 4096;
inline constexpr std::uint64_t kSectorBytes = 512;

struct FileAccess {
  // It returns fewer bytes only at the end of the file.
  std::function<std::string(std::uint64_t offset, std::uint64_t bytes)> read;
  std::function<void(std::uint64_t offset, std::string_view bytes)> write;
  std::function<void(std::uint64_t size)> resize;
};

// With this, a crash may keep some of the unsynced sectors.
struct Tearing {
  Random random;
  bool leaves_holes = false;  // The file may keep its new size, with zeros for the lost sectors.
};

class FileUndo {
 public:
  explicit FileUndo(std::uint64_t size) : durable_size_(size), lowest_size_(size), size_(size) {}

  // `pages` is the former content of the whole pages that `data` touches. It may stop at the end of
  // the file. Returns false if another process has changed one of these pages.
  [[nodiscard]] bool overwrite(std::uint64_t offset, std::string_view data, std::string_view pages);
  // Before the file shrinks, the caller overwrites the removed part with zeros.
  void resize(std::uint64_t size);
  std::uint64_t memory_bytes() const { return memory_bytes_; }

  // Returns false if another process has changed a page that the program wrote.
  bool is_intact(const FileAccess& file) const;
  // Without `tearing`, every change is lost. Returns how many bytes were changed or cut off.
  std::uint64_t crash(const FileAccess& file, Tearing* tearing) const;

 private:
  struct Page {
    std::string durable;  // The zeros at its end are left out.
    std::uint32_t checksum = 0;
  };

  std::uint64_t torn_size(Random& random) const;
  std::string torn_page(std::uint64_t start, std::string present, std::uint64_t size,
                        Tearing& tearing) const;

  std::uint64_t durable_size_;
  std::uint64_t lowest_size_;
  std::uint64_t size_;
  std::map<std::uint64_t, Page> pages_;  // The key is the offset.
  std::uint64_t memory_bytes_ = 0;
};

}  // namespace failsim::cli::guest
