#include "cluster/fault/named_hit.h"

#include <algorithm>
#include <iterator>

#include "cluster/base/random.h"

namespace failsim::fault {
namespace {

// Nobody leads or owns anything: that is not asked any more.
class NodesByName final : public Surroundings {
 public:
  explicit NodesByName(const std::vector<NodeId>& nodes) : nodes_(nodes) {}
  std::vector<NodeId> nodes() const override { return nodes_; }
  NodeId leader() const override { return kNoNode; }
  bool has_vm(const std::string&) const override { return false; }
  NodeId owner(const std::string&) const override { return kNoNode; }
  NodeId migration_source(const std::string&) const override { return kNoNode; }
  NodeId migration_target(const std::string&) const override { return kNoNode; }

 private:
  const std::vector<NodeId>& nodes_;
};

}  // namespace

std::vector<Link> links_between(const std::vector<NodeId>& nodes,
                                const std::vector<NodeId>& others) {
  std::vector<Link> links;
  for (const NodeId other : others) {
    for (const NodeId node : nodes) {
      if (node != other) links.insert(links.end(), {{node, other}, {other, node}});
    }
  }
  return links;
}

std::vector<NodeId> others_than(const std::vector<NodeId>& nodes, const std::vector<NodeId>& all) {
  std::vector<NodeId> others;
  std::copy_if(all.begin(), all.end(), std::back_inserter(others), [&nodes](NodeId node) {
    return std::find(nodes.begin(), nodes.end(), node) == nodes.end();
  });
  return others;
}

Result<std::vector<NodeId>> named_nodes(const Order& order, const std::vector<NodeId>& all) {
  Random unused(0);
  return resolve_nodes(order.on, NodesByName(all), unused);
}

Result<std::vector<Link>> named_links(const Order& order, const std::vector<NodeId>& all,
                                      NodeId performer) {
  std::vector<Link> links;
  if (order.on.is_link) {
    Random unused(0);
    Result<std::vector<Link>> named = resolve_links(order.on, NodesByName(all), unused);
    if (!named) return named;
    links = named.take();
  } else if (order.kind->place == Place::kVolume) {
    for (const NodeId node : all) links.emplace_back(node, kVolumeEnd);
  } else {
    const Result<std::vector<NodeId>> nodes = named_nodes(order, all);
    if (!nodes) return nodes.error();
    links = links_between(nodes.value(), others_than(nodes.value(), all));
  }
  if (performer == kNoNode) return links;
  std::erase_if(links, [&order, performer](const Link& link) {
    const bool hears_it = !order.on.is_link || link.first == kVolumeEnd;
    return link.first != performer && !(hears_it && link.second == performer);
  });
  return links;
}

}  // namespace failsim::fault
