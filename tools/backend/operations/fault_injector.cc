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
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/output.h"
#include "tools/backend/keeper_signals.h"
#include "tools/control/fault_targets.h"

namespace failsim::cli {
namespace {

using control::ActiveFault;
using control::FaultPart;
using control::InjectedFault;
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

std::pair<std::uint64_t, NodeId> part_key(const ActiveFault& fault) {
  return {fault.id, fault.node};
}

// Both backends share these parts, because the supervisor takes the same commands on both.
class SupervisedFaults : public control::Faults {
 public:
  SupervisedFaults(Client& client, std::string by, std::uint64_t seed)
      : client_(client), by_(std::move(by)), random_(seed) {}

  void check(const fault::Order& order) override {
    supervised_faults(client_.directory());  // The option --no-faults refuses this.
    if (const auto error = fault::network_refused(order, Seen(client_).layout())) fail(*error);
    const fault::Place place = order.kind->place;
    if (place == fault::Place::kGuest) must(fault::resolve_vms(order.on, Seen(client_)));
    if (place != fault::Place::kNode && place != fault::Place::kLink) return;
    for (const Members& side : {order.on.from, order.on.to}) {
      if (side.role != Members::Role::kNames || side.names.empty()) continue;
      must(fault::resolve_nodes({side, false, false, {}}, Seen(client_), random_));
    }
  }

  bool renew(const InjectedFault& fault, Duration lease) override {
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

  std::vector<ActiveFault> list() override { return supervised_faults(client_.directory()); }

  std::vector<ActiveFault> heal(std::optional<std::uint64_t> id) override {
    std::vector<ActiveFault> healed = heal_parts(id);
    if (!id || !healed.empty()) return healed;
    fail(Code::kNotFound, "No fault " + std::to_string(*id) + " is active.",
         "List active faults: failsim fault list");
  }

 protected:
  virtual void perform(const FaultPart& part, std::uint64_t id) {
    json::object command = {
        {"command", "fault"}, {"id", id}, {"order", fault::to_text(part.order)}, {"by", by_}};
    if (part.node != kNoNode) command["node"] = part.node;
    command_supervisor(client_.directory(), command);
  }

  virtual std::vector<ActiveFault> heal_parts(std::optional<std::uint64_t> id) {
    json::object command = {{"command", "fault-heal"}};
    if (id) command["id"] = *id;
    return faults_in(array_in(command_supervisor(client_.directory(), command), "faults"),
                     client_.directory().names());
  }

  Client& client_;
  const std::string by_;
  Random random_;
};

class FaultsInSimulation final : public SupervisedFaults {
 public:
  using SupervisedFaults::SupervisedFaults;

  InjectedFault inject(const fault::Order& order) override {
    const json::object command = {
        {"command", "fault"}, {"order", fault::to_text(order)}, {"by", by_}};
    return simulated_fault(command_supervisor(client_.directory(), command), order,
                           client_.directory().names());
  }
};

class FaultsOnProcesses final : public SupervisedFaults {
 public:
  using SupervisedFaults::SupervisedFaults;

  InjectedFault inject(const fault::Order& order) override;
  void check(const fault::Order& order) override {
    SupervisedFaults::check(order);
    check_supported(order);
  }
  std::vector<ActiveFault> list() override;

 private:
  void perform(const FaultPart& part, std::uint64_t id) override;
  std::vector<ActiveFault> heal_parts(std::optional<std::uint64_t> id) override;
  static void check_supported(const fault::Order& order);
  InjectedFault plan(const fault::Order& order);
  bool is_on_packets(const fault::Order& order) const;
  std::vector<FaultPart> parts_of_nodes(InjectedFault& fault);
  std::vector<FaultPart> parts_of_links(fault::Order order);
  std::vector<FaultPart> parts_of_guests(const fault::Order& order);
  std::vector<FaultPart> parts_of_all_nodes(const fault::Order& order);
  control::HealthyVotes healthy_votes();
  void leave_out_absent(InjectedFault& fault) const;
  bool is_running(NodeId node) const {
    return process_of_node(client_.directory(), node_name(node)).has_value();
  }
  std::optional<std::vector<ActiveFault>> faults_of_node(NodeId node);
  json::value ask_node(NodeId node, const std::string& method, const std::string& target,
                       const json::object& body = {});
};

InjectedFault FaultsOnProcesses::inject(const fault::Order& order) {
  InjectedFault fault = plan(order);
  fault.id = number_in(command_supervisor(client_.directory(), {{"command", "fault-id"}}), "id");
  // The supervisor is told first, because a node whose disk fails may exit at once.
  std::vector<FaultPart> parts = fault.parts;
  std::ranges::stable_partition(parts, [](const FaultPart& part) { return part.node == kNoNode; });
  try {
    for (const FaultPart& part : parts) perform(part, fault.id);
  } catch (const Failure&) {
    try {
      heal_parts(fault.id);
    } catch (const Failure& failure) {
      if (failure.error.code != Code::kConnectionRefused) throw;  // Otherwise, the part expires.
    }
    throw;
  }
  if (parts.size() > 1) {
    note_action(client_.directory(),
                {.what = incident::ActionNote::What::kDescribed,
                 .action = {.fault = fault.id, .line = fault::to_text(order)}});
  }
  await_keepers(client_.directory());
  return fault;
}

void FaultsOnProcesses::perform(const FaultPart& part, std::uint64_t id) {
  const bool can_wait = part.node == kNoNode || part.order.kind->lasts;
  if (part.node != kNoNode && (!can_wait || is_responsive(client_.directory(), part.node))) {
    try {
      ask_node(part.node, "POST", "/v1/faults",
               {{"order", fault::to_text(part.order)}, {"id", id}, {"by", by_}});
      return;
    } catch (const Failure& failure) {
      if (!can_wait || failure.error.code != Code::kNodeDown) throw;
    }
  }
  SupervisedFaults::perform(part, id);
}

// ---- The parts of a fault -----------------------------------------------------------------------

void FaultsOnProcesses::check_supported(const fault::Order& order) {
  if (order.kind->in_processes.is_performed) return;
  fail(Code::kInvalidState,
       "The fault " + std::string(order.kind->name) + " is not supported on real processes: " +
           std::string(order.kind->in_processes.reason) + ".",
       "Use it in a simulation: failsim up --on virtual.");
}

InjectedFault FaultsOnProcesses::plan(const fault::Order& order) {
  check_supported(order);
  if (const auto refusal = fault::network_refused(order, Seen(client_).layout())) fail(*refusal);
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
      fault.parts = order.kind->in_processes.by_launcher ? std::vector<FaultPart>{{kNoNode, order}}
                                                         : parts_of_all_nodes(order);
  }
  if (const auto error = control::traffic_refused(order)) fail(*error);
  if (!order.kind->lasts) leave_out_absent(fault);
  return fault;
}

// Whether the launcher performs it on the packets of a cluster with `up --netns`.
bool FaultsOnProcesses::is_on_packets(const fault::Order& order) const {
  if (order.kind->in_processes.on_packets == fault::OnPackets::kNever) return false;
  if (order.only_network() != 0) return false;  // the kernel has one bridge for all networks
  const json::object command = {{"command", "fault-packets"},
                                {"kind", std::string(order.kind->name)}};
  return flag_in(command_supervisor(client_.directory(), command), "performed");
}

std::vector<FaultPart> FaultsOnProcesses::parts_of_nodes(InjectedFault& fault) {
  fault::Order order = fault.order;
  std::vector<NodeId> nodes = must(control::running_targets(
      order, Seen(client_), random_, std::bind_front(&FaultsOnProcesses::is_running, this)));
  if (order.survivable) {
    fault.weakened =
        must(control::spare_quorum(order, healthy_votes(), client_.directory().names(), nodes));
  }
  order.on.from = names_of(nodes);
  order.survivable = false;
  if (is_on_packets(order)) return {{0, order}};
  std::vector<FaultPart> parts;
  if (order.only_network() != 0) {  // see node/faults/reach.h
    for (const NodeId member : client_.directory().members()) parts.push_back({member, order});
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
std::vector<FaultPart> FaultsOnProcesses::parts_of_links(fault::Order order) {
  const Seen seen(client_);
  const auto ends = must(fault::resolve_ends(order.on, seen, random_));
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

std::vector<FaultPart> FaultsOnProcesses::parts_of_guests(const fault::Order& order) {
  const Seen seen(client_);
  std::map<NodeId, std::vector<std::string>> by_owner;
  const std::vector<std::string> all = must(fault::resolve_vms(order.on, seen));
  if (order.kind->lasts) return parts_of_all_nodes(order);  // The VM may move.
  for (const std::string& vm : all) {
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

std::vector<FaultPart> FaultsOnProcesses::parts_of_all_nodes(const fault::Order& order) {
  std::vector<FaultPart> parts;
  for (const NodeId node : client_.directory().nodes()) parts.push_back({node, order});
  return parts;
}

control::HealthyVotes FaultsOnProcesses::healthy_votes() {
  const ClusterDirectory& directory = client_.directory();
  const json::object quorum = client_.get("/v1/quorum").as_object();
  control::HealthyVotes healthy{
      .voters = {}, .needed = number_in(quorum, "votes_needed"), .is_one_view = true};
  for (const json::object& row : quorum_members_in(quorum)) {
    const NodeId member = id_of_member(row);
    const bool votes = number_in(row, "votes") != 0 && flag_in(row, "is_present");
    if (votes && runs_service(directory, member) && is_responsive(directory, member))
      healthy.voters.insert(member);
  }
  const ClusterNames names = directory.names();
  for (const ActiveFault& other : list()) {
    const fault::Kind& kind = *other.order.kind;
    // A process that was just told to end may still be running.
    if (!control::takes_vote(kind) && kind.costs != fault::Costs::kProcess) continue;
    for (const std::string& name : other.order.on.from.names)
      healthy.voters.erase(names.find_node(name));
  }
  return healthy;
}

// This is for a fault that cannot wait in a file until its node runs again.
void FaultsOnProcesses::leave_out_absent(InjectedFault& fault) const {
  const std::string kind(fault.order.kind->name);
  std::erase_if(fault.parts, [this](const FaultPart& part) {
    return part.node != kNoNode && !is_running(part.node);
  });
  if (fault.parts.empty()) {
    fail(Code::kNodeDown, "No node that could perform " + kind + " is running.",
         "Start one with: failsim node start NODE");
  }
  for (const FaultPart& part : fault.parts) {
    if (part.node == kNoNode || is_responsive(client_.directory(), part.node)) continue;
    fail(Code::kNodeNotAvailable,
         client_.directory().names().node(part.node) + " is frozen, so " + kind +
             " cannot be injected there.",
         "Heal that fault first. List active faults: failsim fault list");
  }
}

// ---- Active faults ------------------------------------------------------------------------------

// Returns nothing if the node cannot answer. The supervisor's list then has its faults.
std::optional<std::vector<ActiveFault>> FaultsOnProcesses::faults_of_node(NodeId node) {
  if (!is_responsive(client_.directory(), node)) return std::nullopt;
  try {
    return faults_in(ask_node(node, "GET", "/v1/faults").as_array(), client_.directory().names());
  } catch (const Failure& failure) {
    const Code code = failure.error.code;
    if (code != Code::kNodeDown && code != Code::kConnectionRefused) throw;
    return std::nullopt;
  }
}

// A node's own answer replaces its files, which it may not have read yet.
std::vector<ActiveFault> FaultsOnProcesses::list() {
  std::vector<ActiveFault> faults = SupervisedFaults::list();
  for (const NodeId node : client_.directory().members()) {
    const std::optional<std::vector<ActiveFault>> own = faults_of_node(node);
    if (!own) continue;
    std::erase_if(faults, [node](const ActiveFault& fault) { return fault.node == node; });
    faults.insert(faults.end(), own->begin(), own->end());
  }
  std::ranges::sort(faults, {}, part_key);
  return faults;
}

// The supervisor heals first, because it thaws frozen nodes. Asking each node afterwards ensures
// that the fault has ended there when this returns.
std::vector<ActiveFault> FaultsOnProcesses::heal_parts(std::optional<std::uint64_t> id) {
  std::vector<ActiveFault> healed = SupervisedFaults::heal_parts(id);
  for (const NodeId node : client_.directory().members()) {
    for (const ActiveFault& fault : faults_of_node(node).value_or(std::vector<ActiveFault>())) {
      if (id && fault.id != *id) continue;
      try {
        ask_node(node, "DELETE", "/v1/faults/" + std::to_string(fault.id));
        if (std::ranges::count(healed, part_key(fault), part_key) == 0) healed.push_back(fault);
      } catch (const Failure& failure) {
        const bool is_over =
            failure.error.code == Code::kNotFound || failure.error.code == Code::kNodeDown;
        if (!is_over) throw;
      }
    }
  }
  await_keepers(client_.directory());
  std::ranges::sort(healed, {}, part_key);
  return healed;
}

json::value FaultsOnProcesses::ask_node(NodeId node, const std::string& method,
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
  fail(error_from_json(object_in(error, "error"_opt)));
}

}  // namespace

std::unique_ptr<control::Faults> faults_of(Client& client, std::string by, std::uint64_t seed) {
  if (client.description().is_virtual)
    return std::make_unique<FaultsInSimulation>(client, std::move(by), seed);
  return std::make_unique<FaultsOnProcesses>(client, std::move(by), seed);
}

InjectedFault simulated_fault(const json::object& row, const fault::Order& order,
                              const ClusterNames& names) {
  return {row.at("id").to_number<std::uint64_t>(),
          order,
          {{0, must(fault::parse_order(plain(row.at("order")), names))}},
          std::string(row.at("weakened").as_string())};
}

bool needs_network_names(const std::vector<std::string>& words) {
  return std::ranges::any_of(words, [](const std::string& word) {
    constexpr std::string_view kKey = "network=";
    return word.starts_with(kKey) &&
           word.find_first_not_of("0123456789", kKey.size()) != std::string::npos;
  });
}

ClusterNames names_with_networks(Client& client) {
  ClusterNames names = client.directory().names();
  const json::value rows = client.get("/v1/networks");
  NetworkId id = 0;
  for (const json::value& row : rows.as_array()) {
    names.name_network(++id, text_in(row.as_object(), "name"));
  }
  return names;
}

}  // namespace failsim::cli
