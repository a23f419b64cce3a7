// Pages that are passed to the kernel by reference can change in flight. These tests check that the
// target tells such a change from corruption.
#include <algorithm>
#include <array>
#include <cstring>
#include <functional>
#include <future>
#include <optional>
#include <utility>
#include <vector>

#include <gtest/gtest.h>
#include <sys/socket.h>

#include "node/hypervisor/checksum.h"
#include "node/hypervisor/page_receiver.h"
#include "node/hypervisor/page_sender.h"
#include "node/hypervisor/page_stamp.h"
#include "node/hypervisor/round_sender.h"
#include "tests/limited_descriptors.h"
#include "tests/node/hypervisor/world.h"

namespace failsim::node {
namespace {

constexpr std::uint64_t kSplicedMemoryPages = kUnacknowledgedPagesMax + kStripePages;
constexpr std::uint64_t kSplicedMemoryBytes = kSplicedMemoryPages * kPageBytes;

PageRuns pages_from(std::uint64_t first, std::uint64_t count) {
  PageRuns runs;
  runs.append(first, count);
  return runs;
}

// Flips a bit in the last page of the next frame.
class PageCorrupter final : public DataFaults {
 public:
  explicit PageCorrupter(bool& is_armed) : is_armed_(is_armed) {}

  bool is_broken() override { return false; }
  bool is_held() override { return false; }
  void admit(iovec* pieces, std::size_t count) override {
    // The real fault also reuses its buffer, so the channel must not splice it.
    std::ranges::fill(copy_, std::byte{0});
    if (!std::exchange(is_armed_, false)) return;
    iovec& last = pieces[count - 1];
    const auto* from = static_cast<const std::byte*>(last.iov_base);
    copy_.assign(from, from + last.iov_len);
    copy_.back() ^= std::byte{1};
    last.iov_base = copy_.data();
  }

 private:
  bool& is_armed_;
  std::vector<std::byte> copy_;
};

// A few pages fit into the socket, so a test can write to them before the target reads them.
class SplicedPages : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_EQ(budget.reserve(2 * kSplicedMemoryBytes), MemoryBudget::Answer::kGranted);
    ASSERT_TRUE(source.map());
    ASSERT_TRUE(target.map());
    std::array<int, 2> ends{};
    ASSERT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends.data()), 0);
    out.emplace(FileDescriptor(ends[0]), out_signal, std::make_unique<PageCorrupter>(corrupts));
    in.emplace(FileDescriptor(ends[1]), in_signal);
    sender.emplace(*out, link);
    receiver.emplace(*in, target, touched, 0, 1);
    for (std::uint64_t page = 0; page < 4; ++page) write(page, 1);
    source.dirty().clear_all();
  }

  void write(std::uint64_t page, std::uint32_t count) {
    source.begin_write(page);
    stamp_page(source.page(page), 1, page, count);
    source.end_write(page);
  }
  void splice(std::uint64_t first, std::uint64_t count) {
    EXPECT_EQ(sender->splice_pages(source, pages_from(first, count)), Io::kDone);
  }
  // Receives frames on another thread until the round ends. The result is false for a refusal.
  std::future<bool> start_receiving() {
    return std::async(std::launch::async, [this] {
      for (;;) {
        std::array<std::byte, kFrameHeaderBytes> bytes{};
        if (in->receive(bytes.data(), bytes.size(), 10 * kSecond) != Io::kDone) return false;
        const auto header = decode_header(bytes);
        if (header && header->type == FrameType::kRoundEnd) return true;
        if (header && header->type == FrameType::kAcknowledge) before_acknowledge();
        if (!header || !receiver->take(*header)) return false;
      }
    });
  }
  bool end_round(std::future<bool> received) {
    EXPECT_EQ(sender->seal_spliced(source), Io::kDone);
    EXPECT_EQ(sender->send_header({FrameType::kRoundEnd}), Io::kDone);
    return received.get();
  }
  bool end_round() { return end_round(start_receiving()); }
  void resend(std::uint64_t page) {
    PageRuns dirty;
    source.dirty().take_runs(0, source.pages(), dirty);
    ASSERT_EQ(dirty.runs, pages_from(page, 1).runs);
    splice(page, 1);
    EXPECT_TRUE(end_round()) << receiver->fault().what;
  }
  void expect_all_verified() {
    EXPECT_TRUE(receiver->is_verified_except({}));
    EXPECT_EQ(std::memcmp(source.page(0), target.page(0), kSplicedMemoryBytes), 0);
    for (std::uint64_t page = 0; page < kSplicedMemoryPages; ++page) {
      ASSERT_EQ(target.checksum(page), fast_crc32c(0, {target.page(page), kPageBytes})) << page;
    }
  }

  MemoryBudget budget{2 * kSplicedMemoryBytes};
  GuestMemory source{budget, kSplicedMemoryBytes};
  GuestMemory target{budget, kSplicedMemoryBytes};
  TouchedPages touched{kSplicedMemoryPages};
  bool corrupts = false;
  std::function<void()> before_acknowledge = [] {};  // runs on the receiving thread
  Signal out_signal;
  Signal in_signal;
  SharedLink link{0};
  std::optional<Channel> out;
  std::optional<Channel> in;
  std::optional<PageSender> sender;
  std::optional<PageReceiver> receiver;
};

TEST_F(SplicedPages, PagesThatNeedSeveralAcknowledgesAllArrive) {
  write(kSplicedMemoryPages - 1, 1);
  source.dirty().clear_all();
  std::future<bool> received = start_receiving();
  for (std::uint64_t page = 0; page < kSplicedMemoryPages; page += kFrameRunsMax) {
    splice(page, kFrameRunsMax);
  }
  EXPECT_TRUE(end_round(std::move(received))) << receiver->fault().what;
  expect_all_verified();
}

TEST_F(SplicedPages, APageThatChangesInFlightStaysUnverifiedUntilItIsSentAgain) {
  splice(0, 4);
  write(2, 2);
  EXPECT_TRUE(end_round()) << receiver->fault().what;
  EXPECT_FALSE(receiver->is_verified_except({}));
  EXPECT_TRUE(receiver->is_verified_except(std::array{std::uint64_t{1} << 2}));
  resend(2);
  expect_all_verified();
}

TEST_F(SplicedPages, TheSourceWatchesForWritesUntilTheTargetAcknowledges) {
  splice(0, 4);
  before_acknowledge = [this] { write(2, 2); };
  EXPECT_TRUE(end_round()) << receiver->fault().what;
  EXPECT_FALSE(receiver->is_verified_except({}));
}

TEST_F(SplicedPages, APageThatIsHalfWrittenIsNotTakenForCorrupted) {
  splice(0, 4);
  source.begin_write(2);
  std::memset(source.page(2), 7, kPageBytes / 2);
  EXPECT_TRUE(end_round()) << receiver->fault().what;
  EXPECT_FALSE(receiver->is_verified_except({}));
  source.end_write(2);
  resend(2);
  expect_all_verified();
}

// The guest's thread can be descheduled after it has set a page's dirty bit and before it has ended
// the write. A round then takes the bit, and the guest does not set it again.
TEST_F(SplicedPages, APageIsSentAgainIfItWasTakenJustBeforeItsWriteEnded) {
  const auto expect_resent = [this](const char* how, const std::function<Io()>& send) {
    SCOPED_TRACE(how);
    source.begin_write(2);
    EXPECT_EQ(send(), Io::kDone);
    EXPECT_TRUE(end_round()) << receiver->fault().what;
    write(0, 1);  // This ends the write to page 2, and leaves the bytes of page 0 as they are.
    PageRuns taken;
    source.dirty().take_runs(0, 1, taken);
    resend(2);
    expect_all_verified();
  };
  expect_resent("copied", [this] { return sender->send_pages(source, pages_from(0, 4)); });
  expect_resent("spliced", [this] { return sender->splice_pages(source, pages_from(0, 4)); });

  std::memset(source.page(2), 7, kPageBytes);
  source.end_write(2);
  link.bandwidth.set_rate(1 << 20, 0);  // Pages are compressed only for a slow link.
  RoundSender rounds(*sender, link, source, {.compress = true});
  expect_resent("compressed", [&] { return rounds.send_round({}); });
  EXPECT_EQ(link.compressed_pages, 1U);
}

TEST_F(SplicedPages, ACorruptedPageIsRefusedWhileTheGuestWritesToAllOthers) {
  corrupts = true;
  splice(0, 4);
  for (std::uint64_t page = 0; page < 3; ++page) write(page, 2);
  EXPECT_FALSE(end_round());
  EXPECT_TRUE(receiver->fault().is_corrupted) << receiver->fault().what;
}

TEST_F(SplicedPages, ACorruptedPageThatTheGuestWritesToIsReplaced) {
  corrupts = true;
  splice(0, 4);
  write(3, 2);
  EXPECT_TRUE(end_round()) << receiver->fault().what;
  EXPECT_FALSE(receiver->is_verified_except({}));
  resend(3);
  expect_all_verified();
}

TEST_F(SplicedPages, APageThatChangesWithoutAWriteOfTheGuestIsRefused) {
  source.page(1)[100] ^= std::byte{1};
  splice(0, 4);
  EXPECT_FALSE(end_round());
  EXPECT_TRUE(receiver->fault().is_corrupted) << receiver->fault().what;
}

TEST_F(SplicedPages, ASourceThatNeverSendsTheChecksumsIsRefused) {
  std::future<bool> received = start_receiving();
  for (std::uint64_t page = 0; page <= kUnacknowledgedPagesMax; page += kFrameRunsMax) {
    sender.emplace(*out, link);  // A new sender has forgotten the earlier pages.
    splice(page, kFrameRunsMax);
  }
  EXPECT_FALSE(received.get());
  EXPECT_EQ(receiver->fault().what, "contains too many pages without their checksums");
}

TEST_F(SplicedPages, AreCopiedIfNoPipeCanBeOpened) {
  if (kSanitizerNeedsDescriptors) GTEST_SKIP() << "this sanitizer needs descriptors itself";
  {
    const LimitedDescriptors none(0);
    splice(0, 4);
  }
  EXPECT_TRUE(end_round()) << receiver->fault().what;
  expect_all_verified();
}

TEST_F(SplicedPages, AClosedConnectionIsAnErrorAndRaisesNoSignal) {
  receiver.reset();
  in.reset();
  iovec piece{source.page(0), kPageBytes};
  // The pending signal ends with the thread that has blocked it.
  std::future<Io> sent = std::async(std::launch::async, [&] {
    return out->send(&piece, 1, kSecond, {source.page(0), kPageBytes});
  });
  EXPECT_EQ(sent.get(), Io::kClosed);
}

TEST_F(SplicedPages, ARefusalInPlaceOfTheAcknowledgeCanStillBeRead) {
  splice(0, 4);
  std::vector<std::byte> refusal = message_frame(FrameType::kRefusal, "The target gave up.");
  iovec piece{refusal.data(), refusal.size()};
  ASSERT_EQ(in->send(&piece, 1, kSecond), Io::kDone);
  EXPECT_EQ(sender->seal_spliced(source), Io::kClosed);
  EXPECT_EQ(decode_refusal(out->last_words(kRefusalBytesMax)), "The target gave up.");
}

class SplicedMigration : public testing::TestWithParam<std::uint32_t> {};

// The second migration relies on the checksums that its source computed as a target.
TEST_P(SplicedMigration, AGuestThatWritesAllOfItsMemoryMigratesThereAndBack) {
  VolumeInMemory volume;
  TestVm vm;
  // Each stream copies its first 16 MiB while it looks for repeated pages.
  vm.config.set_memory_bytes(std::uint64_t{GetParam()} * 24 * kMebibyte);
  vm.config.set_working_set_bytes(0);
  vm.config.set_dirty_bytes_per_second(1024 * kMebibyte);
  vm.parameters.set_streams(GetParam());
  vm.parameters.set_downtime_limit_ns(kHour);
  TestNode one(volume, 1, 256 * kMebibyte);
  TestNode two(volume, 2, 256 * kMebibyte);
  one.lease(kHour);
  two.lease(kHour);
  start(one, vm);
  const TransferReport there = migrate(one, 1, two, 2, vm);
  EXPECT_EQ(there.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << there.error;
  const TransferReport back = migrate(two, 2, one, 1, vm);
  EXPECT_EQ(back.statistics.digest(), pb::MigrationStatistics::DIGEST_MATCH) << back.error;
}

INSTANTIATE_TEST_SUITE_P(Streams, SplicedMigration, testing::Values(1u, 2u, 4u));

}  // namespace
}  // namespace failsim::node
