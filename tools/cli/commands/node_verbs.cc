// node list, show, add, evict, pause, resume, kill, start and stop.
#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "cluster/request/typed.h"
#include "node/model/classes.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/cli/listing.h"
#include "tools/cli/problem_source.h"
#include "tools/cli/verb.h"
#include "tools/control/nodes.h"

namespace failsim::cli {
namespace {

// Returns the canonical name of the argument NODE, which must be a member of the cluster.
std::string member_in(Context& context, const Arguments& arguments) {
  const ClusterDescription description = context.description();
  return description.names.node(node_number(context.directory(), arguments.text("NODE")));
}

std::string node_in(Context& context, const Arguments& arguments) {
  return context.names().canonical(arguments.text("NODE"));
}

// Without any answer the processes still tell something: a dead one is Down.
json::array nodes_from_directory(const ClusterDirectory& directory,
                                 const ClusterDescription& description) {
  json::array nodes;
  for (const NodeId id : directory.nodes()) {
    const std::string name = description.names.node(id);
    const bool alive = process_of_node(directory, name).has_value();
    nodes.push_back(
        json::object{{"name", name},
                     {"id", id},
                     {"state", alive ? enumeration(3, "Joining") : enumeration(1, "Down")},
                     {"address", description.node_address(id)}});
  }
  return nodes;
}

// The fullest list that can be had: of the whole cluster, of one node without quorum, of the files.
json::array list_of_nodes(Context& context, const Arguments&) {
  json::value nodes;
  bool has_quorum = false;
  for (const bool is_full : {true, false}) {
    try {
      const json::object status = cluster_view(context.client());
      has_quorum = flag_in(status, "quorum");
      nodes = is_full ? context.client().get("/v1/nodes") : array_in(status, "nodes");
      break;
    } catch (const Failure& failure) {
      if (!is_absence(failure)) throw;
    }
  }
  if (!nodes.is_array()) nodes = nodes_from_directory(context.directory(), context.description());
  annotate_nodes(context.directory(), has_quorum, nodes);
  return nodes.get_array();
}

std::string state_and_power(const json::object& node) {
  const std::string state = displayed_node_state(node);
  const std::string computer = text_in(node, "computer");
  if (flag_in(node, "is_shutdown_postponed"_opt)) return state + ", shutdown postponed";
  if (computer == "Booting") return state + ", booting";
  if (computer == "ShuttingDown") return state + ", shutting down";
  if (computer == "On" && text_in(node, "service") == "Stopped") return state + ", service stopped";
  return state;
}

std::string drain_summary(const json::object& node) {
  return plain_in(object_in(node, "drain"_opt), "summary");
}

Listing node_listing() {
  return {.columns = {"name",
                      {"state", "", state_and_power},
                      "site",
                      count_column("vms"),
                      "memory_bytes",
                      {"memory_in_use_bytes", "in use"},
                      "address",
                      "pid"},
          .if_none = "There are no nodes.",
          .type = &model::kNode,
          .state_key = "state",
          .shows_problems = true};
}

Columns node_details() {
  return {"name",         {"state", "", state_and_power}, "site",
          "memory_bytes", "memory_in_use_bytes",          names_column("vms", "VMs"),
          "address",      {"pid", "process ID"},          "booted"};
}

Columns drain_details(const json::object& drain) {
  if (drain.empty()) return {};
  Columns columns = {Column("drain", "", drain_summary)};
  for (const char* key : {"moving", "queued"}) {
    if (array_in(drain, key).empty()) continue;
    columns.emplace_back(key, "", [key](const json::object& node) {
      return names_column(key).text(node.at("drain").as_object());
    });
  }
  if (!is_null_in(drain, "failure")) {
    columns.emplace_back("drain_failure", "", [](const json::object& node) {
      return plain(node.at("drain").at("failure"));
    });
  }
  return columns;
}

int show_node(Context& context, const Arguments& arguments) {
  const std::string name = member_in(context, arguments);
  for (const json::value& node : list_of_nodes(context, arguments)) {
    if (text_in(node.as_object(), "name") != name) continue;
    Columns columns = node_details();
    for (Column& column : drain_details(object_in(node.as_object(), "drain"_opt)))
      columns.push_back(std::move(column));
    print_with_problems(context, columns, "node", node.as_object());
    return 0;
  }
  fail(Code::kNodeNotFound, "The cluster does not list " + name + ".", "See: failsim node list");
}

std::string outcome_phrase(const request::Typed& command, const control::NodeOutcome& node) {
  if (command.verb == "node kill") return "was killed";
  if (command.verb == "node cancel-shutdown") return "stays on";
  if (command.verb == "node start") {
    return node.was_running ? "has joined"
           : node.pid == 0  ? "is booting"
           : command.has("--force-quorum")
               ? "is running, and its copy of the cluster database is now authoritative"
               : "is running";
  }
  const bool restarts = command.verb == "node restart";
  if (command.has("--service")) return "has stopped its Cluster service";
  if (command.has("--delay")) {
    return (restarts ? "restarts in " : "shuts down in ") + command.option("--delay");
  }
  if (command.has("--no-wait")) return restarts ? "is restarting" : "is shutting down";
  return restarts ? "has restarted" : "has stopped";
}

int control_node(const std::string& verb, Context& context, const Arguments& arguments) {
  const request::Typed command = command_typed(verb, arguments);
  const control::NodeOutcome node = perform_node_command(context.client(), command);
  if (!node.drain_problem.empty()) context.output().message(node.drain_problem);
  const std::string process = node.pid == 0 ? "" : " (process " + std::to_string(node.pid) + ")";
  context.output().message(node.name + process + " " + outcome_phrase(command, node) + ".");
  if (context.json()) context.output().data(to_json(node));
  return 0;
}

int let_join(Context& context, const Arguments& arguments) {
  const std::string name = node_in(context, arguments);
  const json::value answer =
      context.client().write("POST", "/v1/nodes/" + name + "/clear-quarantine");
  context.print(answer, name + " may join again.");
  return 0;
}

bool cluster_has_quorum(Client& client) {
  try {
    return flag_in(cluster_view(client), "quorum");
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    return false;
  }
}

int start(Context& context, const Arguments& arguments) {
  control::start_of(
      command_typed("node start", arguments));  // A usage error precedes the question.
  if (arguments.flag("--force-quorum") && !context.json() && cluster_has_quorum(context.client())) {
    context.confirm(
        "The cluster has quorum, so there is no need to force it. Forcing quorum "
        "restarts every VM, and discards the changes that " +
        member_in(context, arguments) + " does not have.");
  }
  return control_node("node start", context, arguments);
}

int add_node(Context& context, const Arguments& arguments) {
  Client& client = context.client();
  SupervisedCluster cluster(client);
  const std::string name =
      arguments.given("NAME") ? arguments.text("NAME") : cluster.quorum().next_node;
  control::change_members(cluster, request_typed(context, "node add", arguments.with("NAME", name)))
      .get();
  const NodeId node = cluster.member_named(name);
  control::wait_until_joined(cluster, node, control::Joined::kUp).get();
  control::wait_until_counted(cluster, node).get();
  if (context.json()) {
    context.output().data(client.get("/v1/nodes/" + name));
  } else {
    context.output().line(name + " has joined. " + sum_of_votes(quorum_of(client)));
  }
  return 0;
}

// Unlike the request, the command can choose the name.
std::vector<Argument> add_arguments() {
  std::vector<Argument> arguments = arguments_of("node add", {});
  arguments.front() = optional_positional(
      "NAME", "The name of the node (default: `node-N`, where N is the next free node ID)");
  return arguments;
}

int evict_node(Context& context, const Arguments& arguments) {
  Client& client = context.client();
  SupervisedCluster cluster(client);
  const pb::Request request = request_typed(context, "node evict", arguments);
  const auto task = wait_for_task(client, control::request_members(cluster, request).get().task());
  require_success(task);
  cluster.admit_members("");
  if (context.json()) {
    context.output().data(task);
  } else {
    context.output().line(node_in(context, arguments) + " is evicted. " +
                          sum_of_votes(quorum_of(client)));
  }
  return 0;
}

std::string drain_sentence(const json::object& node) {
  const json::object drain = object_in(node, "drain");
  const std::uint64_t groups = number_in(drain, "vms");  // It counts groups without a VM, too.
  return text_in(node, "name") + " is paused" +
         (groups == 0 ? " and had nothing to move."
                      : " and drained: " + counted(groups, "group") + " moved away.");
}

// "Paused" alone would read as safe to restart.
void warn_if_in_use(Context& context, const std::string& node) {
  const ProblemList problems = read_problems(context.client()).of("node", {node});
  for (const json::value& problem : problems.rows()) {
    if (problem.at("severity") != "warning") continue;
    context.output().message(plain(problem.at("summary")) + " " + plain(problem.at("cause")));
  }
}

// Waits for the drain, and shows its progress on a terminal.
void follow_drain(Context& context, const std::string& node, std::uint64_t task) {
  Progress progress(!context.json());
  const std::string target = "/v1/tasks/" + std::to_string(task);
  while (progress.on_terminal()) {
    const json::value found =
        patient_poll(context.client(), target, std::chrono::milliseconds(200));
    if (flag_in(found.as_object(), "is_complete")) break;
    const json::value row = context.client().get("/v1/nodes/" + node);
    progress.draw(node + ": " + drain_summary(row.as_object()));
  }
  progress.clear();
  require_success(wait_for_task(context.client(), task));
  if (!context.json()) warn_if_in_use(context, node);
}

int pause(Context& context, const Arguments& arguments) {
  const std::string name = node_in(context, arguments);
  const json::value answer =
      context.client().write(call_of(request_typed(context, "node pause", arguments)));
  const bool waits = !arguments.flag("--no-wait");
  if (waits) follow_drain(context, name, task_in(answer));
  const json::value node = context.client().get("/v1/nodes/" + name);
  if (context.json()) {
    context.output().data(waits ? node : answer);
  } else if (!arguments.flag("--drain")) {
    context.output().line(name + " is paused.");
  } else {
    context.output().line(waits ? drain_sentence(node.as_object())
                                : name + " is paused; its groups are being moved to other nodes.");
  }
  return 0;
}

int resume(Context& context, const Arguments& arguments) {
  const std::string name = node_in(context, arguments);
  const json::value answer =
      context.client().write(call_of(request_typed(context, "node resume", arguments)));
  context.print(answer, name + " is resumed and accepts VMs again.");
  return 0;
}

}  // namespace

std::vector<Verb> node_verbs() {
  const Argument node = positional("NODE", "The name of a node, for example node-2");
  return {
      {"node",
       "List, add, evict, pause, drain, resume, start, stop, restart and kill nodes",
       {},
       "  failsim node list\n",
       nullptr},
      list_verb("node list", "List the nodes", node_listing(), list_of_nodes),
      {"node show", "Show one node", {node}, "  failsim node show node-1\n", show_node},
      {"node add", "Add a node, start it, and wait until it is Up", add_arguments(),
       "  failsim node add\n  failsim node add HV04 --memory 512GiB --site West\n", add_node},
      {"node evict",
       "Permanently remove a node from the cluster. Its VMs are turned off, and boot on other "
       "nodes",
       arguments_of("node evict", {}),
       "  failsim node pause node-2 --drain\n  failsim node evict node-2\n", evict_node},
      {"node pause", "Pause a node so that no VMs are placed on it, and optionally drain the node",
       arguments_of("node pause", {flag("--no-wait", "Do not wait for the drain to finish")}),
       "  failsim node pause node-2 --drain\n", pause},
      {"node resume", "Resume a paused node so that it accepts VMs again",
       arguments_of("node resume", {}), "  failsim node resume node-2 --failback immediate\n",
       resume},
      {"node clear-quarantine", "Clear the quarantine of a node so that it can rejoin the cluster",
       arguments_of("node clear-quarantine", {}), "  failsim node clear-quarantine node-2\n",
       let_join},
      {"node kill", "Kill a node's process (SIGKILL) and wait until it has exited",
       arguments_of("node kill", {}), "  failsim node kill node-2\n",
       std::bind_front(control_node, "node kill")},
      {"node start", "Start a stopped node and wait until it is Up", arguments_of("node start", {}),
       "  failsim node start node-2\n", start},
      {"node stop",
       "Stop a node's process with SIGTERM and wait until the process has exited. The node is "
       "drained first if `DrainOnShutdown` is 1",
       arguments_of("node stop", {}), "  failsim node stop node-2\n",
       std::bind_front(control_node, "node stop")},
      {"node restart",
       "Stop a node as `node stop` does, boot its computer, and wait until the node is Up. The "
       "boot "
       "takes `RebootTime`",
       arguments_of("node restart", {}),
       "  failsim node restart node-2\n  failsim node restart node-2 --force --delay 5m\n",
       std::bind_front(control_node, "node restart")},
      {"node cancel-shutdown", "Cancel a shutdown or restart that was scheduled with `--delay`",
       arguments_of("node cancel-shutdown", {}), "  failsim node cancel-shutdown node-2\n",
       std::bind_front(control_node, "node cancel-shutdown")},
      task_verb("node set", "Change the memory of a node", " was resized.",
                "node-2 --memory 512GB"),
  };
}

}  // namespace failsim::cli
