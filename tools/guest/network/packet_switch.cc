#include "tools/guest/network/packet_switch.h"

namespace failsim::cli::guest {
namespace {

using fault::Effect;

// Small packets must not fill the memory either.
constexpr std::uint64_t kPacketOverhead = 256;

bool crosses_no_link(Place from, Place to) {
  return from.host == to.host || from.host == kNoNode || to.host == kNoNode;
}

}  // namespace

bool PacketSwitch::is_needed(Place from) const {
  for (NodeId node = 1; node <= kLastNode; ++node) {
    const node::Switchboard* const faults = faults_of_(node);
    if (faults != nullptr && faults->concerns_guests_on(from.host)) return true;
  }
  return from.networks == 0;
}

// A fault of a link acts at its sender, but an isolated node also drops what it receives.
std::uint64_t PacketSwitch::cut_on(Place from, Place to, NetworkId network) const {
  for (const NodeId node : {from.host, to.host}) {
    const node::Switchboard* const faults = faults_of_(node);
    if (faults == nullptr) continue;
    if (const auto cut = faults->fault_on_guests(Effect::kCut, {from.host, to.host}, network))
      return cut;
  }
  return 0;
}

// VMs without a common network are connected through a router, and need both their networks.
NetworkId PacketSwitch::route(Place from, Place to, std::uint64_t& cut) const {
  const auto first_open = [&](NetworkSet networks) -> NetworkId {
    for (NetworkId network = 1; network <= kLastNetwork; ++network) {
      if ((networks & bit_of(network)) == 0) continue;
      cut = cut_on(from, to, network);
      if (cut == 0) return network;
    }
    return 0;
  };
  if (const NetworkSet common = from.networks & to.networks) return first_open(common);
  return first_open(to.networks) == 0 ? 0 : first_open(from.networks);
}

bool PacketSwitch::is_cut(Place from, Place to) const {
  std::uint64_t cut = 0;
  return !crosses_no_link(from, to) && route(from, to, cut) == 0;
}

std::uint64_t PacketSwitch::blocking_fault(Place from, Place to) const {
  if (crosses_no_link(from, to)) return 0;
  std::uint64_t cut = 0;
  const NetworkId network = route(from, to, cut);
  const node::Switchboard* const faults = faults_of_(from.host);
  if (network == 0 || faults == nullptr) return cut;
  return faults->fault_on_guests(Effect::kHold, {from.host, to.host}, network);
}

void PacketSwitch::send(std::string_view packet, Address peer, Place from, Place to, Time now) {
  const std::uint64_t bytes = packet.size() + kPacketOverhead;
  if (bytes_by_peer_[peer] + bytes > kMostQueuedPerPeer || queued_bytes_ + bytes > kMostQueuedBytes)
    return;
  Queued queued{std::string(packet), peer};
  Time due = now;
  if (!crosses_no_link(from, to)) {
    std::uint64_t cut = 0;
    const NetworkId network = route(from, to, cut);
    node::Switchboard* const faults = faults_of_(queued.sender = from.host);
    if (network == 0 || faults == nullptr) return;
    queued.passage =
        faults->passage(from.host, to.host, fault::Traffic::kGuest, packet.size(), network);
    // The receiver would drop a corrupt packet for its checksum.
    if (queued.passage.is_lost || queued.passage.is_corrupt) return;
    due = faults->due(queued.passage);
  }
  for (int copies = queued.passage.is_doubled ? 2 : 1; copies > 0; --copies) {
    queue_.emplace(due, queued);
    bytes_by_peer_[peer] += bytes;
    queued_bytes_ += bytes;
  }
}

// What a dead host was sending is still on its way, or lost.
void PacketSwitch::reschedule() {
  std::multimap<Time, Queued> former = std::exchange(queue_, {});
  while (!former.empty()) {
    auto entry = former.extract(former.begin());
    if (const node::Switchboard* const faults = faults_of_(entry.mapped().sender))
      entry.key() = faults->due(entry.mapped().passage);
    queue_.insert(std::move(entry));
  }
}

Time PacketSwitch::release(Time now, const std::function<void(std::string_view)>& deliver) {
  while (!queue_.empty() && queue_.begin()->first <= now) {
    const Queued queued = std::move(queue_.extract(queue_.begin()).mapped());
    bytes_by_peer_[queued.peer] -= queued.packet.size() + kPacketOverhead;
    queued_bytes_ -= queued.packet.size() + kPacketOverhead;
    deliver(queued.packet);
  }
  return queue_.empty() ? kNever : queue_.begin()->first;
}

}  // namespace failsim::cli::guest
