#include "tools/backend/client/nodes.h"

#include <chrono>
#include <thread>

#include "cluster/base/units.h"
#include "cluster/request/typed.h"
#include "tools/backend/client/client.h"
#include "tools/backend/client/computers.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds kAskPause{10};

// Empty if who is asked has not learnt yet that the node was added.
json::object row_of_node(Client& client, const std::string& node) {
  try {
    return client.get("/v1/nodes/" + node).as_object();
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kNodeNotFound) throw;
    return {};
  }
}

}  // namespace

bool poll_until_true(milliseconds limit, const std::function<bool()>& condition) {
  const auto deadline = steady_clock::now() + limit;
  while (!condition()) {
    if (steady_clock::now() >= deadline) return false;
    std::this_thread::sleep_for(kAskPause);
  }
  return true;
}

bool poll_until_true(Client& client, milliseconds limit, const std::function<bool()>& condition) {
  ClusterClock& clock = client.clock();
  const auto deadline = clock.time_waited() + limit;
  while (!condition()) {
    if (clock.time_waited() >= deadline) return false;
    clock.wait_for_change(kAskPause, deadline - clock.time_waited());
  }
  return true;
}

std::uint64_t cluster_setting(Client& client, const std::string& name) {
  const json::value found = client.get("/v1/property?object=cluster&name=" + name);
  return number_in(found.as_object(), "value");
}

std::uint32_t node_number(const ClusterDirectory& directory, const std::string& name) {
  if (const std::optional<NodeId> member = directory.member_named(name)) return *member;
  const ClusterDescription description = directory.description().value_or(ClusterDescription{});
  const NodeId number = description.names.find_node(name);
  if (is_witness(number)) {
    fail(Code::kNodeNotFound, "Cluster " + description.name + " has no " + name + ".",
         "See: failsim quorum show");
  }
  if (number != kNoNode && directory.is_evicted(number)) {
    fail(Code::kNodeNotFound, name + " was evicted from cluster " + description.name + ".",
         "'failsim node add' adds a new node.");
  }
  fail(Code::kNodeNotFound,
       "Cluster " + description.name + " has no node \"" + shortened(name) + "\".",
       directory.nodes().size() == description.nodes && description.names.own_nodes().empty()
           ? "Its nodes are node-1 to node-" + std::to_string(description.nodes) + "."
           : "See: failsim node list");
}

NodeId find_node(Client& client, const std::string& name) {
  const NodeId known = client.directory().names().find_node(name);
  const bool is_default_name = request::node_named(name) != kNoNode;
  if (is_default_name || (known != kNoNode && !client.directory().is_evicted(known))) return known;
  if (name.empty()) return kNoNode;
  return static_cast<NodeId>(number_in(row_of_node(client, percent_encoded(name)), "id"));
}

void add_process_ids(const ClusterDirectory& directory, json::value& nodes) {
  if (!nodes.is_array()) return;
  const ClusterNames names = directory.names();
  for (json::value& value : nodes.get_array()) {
    if (!value.is_object()) continue;
    json::object& node = value.get_object();
    const std::optional<NodeProcess> process = process_of_node(directory, text_in(node, "name"));
    node["pid"] = process ? json::value(process->pid) : json::value(nullptr);
    const node::ComputerStatus status =
        computer_status(directory, names.find_node(text_in(node, "name")));
    pb::Node row;
    row.set_incarnation(number_in(node, "incarnation"_opt));
    // The rows of `status` have no incarnation.
    const std::string state = enum_name_in(node, "state");
    if (!node.contains("incarnation") && (state == "Up" || state == "Paused")) {
      row.set_incarnation(status.service.value_or(0));
    }
    node["computer"] = status.state_name();
    node["service"] = status.service_state_name(&row);
    if (status.is_shutdown_postponed) node["is_shutdown_postponed"] = true;
  }
}

void check_node_directory(const ClusterDirectory& directory, std::uint32_t node) {
  std::error_code error;
  if (fs::is_directory(directory.node(node), error)) return;
  const std::string name = directory.names().node(node);
  fail(Code::kNodeNotAvailable,
       "The directory of " + name + ", " + directory.node(node).string() +
           ", is missing. It contained the copy of the cluster database that " + name +
           " needs to rejoin.",
       "Restore the directory from a copy, or replace the node: " +
           (directory.supervised() ? "" : "'failsim up --without " + name + "', ") +
           "'failsim node evict " + name + "', then 'failsim node add'.");
}

}  // namespace failsim::cli
