#include "node/hypervisor/round_sender.h"

#include <algorithm>
#include <cstring>

#include <time.h>

#include "cluster/migration/dirty_memory.h"
#include "node/base/boottime.h"

namespace failsim::node {
namespace {

// Smaller frames are copied. They belong to short rounds or slow links, where splicing would save
// little and its acknowledge would cost a round trip.
constexpr std::uint64_t kSplicedPagesMin = kFrameRunsMax / 2;

bool contains(const PageRuns& runs, std::uint64_t page) {
  const auto after =
      std::upper_bound(runs.runs.begin(), runs.runs.end(), page,
                       [](std::uint64_t wanted, const PageRun& run) { return wanted < run.first; });
  return after != runs.runs.begin() && page - std::prev(after)->first < std::prev(after)->count;
}

bool is_same(const GuestMemory& memory, std::uint64_t a, std::uint64_t b) {
  return std::memcmp(memory.page(a), memory.page(b), kPageBytes) == 0;
}

// What this thread has used of a processor: what else the machine does is no cost of compressing.
Duration thread_time() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return used.tv_sec * kSecond + used.tv_nsec;
}

template <typename Each>
void for_each_page(const PageRuns& runs, Each each) {
  for (const PageRun& run : runs.runs) {
    for (std::uint64_t page = run.first; page < run.first + run.count; ++page) each(page);
  }
}

}  // namespace

RoundSender::RoundSender(PageSender& sender, SharedLink& link, GuestMemory& memory, Place place)
    : sender_(sender), link_(link), memory_(memory), place_(place) {
  if (place_.compress) {
    gauge_.emplace(link_.bandwidth.rate() / place_.streams);
    compressor_.emplace();
  }
}

Io RoundSender::send_round(const Hooks& hooks) {
  const auto [size, is_sequential] = place_.working_set;
  Io sent = send_range(size, memory_.pages(), hooks);
  const std::uint64_t entry =
      entry_page_.value_or(is_sequential ? behind_writer(memory_.last_written(), size) : 0);
  // A suspended round has not necessarily reached the working set.
  if (!hooks.ends_early || !hooks.ends_early()) entry_page_ = entry;
  if (sent == Io::kDone) sent = send_range(entry, size, hooks);
  if (sent == Io::kDone) sent = send_range(0, entry, hooks);
  return sent == Io::kDone ? sender_.flush() : sent;
}

Io RoundSender::send_range(std::uint64_t first, std::uint64_t end, const Hooks& hooks) {
  if (first == end) return Io::kDone;
  PrecopyRound round(place_.stream, place_.streams, first, end);
  for (;;) {
    if (hooks.before_piece) {
      const Io go = hooks.before_piece(place_.stream);
      if (go != Io::kDone) return go;
    }
    if (hooks.ends_early && hooks.ends_early()) break;
    piece_.clear();
    if (!round.take(memory_.dirty(), sender_.frame_budget(), piece_)) break;
    const std::uint64_t taken = piece_.pages;
    if (hooks.edit) hooks.edit(piece_);
    const Io sent = send_piece(piece_);
    if (sent != Io::kDone) return sent;
    if (hooks.after_piece) hooks.after_piece(place_.stream, taken);
  }
  const Io sent = send_zero();
  return sent == Io::kDone ? sender_.seal_spliced(memory_) : sent;
}

Io RoundSender::send_piece(const PageRuns& runs) {
  sort_out(runs);
  Io sent = written_.pages > 0 ? send_written(written_) : Io::kDone;
  if (sent == Io::kDone && !repeats_.empty()) sent = send_repeats();
  if (sent == Io::kDone && zero_.runs.size() + kFrameRunsMax > kZeroRunsMax) sent = send_zero();
  return sent;
}

void RoundSender::sort_out(const PageRuns& runs) {
  written_.clear();
  hashes_.clear();
  repeats_.clear();
  for_each_page(runs, [&](std::uint64_t page) {
    if (memory_.is_zero(page)) {
      zero_.append(page);
      return;
    }
    if (repeated_.is_on()) {
      const std::uint64_t hash = RepeatedPages::hash_of(memory_.page(page));
      const auto of = repeated_.suggestion(hash);
      // A page of this very piece is about to be sent in another version.
      if (of && !contains(runs, *of) && is_same(memory_, page, *of)) {
        repeats_.push_back({page, *of});
        return;
      }
      hashes_.push_back(hash);
    }
    written_.append(page);
  });
}

Io RoundSender::send_written(const PageRuns& written) {
  bool sent = false;
  if (gauge_ && gauge_->is_wanted()) {
    const Io smaller = send_smaller(written, sent);
    if (sent || smaller != Io::kDone) return smaller;
  }
  return send_plain(written);
}

Io RoundSender::send_plain(const PageRuns& written) {
  const Time began = boottime_now();
  // A page that later frames may refer to must arrive as it is now, so it must be copied.
  const bool splices = written.pages >= kSplicedPagesMin && !repeated_.is_on();
  const Io sent =
      splices ? sender_.splice_pages(memory_, written) : sender_.send_pages(memory_, written);
  if (sent != Io::kDone) return sent;
  if (gauge_) gauge_->sent_plain(written.pages * kPageBytes, boottime_now() - began);
  if (!splices) remember(written, sender_.seals());
  return sent;
}

// What is compressed is a copy, so that its seals are of what was compressed.
Io RoundSender::send_smaller(const PageRuns& written, bool& sent) {
  const Duration began = thread_time();
  raw_.resize(written.pages * kPageBytes);
  std::size_t at = 0;
  for (const PageRun& run : written.runs) {
    std::memcpy(raw_.data() + at, memory_.page(run.first), run.count * kPageBytes);
    at += run.count * kPageBytes;
  }
  seals_.clear();
  for_each_page(written, [&](std::uint64_t page) {
    seals_.push_back(seal_of(memory_.checksum_or_mark_dirty(page)));
  });
  const std::span<const std::byte> smaller = compressor_->compress(raw_);
  gauge_->compressed(raw_.size(), smaller.empty() ? raw_.size() : smaller.size(),
                     thread_time() - began);
  if (smaller.empty()) return Io::kDone;
  sent = true;
  const Io outcome = sender_.send_compressed(written, smaller, seals_);
  if (outcome != Io::kDone) return outcome;
  link_.compressed_pages += written.pages;
  remember(written, seals_);
  return Io::kDone;
}

void RoundSender::remember(const PageRuns& written, const std::vector<std::uint64_t>& seals) {
  if (hashes_.size() != seals.size()) return;  // nobody looked for repeated pages
  std::size_t i = 0;
  for_each_page(written, [&](std::uint64_t page) {
    if (seals[i] != kUnsettledSeal) repeated_.remember(hashes_[i], page);
    ++i;
  });
  repeated_.note(hashes_.size() + repeats_.size(), repeats_.size());
}

// Everything taken so far is on its way, so the target will have the page that is referred to as it
// is here, if its bit is still clear after the comparison.
Io RoundSender::send_repeats() {
  copies_.clear();
  rest_.clear();
  for (const Repeat& repeat : repeats_) {
    const bool same = is_same(memory_, repeat.page, repeat.of);
    const std::optional<std::uint32_t> seal = memory_.checksum_or_mark_dirty(repeat.of);
    if (same && seal) {
      copies_.push_back({repeat.page, repeat.of, *seal});
    } else {
      rest_.append(repeat.page);
    }
  }
  link_.copied_pages += copies_.size();
  hashes_.clear();
  const Io sent = copies_.empty() ? Io::kDone : sender_.send_copies(copies_);
  return sent == Io::kDone && rest_.pages > 0 ? send_plain(rest_) : sent;
}

Io RoundSender::send_zero() {
  if (zero_.pages == 0) return Io::kDone;
  link_.zero_pages += zero_.pages;
  const Io sent = sender_.send_zero(zero_);
  zero_.clear();
  return sent;
}

}  // namespace failsim::node
