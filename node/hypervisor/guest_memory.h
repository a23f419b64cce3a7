// The memory of one guest: a reservation, and for a backed VM pages mapped for it.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "cluster/migration/precopy.h"
#include "node/hypervisor/memory_budget.h"

namespace failsim::node {

class GuestMemory {
 public:
  // Takes over `bytes` that were reserved in `budget`, which must outlive it.
  GuestMemory(MemoryBudget& budget, std::uint64_t bytes) : budget_(budget), bytes_(bytes) {}
  ~GuestMemory();
  GuestMemory(const GuestMemory&) = delete;
  GuestMemory& operator=(const GuestMemory&) = delete;

  // Maps zero pages. False if the kernel refuses.
  bool map();
  // Makes every page present, so that nobody waits for the first touch later. The pages must still
  // be zero. Returns false if it stops early because of `aborted`.
  bool prefault(const std::atomic<bool>& aborted);

  // Nobody uses the pages any more: their way back into the budget has begun. The destructor, which
  // may take long, ends it and may run in any thread.
  void retire();

  bool is_mapped() const { return memory_ != nullptr; }
  std::uint64_t pages() const { return bytes_ / kPageBytes; }
  std::byte* page(std::uint64_t number) { return memory_ + number * kPageBytes; }
  const std::byte* page(std::uint64_t number) const { return memory_ + number * kPageBytes; }

  // Which pages were written since a sender took them; for mapped memory only.
  DirtyBitmap& dirty() { return *dirty_; }

  // Returns the CRC-32C of a page without reading the page; for mapped memory only.
  std::uint32_t checksum(std::uint64_t page) const {
    return checksums_[page].load(std::memory_order_relaxed);
  }
  // Must follow every write to a page, while the page is still in the cache. end_write() calls it.
  void update_checksum(std::uint64_t number);
  // Overwrites a run of pages with the bytes at `from`, and updates their checksums.
  void store(const PageRun& run, const std::byte* from);
  // Returns true if the page contains only zeros. Reads the page only if its checksum suggests so.
  bool is_zero(std::uint64_t number) const;

  // Around each write to a page while senders may read it; by the one thread that writes.
  void begin_write(std::uint64_t page);
  void end_write(std::uint64_t page);
  std::uint64_t last_written() const { return last_written_.load(std::memory_order_relaxed); }
  // For a sender that has taken the page and read its bytes since. Returns the checksum of those
  // bytes, or nothing if the guest may have changed them. In that case the page is dirty again.
  std::optional<std::uint32_t> checksum_or_mark_dirty(std::uint64_t page);

 private:
  static constexpr std::uint64_t kNoPage = ~std::uint64_t{0};

  MemoryBudget& budget_;
  const std::uint64_t bytes_;
  std::atomic<bool> retired_ = false;
  void* mapping_ = nullptr;
  std::size_t mapping_bytes_ = 0;
  std::byte* memory_ = nullptr;
  std::optional<DirtyBitmap> dirty_;
  std::vector<std::atomic<std::uint32_t>> checksums_;
  std::atomic<std::uint64_t> writing_ = kNoPage;
  std::atomic<std::uint64_t> last_written_ = 0;
};

}  // namespace failsim::node
