#include "tools/backend/client/nodes.h"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <thread>

#include "cluster/base/units.h"
#include "cluster/request/typed.h"
#include "tools/backend/client/client.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/tasks.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds kEndLimit{10'000};
constexpr milliseconds kAskLimit{1'000};
constexpr milliseconds kAskPause{10};
constexpr milliseconds kDrainPoll{1'000};

[[noreturn]] void ended_at_once(const ClusterDirectory& directory, std::uint32_t node) {
  const std::string name = directory.names().node(node);
  if (computer_status(directory, node).is_on()) {
    fail(Code::kNodeNotAvailable, name + " is on, but its Cluster service is not running.",
         "Check the start mode of ClusSvc, and read the log with: failsim logs " + name);
  }
  fail(Code::kNodeNotAvailable,
       name + " exited immediately after it was started: " + last_line(directory.node_log(node)),
       "Read its log with: failsim logs " + name);
}

// A node that rejoins after a forced quorum ends once, and is started again: until the supervisor
// has seen a process end it is listed.
bool has_ended(const ClusterDirectory& directory, const std::string& name) {
  const std::optional<RunningProcesses> running = directory.supervised();
  if (!running || running->find(directory.child_name(name)) == nullptr) return true;
  const node::ComputerStatus status = computer_status(*running, directory.names().find_node(name));
  return status.is_on() && !status.service;
}

void wait_for_end(const std::string& name, const NodeProcess& process) {
  if (wait_until_gone(process, kEndLimit)) return;
  fail(Code::kTimeout,
       name + " (process " + std::to_string(process.pid) + ") did not exit within " +
           show_duration_ms(static_cast<std::uint64_t>(kEndLimit.count())) + ".",
       "Kill it with: failsim node kill " + name);
}

// Empty if who is asked has not learnt yet that the node was added.
json::object row_of_node(Client& client, const std::string& node) {
  try {
    return client.get("/v1/nodes/" + node).as_object();
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kNodeNotFound) throw;
    return {};
  }
}

// Whether the cluster has this very process of the node for Up.
bool is_up(Client& client, const std::string& node) {
  const NodeId id = client.directory().names().find_node(node);
  const std::optional<std::uint32_t> service = computer_status(client.directory(), id).service;
  const json::object row = row_of_node(client, node);
  constexpr std::uint64_t kInstance = 0xffff'ffff;  // the low half of an incarnation
  return (number_in(row, "incarnation") & kInstance) == service &&
         (enum_name_in(row, "state") == "Up" || enum_name_in(row, "state") == "Paused");
}

// Empty if the member has none.
json::object seat_of(const json::object& quorum, const std::string& member) {
  for (const json::object& seat : quorum_members_in(quorum)) {
    if (is_member(seat, member)) return seat;
  }
  return {};
}

// The task of the drain, which may be under way already.
std::uint64_t begin_drain(Client& client, const std::string& node, bool takes_offline) {
  json::object request = {{"drain", true}, {"until_start", true}};
  if (takes_offline) request["offline"] = true;
  try {
    return task_in(client.write("POST", "/v1/nodes/" + node + "/pause", request));
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kDrainInProgress) throw;
    const json::value found = client.get("/v1/nodes/" + node);
    return number_in(object_in(found.as_object(), "drain"), "task");
  }
}

steady_clock::time_point drain_deadline(Client& client, milliseconds limit) {
  const std::chrono::minutes most(cluster_setting(client, "ShutdownTimeoutInMinutes"));
  return client.clock().now() + std::min<milliseconds>(limit, most);
}

// Returns why VMs remain on the node, or an empty string.
std::string wait_for_drain(Client& client, std::uint64_t task, steady_clock::time_point deadline) {
  while (client.clock().now() < deadline) {
    const json::value found = patient_poll(client, "/v1/tasks/" + std::to_string(task), kDrainPoll);
    if (!flag_in(found.as_object(), "is_complete")) continue;
    if (!wait_for_votes(client))
      return "The time limit expired before the node's vote was transferred.";
    return text_in(object_in(found.as_object(), "error"), "message");
  }
  return "The time limit expired before the node was drained (ShutdownTimeoutInMinutes).";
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
  const auto deadline = clock.now() + limit;
  while (!condition()) {
    if (clock.now() >= deadline) return false;
    clock.wait_for_change(kAskPause, deadline);
  }
  return true;
}

std::uint64_t cluster_setting(Client& client, const std::string& name) {
  const json::value found = client.get("/v1/property?object=cluster&name=" + name);
  return number_in(found.as_object(), "value");
}

bool is_needed_for_quorum(Client& client, const std::string& member) {
  const json::object seat = seat_of(quorum_of(client), member);
  return !seat.empty() && !flag_in(seat, "may_stop");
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
    row.set_incarnation(number_in(node, "incarnation"));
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

bool wait_for_votes(Client& client) {
  return poll_until_true(client, client.limit(), [&client] {
    const json::object quorum = quorum_of(client);
    return number_in(quorum, "votes_present") < number_in(quorum, "votes_needed") ||
           (flag_in(quorum, "is_settled") && flag_in(quorum, "quorum"));
  });
}

void wait_until_counted(Client& client, const std::string& member) {
  const auto is_counted = [&] {
    const json::object quorum = quorum_of(client);
    return flag_in(seat_of(quorum, member), "is_present") && flag_in(quorum, "is_settled");
  };
  if (poll_until_true(client, client.limit(), is_counted)) return;
  fail(Code::kTimeout, member + " is a running member, but the votes have not been adjusted yet.",
       "See what is missing: failsim explain quorum");
}

std::string drain_for_stop(Client& client, const std::string& node, milliseconds limit) {
  try {
    if (is_witness(request::node_named(node))) return "";
    const bool can_move =
        flag_in(cluster_view(client), "quorum") && cluster_setting(client, "DrainOnShutdown") != 0;
    if (!can_move) return "";
    const auto deadline = drain_deadline(client, limit);
    const bool takes_offline = cluster_setting(client, "ClusterFunctionalLevel") >= 8;
    return wait_for_drain(client, begin_drain(client, node, takes_offline), deadline);
  } catch (const Failure& failure) {
    return failure.error.message;
  }
}

std::string drain_for_restart(Client& client, const std::string& node) {
  if (is_witness(request::node_named(node))) return "";
  const auto deadline = drain_deadline(client, kNoTimeLimit);
  return wait_for_drain(client, begin_drain(client, node, false), deadline);
}

void take_groups_offline(Client& client, bool computers_stay_on) {
  const json::value all = client.get("/v1/nodes");
  std::vector<std::string> nodes;
  // All nodes are paused first, so that no group has anywhere to go.
  for (const json::value& one : all.as_array()) {
    const std::string name = text_in(one.as_object(), "name");
    const std::string state = text_in(object_in(one.as_object(), "state"), "name");
    if (state == "Up")
      client.write("POST", "/v1/nodes/" + name + "/pause", {{"until_start", true}});
    if (state == "Up" || state == "Paused") nodes.push_back(name);
  }
  const auto deadline = drain_deadline(client, kNoTimeLimit);
  std::vector<std::uint64_t> drains;
  drains.reserve(nodes.size());
  for (const std::string& node : nodes) drains.push_back(begin_drain(client, node, true));
  if (!computers_stay_on && cluster_setting(client, "ClusterFunctionalLevel") >= 13) {
    const json::value vms = client.get("/v1/objects/vm?select=owner_node&where=is_clustered%3DFALSE");
    for (const std::string& node : nodes) {
      if (std::ranges::count(vms.as_array(), json::value{{"owner_node", node}}) == 0) continue;
      drains.push_back(task_in(client.write("POST", "/v1/nodes/" + node + "/stop-unclustered-vms")));
    }
  }
  for (const std::uint64_t drain : drains) {
    const std::string left = wait_for_drain(client, drain, deadline);
    if (left.empty()) continue;
    fail(Code::kOperationAborted, "The cluster is still running, and its nodes are paused. " + left,
         "Try again, or leave out --offline to turn the remaining VMs off.");
  }
}

pid_t end_node(const ClusterDirectory& directory, const std::string& name, int signal) {
  const std::optional<NodeProcess> process = process_of_node(directory, name);
  if (!process || !send_signal(*process, signal)) {
    fail(Code::kNodeDown, name + " is not running, so there is no process to stop.",
         "Start it with: failsim node start " + name);
  }
  if (signal != SIGKILL) send_signal(*process, SIGCONT);  // a stopped one would not notice
  wait_for_end(name, *process);
  return process->pid;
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

pid_t start_node(const ClusterDirectory& directory, const ClusterDescription& description,
                 std::uint32_t node, milliseconds limit, Start how) {
  begin_start(directory, description, node, how, false);
  Client client(directory, description, limit);
  return wait_until_served(client, node);
}

void begin_start(const ClusterDirectory& directory, const ClusterDescription& description,
                 NodeId node, Start how, bool boots) {
  const std::string name = directory.names().node(node);
  if (!directory.supervised()) {
    fail(Code::kConnectionRefused,
         "Cluster " + description.name + " is not running, so " + name + " cannot be started.",
         "Start the whole cluster with: failsim up --detach --dir " +
             shell_word(directory.path().string()));
  }
  check_node_directory(directory, node);
  if (const std::optional<NodeProcess> former = process_of_node(directory, name)) {
    if (is_ending(*former)) {
      wait_for_end(name, *former);
    } else if (how == Start::kFromBackup ||
               (how != Start::kAsUsual && runs_service(directory, node))) {
      end_node(directory, name, SIGTERM);
    }
  }
  json::object command = {
      {"command", "start"}, {"node", node_name(node)}, {"how", static_cast<std::uint64_t>(how)}};
  if (boots && how == Start::kAsUsual) command["boots"] = true;
  command_supervisor(directory, command);
}

pid_t wait_until_served(Client& client, NodeId node) {
  const ClusterDirectory& directory = client.directory();
  const std::string name = directory.names().node(node);
  const milliseconds limit = client.limit();
  wait_for_computer(client, node);
  std::optional<NodeProcess> process;
  const auto answers = [&] {
    process = process_of_node(directory, name);
    if (has_ended(directory, name)) ended_at_once(directory, node);
    const HttpAnswer answer = client.ask(node, "/v1/status", kAskLimit);
    return process && answer.transport == Transport::kAnswered && answer.status == 200;
  };
  if (poll_until_true(client, limit, answers)) return process->pid;
  fail(Code::kTimeout,
       name + " was started, but its HTTP API did not respond within " +
           show_duration_ms(static_cast<std::uint64_t>(limit.count())) + ".",
       "Read its log with: failsim logs " + name);
}

void wait_for_known_leader(Client& client, NodeId node) {
  const auto is_led = [&] {
    const auto status = parse_object(client.ask(node, "/v1/status", kAskLimit).body);
    return status && flag_in(*status, "quorum");
  };
  if (poll_until_true(client, client.limit(), is_led)) return;
  const std::string name = client.directory().names().node(node);
  fail(Code::kTimeout, name + " is running but has no leader yet.",
       "Read its log with: failsim logs " + name);
}

void wait_until_up(Client& client, const std::string& node, bool or_joining) {
  const auto has_joined = [&] {
    if (has_ended(client.directory(), node)) {
      ended_at_once(client.directory(), node_number(client.directory(), node));
    }
    if (!flag_in(cluster_view(client), "quorum") || is_up(client, node)) return true;
    const json::object row = row_of_node(client, node);
    if (or_joining && enum_name_in(row, "state") == "Joining") return true;
    if (is_kept_out(row)) {
      fail(Code::kNodeNotAvailable, node + " is running but cannot join: it is in quarantine.",
           "'failsim node clear-quarantine " + node + "' clears the quarantine.");
    }
    return false;
  };
  if (poll_until_true(client, client.limit(), has_joined)) return;
  fail(Code::kTimeout,
       node + " is running, but the cluster still does not report it as Up after " +
           show_duration_ms(static_cast<std::uint64_t>(client.limit().count())) + ".",
       "Look for the cause with: failsim fault list, failsim logs " + node);
}

}  // namespace failsim::cli
