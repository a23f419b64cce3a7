#include "cluster/state/node_names.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/object_name.h"

namespace failsim {
namespace {

// Faults, conditions and cmdlets use these words where they also accept a node or a site.
constexpr std::string_view kReservedWords[] = {
    "all",      "cluster",    "gateway",        "launcher", "leader", "localhost",
    "majority", "minority",   "minority-third", "none",     "one",    "owner",
    "source",   "survivable", "target",         "volume"};

Error refused(std::string_view kind, std::string_view name, const std::string& why,
              std::string next = "Choose another name.") {
  return {Code::kInvalidParameter,
          "A " + std::string(kind) + " cannot be called '" + shortened(name) + "': " + why + ".",
          std::move(next)};
}

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_letter_or_digit(char c) {
  return is_digit(c) || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z');
}

bool is_host_name(std::string_view name) {
  const auto is_allowed = [](char c) {
    return is_letter_or_digit(c) || c == '-' || c == '_' || c == '.';
  };
  return !name.empty() && name.size() <= kLongestNodeName && is_letter_or_digit(name.front()) &&
         is_letter_or_digit(name.back()) && std::ranges::all_of(name, is_allowed);
}

// The checks that nodes, sites and networks share.
std::optional<Error> ambiguity(std::string_view kind, std::string_view name) {
  const std::string lower = folded(name);
  if (std::ranges::all_of(name, is_digit)) {
    return refused(kind, name, "a name must not consist only of digits");
  }
  if (std::ranges::count(kReservedWords, lower) != 0 ||
      is_witness(ClusterNames().find_node(name))) {
    return refused(kind, name, "that word is reserved");
  }
  for (const std::string_view prefix : {"node-", "site-", "network-"}) {
    const std::string rest = lower.starts_with(prefix) ? lower.substr(prefix.size()) : "";
    if (!rest.empty() && rest.front() != '0' && std::ranges::all_of(rest, is_digit)) {
      return refused(kind, name, "names of that form stand for a number");
    }
  }
  return std::nullopt;
}

std::optional<Error> label_refused(std::string_view kind, std::string_view name) {
  if (group_name_refused(name) || name.find_first_of(";()'") != std::string_view::npos) {
    return refused(
        kind, name, "it is not a valid name",
        "Use 1 to 100 letters, digits, spaces, hyphens and dots, and begin with a letter "
        "or a digit.");
  }
  return ambiguity(kind, name);
}

Error given_twice(const std::string& kind, const std::string& name) {
  return {Code::kInvalidParameter,
          "The " + kind + " name '" + name + "' is given twice; names ignore case.",
          "Give each " + kind + " another name."};
}

// `check` returns why the object with a number cannot have a name.
template <typename Check>
std::optional<Error> name_all(ClusterNames& names, const std::vector<std::string>& list,
                              const std::string& kind, std::uint32_t most,
                              void (ClusterNames::*set)(std::uint32_t, std::string_view),
                              const Check& check) {
  if (list.empty() || list.size() > most) {
    return Error{Code::kInvalidParameter,
                 "The list has " + std::to_string(list.size()) + " " + kind + " names.",
                 "Give 1 to " + std::to_string(most) + "."};
  }
  ClusterNames named = names;
  for (std::uint32_t id = 1; id <= list.size(); ++id) {
    const std::string& name = list[id - 1];
    if (auto error = check(name, id)) return error;
    const auto is_same = [&name](const std::string& other) {
      return folded(other) == folded(name);
    };
    if (std::ranges::count_if(list, is_same) > 1) return given_twice(kind, name);
    (named.*set)(id, name);
  }
  names = std::move(named);
  return std::nullopt;
}

}  // namespace

std::optional<Error> node_name_refused(std::string_view name, NodeId id,
                                       const ClusterNames& names) {
  if (name == node_name(id)) return std::nullopt;
  if (!is_host_name(name)) {
    return refused("node", name, "it is not a host name",
                   "Use 1 to " + std::to_string(kLongestNodeName) +
                       " ASCII letters, digits, hyphens, underscores and dots, and begin and end "
                       "with a letter or a digit.");
  }
  if (auto error = ambiguity("node", name)) return error;
  if (names.find_site(name) != kNoSite) return refused("node", name, "a site has that name");
  return std::nullopt;
}

std::optional<Error> name_sites(ClusterNames& names, const std::vector<std::string>& list) {
  return name_all(names, list, "site", kLastSite, &ClusterNames::name_site,
                  [](const std::string& name, SiteId id) {
                    return name == site_name(id) ? std::nullopt : label_refused("site", name);
                  });
}

std::optional<Error> name_networks(ClusterNames& names, const std::vector<std::string>& list) {
  return name_all(names, list, "network", kLastNetwork, &ClusterNames::name_network,
                  [](const std::string& name, NetworkId id) {
                    // This is the usual name of a heartbeat network, and no command takes either a
                    // network or the cluster.
                    const bool is_free = name == network_name(id) || folded(name) == "cluster";
                    return is_free ? std::nullopt : label_refused("network", name);
                  });
}

std::optional<Error> name_nodes(ClusterNames& names, const std::vector<std::string>& list) {
  return name_all(
      names, list, "node", kLastNode, &ClusterNames::name_node,
      [&names](const std::string& name, NodeId id) { return node_name_refused(name, id, names); });
}

void add_names(pb::Bootstrap& bootstrap, const ClusterNames& names) {
  for (pb::Bootstrap::Node& node : *bootstrap.mutable_nodes()) {
    if (names.node(node.id()) != node_name(node.id())) node.set_name(names.node(node.id()));
  }
  for (const std::string& name : names.own_sites()) bootstrap.add_site_names(name);
  for (const std::string& name : names.own_networks()) bootstrap.add_network_names(name);
}

}  // namespace failsim
