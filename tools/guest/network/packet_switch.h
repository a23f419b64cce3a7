// Applies the faults between hosts to the packets that one VM sends to the others.
//
// It asks the same rules that the nodes ask for their own messages. A packet is judged by where
// both VMs are when it is sent. The class is pure, and uses only the clocks of the switchboards.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>

#include "cluster/base/units.h"
#include "node/faults/switchboard.h"
#include "tools/guest/network/packet.h"

namespace failsim::cli::guest {

// A packet that does not fit is dropped, as in a real switch.
inline constexpr std::uint64_t kMostQueuedPerPeer = 4 * kMebibyte;
inline constexpr std::uint64_t kMostQueuedBytes = 32 * kMebibyte;

struct Place {
  NodeId host = kNoNode;    // It is kNoNode for an address that no program has.
  NetworkSet networks = 0;  // It is empty on a private switch.

  bool operator==(const Place&) const = default;
};

class PacketSwitch {
 public:
  // It returns the faults that a node performs, or null if the node has no process.
  using FaultsOf = std::function<node::Switchboard*(NodeId)>;

  explicit PacketSwitch(FaultsOf faults_of) : faults_of_(std::move(faults_of)) {}

  // Returns false if nothing can happen to the packets from this place.
  bool is_needed(Place from) const;
  bool is_cut(Place from, Place to) const;
  // Returns a fault that cuts or holds all packets, or 0.
  std::uint64_t blocking_fault(Place from, Place to) const;

  void send(std::string_view packet, Address peer, Place from, Place to, Time now);
  // Call it when the faults have changed, because a healed fault releases its packets.
  void reschedule();
  // Hands over the packets that are due, and returns when the next one is.
  Time release(Time now, const std::function<void(std::string_view)>& deliver);
  std::uint64_t queued_bytes() const { return queued_bytes_; }

 private:
  struct Queued {
    std::string packet;
    Address peer = 0;
    NodeId sender = kNoNode;
    node::Passage passage = {};
  };

  std::uint64_t cut_on(Place from, Place to, NetworkId network) const;
  // Returns the network that carries the packets, or 0. `cut` then gets the fault, if it is one.
  NetworkId route(Place from, Place to, std::uint64_t& cut) const;

  const FaultsOf faults_of_;
  std::multimap<Time, Queued> queue_;
  std::map<Address, std::uint64_t> bytes_by_peer_;
  std::uint64_t queued_bytes_ = 0;
};

}  // namespace failsim::cli::guest
