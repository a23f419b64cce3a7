#include "tools/backend/operations/fault_injector.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <boost/json/serialize.hpp>

#include "cluster/fault/named_hit.h"
#include "cluster/state/cluster_state.h"
#include "node/incident/action_log.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/output.h"
#include "tools/backend/processes/process_faults.h"

namespace failsim::cli {
namespace {

using fault::Members;

constexpr std::chrono::milliseconds kNodeLimit{5'000};
// Between the end of the connections of a process that was killed and its own.
constexpr std::chrono::milliseconds kHealLimit{1'000};

// The cluster as its interface shows it this moment.
class Seen final : public fault::Surroundings {
 public:
  explicit Seen(Client& client) : client_(client) {}

  std::vector<NodeId> nodes() const override { return client_.directory().nodes(); }
  std::vector<NodeId> witnesses() const override {
    return fault::others_than(nodes(), client_.directory().members());
  }
  ClusterNames names() const override { return client_.directory().names(); }
  // Only the cluster knows the site of a node that was added.
  Layout layout() const override {
    const pb::Bootstrap bootstrap = bootstrap_in(client_.directory());
    Layout found = layout_of(bootstrap);
    const auto created = static_cast<NodeId>(bootstrap.nodes_size());
    if (found.sites == 1 || nodes().empty() || nodes().back() <= created) return found;
    const ClusterNames own = names();
    const json::value rows = client_.get("/v1/nodes");
    for (const json::value& row : rows.as_array()) {
      const SiteId site = own.find_site(text_in(row.as_object(), "site"));
      found.placed.at(site - 1) |= bit_of(id_of_member(row.as_object()));
    }
    return found;
  }
  NodeId leader() const override { return number_of(text_in(cluster_view(client_), "leader")); }
  bool has_vm(const std::string& vm) const override { return find("/v1/vms/", vm).has_value(); }
  NodeId owner(const std::string& vm) const override {
    const std::optional<json::object> found = find("/v1/vms/", vm);
    return found ? number_of(text_in(*found, "owner_node")) : kNoNode;
  }
  NodeId migration_source(const std::string& vm) const override { return side(vm, "from"); }
  NodeId migration_target(const std::string& vm) const override { return side(vm, "to"); }

 private:
  NodeId number_of(const std::string& name) const {
    return client_.directory().member_named(name).value_or(kNoNode);
  }
  std::optional<json::object> find(const std::string& path, const std::string& name) const {
    try {
      return client_.get(path + percent_encoded(name)).as_object();
    } catch (const Failure& failure) {
      if (failure.exit == exit_code(Code::kNotFound)) return std::nullopt;
      throw;
    }
  }
  NodeId side(const std::string& vm, const char* which) const {
    const std::optional<json::object> migration = find("/v1/migrations/", vm);
    if (!migration || flag_in(*migration, "is_complete")) return kNoNode;
    return number_of(text_in(*migration, which));
  }

  Client& client_;
};

Members names_of(const std::vector<NodeId>& nodes) {
  Members members;
  for (const NodeId node : nodes) {
    if (node == fault::kVolumeEnd) return Members{Members::Role::kVolume, {}};
    members.names.push_back(node_name(node));
  }
  return members;
}

// Sends a command that the supervisor answers with faults, and gives their nodes their own names.
json::array supervisor_faults(const ClusterDirectory& directory, const json::object& command) {
  json::array faults = array_in(command_supervisor(directory, command), "faults");
  const ClusterNames names = directory.names();
  for (json::value& row : faults) {
    json::object& one = row.as_object();
    one["order"] = fault::with_own_names(text_in(one, "order"), names);
  }
  return faults;
}

template <typename T>
T must(Result<T> result) {
  if (!result) fail(result.error());
  return result.take();
}

}  // namespace

ClusterNames names_with_networks(Client& client) {
  ClusterNames names = client.directory().names();
  const json::value rows = client.get("/v1/networks");
  NetworkId id = 0;
  for (const json::value& row : rows.as_array()) {
    names.name_network(++id, text_in(row.as_object(), "name"));
  }
  return names;
}

std::string FaultPart::performer(const ClusterNames& names) const {
  return node == 0 ? "launcher" : names.node(node);
}

InjectedFault simulated_fault(const json::object& row, const fault::Order& order,
                              const ClusterNames& names) {
  return {row.at("id").to_number<std::uint64_t>(),
          order,
          {{0, must(fault::parse_order(plain(row.at("order")), names))}},
          std::string(row.at("weakened").as_string())};
}

InjectedFault FaultInjector::inject(const fault::Order& order) {
  if (is_virtual()) {
    const json::object command = {
        {"command", "fault"}, {"order", fault::to_text(order)}, {"by", by_}};
    return simulated_fault(command_supervisor(client_.directory(), command), order,
                           client_.directory().names());
  }
  InjectedFault fault = plan(order);
  fault.id = number_in(command_supervisor(client_.directory(), {{"command", "fault-id"}}), "id");
  // The supervisor is told first, because a node whose disk fails may exit at once.
  std::vector<FaultPart> parts = fault.parts;
  std::ranges::stable_partition(parts, [](const FaultPart& part) { return part.node == 0; });
  try {
    for (const FaultPart& part : parts) perform(part, fault.id);
  } catch (const Failure&) {
    try {
      heal(fault.id);
    } catch (const Failure&) {
      // Nothing of it was in force, or its lease ends it.
    }
    throw;
  }
  if (parts.size() > 1) {
    note_action(client_.directory(), {.what = incident::ActionNote::What::kDescribed, .action = {.fault = fault.id, .line = fault::to_text(order)}});
  }
  return fault;
}

bool FaultInjector::renew(const InjectedFault& fault, Duration lease) {
  for (FaultPart part : fault.parts) {
    part.order.lease = lease;
    try {
      perform(part, fault.id);
    } catch (const Failure& failure) {
      if (failure.error.code == Code::kOperationAborted) return false;
      const bool is_gone =
          failure.error.code == Code::kNodeDown || failure.error.code == Code::kConnectionRefused;
      if (!is_gone) throw;
    }
  }
  return true;
}

void FaultInjector::perform(const FaultPart& part, std::uint64_t id) {
  const std::string line = fault::to_text(part.order);
  if (part.node == 0) {
    command_supervisor(client_.directory(),
                       {{"command", "fault"}, {"id", id}, {"order", line}, {"by", by_}});
  } else {
    ask_node(part.node, "POST", "/v1/faults", {{"order", line}, {"id", id}, {"by", by_}});
  }
}

// ---- who does what ------------------------------------------------------------------------------

void FaultInjector::check_supported(const fault::Order& order) {
  if (!order.kind->in_processes.is_performed && !is_virtual()) {
    fail(Code::kInvalidState,
         "The fault " + std::string(order.kind->name) + " is not supported on real processes: " +
             std::string(order.kind->in_processes.reason) + ".",
         "Use it in a simulation: failsim up --on virtual.");
  }
  if (const auto error = fault::network_refused(order, Seen(client_).layout())) fail(*error);
}

void FaultInjector::check(const fault::Order& order) {
  command_supervisor(client_.directory(), {{"command", "fault-list"}});  // --no-faults refuses it.
  check_supported(order);
  const fault::Place place = order.kind->place;
  if (place == fault::Place::kGuest) must(fault::resolve_vms(order.on, Seen(client_)));
  if (place != fault::Place::kNode && place != fault::Place::kLink) return;
  for (const Members& side : {order.on.from, order.on.to}) {
    if (side.role != Members::Role::kNames || side.names.empty()) continue;
    must(fault::resolve_nodes({side, false, false, {}}, Seen(client_), random_));
  }
}

InjectedFault FaultInjector::plan(const fault::Order& order) {
  check_supported(order);
  InjectedFault fault;
  fault.order = order;
  switch (order.kind->place) {
    case fault::Place::kNode:
      fault.parts = parts_of_nodes(fault);
      break;
    case fault::Place::kLink:
      fault.parts = parts_of_links(order);
      break;
    case fault::Place::kGuest:
      fault.parts = parts_of_guests(order);
      break;
    default:
      fault.parts = parts_of_volume(order);
  }
  check_running(order, fault.parts);
  return fault;
}

// Whether the launcher performs it on the packets of a cluster with `up --netns`.
bool FaultInjector::is_on_packets(const fault::Order& order) const {
  if (order.kind->in_processes.on_packets == fault::OnPackets::kNever) return false;
  if (order.only_network() != 0) return false;  // the kernel has one bridge for all networks
  const json::object command = {{"command", "fault-packets"},
                                {"kind", std::string(order.kind->name)}};
  return flag_in(command_supervisor(client_.directory(), command), "performed");
}

std::vector<FaultPart> FaultInjector::parts_of_nodes(InjectedFault& fault) {
  fault::Order order = fault.order;
  std::vector<NodeId> nodes = must(fault::resolve_nodes(order.on, Seen(client_), random_));
  nodes = without_dead(order.on.from, std::move(nodes));
  if (order.survivable) nodes = survivable(std::move(nodes), fault);
  order.on.from = names_of(nodes);
  order.survivable = false;
  if (is_on_packets(order)) return {{0, order}};
  std::vector<FaultPart> parts;
  if (order.only_network() != 0) {  // see node/faults/reach.h
    for (const NodeId member : client_.directory().members()) {
      if (is_running(member) && !stands_still(member)) parts.push_back({member, order});
    }
  } else if (order.kind->in_processes.by_node) {
    for (const NodeId node : nodes) {
      parts.push_back({node, order});
      // Who is isolated has to know who is with it; all else is each node's own affair.
      if (order.kind->effect != fault::Effect::kCut) parts.back().order.on.from = names_of({node});
    }
  }
  if (order.kind->in_processes.by_launcher) parts.push_back({0, order});
  return parts;
}

// At the sender; the volume's ends are performed by the node at the other end.
std::vector<FaultPart> FaultInjector::parts_of_links(fault::Order order) {
  const Seen seen(client_);
  auto ends = must(fault::resolve_ends(order.on, seen, random_));
  ends.from = without_dead(order.on.from, std::move(ends.from));
  if (order.on.both_ways && !is_on_packets(order)) {
    ends.to = without_dead(order.on.to, std::move(ends.to));
  }
  order.on.from = names_of(ends.from);
  order.on.to = names_of(ends.to);
  if (is_on_packets(order)) return {{0, order}};
  std::vector<FaultPart> parts;
  const std::vector<NodeId> members = client_.directory().members();
  for (const NodeId node : members) {
    std::vector<NodeId> peers;
    bool hears_volume = false;
    for (const auto& [from, to] : must(fault::named_links(order, members, node))) {
      if (from == node) peers.push_back(to);
      hears_volume = hears_volume || from == fault::kVolumeEnd;
    }
    if (peers.empty() && !hears_volume) continue;
    parts.push_back({node, order});
    parts.back().order.on =
        peers.empty()
            ? fault::Selector{names_of({fault::kVolumeEnd}), true, false, names_of({node})}
            : fault::Selector{names_of({node}), true, hears_volume, names_of(peers)};
  }
  return parts;
}

std::vector<FaultPart> FaultInjector::parts_of_guests(const fault::Order& order) {
  const Seen seen(client_);
  std::map<NodeId, std::vector<std::string>> by_owner;
  for (const std::string& vm : must(fault::resolve_vms(order.on, seen))) {
    const NodeId owner = seen.owner(vm);
    if (owner == kNoNode) {
      fail(Code::kNotReady, "VM \"" + vm + "\" has no owner now.", "Try again in a moment.");
    }
    by_owner[owner].push_back(vm);
  }
  std::vector<FaultPart> parts;
  for (const auto& [owner, vms] : by_owner) {
    FaultPart part{owner, order};
    part.order.on.from.names = vms;
    parts.push_back(std::move(part));
  }
  return parts;
}

// The launcher, or every node that could use the volume.
std::vector<FaultPart> FaultInjector::parts_of_volume(const fault::Order& order) {
  std::vector<FaultPart> parts;
  if (order.kind->in_processes.by_launcher) {
    parts.push_back({0, order});
    return parts;
  }
  for (const NodeId node : client_.directory().nodes()) {
    if (is_running(node)) parts.push_back({node, order});
  }
  return parts;
}

// ---- what may be hit ----------------------------------------------------------------------------

// A subset such as "all", or a site, stands for those of its nodes that run. A dead node stays in
// the result, so that the fault is rejected, if it is named or if no node would be left.
std::vector<NodeId> FaultInjector::without_dead(const Members& asked,
                                                std::vector<NodeId> nodes) const {
  if (nodes.size() < 2) return nodes;
  const ClusterNames names = client_.directory().names();
  const auto number_of = [&names](const std::string& name) { return names.find_node(name); };
  const auto is_left_out = [&](NodeId node) {
    return !is_running(node) && std::ranges::count(asked.names, node, number_of) == 0;
  };
  std::vector<NodeId> left = nodes;
  std::erase_if(left, is_left_out);
  return left.empty() ? nodes : left;
}

// Leaves so many out that a majority of the votes is neither Down nor hit by any fault of nodes.
std::vector<NodeId> FaultInjector::survivable(std::vector<NodeId> nodes, InjectedFault& fault) {
  const ClusterNames names = client_.directory().names();
  std::set<std::string> whole;
  const json::object status = cluster_view(client_);
  for (const json::value& node : array_in(status, "nodes")) {
    const std::string state = enum_name_in(node.as_object(), "state");
    if (state == "Up" || state == "Paused") {
      whole.insert(text_in(node.as_object(), "name"));
    }
  }
  for (const json::value& row : list()) {
    const Result<fault::Order> other = fault::parse_order(text_in(row.as_object(), "order"), names);
    if (!other || other.value().kind->place != fault::Place::kNode) continue;
    for (const std::string& name : other.value().on.from.names) whole.erase(name);
  }
  const json::object quorum = client_.get("/v1/quorum").as_object();
  for (const json::value& node : array_in(quorum, "nodes")) {
    if (number_in(node.as_object(), "votes") == 0) whole.erase(text_in(node.as_object(), "name"));
  }
  const json::object witness = object_in(quorum, "witness");
  std::size_t spare =
      whole.size() + (flag_in(witness, "is_present") ? number_in(witness, "votes") : 0);
  // Without a healthy majority, the node that answered may be the one that is cut off. The nodes
  // that it reports as Down may then be the majority.
  const bool is_reliable = spare >= number_in(quorum, "votes_needed");
  spare -= std::min<std::size_t>(spare, number_in(quorum, "votes_needed"));
  std::vector<NodeId> hit;
  std::string spared;
  for (const NodeId node : nodes) {
    const bool costs = !is_reliable || whole.contains(names.node(node));
    if (!costs || spare > 0) {
      if (costs) --spare;
      hit.push_back(node);
    } else {
      spared += (spared.empty() ? "" : ", ") + names.node(node);
    }
  }
  if (hit.empty()) {
    fail(Code::kInvalidState,
         "The cluster would lose quorum with " + std::string(fault.order.kind->name) + " of " +
             spared + ": only " + std::to_string(whole.size()) + " of " +
             counted(client_.directory().nodes().size(), "node") +
             (whole.size() == 1 ? " is healthy." : " are healthy."),
         "Heal a fault or start a node first, or leave --survivable out.");
  }
  if (!spared.empty()) {
    fault.weakened = "The fault was reduced to preserve quorum: " + spared +
                     (spared.find(',') == std::string::npos ? " is spared." : " are spared.");
  }
  return hit;
}

bool FaultInjector::is_running(std::uint32_t node) const {
  return process_of_node(client_.directory(), node_name(node)).has_value();
}

// A process that was stopped takes a request and never answers.
bool FaultInjector::stands_still(std::uint32_t node) const {
  const auto process = process_of_node(client_.directory(), node_name(node));
  return process && is_stopped(*process);
}

void FaultInjector::check_running(const fault::Order& order,
                                  const std::vector<FaultPart>& parts) const {
  for (const FaultPart& part : parts) {
    if (part.node == 0) continue;
    const std::string name = client_.directory().names().node(part.node);
    if (stands_still(part.node)) {
      fail(Code::kNodeNotAvailable,
           name + " is frozen, so " + std::string(order.kind->name) + " cannot be injected there.",
           "Heal that fault first. List active faults: failsim fault list");
    }
    if (is_running(part.node)) continue;
    fail(Code::kNodeDown,
         name + " is not running, so " + std::string(order.kind->name) +
             " cannot be injected there.",
         "Start it with: failsim node start " + name);
  }
  if (parts.empty()) {
    fail(Code::kNodeDown, "No node is running.", "Start one with: failsim node start NODE");
  }
}

// ---- what is in force ---------------------------------------------------------------------------

json::array FaultInjector::list() {
  json::array rows = supervisor_faults(client_.directory(), {{"command", "fault-list"}});
  if (is_virtual()) return rows;
  for (const NodeId node : client_.directory().members()) {
    if (!is_running(node) || stands_still(node)) continue;
    try {
      const json::value of_node = ask_node(node, "GET", "/v1/faults");
      for (const json::value& row : of_node.as_array()) rows.push_back(row);
    } catch (const Failure& failure) {
      // A process that begins or ends this moment has no faults.
      if (failure.error.code != Code::kNodeDown) throw;
    }
  }
  std::stable_sort(rows.begin(), rows.end(), [](const json::value& a, const json::value& b) {
    return number_in(a.as_object(), "id") < number_in(b.as_object(), "id");
  });
  return rows;
}

// The launcher first: a process that is stopped would not listen.
json::array FaultInjector::heal(std::optional<std::uint64_t> id) {
  json::object command = {{"command", "fault-heal"}};
  if (id) command["id"] = *id;
  json::array healed = supervisor_faults(client_.directory(), command);
  for (const json::value& row : list()) {
    const json::object& fault = row.as_object();
    if (id && number_in(fault, "id") != *id) continue;
    const std::optional<std::uint32_t> node =
        client_.directory().member_named(text_in(fault, "node"));
    if (!node) continue;
    try {
      ask_node(*node, "DELETE", "/v1/faults/" + std::to_string(number_in(fault, "id")));
      healed.push_back(row);
    } catch (const Failure& failure) {
      const bool is_over =
          failure.error.code == Code::kNotFound || failure.error.code == Code::kNodeDown;
      if (!is_over) throw;
    }
  }
  if (id && healed.empty()) {
    const auto is_frozen = std::bind_front(&FaultInjector::stands_still, this);
    const bool may_be_hidden = !is_virtual() && std::ranges::any_of(client_.directory().members(), is_frozen);
    fail(Code::kNotFound,
         "No fault " + std::to_string(*id) + " is active" +
             (may_be_hidden ? ", except perhaps on a frozen node, where it ends when the node continues." : "."),
         "List active faults: failsim fault list");
  }
  return healed;
}

json::value FaultInjector::ask_node(std::uint32_t node, const std::string& method,
                                    const std::string& target, const json::object& body) {
  const std::string name = client_.directory().names().node(node);
  const auto process = process_of_node(client_.directory(), node_name(node));
  const HttpAnswer answer =
      client_.ask(node, method, target + "?local=true",  // see node/page/own_faults.h
                  body.empty() ? "" : json::serialize(body), kNodeLimit);
  if (answer.transport == Transport::kRefused) {
    fail(Code::kNodeDown, name + " is not accepting connections.",
         "List the nodes: failsim node list");
  }
  if (answer.transport != Transport::kAnswered) {
    // Killed while it was asked: its connections end before it does.
    if (!process || wait_until_gone(*process, kHealLimit)) {
      fail(Code::kNodeDown, name + " exited before it answered.",
           "List the nodes: failsim node list");
    }
    fail(Code::kConnectionRefused, name + " does not answer: " + answer.detail + ".",
         "List the nodes: failsim node list");
  }
  const std::optional<json::value> parsed = parse_json(answer.body);
  if (answer.status / 100 == 2 && parsed) return *parsed;
  const json::object error = parse_object(answer.body).value_or(json::object{});
  fail(error_from_json(object_in(error, "error")));
}

}  // namespace failsim::cli
