// A guest's memory as pre-copy sees it: what has to be sent, in the order in which a round sends
// it. TransferModel takes its bytes from here. A modelled VM has a closed form (dirty_pieces.h),
// and a simulated guest with pages has a bitmap.
#pragma once

#include <cstdint>

namespace failsim {

// The sender of real pages marks at most this much as clean at once. The sooner a page is marked,
// the likelier it is to be dirty again, so simulated and modelled memory do the same.
inline constexpr std::uint64_t kFramePageBytesMax = std::uint64_t{512} << 10;

class DirtyMemory {
 public:
  virtual ~DirtyMemory() = default;

  virtual std::uint64_t dirty_bytes() const = 0;
  // Starts a pass through the memory. The first pass sends the working set last, because the guest
  // would dirty it again in the meantime.
  virtual void begin_round() = 0;
  // Marks the next dirty bytes of this pass as clean, and returns their number. It returns 0 only
  // at the end of the pass. `most` is at least one page.
  virtual std::uint64_t take(std::uint64_t most) = 0;

 protected:
  DirtyMemory() = default;
  DirtyMemory(const DirtyMemory&) = default;
  DirtyMemory& operator=(const DirtyMemory&) = default;
};

// Returns where the first round enters a working set of `size` units whose guest has just written
// unit `written`. A sequential guest returns last to what it has just written, so the round follows
// it at some distance. Later rounds enter at the same place.
constexpr std::uint64_t behind_writer(std::uint64_t written, std::uint64_t size) {
  return (written + size - size / 8) % size;
}

}  // namespace failsim
