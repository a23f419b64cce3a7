// The names that a cluster file gives to nodes, sites and networks.
//
// A file may use names that a cluster cannot have (cluster/state/node_names.h). The analysis
// therefore works with default names, and translates them wherever it reads or prints one.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/property/property_table.h"
#include "cluster/state/cluster_state.h"

namespace failsim::whatif {

struct Names {
  std::map<NodeId, std::string> nodes;
  std::vector<std::string> sites;  // site-1 first
  std::vector<std::string> networks;

  // Whatever the case of its letters; the error names the nearest one.
  Result<NodeId> node_called(const std::string& typed) const;
  Result<SiteId> site_called(const std::string& typed) const;
  Result<NetworkId> network_called(const std::string& typed) const;
};

// Of everything that the cluster has now: as `known` has it, else by its number.
Names names_of(const ClusterState& state, const Names& known = {});

// The value of a property, which may name nodes or a site, from what people wrote; and back,
// without nodes that are gone. Only a list has more or less than one text.
Result<Value> value_of(const PropertySpec& spec, const std::vector<std::string>& texts,
                       const Names& names);
std::vector<std::string> texts_of(const PropertySpec& spec, const Value& value,
                                  const ClusterNames& own, const Names& names);

// Returns true for the properties that put an IP Address or a switch on a network. They accept
// other texts too, such as the description of an adapter.
inline bool names_uplinks(std::string_view property) {
  return property == "Network" || property == "NetAdapters";
}

// Returns the text of a value from value_of(), in which a node or a site has its name in `own`.
std::string with_names_of(const ClusterNames& own, const PropertySpec& spec, const Value& value);

// Ignores letter case, and a domain that only one of the two names has.
bool is_same_host(const std::string& one, const std::string& other);

// In the order in which people list them: HV2 before HV10.
bool is_before(const std::string& one, const std::string& other);

// A sentence of the cluster with these names for those of its nodes and networks.
std::string with_own_names(std::string_view sentence, const Names& names);

}  // namespace failsim::whatif
