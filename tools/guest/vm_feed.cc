#include "tools/guest/vm_feed.h"

#include <algorithm>
#include <cerrno>
#include <numeric>

#include <sys/socket.h>

#include "node/base/boottime.h"
#include "node/runtime/guest_feed.h"
#include "tools/base/errors.h"

namespace failsim::cli::guest {
namespace {

// A node that has just been started does not listen yet.
constexpr std::chrono::milliseconds kConnectAgain{20};
// A program must not start before the faults are known, but a node's event loop may be stalled.
constexpr Duration kFirstFaults = 500 * kMillisecond;

std::pair<std::uint64_t, std::uint64_t> position_of(const pb::HostReport& report) {
  return {report.recovery(), report.index()};
}

std::unique_ptr<node::Switchboard> faults_in(const pb::HostReport& report, NodeId self) {
  auto board = std::make_unique<node::Switchboard>(
      node::true_boottime_now, static_cast<std::uint64_t>(node::true_boottime_now()));
  std::vector<NodeId> members(kLastMember);
  std::iota(members.begin(), members.end(), 1);
  board->set_place(self, members, {.networks = kLastNetwork});
  for (const pb::HostReport::Fault& one : report.faults()) {
    const Result<fault::Order> order = fault::parse_order(one.order());
    if (!order) fail(order.error());
    const auto taken = board->inject({one.id(), order.value(), "", one.since(), one.until()});
    if (!taken) fail(taken.error());
  }
  return board;
}

Layout layout_in(const pb::VmStanding& standing) {
  Layout layout{std::max(standing.sites(), 1U), kLastNetwork, standing.site_latency()};
  std::copy_n(standing.placed().begin(), std::min<int>(standing.placed_size(), kLastSite),
              layout.placed.begin());
  return layout;
}

bool has_same_faults(const pb::HostReport& one, const pb::HostReport& other) {
  const auto key = [](const pb::HostReport::Fault& fault) {
    return std::pair(fault.id(), fault.until());
  };
  return std::ranges::equal(one.faults(), other.faults(), {}, key, key);
}

}  // namespace

VmFeed::VmFeed(boost::asio::io_context& io, ClusterDirectory directory,
               ClusterDescription description, std::string vm_id, NodeId client_node,
               std::function<void()> changed)
    : io_(io),
      directory_(std::move(directory)),
      description_(std::move(description)),
      vm_id_(std::move(vm_id)),
      is_client_(client_node != kNoNode),
      changed_(std::move(changed)),
      awaits_reports_until_(node::true_boottime_now() + kFirstFaults),
      supervisor_(directory_.supervised().value_or(RunningProcesses()).supervisor),
      retry_(io),
      host_(client_node) {
  FileDescriptor end = descriptor_of(supervisor_);
  if (end.get() < 0) {
    fail(Code::kNodeNotAvailable, "The cluster is not running.",
         "Start it with: failsim up --detach");
  }
  supervisor_end_.emplace(io, std::move(end), [this] {
    supervisor_end_.reset();
    changed_();
  });
  follow_processes();
}

void VmFeed::follow_processes() {
  does_volume_run_ = false;
  for (auto& [node, host] : hosts_) host.can_run = can_run(host.process);
  // On a full disk, the list can lack a process until the supervisor says so again.
  for (const RunningChild& child : directory_.processes().value_or(RunningProcesses()).children) {
    if (child.name == "volume") does_volume_run_ = does_volume_run_ || can_run(child.process);
    const NodeId node = ClusterNames().find_node(child.name);
    const auto known = hosts_.find(node);
    if (node == kNoNode || node > kLastNode || !is_alive(child.process) ||
        (known != hosts_.end() && known->second.process == child.process))
      continue;
    std::optional<FileDescriptor> socket =
        known != hosts_.end()
            ? std::nullopt
            : node::subscribe_to_guest(description_.node_address(node), child.process.pid, vm_id_);
    if (socket) {
      Host& host = hosts_[node];
      host.process = child.process;
      host.can_run = can_run(child.process);
      host.faults = faults_in({}, node);
      host.socket.emplace(io_, *std::move(socket), [this] { take_reports(); });
      continue;
    }
    retry_.expires_after(kConnectAgain);
    retry_.async_wait([this](const boost::system::error_code& canceled) {
      if (!canceled) follow_processes();
    });
  }
}

void VmFeed::start_over() {
  hosts_.clear();
  newest_.Clear();
  died_with_memory_.clear();
  follow_processes();
}

// A node sends a report before another can send a later one. So once a whole round has found
// nothing, no report is missing before the latest.
void VmFeed::take_reports() {
  std::vector<std::pair<NodeId, pb::HostReport>> reports;
  std::set<NodeId> ended;
  for (std::size_t before = SIZE_MAX; std::exchange(before, reports.size()) != reports.size();) {
    for (const auto& [node, host] : hosts_) {
      const ssize_t size = ::recv(host.socket->get(), nullptr, 0, MSG_PEEK | MSG_TRUNC);
      if (size < 0 && errno == EAGAIN) continue;
      std::string bytes(static_cast<std::size_t>(std::max<ssize_t>(size, 0)), '\0');
      pb::HostReport report;
      if (::recv(host.socket->get(), bytes.data(), bytes.size(), 0) > 0 &&
          report.ParseFromString(bytes)) {
        reports.emplace_back(node, std::move(report));
      } else {
        ended.insert(node);
      }
    }
  }
  std::ranges::stable_sort(reports, {}, [](const auto& one) { return position_of(one.second); });
  for (auto& [node, report] : reports) {
    take(node, std::move(report));
    changed_();
  }
  if (ended.empty()) return;
  for (const NodeId node : ended) lose(node);
  changed_();
  if (hosts_.empty()) newest_.Clear();
  follow_processes();  // A node also ends the connection of a keeper that reads too slowly.
}

void VmFeed::take(NodeId node, pb::HostReport report) {
  const auto found = hosts_.find(node);
  if (found == hosts_.end()) return;
  Host& host = found->second;
  if (!has_same_faults(host.report, report)) host.faults = faults_in(report, node);
  host.faults->set_layout(layout_in(report.vm()));
  if (is_client_ && report.has_vm()) report.mutable_vm()->set_phase(pb::VmStanding::BOOTED);
  host.report = std::move(report);
  if (std::ranges::all_of(hosts_, [](const auto& one) {
        return one.second.report.is_report() || !one.second.can_run;
      }))
    awaits_reports_until_ = 0;
  if (host.report.has_activity()) host_ = node;
  if (position_of(host.report) <= position_of(newest_)) return;
  if (host.report.vm().boot_id() != newest_.vm().boot_id()) died_with_memory_.clear();
  newest_ = host.report;
  std::erase_if(died_with_memory_, [this](NodeId dead) {
    return std::ranges::count(newest_.vm().memory_hosts(), dead) == 0;
  });
}

// If failsim itself was killed, its nodes have died with the supervisor, and that is no crash.
void VmFeed::lose(NodeId node) {
  const auto host = hosts_.extract(node);
  if (host && !can_run(host.mapped().process) && !is_stopped(host.mapped().process) &&
      is_alive(supervisor_) && !is_ending(supervisor_) &&
      std::ranges::count(newest_.vm().memory_hosts(), node) != 0)
    died_with_memory_.insert(node);
}

Sight VmFeed::sight() const {
  if (node::true_boottime_now() < awaits_reports_until_) return {};
  Sight sight{.vm = newest_.has_vm() ? &newest_.vm() : nullptr};
  if (is_client_) sight.guest.emplace().set_lease_until(kNever);
  for (const auto& [node, host] : hosts_) {
    const pb::GuestActivity& activity = host.report.activity();
    const bool is_later =
        !sight.guest || std::pair(activity.recovery(), activity.epoch()) >
                            std::pair(sight.guest->recovery(), sight.guest->epoch());
    if (is_later && host.can_run && node::true_boottime_now() < activity.lease_until())
      sight.guest = activity;
  }
  sight.has_lost_memory = !died_with_memory_.empty() &&
                          std::ssize(died_with_memory_) == newest_.vm().memory_hosts_size();
  return sight;
}

bool VmFeed::has_faults() const {
  return std::ranges::any_of(hosts_,
                             [](const auto& one) { return one.second.report.faults_size() != 0; });
}

node::Switchboard* VmFeed::faults_of(NodeId node) const {
  const auto host = hosts_.find(node);
  return host == hosts_.end() ? nullptr : host->second.faults.get();
}

}  // namespace failsim::cli::guest
