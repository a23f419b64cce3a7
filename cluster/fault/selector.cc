#include "cluster/fault/selector.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "cluster/base/units.h"
#include "cluster/fault/kind.h"
#include "cluster/request/words.h"
#include "cluster/state/object_name.h"

namespace failsim::fault {
namespace {

using Role = Members::Role;

struct RoleName {
  std::string_view word;
  Role role;
  bool takes_vm = false;
};

constexpr std::array kRoles = {
    RoleName{"leader", Role::kLeader},
    RoleName{"owner", Role::kOwner, true},
    RoleName{"source", Role::kSource, true},
    RoleName{"target", Role::kTarget, true},
    RoleName{"one", Role::kOne},
    RoleName{"minority", Role::kMinority},
    RoleName{"majority", Role::kMajority},
    RoleName{"minority-third", Role::kMinorityThird},
    RoleName{"all", Role::kAll},
    RoleName{"volume", Role::kVolume},
};

const RoleName* find_role(std::string_view word) {
  const auto found = std::find_if(kRoles.begin(), kRoles.end(),
                                  [word](const RoleName& role) { return role.word == word; });
  return found == kRoles.end() ? nullptr : &*found;
}

std::string_view word_of(Role role) {
  for (const RoleName& known : kRoles) {
    if (known.role == role) return known.word;
  }
  return {};
}

Error bad_selector(std::string_view text, const std::string& why, std::string_view near = {}) {
  return {Code::kInvalidParameter, "\"" + shortened(text) + "\" " + why + ".",
          near.empty()
              ? "Name nodes, a role such as leader or owner(web), or a subset such as minority."
              : "Did you mean \"" + std::string(near) + "\"?"};
}

Result<std::string> parse_name(std::string_view text) {
  if (text.empty()) return bad_selector(text, "is empty");
  std::string name(text);
  if (vm_name_refused(name)) return bad_selector(text, "is neither a node nor a VM nor a role");
  return name;
}

Result<Members> parse_role_of_vm(std::string_view text) {
  const std::size_t open = text.find('(');
  const std::string_view word = text.substr(0, open);
  const RoleName* role = find_role(word);
  if (role == nullptr || !role->takes_vm) {
    constexpr std::array<std::string_view, 3> kOfVm = {"owner", "source", "target"};
    const std::string near = nearest(word, kOfVm);
    return bad_selector(text, "is not a role of a VM",
                        near.empty() ? "owner(web)" : near + "(web)");
  }
  if (text.back() != ')') return bad_selector(text, "lacks its closing parenthesis");
  const Result<std::string> vm = parse_name(text.substr(open + 1, text.size() - open - 2));
  if (!vm) return vm.error();
  return Members{role->role, {vm.value()}};
}

Result<Members> parse_names(std::string_view text) {
  Members members;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(',', begin), text.size());
    const std::string_view part = text.substr(begin, end - begin);
    if (find_role(part) != nullptr) return bad_selector(text, "mixes a role with names");
    const Result<std::string> name = parse_name(part);
    if (!name) return name.error();
    members.names.push_back(name.value());
    begin = end + 1;
  }
  return members;
}

Result<Members> parse_members(std::string_view text) {
  // "owner(web)", and not "SQL Server (prod)", which is a VM.
  const std::size_t open = text.find('(');
  const bool is_role = open != std::string_view::npos && text.find(' ') >= open;
  if (is_role) return parse_role_of_vm(text);
  const RoleName* role = find_role(text);
  if (role == nullptr) return parse_names(text);
  if (role->takes_vm) {
    return bad_selector(text, "needs a VM in parentheses", std::string(text) + "(web)");
  }
  return Members{role->role, {}};
}

std::string to_text(const Members& members) {
  std::string names;
  for (const std::string& name : members.names) names += (names.empty() ? "" : ",") + name;
  if (members.role == Role::kNames) return names;
  const std::string word(word_of(members.role));
  return names.empty() ? word : word + "(" + names + ")";
}

// ---- Resolving ----------------------------------------------------------------------------------

using Nodes = std::vector<NodeId>;

bool contains(const Nodes& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

Result<Nodes> resolve_names(const std::vector<std::string>& names, const Surroundings& around) {
  Nodes known = around.nodes();
  for (const NodeId witness : around.witnesses()) known.push_back(witness);
  const Layout layout = around.layout();
  const ClusterNames own = around.names();
  Nodes hit;
  for (const std::string& name : names) {
    const NodeId named = own.find_node(name);
    const SiteId site = own.find_site(name);
    const auto is_meant = [&](NodeId node) {
      return node == named || (layout.sites > 1 && site != kNoSite && layout.site_of(node) == site);
    };
    if (std::none_of(known.begin(), known.end(), is_meant)) {
      if (site != kNoSite) {
        return Error{Code::kNodeNotFound, "There is no " + name + " with nodes here.",
                     "'failsim up --sites 2' creates a cluster with sites; 'failsim network list' "
                     "shows them."};
      }
      std::vector<std::string> written;
      for (const NodeId node : known) written.push_back(own.node(node));
      return Error{Code::kNodeNotFound, "There is no node \"" + shortened(name) + "\" here.",
                   did_you_mean(name, {written.begin(), written.end()},
                                "List the nodes and name one of them.")};
    }
    for (const NodeId node : known) {
      if (is_meant(node) && !contains(hit, node)) hit.push_back(node);
    }
  }
  return hit;
}

Result<Nodes> resolve_role_of_vm(const Members& members, const Surroundings& around) {
  const std::string& vm = members.names.front();
  if (!around.has_vm(vm)) {
    return Error{Code::kResourceNotFound,
                 "There is no VM \"" + vm + "\", so " + to_text(members) + " matches no node.",
                 "List the VMs and name one."};
  }
  NodeId node = kNoNode;
  if (members.role == Role::kOwner) node = around.owner(vm);
  if (members.role == Role::kSource) node = around.migration_source(vm);
  if (members.role == Role::kTarget) node = around.migration_target(vm);
  if (node != kNoNode) return Nodes{node};
  const char* lacks = members.role == Role::kOwner ? " has no owner" : " is not being migrated";
  return Error{Code::kNotReady,
               "VM \"" + vm + "\"" + lacks + " now, so " + to_text(members) + " matches no node.",
               "Try again later, or name a node."};
}

// `count` of them, drawn, in the order of their names.
Nodes draw(Nodes from, std::size_t count, Random& random) {
  count = std::min(count, from.size());
  for (std::size_t i = 0; i < count; ++i) {
    std::swap(from[i], from[i + static_cast<std::size_t>(random.below(from.size() - i))]);
  }
  from.resize(count);
  std::sort(from.begin(), from.end());
  return from;
}

std::size_t share(Role role, std::size_t nodes) {
  switch (role) {
    case Role::kOne:
      return 1;
    case Role::kMinority:
      return nodes == 0 ? 0 : (nodes - 1) / 2;
    case Role::kMajority:
      return nodes / 2 + 1;
    case Role::kMinorityThird:
      return nodes == 0 ? 0 : (nodes - 1) / 3;
    default:
      return nodes;
  }
}

// `other` is what the other side of a link has drawn: shares of one selector do not overlap, so
// that minority<->majority is a split.
Result<Nodes> resolve_members(const Members& members, const Surroundings& around, Random& random,
                              const Nodes& other = {}) {
  const Nodes known = around.nodes();
  switch (members.role) {
    case Role::kNames:
      return resolve_names(members.names, around);
    case Role::kVolume:
      return Nodes{kVolumeEnd};
    case Role::kOwner:
    case Role::kSource:
    case Role::kTarget:
      return resolve_role_of_vm(members, around);
    case Role::kLeader:
      if (around.leader() != kNoNode) return Nodes{around.leader()};
      return Error{Code::kNotReady, "There is no leader now, so \"leader\" matches no node.",
                   "Wait for the election, or name a node."};
    case Role::kAll:
      return known;
    default:
      break;
  }
  Nodes candidates;
  for (const NodeId node : known) {
    if (!contains(other, node)) candidates.push_back(node);
  }
  Nodes drawn = draw(candidates, share(members.role, known.size()), random);
  if (!drawn.empty()) return drawn;
  return Error{
      Code::kInvalidParameter,
      "\"" + to_text(members) + "\" of " + std::to_string(known.size()) + " nodes matches no node.",
      "Name a node, or use a larger subset."};
}

bool is_share(Role role) {
  return role == Role::kOne || role == Role::kMinority || role == Role::kMajority ||
         role == Role::kMinorityThird;
}

}  // namespace

Result<Selector> parse_selector(std::string_view text) {
  Selector selector;
  std::size_t arrow = text.find("<->");
  selector.both_ways = arrow != std::string_view::npos;
  if (!selector.both_ways) arrow = text.find("->");
  selector.is_link = arrow != std::string_view::npos;
  Result<Members> from = parse_members(text.substr(0, arrow));
  if (!from) return from.error();
  selector.from = from.take();
  if (!selector.is_link) return selector;
  Result<Members> to = parse_members(text.substr(arrow + (selector.both_ways ? 3 : 2)));
  if (!to) return to.error();
  selector.to = to.take();
  return selector;
}

std::string to_text(const Selector& selector) {
  if (!selector.is_link) return to_text(selector.from);
  return to_text(selector.from) + (selector.both_ways ? "<->" : "->") + to_text(selector.to);
}

bool is_witness_name(std::string_view name) {
  return name == node_name(kShareWitness) || name == node_name(kDiskWitness);
}

Result<std::vector<NodeId>> resolve_nodes(const Selector& selector, const Surroundings& around,
                                          Random& random) {
  return resolve_members(selector.from, around, random);
}

Result<LinkEnds> resolve_ends(const Selector& selector, const Surroundings& around,
                              Random& random) {
  const Result<Nodes> from = resolve_members(selector.from, around, random);
  if (!from) return from.error();
  const Result<Nodes> to = resolve_members(selector.to, around, random,
                                           is_share(selector.from.role) ? from.value() : Nodes());
  if (!to) return to.error();
  return LinkEnds{from.value(), to.value()};
}

Result<std::vector<Link>> resolve_links(const Selector& selector, const Surroundings& around,
                                        Random& random) {
  const Result<LinkEnds> ends = resolve_ends(selector, around, random);
  if (!ends) return ends.error();
  std::vector<Link> links;
  std::set<Link> known;
  const auto add = [&](NodeId left, NodeId right) {
    const Link link(left, right);
    if (left != right && known.insert(link).second) links.push_back(link);
  };
  for (const NodeId left : ends.value().from) {
    for (const NodeId right : ends.value().to) {
      add(left, right);
      if (selector.both_ways) add(right, left);
    }
  }
  if (!links.empty()) return links;
  return Error{Code::kInvalidParameter,
               "\"" + to_text(selector) + "\" is not a link between two different nodes.",
               "Name different nodes."};
}

Result<std::vector<std::string>> resolve_vms(const Selector& selector, const Surroundings& around) {
  for (const std::string& vm : selector.from.names) {
    if (around.has_vm(vm)) continue;
    return Error{Code::kResourceNotFound, "There is no VM \"" + vm + "\".",
                 "List the VMs and name one."};
  }
  return selector.from.names;
}

}  // namespace failsim::fault
