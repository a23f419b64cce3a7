// The byte streams of a migration's data connections.
//
//   stream 0 := hello welcome (pages* round_end)* pages* [missing] device_state release
//   stream n := hello welcome  pages* stream_end
//   pages    := written | spliced | acknowledge | zero | copied | compressed | modelled
//   frame    := header [body [seals]]
//   header   := magic u32, type u16, 0 u16, runs u32, body_crc u32, bytes u64, 0 u32, header_crc
//   u32
//               (little-endian)
//   written  := header, runs times (first u64, count u64), then the pages, `bytes` in all, and for
//               each page its seal u64; last the CRC of the seals, u64
//   compressed := the same, but the pages are zstd-compressed as one: `bytes` is that size
//   spliced  := like written, but without the seals
//   acknowledge := header, which the target sends back; then the seals of all spliced pages since
//               the previous acknowledge, and their CRC
//   zero     := header, runs times (first u64, count u64): these pages are zero
//   copied   := header, runs times (page u64, of u64, seal u64): the page is as the other one
//   modelled, round_end, stream_end := header; `bytes` is the size that would have been sent, the
//               round, 0
//   welcome  := header
//   others   := header, then a message of `bytes`
//
// All checksums are CRC-32C. That of a header covers the header before it, so that no length is
// believed unchecked. That of a body covers the runs or the message. A page has its own, in its
// seal: looked up after the page was sent (guest_memory.h). A guest that runs may have written to
// the page in between; then the seal says so instead, and the page comes again. The seals may leave
// together with the next frame.
//
// Spliced pages are passed to the kernel by reference (splice_pipe.h), so they can change until the
// target has read them. The source therefore looks up their seals only after the target has sent
// the acknowledge back. It does so before the round ends, while the dirty bits still show every
// write since the pages were taken. A wrong checksum thus always means corruption.
//
// An acknowledge also follows each modelled frame and each round of pre-copy, so that the source
// counts only what has arrived.
//
// Several streams. They are connections of one transfer: same job, same attempt. A page always goes
// by the same stream, stream_of(page) in cluster/migration/precopy.h, so TCP keeps the order of its
// versions, and a round needs no barrier among the streams. Whoever adds a kind of page frame has
// to keep to this. A copied page and the one it refers to go by the same stream, the other one in
// an earlier frame and settled, so the target has it as it was compared. Stream 0 goes last: the
// target takes the release for complete only when every other stream has brought its stream_end,
// and the source sends the release when every stream has sent its pages. A stream that fails ends
// all.
//
// welcome goes from target to source, everything else the other way. The release is not answered:
// it says that all before it was sent, and TCP keeps the order. A target that cannot go on says why
// in a refusal, a sentence, on stream 0 and closes the connections; a connection that it does not
// take in the first place is refused on itself.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cluster/migration/dirty_memory.h"
#include "cluster/migration/precopy.h"

namespace failsim::node {

inline constexpr std::uint32_t kDataPathVersion = 2;  // of a hello

enum class FrameType : std::uint16_t {
  kHello = 1,
  kWelcome = 2,
  kPages = 3,
  kModelled = 4,
  kRoundEnd = 5,
  kDeviceState = 6,
  kRelease = 7,
  kRefusal = 8,
  kZeroPages = 9,
  kCopiedPages = 10,
  kCompressedPages = 11,
  kStreamEnd = 12,
  kMissingPages = 13,  // post-copy: these three, following_frames.h
  kWantedPage = 14,
  kFollowingPages = 15,
  kSplicedPages = 16,
  kAcknowledge = 17
};
inline constexpr FrameType kLastFrameType = FrameType::kAcknowledge;

struct FrameHeader {
  FrameType type = FrameType::kHello;
  std::uint32_t runs = 0;
  std::uint64_t bytes = 0;
  std::uint32_t body_checksum = 0;  // of nothing: 0
};

// A page that has the same bytes as another one.
struct PageCopy {
  std::uint64_t page = 0;
  std::uint64_t of = 0;
  std::uint64_t seal = 0;  // never kUnsettledSeal

  bool operator==(const PageCopy&) const = default;
};

inline constexpr std::size_t kFrameHeaderBytes = 32;
inline constexpr std::size_t kRunBytes = 16;
inline constexpr std::size_t kCopyBytes = 24;
inline constexpr std::size_t kSealBytes = 8;
// A seal: the CRC-32C of the page, or that it may have changed while it was sent.
inline constexpr std::uint64_t kUnsettledSeal = std::uint64_t{1} << 32;
inline std::uint64_t seal_of(std::optional<std::uint32_t> checksum) {
  return checksum ? *checksum : kUnsettledSeal;
}
inline constexpr std::uint32_t kFrameRunsMax = kFramePageBytesMax / kPageBytes;
// The most spliced pages between two acknowledges. This bounds how late corruption is noticed.
inline constexpr std::uint64_t kUnacknowledgedPagesMax = (std::uint64_t{32} << 20) / kPageBytes;
inline constexpr std::uint32_t kZeroRunsMax = 4096;
inline constexpr std::uint32_t kCopiesMax = kFrameRunsMax;
inline constexpr std::uint64_t kHelloBytesMax = 64 * 1024;
inline constexpr std::uint64_t kRefusalBytesMax = 4096;

void append_header(const FrameHeader& header, std::vector<std::byte>& out);
void append_words(const std::vector<std::uint64_t>& words, std::vector<std::byte>& out);
void append_runs(const std::vector<PageRun>& runs, std::vector<std::byte>& out);
void append_copies(const std::vector<PageCopy>& copies, std::vector<std::byte>& out);

// Nothing if it is not the header of a known frame, as it was sent.
std::optional<FrameHeader> decode_header(const std::array<std::byte, kFrameHeaderBytes>& bytes);
// Appends the runs to `out` and returns their pages; nothing unless all lie within `pages`, have at
// most `most` pages in all, and no run is empty.
std::optional<std::uint64_t> decode_runs(std::span<const std::byte> bytes, std::uint64_t pages,
                                         std::uint64_t most, std::vector<PageRun>& out);
// Appends the copies to `out`; false unless all lie within `pages` and each has a seal.
bool decode_copies(std::span<const std::byte> bytes, std::uint64_t pages,
                   std::vector<PageCopy>& out);

// The words of a body; its checksum is compared already.
std::vector<std::uint64_t> decode_words(std::span<const std::byte> bytes);

// The seals of a frame, with their CRC.
void append_seals(const std::vector<std::uint64_t>& seals, std::vector<std::byte>& out);
// Appends the seals to `out`; false if they are not as they were sent.
bool decode_seals(std::span<const std::byte> bytes, std::vector<std::uint64_t>& out);

std::vector<std::byte> header_frame(const FrameHeader& header);
std::vector<std::byte> missing_frame(const std::vector<std::uint64_t>& words);
// A frame whose payload is this message.
std::vector<std::byte> message_frame(FrameType type, const std::string& payload);
// The sentence of a refusal, if the bytes are one and nothing else; otherwise empty. An acknowledge
// that the source has not read yet may precede the refusal.
std::string decode_refusal(std::span<const std::byte> bytes);

// The header of an acknowledge, which is the same in both directions.
std::vector<std::byte> acknowledge_frame();

std::vector<std::byte> welcome_frame();

}  // namespace failsim::node
