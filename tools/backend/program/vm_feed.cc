#include "tools/backend/program/vm_feed.h"

#include <array>
#include <cerrno>

#include <sys/socket.h>

#include "node/base/boottime.h"
#include "node/runtime/guest_feed.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// Returns kNoNode for the volume, the gateway and a witness.
NodeId host_number(const RunningChild& child) {
  const NodeId node = ClusterNames().find_node(child.name);
  return node <= kLastNode ? node : kNoNode;
}

}  // namespace

VmFeed::VmFeed(ClusterDirectory directory, ClusterDescription description, std::string vm_id)
    : directory_(std::move(directory)),
      description_(std::move(description)),
      vm_id_(std::move(vm_id)) {
  const std::optional<RunningProcesses> running = directory_.supervised();
  if (running) supervisor_ = running->supervisor;
  if (!follow_processes())
    fail(Code::kNodeNotAvailable, "The cluster is not running.",
         "Start it with: failsim up --detach");
  if (hosts_.empty()) {
    fail(Code::kInvalidState, "No node reports on its guests.",
         "List the nodes: failsim node list");
  }
}

bool VmFeed::follow_processes() {
  if (!is_alive(supervisor_)) return false;
  const std::optional<RunningProcesses> running = directory_.processes();
  for (const RunningChild& child : running ? running->children : std::vector<RunningChild>()) {
    const NodeId node = host_number(child);
    if (node == kNoNode || hosts_.contains(node)) continue;
    if (std::optional<FileDescriptor> socket =
            node::subscribe_to_guest(description_.node_address(node), child.process.pid, vm_id_)) {
      hosts_.emplace(node, Host{child.process, *std::move(socket)});
    }
  }
  return true;
}

void VmFeed::add_descriptors(std::vector<pollfd>& descriptors) const {
  for (const auto& [node, host] : hosts_) descriptors.push_back({host.socket.get(), POLLIN, 0});
}

bool VmFeed::take_report() {
  std::array<char, 4096> bytes;
  for (auto entry = hosts_.begin(); entry != hosts_.end(); ++entry) {
    pb::HostReport& report = entry->second.report;
    const ssize_t size = ::recv(entry->second.socket.get(), bytes.data(), bytes.size(), 0);
    if (size < 0 && errno == EAGAIN) continue;
    if (size <= 0 || !report.ParseFromArray(bytes.data(), static_cast<int>(size))) {
      hosts_.erase(entry);
      // After a snapshot, the nodes may come back with a shorter log.
      if (hosts_.empty()) newest_.Clear();
    } else if (std::pair(report.recovery(), report.index()) >
               std::pair(newest_.recovery(), newest_.index())) {
      newest_ = report;
    }
    return true;
  }
  return false;
}

std::optional<pb::GuestActivity> VmFeed::activity() const {
  std::optional<pb::GuestActivity> latest;
  for (const auto& [node, host] : hosts_) {
    const pb::GuestActivity& activity = host.report.activity();
    const bool is_later = !latest || std::pair(activity.recovery(), activity.epoch()) >
                                         std::pair(latest->recovery(), latest->epoch());
    if (is_later && node::true_boottime_now() < activity.lease_until() && can_run(host.process))
      latest = activity;
  }
  return latest;
}

}  // namespace failsim::cli
