#include "cluster/fault/order.h"

#include <algorithm>
#include <cassert>
#include <functional>
#include <optional>
#include <set>

#include "cluster/base/units.h"
#include "cluster/fault/alias.h"
#include "cluster/fault/answer.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/value.h"
#include "cluster/request/words.h"

namespace failsim::fault {
namespace {

constexpr std::string_view kLeaseName = "for";
constexpr std::string_view kSurvivableName = "survivable";
constexpr Parameter kLease{kLeaseName,
                           Unit::kDuration,
                           kMillisecond,
                           kMaximumLease,
                           kDefaultLease,
                           {},
                           "the duration of the fault"};

Error refused(const std::string& what, const std::string& next) {
  return {Code::kInvalidParameter, what, next};
}

Error unknown_kind(std::string_view name) {
  std::vector<std::string_view> words;
  for (const Kind& kind : kinds()) words.push_back(kind.name);
  for (const KindAlias& alias : kKindAliases) words.push_back(alias.name);
  return refused("There is no fault \"" + shortened(name) + "\".",
                 did_you_mean(name, words, "List the kinds with 'failsim fault kinds'."));
}

// Somebody names several nodes as a shell would.
Error second_place(const Order& order, std::string_view name) {
  const std::string first = to_text(order.on);
  return refused("The fault " + std::string(order.kind->name) + " already has the target " + first +
                     ", and \"" + shortened(name) + "\" is one argument too many.",
                 "Separate several targets with commas: " + first + "," + std::string(name) + ".");
}

Error unknown_parameter(const Kind& kind, std::string_view name) {
  std::vector<std::string_view> words = {kLeaseName, kSurvivableName};
  std::string all;
  for (const Parameter& parameter : kind.parameters) {
    words.push_back(parameter.name);
    all += std::string(parameter.name) + ", ";
  }
  return refused(
      "The fault " + std::string(kind.name) + " has no parameter \"" + shortened(name) + "\".",
      did_you_mean(name, words, "It has " + all + "for and survivable."));
}

// ---- The selector and the place -----------------------------------------------------------------

std::string place_text(const Kind& kind) {
  if (is_answer(kind)) return "an operation of the HTTP API, such as migrate or listVms";
  switch (kind.place) {
    case Place::kNode:
      return "nodes, such as node-2, leader or owner(web)";
    case Place::kLink:
      return "links between nodes, such as node-1->node-2 or leader<->all";
    case Place::kVolume:
      return "the Cluster Shared Volume, which needs no name";
    case Place::kGuest:
      return "guests, given by the names of their VMs";
    case Place::kPoint:
      break;
  }
  return "a named point, such as source.move.after-persist";
}

Error wrong_place(const Kind& kind, std::string_view on) {
  return refused("The fault " + std::string(kind.name) + " applies to " + place_text(kind) +
                     ", not \"" + shortened(on) + "\".",
                 "Give a target of that kind.");
}

// Also replaces each name with its canonical form.
std::optional<Error> check_node_names(Members& members, const ClusterNames& names) {
  if (members.role != Members::Role::kNames) return std::nullopt;
  for (std::string& name : members.names) {
    name = names.canonical(name);
    if (names.find_node(name) != kNoNode || names.find_site(name) != kNoSite) continue;
    std::vector<std::string_view> words = {"leader", "owner(web)", "source(web)", "target(web)",
                                           "one",    "minority",   "majority",    "minority-third",
                                           "all",    "node-1",     "volume"};
    for (const auto* own : {&names.own_nodes(), &names.own_sites()}) {
      words.insert(words.end(), own->begin(), own->end());
    }
    return refused(
        "\"" + shortened(name) + "\" is not a node, a role or a subset of the nodes.",
        did_you_mean(name, words,
                     "Nodes are called " + names.node(1) + ", " + names.node(2) + " and so on."));
  }
  return std::nullopt;
}

std::optional<Error> check_witness(const Kind& kind, const Members& members) {
  const bool names_one = members.role == Members::Role::kNames &&
                         std::any_of(members.names.begin(), members.names.end(), is_witness_name);
  if (!names_one || kind.group == "process" || kind.group == "network") return std::nullopt;
  return refused("The fault " + std::string(kind.name) + " does not apply to a witness.",
                 "Only process and network faults do: see 'failsim fault kinds'.");
}

bool is_volume(const Members& members) {
  return members.role == Members::Role::kVolume;
}

// A VM, or a point, may be called like a role.
void take_as_name(Members& members) {
  if (!members.names.empty()) return;
  members = Members{Members::Role::kNames, {to_text(Selector{members, false, false, {}})}};
}

std::optional<Error> check_point(const Selector& on) {
  const std::span<const std::string> points = point_names();
  if (on.from.names.size() == 1 &&
      std::count(points.begin(), points.end(), on.from.names[0]) != 0) {
    return std::nullopt;
  }
  const std::string text = to_text(on);
  return refused("There is no named point \"" + shortened(text) + "\".",
                 did_you_mean(text, {points.begin(), points.end()},
                              "List the points with 'failsim fault points'."));
}

std::optional<Error> fit_selector(const Kind& kind, std::string_view text, Selector& on,
                                  const ClusterNames& names) {
  const bool is_link = kind.place == Place::kLink;
  if (on.is_link != is_link) return wrong_place(kind, text);
  switch (kind.place) {
    case Place::kLink:
      if (is_volume(on.from) && is_volume(on.to)) return wrong_place(kind, text);
      if (auto error = check_node_names(on.from, names)) return error;
      return check_node_names(on.to, names);
    case Place::kNode:
      if (is_volume(on.from)) return wrong_place(kind, text);
      if (auto error = check_node_names(on.from, names)) return error;
      return check_witness(kind, on.from);
    case Place::kVolume:
      if (!is_volume(on.from)) return wrong_place(kind, text);
      return std::nullopt;
    case Place::kGuest:
    case Place::kPoint:
      break;
  }
  take_as_name(on.from);
  if (on.from.role != Members::Role::kNames) return wrong_place(kind, text);
  return kind.place == Place::kPoint && !is_answer(kind) ? check_point(on) : std::nullopt;
}

std::optional<Error> set_selector(std::string_view text, Order& order, const ClusterNames& names) {
  if (text.empty()) {
    if (order.kind->place == Place::kVolume) {
      order.on.from.role = Members::Role::kVolume;
      return std::nullopt;
    }
    return refused("The fault " + std::string(order.kind->name) + " needs a target.",
                   "It applies to " + place_text(*order.kind) + ".");
  }
  Result<Selector> selector = parse_selector(text);
  if (!selector) return selector.error();
  order.on = selector.take();
  return fit_selector(*order.kind, text, order.on, names);
}

// ---- Arguments ----------------------------------------------------------------------------------

class Arguments {
 public:
  Arguments(Order& order, const ClusterNames& names) : order_(order), names_(names) {
    for (const Parameter& parameter : order.kind->parameters) {
      order.values.push_back(parameter.fallback.value_or(parameter.minimum));
    }
  }

  std::optional<Error> take(std::string_view argument) {
    const std::size_t equals = argument.find('=');
    const std::string_view name = argument.substr(0, equals);
    const bool has_value = equals != std::string_view::npos;
    if (name == kSurvivableName) {
      if (!given_.emplace(name).second) return twice(name);
      return take_survivable(has_value ? argument.substr(equals + 1) : "true");
    }
    const Parameter* parameter = find_parameter(*order_.kind, name);
    if (parameter == nullptr && name != kLeaseName) {
      const bool is_place =
          !has_value && order_.kind->place == Place::kNode && names_.find_node(name) != kNoNode;
      return is_place ? second_place(order_, name) : unknown_parameter(*order_.kind, name);
    }
    if (!has_value) {
      return refused("The parameter " + std::string(name) + " has no value.",
                     "Write it like " + std::string(name) + "=...");
    }
    if (!given_.emplace(name).second) return twice(name);
    const std::string_view value = argument.substr(equals + 1);
    return parameter == nullptr ? take_lease(value) : take_parameter(*parameter, value);
  }

  std::optional<Error> check_complete() const {
    for (const Parameter& parameter : order_.kind->parameters) {
      if (given_.contains(parameter.name) || parameter.fallback) continue;
      return refused("The fault " + std::string(order_.kind->name) + " needs " +
                         std::string(parameter.name) + ", " + std::string(parameter.help) + ".",
                     "Give " + std::string(parameter.name) + ": " + range_text(parameter) + ".");
    }
    return std::nullopt;
  }

 private:
  static Error twice(std::string_view name) {
    return refused("The parameter " + std::string(name) + " is given twice.", "Give it once.");
  }

  std::optional<Error> take_survivable(std::string_view value) {
    if (order_.kind->place != Place::kNode) {
      return refused(
          "The fault " + std::string(order_.kind->name) +
              " cannot be limited to fewer nodes, because its target is not a set of nodes.",
          "Leave survivable out.");
    }
    if (value != "true" && value != "false") {
      return refused("survivable=" + shortened(value) + " is neither true nor false.",
                     "Write survivable, or leave it out.");
    }
    order_.survivable = value == "true";
    return std::nullopt;
  }

  std::optional<Error> take_lease(std::string_view value) {
    const Result<std::int64_t> lease = parse_value(kLease, value);
    if (!lease) return lease.error();
    order_.lease = lease.value();
    return std::nullopt;
  }

  std::optional<Error> take_parameter(const Parameter& parameter, std::string_view text) {
    const auto at = static_cast<std::size_t>(&parameter - order_.kind->parameters.data());
    if (parameter.unit == Unit::kTerms) {
      Result<std::vector<Term>> terms = parse_terms(text);
      if (!terms) return terms.error();
      order_.terms = terms.take();
      return terms_refused(*find_point(order_.on.from.names.front()), order_.terms);
    }
    const NetworkId network = parameter.name == "network" ? names_.find_network(text) : 0;
    const Result<std::int64_t> value =
        network != 0 ? std::int64_t{network} : parse_value(parameter, text);
    if (!value) return value.error();
    order_.values[at] = value.value();
    return std::nullopt;
  }

  Order& order_;
  const ClusterNames& names_;
  std::set<std::string, std::less<>> given_;
};

Result<std::vector<std::string>> words_of(std::string line) {
  std::replace_if(
      line.begin(), line.end(), [](char c) { return c == '\t' || c == '\r' || c == '\n'; }, ' ');
  return split_words(line);
}

bool is_argument(std::string_view word) {
  return word.find('=') != std::string_view::npos || word == kSurvivableName;
}

// ---- Aliases ------------------------------------------------------------------------------------

const KindAlias* alias_for_target(std::string_view name, const std::string& target,
                                  const ClusterNames& names) {
  if (target.empty()) return nullptr;
  for (const KindAlias& alias : kKindAliases) {
    if (alias.name != name) continue;
    Order order;
    order.kind = find_kind(alias.kind);
    if (!set_selector(target + std::string(alias.suffix), order, names)) return &alias;
  }
  return nullptr;
}

// No row of the alias accepts the target. The row that expects this form of target explains why.
const KindAlias* alias_for_error(std::string_view name, const std::string& target) {
  const bool is_link = target.find("->") != std::string::npos;
  const KindAlias* first = nullptr;
  for (const KindAlias& alias : kKindAliases) {
    if (alias.name != name) continue;
    if (first == nullptr) first = &alias;
    const bool takes_link = find_kind(alias.kind)->place == Place::kLink && alias.suffix.empty();
    if (!target.empty() && takes_link == is_link) return &alias;
  }
  return first;
}

// After an alias, two targets stand for the links between them, and a required first parameter
// needs no name.
Result<Order> parse_alias(std::string_view name, std::string target,
                          std::vector<std::string> arguments, const ClusterNames& names) {
  if (!arguments.empty() && alias_for_target(name, target + "<->" + arguments.front(), names)) {
    target += "<->" + arguments.front();
    arguments.erase(arguments.begin());
  }
  const KindAlias* alias = alias_for_target(name, target, names);
  if (alias == nullptr) alias = alias_for_error(name, target);
  if (alias == nullptr) return unknown_kind(name);
  const std::span<const Parameter> parameters = find_kind(alias->kind)->parameters;
  const bool needs_value = !parameters.empty() && !parameters.front().fallback;
  if (needs_value && !arguments.empty() && !is_argument(arguments.front())) {
    arguments.front().insert(0, std::string(parameters.front().name) + "=");
  }
  return parse_order(alias->kind, target + std::string(alias->suffix), arguments, names);
}

}  // namespace

std::int64_t Order::value(std::string_view parameter) const {
  const Parameter* found = find_parameter(*kind, parameter);
  assert(found != nullptr);
  return values[static_cast<std::size_t>(found - kind->parameters.data())];
}

std::int64_t Order::value_or(std::string_view parameter, std::int64_t otherwise) const {
  return find_parameter(*kind, parameter) == nullptr ? otherwise : value(parameter);
}

std::optional<Traffic> Order::only_traffic() const {
  if (kind->effect == Effect::kReorder) return Traffic::kHeartbeat;
  const std::int64_t chosen = value_or("class", 0);  // of all, and then as Traffic has them
  return chosen == 0 ? std::nullopt : std::optional(static_cast<Traffic>(chosen));
}

Result<Order> parse_order(std::string_view kind, std::string_view on,
                          const std::vector<std::string>& arguments, const ClusterNames& names) {
  Order order;
  order.kind = find_kind(kind);
  if (order.kind == nullptr) return parse_alias(kind, std::string(on), arguments, names);
  if (auto error = set_selector(on, order, names)) return *error;
  Arguments taken(order, names);
  for (const std::string& argument : arguments) {
    if (auto error = taken.take(argument)) return *error;
  }
  if (auto error = taken.check_complete()) return *error;
  if (auto error = answer_refused(order)) return *error;
  return order;
}

Result<Order> parse_order(std::string_view line, const ClusterNames& names) {
  Result<std::vector<std::string>> split = words_of(std::string(line));
  if (!split) return split.error();
  std::vector<std::string> words = split.take();
  if (words.empty())
    return refused("No fault was given.", "List the kinds with 'failsim fault kinds'.");
  const std::string kind = words.front();
  words.erase(words.begin());
  std::string on;
  if (!words.empty() && !is_argument(words.front())) {
    on = words.front();
    words.erase(words.begin());
  }
  return parse_order(kind, on, words, names);
}

std::string with_default_names(const std::string& line, const ClusterNames& names) {
  Result<Order> parsed = parse_order(line, names);
  if (!parsed) return line;
  Order order = parsed.take();
  if (order.kind->place != Place::kNode && order.kind->place != Place::kLink) return line;
  for (Members* side : {&order.on.from, &order.on.to}) {
    if (side->role != Members::Role::kNames) continue;
    for (std::string& name : side->names) {
      const NodeId node = names.find_node(name);
      name = node != kNoNode ? node_name(node) : site_name(names.find_site(name));
    }
  }
  return to_text(order);
}

std::string with_own_names(const std::string& line, const ClusterNames& names) {
  if (names == ClusterNames()) return line;
  const Result<Order> order = parse_order(line, names);
  return order ? to_text(order.value()) : line;
}

std::optional<Error> network_refused(const Order& order, const Layout& layout) {
  if (order.only_network() == 0) return std::nullopt;
  if (is_volume(order.on.from) || is_volume(order.on.to)) {
    return refused("The Cluster Shared Volume is not reached through a cluster network.",
                   "Leave network out.");
  }
  if (order.only_network() <= layout.networks) return std::nullopt;
  return refused("The cluster has no " + network_name(order.only_network()) + ".",
                 "Leave network out, or create a cluster with a higher NetworkCount.");
}

std::string to_text(const Order& order) {
  assert(order.kind != nullptr);
  std::string text(order.kind->name);
  if (order.kind->place != Place::kVolume) text += " " + quoted_word(to_text(order.on));
  for (std::size_t i = 0; i < order.values.size(); ++i) {
    const Parameter& parameter = order.kind->parameters[i];
    const bool is_terms = parameter.unit == Unit::kTerms;
    if (!is_terms && parameter.fallback == order.values[i]) continue;
    text += " " + std::string(parameter.name) + "=" +
            (is_terms ? to_text(order.terms) : value_text(parameter, order.values[i]));
  }
  if (order.lease != kDefaultLease) text += " for=" + exact_duration(order.lease);
  if (order.survivable) text += " " + std::string(kSurvivableName);
  return text;
}

}  // namespace failsim::fault
