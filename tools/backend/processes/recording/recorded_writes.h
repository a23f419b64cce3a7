// Extracts client writes and reads from the recordings of a cluster and passes them to the checker
// for invariant S7 (acknowledged writes are durable).
//
// The recordings contain each request, each reply, and the node's state at each read, so clients do
// not have to keep a history.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "cluster/effects.h"
#include "cluster/migration/handover.h"
#include "cluster/property/property_table.h"
#include "cluster/state/cluster_state.h"
#include "tools/check/checker.h"

namespace failsim::cli {

class RecordedWrites {
 public:
  // Learns the names of the nodes, under which the cluster stores what a request writes.
  void learn_names(const ClusterState& state);
  // A request that is retried, even on another node, counts as one write.
  void asked(const pb::Request& request, history::Checker& checker);
  void answered(const pb::Request& request, const pb::Reply& reply, history::Checker& checker);
  void read_begins(const handover::Process& process, std::uint64_t token);
  void read_ends(const handover::Process& process, const ReadAllowed& answer,
                 const ClusterState& state, history::Checker& checker);

 private:
  // Whether a VM exists, or the value of a property.
  struct Place {
    ObjectKind kind = ObjectKind::kVm;
    std::string object;
    std::string property;  // empty: whether the VM exists
    auto operator<=>(const Place&) const = default;
  };
  struct Write {
    Place place;
    std::string value;
  };
  struct Standing {
    std::uint64_t last_call = 0;
    bool is_acknowledged = false;  // before that nobody knows what it held when recording began
  };

  std::optional<Write> write_of(const pb::Request& request) const;
  static std::string name_of(const Place& place);
  static std::string value_in(const ClusterState& state, const Place& place);
  bool is_deleted(const Place& place) const;

  ClusterNames names_;
  std::size_t named_nodes_ = 0;
  std::uint64_t calls_ = 0;
  std::map<Place, Standing> places_;
  std::set<std::string> vms_deleted_;  // their properties are gone with them
  bool was_volume_removed_ = false;
  bool was_anything_renamed_ = false;
  bool was_hardware_changed_ = false;  // Such requests also change properties.
  bool was_node_evicted_ = false;
  std::set<std::pair<std::string, std::uint64_t>> begun_;
  std::map<std::pair<handover::Process, std::uint64_t>, std::uint64_t> reads_;  // when they began
  Place next_;                                                                  // to be looked at
};

}  // namespace failsim::cli
