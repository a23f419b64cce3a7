#include "node/hypervisor/guest_memory.h"

#include <array>
#include <cassert>

#include <sys/mman.h>

#include "node/hypervisor/checksum.h"
#include "node/hypervisor/page_copy.h"
#include "node/hypervisor/page_stamp.h"

namespace failsim::node {
namespace {

constexpr std::size_t kHugePageBytes = std::size_t{2} << 20;

std::uint32_t zero_page_checksum() {
  static const std::uint32_t checksum = fast_crc32c(0, std::array<std::byte, kPageBytes>{});
  return checksum;
}

}  // namespace

GuestMemory::~GuestMemory() {
  retire();
  if (mapping_ != nullptr) munmap(mapping_, mapping_bytes_);
  budget_.end_release(bytes_);
}

bool GuestMemory::map() {
  assert(mapping_ == nullptr);
  const bool huge = bytes_ >= 2 * kHugePageBytes;
  mapping_bytes_ = bytes_ + (huge ? kHugePageBytes : 0);
  void* mapping = mmap(nullptr, mapping_bytes_, PROT_READ | PROT_WRITE,
                       MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (mapping == MAP_FAILED) return false;
  mapping_ = mapping;
  memory_ = static_cast<std::byte*>(mapping);
  if (huge) {
    const auto address = reinterpret_cast<std::uintptr_t>(mapping);
    memory_ += (kHugePageBytes - address % kHugePageBytes) % kHugePageBytes;
    // Only a matter of speed: a kernel without huge pages may refuse it.
    madvise(memory_, bytes_, MADV_HUGEPAGE);
  }
  // Guest pages in a core file help nobody.
  madvise(memory_, bytes_, MADV_DONTDUMP);
  dirty_.emplace(pages());
  checksums_ = std::vector<std::atomic<std::uint32_t>>(pages());
  const std::uint32_t zero = zero_page_checksum();
  for (auto& checksum : checksums_) checksum.store(zero, std::memory_order_relaxed);
  return true;
}

// MADV_POPULATE_WRITE would hold the lock on the whole address space. Where new memory is slow, as
// in many virtual machines, each mmap of the event loop would then wait for up to half a second.
bool GuestMemory::prefault(const std::atomic<bool>& aborted) {
  assert(memory_ != nullptr);
  for (std::size_t offset = 0; offset < bytes_; offset += kPageBytes) {
    if (aborted.load(std::memory_order_relaxed)) return false;
    *static_cast<volatile std::byte*>(memory_ + offset) = std::byte{0};
  }
  return true;
}

void GuestMemory::update_checksum(std::uint64_t number) {
  checksums_[number].store(fast_crc32c(0, {page(number), kPageBytes}), std::memory_order_relaxed);
}

void GuestMemory::store(const PageRun& run, const std::byte* from) {
  copy_pages(page(run.first), from, std::span(checksums_).subspan(run.first, run.count));
}

bool GuestMemory::is_zero(std::uint64_t number) const {
  return checksum(number) == zero_page_checksum() && is_zero_page(page(number));
}

// The bytes of a page are no atomics: the two fences order them against `writing_`. A reader that
// saw any byte of a write either sees that it is under way, or sees the dirty bit that ended it.
void GuestMemory::begin_write(std::uint64_t page) {
  writing_.store(page, std::memory_order_release);
  std::atomic_thread_fence(std::memory_order_release);
}

void GuestMemory::end_write(std::uint64_t page) {
  update_checksum(page);
  dirty_->set(page);
  last_written_.store(page, std::memory_order_relaxed);
  writing_.store(kNoPage, std::memory_order_release);
}

std::optional<std::uint32_t> GuestMemory::checksum_or_mark_dirty(std::uint64_t page) {
  const std::uint32_t sum = checksum(page);
  std::atomic_thread_fence(std::memory_order_acquire);
  if (writing_.load(std::memory_order_acquire) != page && !dirty_->test(page)) return sum;
  // The sender may have taken the dirty bit of the very write that is still ending.
  dirty_->set(page);
  return std::nullopt;
}

void GuestMemory::retire() {
  if (!retired_.exchange(true)) budget_.begin_release(bytes_);
}

}  // namespace failsim::node
