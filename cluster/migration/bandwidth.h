// How slow a migration may be asked to be: one bound, for the command line, the interface, the
// property of a node and the fault of a link.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"

namespace failsim {

// Bytes a second. A frame of a transfer holds 64 KiB of pages, and who sends it waits for its end:
// at a small part of this rate the other side would take it for dead.
inline constexpr std::uint64_t kLeastBandwidth = 64 * 1024;

// A modelled VM has no pages to copy. This is the speed of its link unless MigrationLinkSpeed is
// set.
inline constexpr std::uint64_t kModelledLinkSpeed = std::uint64_t{1} << 30;

// What each of so many transfers may use of a node's limit; 0 is no limit.
std::uint64_t bandwidth_share(std::uint64_t limit, std::uint64_t senders);
// The smaller of two limits, of which 0 is none.
std::uint64_t smaller_bandwidth(std::uint64_t one, std::uint64_t other);

// The bandwidths that several migrations share, in bytes per second. 0 is no limit.
struct LinkLimits {
  std::uint64_t link = 0;    // each node's link, in each direction
  std::uint64_t source = 0;  // the source node's MigrationBandwidthLimit
};

// Counts the migrations that send, and divides each node's link equally among them. A migration
// gets the smaller of its shares at its two ends.
class LinkLoad {
 public:
  void add(NodeId source, NodeId target);
  // Returns the number of migrations at the busier end, which is at least 1.
  std::uint32_t sharers(NodeId source, NodeId target) const;
  std::uint64_t share(const LinkLimits& limits, NodeId source, NodeId target) const;

 private:
  std::map<NodeId, std::uint32_t> outgoing_;
  std::map<NodeId, std::uint32_t> incoming_;
};

// Why a migration cannot be limited to this rate.
std::optional<Error> bandwidth_refused(std::uint64_t bytes_per_second);

}  // namespace failsim
