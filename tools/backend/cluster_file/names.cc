#include "tools/backend/cluster_file/names.h"

#include <algorithm>
#include <tuple>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/networks.h"

namespace failsim::whatif {
namespace {

enum class Naming : std::uint8_t {
  kNothing,
  kNodes,
  kNodeNumber,
  kSite,
  kSiteOrRack,
  kNetworks,
  kUplinks
};

Naming naming_of(const PropertySpec& spec) {
  if (spec.unit == "node") return Naming::kNodeNumber;
  if (spec.name == "PreferredSite") return Naming::kSite;
  if (spec.kind == ObjectKind::kFaultDomain && spec.name == "Parent") return Naming::kSiteOrRack;
  if (spec.name == kMigrationOrder || spec.name == kMigrationExcluded) return Naming::kNetworks;
  if (names_uplinks(spec.name)) return Naming::kUplinks;
  const bool has_nodes = spec.name.ends_with("Owners") || spec.name == "SharedVolumeOwner" ||
                         spec.name == "FailingNodes" || spec.name == "UnreachableFrom";
  return has_nodes ? Naming::kNodes : Naming::kNothing;
}

Error none_called(Code code, const std::string& what, const std::string& typed,
                  const std::vector<std::string_view>& known) {
  return {code, "There is no " + what + " \"" + shortened(typed) + "\".",
          did_you_mean(typed, known, "There are " + list_of(known) + ".")};
}

Result<std::string> numbered(Naming naming, const std::string& text, const Names& names) {
  const bool is_none = text.empty() || (naming == Naming::kNodeNumber && text == "0");
  if (naming == Naming::kNothing || is_none) return text;
  if (naming == Naming::kSite || naming == Naming::kSiteOrRack) {
    const Result<SiteId> site = names.site_called(text);
    if (!site && naming == Naming::kSiteOrRack) return text;
    if (!site) return site.error();
    return site_name(site.value());
  }
  if (naming == Naming::kNetworks || naming == Naming::kUplinks) {
    const Result<NetworkId> network = names.network_called(text);
    if (!network && naming == Naming::kUplinks) return text;
    if (!network) return network.error();
    return network_name(network.value());
  }
  const Result<NodeId> node = names.node_called(text);
  if (!node) return node.error();
  return naming == Naming::kNodes ? node_name(node.value()) : std::to_string(node.value());
}

}  // namespace

Result<NodeId> Names::node_called(const std::string& typed) const {
  for (const auto& [id, name] : nodes) {
    if (name == typed) return id;
  }
  std::vector<std::string_view> known;
  std::vector<NodeId> same_hosts;
  for (const auto& [id, name] : nodes) {
    if (folded(name) == folded(typed)) return id;
    if (is_same_host(name, typed)) same_hosts.push_back(id);
    known.push_back(name);
  }
  if (same_hosts.size() == 1) return same_hosts.front();
  return none_called(Code::kNodeNotFound, "node", typed, known);
}

Result<SiteId> Names::site_called(const std::string& typed) const {
  for (SiteId site = 1; site <= sites.size(); ++site) {
    if (folded(sites[site - 1]) == folded(typed)) return site;
  }
  return none_called(Code::kNotFound, "site", typed, {sites.begin(), sites.end()});
}

Result<NetworkId> Names::network_called(const std::string& typed) const {
  for (NetworkId network = 1; network <= networks.size(); ++network) {
    if (folded(networks[network - 1]) == folded(typed)) return network;
  }
  return none_called(Code::kNotFound, "network", typed, {networks.begin(), networks.end()});
}

Names names_of(const ClusterState& state, const Names& known) {
  Names names = {{}, known.sites, known.networks};
  for (const auto& [id, node] : state.nodes()) {
    names.nodes[id] = known.nodes.contains(id) ? known.nodes.at(id) : node->name();
  }
  for (auto site = static_cast<SiteId>(names.sites.size()); site < state.layout().sites; ++site) {
    names.sites.push_back(state.names().site(site + 1));
  }
  names.networks.resize(state.layout().networks);
  for (NetworkId id = 1; id <= names.networks.size(); ++id) {
    // A network may have been renamed since the import.
    const std::string own = state.names().network(id);
    if (id > known.networks.size() || own != network_name(id)) names.networks[id - 1] = own;
  }
  return names;
}

Result<Value> value_of(const PropertySpec& spec, const std::vector<std::string>& texts,
                       const Names& names) {
  const bool is_list = spec.format == Format::kMultiSz;
  if (!is_list && texts.size() != 1) {
    return Error{Code::kInvalidData, std::string(spec.name) + " cannot be a list.",
                 "Give one value."};
  }
  std::string joined;
  for (const std::string& text : texts) {
    // In a list ';' stands between entries, as it does for `property set`.
    for (std::size_t begin = 0; begin <= text.size();) {
      const std::size_t end = is_list ? std::min(text.find(';', begin), text.size()) : text.size();
      const auto entry = numbered(naming_of(spec), text.substr(begin, end - begin), names);
      if (!entry) return entry.error();
      joined += (joined.empty() ? "" : ";") + entry.value();
      begin = end + 1;
    }
  }
  // PowerShell shows 4294967295 as -1 in some releases.
  if (joined == "-1" && spec.format == Format::kDword) joined = std::to_string(UINT32_MAX);
  Result<Value> value = parse(spec, joined);
  if (!value) return value;
  if (auto refused = check_client_write(spec, value.value())) return *refused;
  return value;
}

std::vector<std::string> texts_of(const PropertySpec& spec, const Value& value,
                                  const ClusterNames& own, const Names& names) {
  const bool is_list = spec.format == Format::kMultiSz;
  std::vector<std::string> texts = is_list ? value.texts() : std::vector{to_text(value)};
  const Naming naming = naming_of(spec);
  if (naming == Naming::kNothing) return texts;
  for (std::string& text : texts) {
    if (naming == Naming::kSite || naming == Naming::kSiteOrRack) {
      const SiteId site = own.find_site(text);
      const bool exists = site != kNoSite && site <= names.sites.size();
      if (exists || naming == Naming::kSite) text = exists ? names.sites[site - 1] : "";
      continue;
    }
    if (naming == Naming::kNetworks || naming == Naming::kUplinks) {
      const NetworkId network = own.find_network(text);
      const bool exists = network != 0 && network <= names.networks.size();
      if (exists || naming == Naming::kNetworks) text = exists ? names.networks[network - 1] : "";
      continue;
    }
    const bool by_number = naming == Naming::kNodeNumber;
    const auto node = names.nodes.find(own.find_node(by_number ? "node-" + text : text));
    const char* const none = by_number ? "0" : "";
    text = node == names.nodes.end() ? none : node->second;
  }
  if (is_list) std::erase(texts, "");
  return texts;
}

std::string with_names_of(const ClusterNames& own, const PropertySpec& spec, const Value& value) {
  const bool is_name = spec.format == Format::kSz && naming_of(spec) != Naming::kNothing;
  return is_name ? own.canonical(value.text()) : to_text(value);
}

bool is_same_host(const std::string& one, const std::string& other) {
  const std::string first = folded(one);
  const std::string second = folded(other);
  return first == second || first == second.substr(0, second.find('.')) ||
         second == first.substr(0, first.find('.'));
}

bool is_before(const std::string& one, const std::string& other) {
  const auto rank = [](std::string_view name) {
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    return std::tuple(name.substr(0, digits), name.size(), name);
  };
  return rank(one) < rank(other);
}

std::string with_own_names(std::string_view sentence, const Names& names) {
  std::string text;
  for (std::size_t begin = 0; begin < sentence.size();) {
    const std::size_t end = std::min(sentence.find_first_of(" ,.:;", begin), sentence.size());
    const std::string_view word = sentence.substr(begin, end - begin);
    const auto node = names.nodes.find(request::node_named(word));
    std::string_view own = node == names.nodes.end() ? word : node->second;
    for (NetworkId id = 1; word.starts_with("network-") && id <= names.networks.size(); ++id) {
      if (word == network_name(id)) own = names.networks[id - 1];
    }
    text += own;
    text += sentence.substr(end, 1);
    begin = end + 1;
  }
  return text;
}

}  // namespace failsim::whatif
