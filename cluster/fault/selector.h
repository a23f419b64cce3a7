// Which nodes or links a fault hits: by name, by role, or by share.
//
//   node-2, HV02      that node
//   site-2, West      every node of that site
//   share-witness     the witness, or disk-witness; no role or share includes it
//   leader            the node that leads the log
//   owner(web)        the node that owns the VM; source(web), target(web): of its migration
//   one               a node drawn by chance; minority, majority, minority-third (fewer than a
//                     third), all
//   A->B              the directed links from every node of A to every other node of B; shares do
//                     not overlap: minority<->majority is a split
//   A<->B             both directions
//   volume            the shared volume; at an end of a link too: "node-1->volume"
//   web               for faults of guests: that VM
// Names of one selector may be joined: "node-1,node-2".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "cluster/base/layout.h"
#include "cluster/base/names.h"
#include "cluster/base/random.h"

namespace failsim::fault {

// The place of the shared volume as an end of a link.
inline constexpr NodeId kVolumeEnd = kVolumeNumber;

using Link = std::pair<NodeId, NodeId>;  // from, to
inline bool is_of_volume(const Link& link) {
  return link.first == kVolumeEnd || link.second == kVolumeEnd;
}

// What passes a link, as faults tell it apart. A fault can be limited to one of the three in the
// middle. kOther is for the shared volume, and kGuest for the packets of programs in VMs.
enum class Traffic { kOther, kHeartbeat, kControl, kData, kGuest };

// The networks of a link that are cut. Network 0 stands for all of them. A heartbeat keeps to one
// network. Other traffic takes the first network that it may use and that is not cut.
class Cuts {
 public:
  Cuts(const Layout& layout, Traffic traffic)
      : order_(traffic == Traffic::kData ? layout.migration_networks : layout.cluster_networks),
        open_(layout.all_networks()) {}
  void add(NetworkId network) { open_ &= is_one(network) ? ~bit_of(network) : 0; }
  // Returns the network that carries the traffic, or 0 if none does. `bound` is the network of a
  // heartbeat, and 0 for other traffic.
  NetworkId route(NetworkId bound = 0) const {
    if (is_one(bound)) return is_open(bound) ? bound : 0;
    for (const NetworkId network : order_) {
      if (is_one(network) && is_open(network)) return network;
    }
    return 0;
  }
  bool stop(NetworkId bound) const { return route(bound) == 0; }

 private:
  static bool is_one(NetworkId network) { return network != 0 && network <= kLastNetwork; }
  bool is_open(NetworkId network) const { return (open_ & bit_of(network)) != 0; }

  NetworkOrder order_;
  NetworkSet open_;
};

// What a selector is resolved against: the world as it is at that moment.
class Surroundings {
 public:
  virtual ~Surroundings() = default;
  virtual std::vector<NodeId> nodes() const = 0;
  virtual std::vector<NodeId> witnesses() const { return {}; }
  virtual Layout layout() const { return {}; }
  virtual ClusterNames names() const { return {}; }
  virtual NodeId leader() const = 0;  // kNoNode if there is none now
  virtual bool has_vm(const std::string& vm) const = 0;
  virtual NodeId owner(const std::string& vm) const = 0;
  // Of the migration in flight; kNoNode if there is none.
  virtual NodeId migration_source(const std::string& vm) const = 0;
  virtual NodeId migration_target(const std::string& vm) const = 0;
};

// One side of a selector.
struct Members {
  enum class Role {
    kNames,
    kLeader,
    kOwner,
    kSource,
    kTarget,
    kOne,
    kMinority,
    kMajority,
    kMinorityThird,
    kAll,
    kVolume
  };
  Role role = Role::kNames;
  std::vector<std::string> names;  // nodes; for kOwner, kSource, kTarget the VM; or a VM
  bool operator==(const Members&) const = default;
};

struct Selector {
  Members from;  // the only side unless is_link
  bool is_link = false;
  bool both_ways = false;
  Members to;
  bool operator==(const Selector&) const = default;
};

// kInvalidParameter with a sentence that names the nearest valid word.
Result<Selector> parse_selector(std::string_view text);
std::string to_text(const Selector& selector);
bool is_witness_name(std::string_view name);

// Errors: kNodeNotFound, kResourceNotFound (no such VM), kNotReady (no leader, no migration now):
// a selector that hits nothing is refused, never ignored. Draws only for one/minority/majority/...
Result<std::vector<NodeId>> resolve_nodes(const Selector& selector, const Surroundings& around,
                                          Random& random);
// The two sides of a selector of links; one end may stand on both.
struct LinkEnds {
  std::vector<NodeId> from;
  std::vector<NodeId> to;
};
Result<LinkEnds> resolve_ends(const Selector& selector, const Surroundings& around, Random& random);
Result<std::vector<Link>> resolve_links(const Selector& selector, const Surroundings& around,
                                        Random& random);
Result<std::vector<std::string>> resolve_vms(const Selector& selector, const Surroundings& around);

}  // namespace failsim::fault
