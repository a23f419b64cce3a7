// Puts the frames of one stream on its connection, at the bandwidth that was asked for.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <vector>

#include "cluster/migration/precopy.h"
#include "node/hypervisor/channel.h"
#include "node/hypervisor/frames.h"
#include "node/hypervisor/guest_memory.h"
#include "node/hypervisor/token_bucket.h"

namespace failsim::node {

// What the streams of one transfer share; any thread.
struct SharedLink {
  explicit SharedLink(std::uint64_t bytes_per_second) : bandwidth(bytes_per_second) {}

  SharedBucket bandwidth;                     // at most; it may change meanwhile
  std::atomic<std::uint64_t> bytes_sent = 0;  // frames and all
  std::atomic<std::uint64_t> zero_pages = 0;
  std::atomic<std::uint64_t> copied_pages = 0;
  std::atomic<std::uint64_t> compressed_pages = 0;
};

class PageSender {
 public:
  // Both must outlive it.
  PageSender(Channel& channel, SharedLink& link);

  // At most kFramePageBytesMax of pages: one header, the runs as they lie in memory. Their seals
  // follow with the next frame, or with flush().
  Io send_pages(GuestMemory& memory, const PageRuns& runs);
  // Like send_pages(), but the pages are passed by reference, and their seals follow with a later
  // call of this function or of seal_spliced().
  Io splice_pages(GuestMemory& memory, const PageRuns& runs);
  // Waits until the target has read all spliced pages, and sends their seals. Must be called before
  // any of these pages is taken from the dirty bitmap again.
  Io seal_spliced(GuestMemory& memory);
  // `compressed` is what became of the pages, whose seals are `seals`.
  Io send_compressed(const PageRuns& runs, std::span<const std::byte> compressed,
                     const std::vector<std::uint64_t>& seals);
  // At most kZeroRunsMax.
  Io send_zero(const PageRuns& runs);
  // At most kCopiesMax.
  Io send_copies(const std::vector<PageCopy>& copies);
  // Sends the size of a part of modelled memory, and asks the target to acknowledge it.
  Io send_modelled(std::uint64_t bytes);
  // Waits until the oldest such part is acknowledged, or until the time or a wake-up. Call it only
  // while a part is unacknowledged.
  Io await_acknowledge(Time until, bool& has_arrived);
  // Waits until the target has read all pages that were sent.
  Io await_delivery();
  Io pause(Time until) { return channel_.pause(until); }
  Io send_header(const FrameHeader& header);
  Io send_message(FrameType type, const std::string& payload);
  // Nothing is kept back any more.
  Io flush();

  // Of the pages that send_pages() sent last, in their order.
  const std::vector<std::uint64_t>& seals() const { return seals_; }
  // How much of pages to send at once at the rate of the moment: so little that a slow stream
  // notices an abort and shows progress.
  std::uint64_t frame_budget() const;

 private:
  Io request_acknowledge();
  Io wait_for_bandwidth(std::uint64_t bytes);
  Io send_runs(FrameType type, GuestMemory& memory, const PageRuns& runs);
  void seal(GuestMemory& memory, const PageRuns& runs);
  void begin_frame(const FrameHeader& header);
  Io send_body(FrameType type, std::size_t entries);
  Io send_all(std::span<const std::byte> spliced = {});

  Channel& channel_;
  SharedLink& link_;
  PageRuns unacknowledged_;  // spliced pages whose seals have not been sent
  // Reused.
  std::vector<std::byte> head_;
  std::vector<std::byte> body_;
  std::vector<std::uint64_t> seals_;
  std::vector<std::byte> kept_back_;  // the seals of the last frame, or a modelled frame
  std::vector<iovec> pieces_;
};

}  // namespace failsim::node
