#include "node/faults/reach.h"

#include <algorithm>
#include <optional>

#include "cluster/fault/named_hit.h"

namespace failsim::node {
namespace {

using fault::Effect;
using fault::Members;
using fault::Place;

bool names_itself(const Members& members) {
  return members.role == Members::Role::kNames || members.role == Members::Role::kAll ||
         members.role == Members::Role::kVolume;
}

Error refused(const std::string& message, const std::string& next) {
  return {Code::kInvalidParameter, message, next};
}

Error not_here(const fault::Order& order, NodeId self, const std::string& next) {
  return refused("The fault " + fault::to_text(order) + " does not target " + node_name(self) + ".",
                 next);
}

// The links to the volume carry requests and answers in order, and nothing else.
std::optional<Error> refuse_volume_link(const fault::Order& order) {
  switch (order.kind->effect) {
    case Effect::kCut:
    case Effect::kHold:
    case Effect::kDelay:
    case Effect::kLoss:
    case Effect::kRate:
      if (!order.only_traffic()) return std::nullopt;
      return refused("The link to the shared volume has no traffic classes.",
                     "Omit the parameter class.");
    default:
      return Error{Code::kInvalidState,
                   "The fault " + std::string(order.kind->name) +
                       " is not supported on the link between a node process and the shared "
                       "volume.",
                   "Use link-cut, link-hold, link-delay, link-loss or link-rate there."};
  }
}

}  // namespace

Result<Reach> reach_of(const fault::Order& order, NodeId self, const std::vector<NodeId>& nodes) {
  const std::string kind(order.kind->name);
  if (!order.kind->in_processes.by_node) {
    return Error{Code::kInvalidState,
                 "The fault " + kind + " cannot be injected through a node's HTTP API.",
                 "Inject it with: failsim fault inject " + kind};
  }
  if (!names_itself(order.on.from) || (order.on.is_link && !names_itself(order.on.to))) {
    return refused("\"" + fault::to_text(order.on) + "\" is not resolved yet.",
                   "Name the nodes here; 'failsim fault inject' resolves selectors such as leader "
                   "and minority.");
  }
  if (order.kind->place == Place::kGuest) return Reach{{}, order.on.from.names};
  auto links = fault::named_links(order, nodes, self);
  if (!links) return links.error();
  Reach reach{links.take(), {}};
  if (order.kind->place == Place::kLink) {
    if (reach.links.empty()) return not_here(order, self, "Inject it at the sending node.");
    if (!std::any_of(reach.links.begin(), reach.links.end(), fault::is_of_volume)) return reach;
    if (const auto error = refuse_volume_link(order)) return *error;
  } else if (order.kind->place == Place::kNode && order.only_network() == 0) {
    const std::vector<NodeId> hit = fault::named_nodes(order, nodes).value();
    const bool is_hit = std::find(hit.begin(), hit.end(), self) != hit.end();
    if (!is_hit) return not_here(order, self, "Inject it at the target node.");
  }
  if (order.kind->effect == Effect::kGrey) {
    std::vector<NodeId> ends = nodes;
    ends.push_back(fault::kVolumeEnd);
    reach.links = fault::links_between({self}, ends);
  }
  return reach;
}

}  // namespace failsim::node
