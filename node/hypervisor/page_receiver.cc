#include "node/hypervisor/page_receiver.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "node/hypervisor/checksum.h"
#include "node/hypervisor/presence_map.h"
#include "node/hypervisor/transfer.h"

namespace failsim::node {
namespace {

// The buffer fits into the second-level cache. A smaller one would cost more system calls.
constexpr std::uint64_t kReceiveBufferBytes = 64 * kPageBytes;

}  // namespace

PageReceiver::PageReceiver(Channel& channel, GuestMemory& memory, TouchedPages& touched,
                           std::uint32_t stream, std::uint32_t streams)
    : channel_(channel),
      memory_(memory),
      touched_(touched),
      stream_(stream),
      streams_(streams),
      unverified_(memory.is_mapped() ? PresenceMap::word_count(memory.pages()) : 0) {}

bool PageReceiver::is_page_frame(FrameType type) {
  return type == FrameType::kPages || type == FrameType::kZeroPages ||
         type == FrameType::kCopiedPages || type == FrameType::kCompressedPages ||
         type == FrameType::kSplicedPages || type == FrameType::kAcknowledge ||
         type == FrameType::kModelled;
}

bool PageReceiver::take(const FrameHeader& header) {
  if (header.type == FrameType::kModelled) {
    received_bytes_ += header.bytes;
    return true;
  }
  if (header.type == FrameType::kAcknowledge) return take_acknowledge();
  if (!memory_.is_mapped()) return refuse("contains pages for a VM that has none");
  switch (header.type) {
    case FrameType::kPages:
      return take_pages(header);
    case FrameType::kSplicedPages:
      return take_spliced(header);
    case FrameType::kCompressedPages:
      return take_compressed(header);
    case FrameType::kZeroPages:
      return take_zero(header);
    case FrameType::kCopiedPages:
      return take_copies(header);
    default:
      return refuse("contains a frame of an unexpected type");
  }
}

bool PageReceiver::receive_runs(const FrameHeader& header, std::uint32_t runs_most,
                                std::uint64_t most) {
  if (header.runs == 0 || header.runs > runs_most)
    return refuse("contains a frame that is too large");
  bytes_.resize(header.runs * kRunBytes);
  if (!receive_body(header, bytes_)) return false;
  runs_.clear();
  const auto pages = decode_runs(bytes_, memory_.pages(), most, runs_);
  if (!pages) return refuse("contains pages outside of the VM's memory");
  for (const PageRun& run : runs_) {
    if (!is_ours(run)) return refuse("contains pages of another stream");
  }
  run_pages_ = *pages;
  return true;
}

bool PageReceiver::is_ours(const PageRun& run) const {
  if (streams_ == 1) return true;
  return stream_of(run.first, streams_) == stream_ &&
         run.first % kStripePages + run.count <= kStripePages;
}

bool PageReceiver::take_pages(const FrameHeader& header) {
  return receive_pages(header) && receive_seals(runs_, run_pages_);
}

bool PageReceiver::take_spliced(const FrameHeader& header) {
  if (!receive_pages(header)) return false;
  spliced_.insert(spliced_.end(), runs_.begin(), runs_.end());
  spliced_pages_ += run_pages_;
  return spliced_pages_ <= kUnacknowledgedPagesMax ||
         refuse("contains too many pages without their checksums");
}

bool PageReceiver::take_acknowledge() {
  if (!check(channel_.send(acknowledge_frame(), kStreamSilenceLimit))) return false;
  return receive_seals(std::exchange(spliced_, {}), std::exchange(spliced_pages_, 0));
}

bool PageReceiver::receive_pages(const FrameHeader& header) {
  if (!receive_runs(header, kFrameRunsMax, kFrameRunsMax)) return false;
  if (header.bytes != run_pages_ * kPageBytes) return refuse("contains pages that do not add up");
  buffer_.resize(kReceiveBufferBytes);
  std::uint64_t unread = header.bytes;
  std::span<std::byte> buffered;
  for (PageRun rest : runs_) {
    while (rest.count > 0) {
      if (buffered.empty()) {
        buffered = std::span(buffer_).first(std::min(unread, kReceiveBufferBytes));
        unread -= buffered.size();
        iovec piece{buffered.data(), buffered.size()};
        if (!check(channel_.receive(&piece, 1, kStreamSilenceLimit))) return false;
      }
      const std::uint64_t count = std::min(rest.count, buffered.size() / kPageBytes);
      store({rest.first, count}, buffered.data());
      buffered = buffered.subspan(count * kPageBytes);
      rest = {rest.first + count, rest.count - count};
    }
  }
  received_bytes_ += header.bytes;
  return true;
}

bool PageReceiver::take_compressed(const FrameHeader& header) {
  if (!receive_runs(header, kFrameRunsMax, kFrameRunsMax)) return false;
  const std::uint64_t raw_bytes = run_pages_ * kPageBytes;
  if (header.bytes == 0 || header.bytes >= raw_bytes) {
    return refuse("contains compressed pages that are larger than the pages");
  }
  bytes_.resize(header.bytes);
  if (!check(channel_.receive(bytes_.data(), bytes_.size(), kStreamSilenceLimit))) return false;
  received_bytes_ += header.bytes;
  if (!decompressor_) decompressor_.emplace();
  const auto raw = decompressor_->decompress(bytes_, raw_bytes);
  if (!raw) return refuse_corrupted();
  const std::byte* from = raw->data();
  for (const PageRun& run : runs_) {
    store(run, from);
    from += run.count * kPageBytes;
  }
  return receive_seals(runs_, run_pages_);
}

void PageReceiver::store(const PageRun& run, const std::byte* from) {
  memory_.store(run, from);
  for (std::uint64_t page = run.first; page < run.first + run.count; ++page) {
    touched_.set(page);
    unverified_[page / 64] |= std::uint64_t{1} << (page % 64);
  }
}

void PageReceiver::mark_verified(std::uint64_t page) {
  unverified_[page / 64] &= ~(std::uint64_t{1} << (page % 64));
}

bool PageReceiver::is_verified_except(std::span<const std::uint64_t> missing) const {
  for (std::size_t word = 0; word < unverified_.size(); ++word) {
    const std::uint64_t excepted = word < missing.size() ? missing[word] : 0;
    if ((unverified_[word] & ~excepted) != 0) return false;
  }
  return true;
}

bool PageReceiver::receive_seals(const std::vector<PageRun>& runs, std::uint64_t pages) {
  bytes_.resize((pages + 1) * kSealBytes);
  if (!check(channel_.receive(bytes_.data(), bytes_.size(), kStreamSilenceLimit))) return false;
  seals_.clear();
  if (!decode_seals(bytes_, seals_)) return refuse_corrupted();
  auto seal = seals_.begin();
  for (const PageRun& run : runs) {
    for (std::uint64_t page = run.first; page < run.first + run.count; ++page, ++seal) {
      if (*seal == kUnsettledSeal) continue;  // it comes again
      if (*seal != memory_.checksum(page)) return refuse_corrupted();
      mark_verified(page);
    }
  }
  return true;
}

bool PageReceiver::take_zero(const FrameHeader& header) {
  if (!receive_runs(header, kZeroRunsMax, memory_.pages())) return false;
  for (const PageRun& run : runs_) {
    for (std::uint64_t page = run.first; page < run.first + run.count; ++page) {
      mark_verified(page);
      // A page that nobody has touched is zero, and is not made present by asking.
      if (!touched_.test(page) || memory_.is_zero(page)) continue;
      std::memset(memory_.page(page), 0, kPageBytes);
      memory_.update_checksum(page);
    }
  }
  return true;
}

bool PageReceiver::take_copies(const FrameHeader& header) {
  if (header.runs == 0 || header.runs > kCopiesMax)
    return refuse("contains a frame that is too large");
  bytes_.resize(header.runs * kCopyBytes);
  if (!receive_body(header, bytes_)) return false;
  copies_.clear();
  if (!decode_copies(bytes_, memory_.pages(), copies_)) {
    return refuse("contains pages outside of the VM's memory");
  }
  for (const PageCopy& copy : copies_) {
    if (!is_ours({copy.page, 1}) || !is_ours({copy.of, 1})) {
      return refuse("contains pages of another stream");
    }
    if (copy.page != copy.of)
      std::memcpy(memory_.page(copy.page), memory_.page(copy.of), kPageBytes);
    touched_.set(copy.page);
    memory_.update_checksum(copy.page);
    if (copy.seal != memory_.checksum(copy.page)) return refuse_corrupted();
    mark_verified(copy.page);
  }
  return true;
}

bool PageReceiver::receive_body(const FrameHeader& header, std::span<std::byte> body) {
  if (!check(channel_.receive(body.data(), body.size(), kStreamSilenceLimit))) return false;
  return fast_crc32c(0, body) == header.body_checksum || refuse_corrupted();
}

bool PageReceiver::check(Io outcome) {
  if (outcome == Io::kDone) return true;
  fault_ = {outcome, false, ""};
  return false;
}

bool PageReceiver::refuse(const std::string& what) {
  fault_ = {Io::kClosed, false, what};
  return false;
}

bool PageReceiver::refuse_corrupted() {
  fault_ = {Io::kClosed, true,
            "was corrupted on the way, as the checksum of a frame shows; check the network between "
            "the nodes"};
  return false;
}

}  // namespace failsim::node
