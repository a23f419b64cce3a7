// Fault domains: the sites, the racks and chassis that clients create, and the nodes.
#include <algorithm>

#include "cluster/state/configuration.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

bool is_created(const Object& domain) {
  return domain.node == nullptr && domain.state().has(ObjectKind::kFaultDomain, domain.key);
}

// A site is no configuration object, so its texts are in a property of the cluster.
std::string site_text(const Object& site, std::string_view name) {
  const std::string prefix =
      std::to_string(site.state().names().find_site(site.key)) + "." + std::string(name) + "=";
  const failsim::Value entries = site.state().property(ObjectKind::kCluster, "", "SiteTexts");
  for (const std::string& entry : entries.texts()) {
    if (!entry.starts_with(prefix)) continue;
    std::string text = entry.substr(prefix.size());
    for (auto at = text.find('%'); at != std::string::npos; at = text.find('%', at + 1)) {
      const std::string escape = text.substr(at, 3);
      if (escape == "%3B" || escape == "%25") text.replace(at, 3, escape == "%3B" ? ";" : "%");
    }
    return text;
  }
  return "";
}

template <const std::string_view& kName>
Value domain_text(const Object& domain) {
  if (domain.node == nullptr && !is_created(domain)) return site_text(domain, kName);
  const ObjectKind kind = domain.node != nullptr ? ObjectKind::kNode : ObjectKind::kFaultDomain;
  return domain.state().property(kind, domain.key, kName).text();
}
constexpr std::string_view kDescriptionName = "Description";
constexpr std::string_view kLocationName = "Location";

Value domain_type(const Object& domain) {
  if (!is_created(domain)) return domain.node == nullptr ? "Site" : "Node";
  const bool is_rack =
      domain.state().property(ObjectKind::kFaultDomain, domain.key, "DomainType").number() == 2;
  return is_rack ? "Rack" : "Chassis";
}

Value parent_domain(const Object& domain) {
  const ClusterState& state = domain.state();
  if (domain.node == nullptr)
    return state.property(ObjectKind::kFaultDomain, domain.key, "Parent").text();
  const std::string chosen = state.property(ObjectKind::kNode, domain.key, "FaultDomain").text();
  return chosen.empty() ? node_site(domain) : chosen;
}

Value child_domains(const Object& domain) {
  std::vector<std::string> names;
  for (const Object& other : kFaultDomain.list(*domain.snapshot)) {
    if (parent_domain(other).text == domain.key) names.push_back(other.key);
  }
  return names;
}

// A node counts for its site even if its rack has no parent.
bool contains_node(const Object& domain, const Object& node) {
  if (domain.key == node.key || domain.key == node_site(node).text) return true;
  for (std::string name = parent_domain(node).text; !name.empty();
       name = domain.state().property(ObjectKind::kFaultDomain, name, "Parent").text()) {
    if (name == domain.key) return true;
  }
  return false;
}

Value nodes_up(const Object& domain) {
  return std::ranges::count_if(kNode.list(*domain.snapshot), [&domain](const Object& node) {
    return node.node->state() == pb::NODE_UP && contains_node(domain, node);
  });
}

constexpr Property kFaultDomainProperties[] = {
    {{.json = "name", .wmi = "Name", .cmdlet = "Name"},
     kText,
     "The name of the fault domain.",
     key_of},
    {{.json = "type", .cmdlet = "Type"}, kText, "Site, Rack, Chassis or Node.", domain_type},
    {{.json = "parent", .cmdlet = "ParentName"},
     kText,
     "The fault domain that contains this one. It is empty for a site.",
     parent_domain},
    {{.json = "children", .cmdlet = "ChildrenNames"},
     many(kText),
     "The fault domains that this one contains.",
     child_domains},
    kDerivedId,
    {{.json = "nodes_up", .metric = "nodes_up"},
     kUint32,
     "Nodes of the fault domain that are Up or Paused.",
     nodes_up},
    {{.json = "description", .cmdlet = "Description"},
     kText,
     "A free-form description.",
     domain_text<kDescriptionName>},
    {{.json = "location", .cmdlet = "Location"},
     kText,
     "A free-form location.",
     domain_text<kLocationName>},
    kIsCreated<ObjectKind::kFaultDomain>,
};
constexpr std::string_view kFaultDomainColumns[] = {"name", "type", "parent", "nodes_up"};

Objects list_fault_domains(const Snapshot& snapshot) {
  Objects domains;
  for (SiteId site = 1; site <= snapshot.state.layout().sites; ++site) {
    const Object whole = {&kFaultDomain, &snapshot, snapshot.state.names().site(site)};
    domains.push_back(whole);
    for (const Object& node : kNode.list(snapshot)) {
      if (node_site(node).text == whole.key) domains.emplace_back(node).type = &kFaultDomain;
    }
  }
  for (std::string& name : configuration_names(snapshot.state, ObjectKind::kFaultDomain)) {
    domains.push_back({&kFaultDomain, &snapshot, std::move(name)});
  }
  return domains;
}

}  // namespace

Value fault_domains_of(const Object& node) {
  std::vector<std::string> path = {"Site:" + node_site(node).text,
                                   "Rack:", "Chassis:", "Node:" + node.key};
  for (Object domain = {&kFaultDomain, node.snapshot, parent_domain(node).text}; is_created(domain);
       domain.key = parent_domain(domain).text) {
    path[domain_type(domain).text == "Rack" ? 1 : 2] += domain.key;
  }
  return path;
}

const Class kFaultDomain = {
    .name = "fault_domain",
    .schema = "FaultDomain",
    .cmdlet = "ClusterFaultDomain",
    .help = "A site, a rack, a chassis or a node. Only sites affect placement.",
    .list = list_fault_domains,
    .properties = kFaultDomainProperties,
    .columns = kFaultDomainColumns,
    .wmi = {kMsCluster, "MSCluster_FaultDomain", kNameKey},
    .metrics = {"failsim_fault_domain_", kNameLabel},
    .comparison = {.derived = "children nodes_up",
                   .is_derived = [](const Object& domain) { return domain.node != nullptr; }},
};

}  // namespace failsim::model
