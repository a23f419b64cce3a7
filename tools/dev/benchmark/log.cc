// Entries a second of the replicated log alone: three members, each with the loop, the links, the
// writer and the synced RocksDB of a node, but without a state to apply to and without HTTP. The
// leader keeps so many entries of 100 bytes outstanding.
#include <atomic>
#include <deque>
#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "cluster/member/log_config.h"
#include "cluster/raft/raft.h"
#include "node/base/boottime.h"
#include "node/hypervisor/hypervisor.h"
#include "node/loop/outbox.h"
#include "node/loop/storage_writer.h"
#include "node/transport/peer_links.h"
#include "storage/rocks_store.h"
#include "tools/base/errors.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kLogRuns = 3;
constexpr NodeId kRaftMembers = 3;
constexpr Index kOutstanding = 1024;
constexpr std::size_t kCommandBytes = 100;
constexpr double kWantedPerSecond = 100'000;
constexpr std::chrono::seconds kMeasured{3};

template <typename Value>
Value or_fail(Result<Value> result) {
  if (!result.ok()) cli::fail(result.error());
  return result.take();
}

pb::Bootstrap three_members() {
  pb::Bootstrap bootstrap;
  for (NodeId id = 1; id <= kRaftMembers; ++id) {
    pb::Bootstrap::Node& node = *bootstrap.add_nodes();
    node.set_id(id);
    node.set_store_id(id);
    node.set_address("127.93.0." + std::to_string(id));
  }
  return bootstrap;
}

std::unique_ptr<RocksStore> new_store(const std::string& path, NodeId self) {
  if (const auto error = RocksStore::format(path, {self, self, three_members(), 0})) {
    cli::fail(*error);
  }
  return or_fail(RocksStore::open(path));
}

raft::Config config_of(NodeId self) {
  raft::Config config;
  config.self = self;
  config.store_id = self;
  config.voters = first_configuration(three_members());
  return config;
}

// On a thread of its own, for as long as it lives.
class LogMember {
 public:
  LogMember(NodeId self, const std::string& path)
      : self_(self),
        store_(new_store(path, self)),
        raft_(config_of(self), {}, node::boottime_now()),
        admission_(self, three_members(), [] { return 0; }, {cli::fs::path(path).parent_path()}),
        links_(or_fail(node::PeerLinks::open(io_, links_config(), admission_))),
        writer_(*store_,
                {[this](std::uint64_t mark) { post(io_, [this, mark] { written(mark); }); },
                 [this](const std::string&) { has_failed_ = true; }}),
        thread_([this] {
          tick();
          io_.run();
        }) {}
  ~LogMember() {
    io_.stop();
    thread_.join();
  }
  LogMember(const LogMember&) = delete;
  LogMember& operator=(const LogMember&) = delete;

  Index committed() const { return committed_; }
  bool has_failed() const { return has_failed_; }

 private:
  node::PeerLinksConfig links_config() {
    node::PeerLinksConfig config;
    config.self = self_;
    config.bootstrap = three_members();
    config.recovery_epoch = [] { return 0; };
    config.link_changed = [](NodeId, bool) {};
    config.receive = [this](const pb::PeerMessage& message) {
      raft_.receive(node::boottime_now(), message.from(), message.raft(), out_);
      want_turn();
    };
    return config;
  }

  void tick() {
    raft_.tick(node::boottime_now(), 0, out_);
    want_turn();
    timer_.expires_after(std::chrono::milliseconds(20));
    timer_.async_wait([this](const boost::system::error_code&) { tick(); });
  }

  void written(std::uint64_t mark) {
    written_ = mark;
    raft_.persisted(node::boottime_now(), mark, out_);
    want_turn();
  }

  void want_turn() {
    if (!std::exchange(is_turn_due_, true)) post(io_, [this] { turn(); });
  }

  void turn() {
    is_turn_due_ = false;
    const Time now = node::boottime_now();
    committed_ = raft_.commit_index();
    while (raft_.leader_ready() && raft_.last_index() < raft_.commit_index() + kOutstanding) {
      raft_.propose(now, std::string(kCommandBytes, 'x'), out_);
    }
    const Index kept = MemberConfig().compact_every;
    if (committed_ > raft_.first_index() + 2 * kept) raft_.compact(committed_ - kept, out_);
    raft::Output out = std::exchange(out_, {});
    if (out.mark != 0) writer_.submit(submitted_ = out.mark, std::move(out.durable));
    for (raft::Outgoing& one : out.send_now) say(std::move(one));
    for (raft::Outgoing& one : out.after) waiting_.emplace_back(submitted_, std::move(one));
    for (; !waiting_.empty() && waiting_.front().first <= written_; waiting_.pop_front()) {
      say(std::move(waiting_.front().second));
    }
    for (const pb::PeerMessage& message : outbox_.take()) links_->send(message);
  }

  void say(raft::Outgoing outgoing) {
    pb::PeerMessage message;
    message.set_version(kWireVersion);
    message.set_from(self_);
    message.set_to(outgoing.to);
    *message.mutable_raft() = std::move(outgoing.message);
    outbox_.add(std::move(message));
  }

  const NodeId self_;
  boost::asio::io_context io_{1};
  boost::asio::steady_timer timer_{io_};
  const std::unique_ptr<RocksStore> store_;
  raft::Raft raft_;
  raft::Output out_;
  node::Admission admission_;
  const std::unique_ptr<node::PeerLinks> links_;
  node::Outbox outbox_;
  std::deque<std::pair<std::uint64_t, raft::Outgoing>> waiting_;  // for the batch of this mark
  std::uint64_t submitted_ = 0;
  std::uint64_t written_ = 0;
  bool is_turn_due_ = false;
  std::atomic<Index> committed_ = 0;
  std::atomic<bool> has_failed_ = false;
  node::StorageWriter writer_;
  std::thread thread_;
};

}  // namespace

void bench_log(const Options& options, Report& report) {
  const cli::fs::path directory = new_directory();
  const auto remove = [&directory] { discard(directory); };
  const Undo undo(remove);
  std::vector<double> rates;
  std::vector<double> cpu_us;
  {
    std::deque<LogMember> members;
    for (NodeId id = 1; id <= kRaftMembers; ++id)
      members.emplace_back(id, directory / node_name(id));
    const auto committed = [&members] {
      return std::ranges::max_element(members, {}, &LogMember::committed)->committed();
    };
    report.expect(wait_until([&] { return committed() > kOutstanding; }, std::chrono::seconds(30)),
                  "a leader is elected");
    for (std::uint32_t run = 0; run < options.count.value_or(kLogRuns); ++run) {
      const Index before = committed();
      const double cpu_before = own_cpu_seconds();
      const auto begin = std::chrono::steady_clock::now();
      std::this_thread::sleep_for(kMeasured);
      const auto entries = static_cast<double>(committed() - before);
      rates.push_back(
          entries /
          std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
      cpu_us.push_back((own_cpu_seconds() - cpu_before) * 1e6 / std::max(entries, 1.0));
    }
    report.expect(std::ranges::none_of(members, &LogMember::has_failed), "every batch is written");
  }
  remove();
  report.add("1,024 outstanding", "rate", rates, "entries/s", Peer{"wanted", kWantedPerSecond});
  report.add("1,024 outstanding", "cpu_per_entry", cpu_us, "us");
  report.expect(median(rates) >= kWantedPerSecond, "100,000 entries a second");
}

}  // namespace failsim::bench
