#include "node/hypervisor/following_frames.h"

#include "node/hypervisor/checksum.h"
#include "node/hypervisor/transfer.h"

namespace failsim::node {

Io send_following(Channel& channel, const GuestMemory& memory,
                  const std::vector<std::uint64_t>& pages) {
  std::vector<std::byte> numbers;
  append_words(pages, numbers);
  std::uint32_t checksum = fast_crc32c(0, numbers);
  std::vector<iovec> pieces(2);
  for (const std::uint64_t page : pages) {
    const std::byte* bytes = memory.page(page);
    checksum = fast_crc32c(checksum, {bytes, kPageBytes});
    pieces.push_back({const_cast<std::byte*>(bytes), kPageBytes});  // only read
  }
  std::vector<std::byte> header =
      header_frame({FrameType::kFollowingPages, static_cast<std::uint32_t>(pages.size()),
                    pages.size() * kPageBytes, checksum});
  pieces[0] = {header.data(), header.size()};
  pieces[1] = {numbers.data(), numbers.size()};
  return channel.send(pieces.data(), pieces.size(), kStreamSilenceLimit);
}

}  // namespace failsim::node
