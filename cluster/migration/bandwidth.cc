#include "cluster/migration/bandwidth.h"

#include <algorithm>

#include "cluster/base/units.h"

namespace failsim {
namespace {

std::uint32_t migrations_at(const std::map<NodeId, std::uint32_t>& counts, NodeId node) {
  const auto found = counts.find(node);
  return found == counts.end() ? 1 : found->second;
}

}  // namespace

std::uint64_t bandwidth_share(std::uint64_t limit, std::uint64_t senders) {
  return limit == 0 ? 0 : std::max(limit / std::max<std::uint64_t>(senders, 1), kLeastBandwidth);
}

std::uint64_t smaller_bandwidth(std::uint64_t one, std::uint64_t other) {
  return one == 0 || other == 0 ? std::max(one, other) : std::min(one, other);
}

void LinkLoad::add(NodeId source, NodeId target) {
  ++outgoing_[source];
  ++incoming_[target];
}

std::uint32_t LinkLoad::sharers(NodeId source, NodeId target) const {
  return std::max(migrations_at(outgoing_, source), migrations_at(incoming_, target));
}

std::uint64_t LinkLoad::share(const LinkLimits& limits, NodeId source, NodeId target) const {
  return smaller_bandwidth(bandwidth_share(limits.source, migrations_at(outgoing_, source)),
                           bandwidth_share(limits.link, sharers(source, target)));
}

std::optional<Error> bandwidth_refused(std::uint64_t bytes_per_second) {
  if (bytes_per_second >= kLeastBandwidth) return std::nullopt;
  return Error{Code::kInvalidParameter,
               "A migration cannot be limited to " + show_rate(bytes_per_second) + ": below " +
                   show_rate(kLeastBandwidth) + ", its connection would time out.",
               "Give at least 64KiB/s, or leave it out for an unlimited migration."};
}

}  // namespace failsim
