#include "tools/backend/cluster_file/import.h"

#include <algorithm>
#include <chrono>

#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/request/typed.h"
#include "cluster/state/node_names.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/record_section.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/control/members.h"

namespace failsim::whatif {
namespace {

// Guests with real memory write all of it when they boot.
constexpr std::chrono::minutes kBootLimit(10);

struct UsableNames {
  ClusterNames names;
  std::vector<std::string> warnings;
};

void take_valid_names(const std::vector<std::string>& wanted, NameObjects name_all,
                      std::string (*default_name)(std::uint32_t), UsableNames& usable) {
  std::vector<std::string> taken;
  for (const std::string& name : wanted) {
    taken.push_back(name);
    const std::optional<Error> error = name_all(usable.names, taken);
    if (!error) continue;
    taken.back() = default_name(static_cast<std::uint32_t>(taken.size()));
    usable.warnings.push_back(error->message +
                              " Only 'export' and 'whatif' use that name; other commands use " +
                              taken.back() + ".");
  }
}

// A file may have names that no cluster can have.
UsableNames usable_names(const ClusterFile& file) {
  UsableNames usable;
  take_valid_names(file.names.sites, name_sites, site_name, usable);
  take_valid_names(file.names.networks, name_networks, network_name, usable);
  std::vector<std::string> nodes;
  for (NodeId id = 1; id <= file.node_memory_bytes.size(); ++id) {
    nodes.push_back(file.names.nodes.contains(id) ? file.names.nodes.at(id) : node_name(id));
  }
  const auto is_namesake = [&file](const auto& node) {
    return folded(node.second) == folded(file.name) && node.second != node_name(node.first);
  };
  const std::optional<Error> error =
      std::ranges::any_of(file.names.nodes, is_namesake)
          ? Error{Code::kInvalidParameter,
                  "A node cannot be called '" + file.name + "': the cluster has that name.", ""}
          : name_nodes(usable.names, nodes);
  if (error) {
    usable.warnings.push_back(error->message +
                              " Only 'export' and 'whatif' use the node names of the file; other "
                              "commands use node-1 and so on.");
  }
  return usable;
}

void keep_names(const cli::ClusterDirectory& directory, const Names& names) {
  boost::json::object nodes;
  for (const auto& [id, name] : names.nodes) nodes[node_name(id)] = name;
  const boost::json::object all = {
      {"nodes", nodes},
      {"sites", boost::json::array(names.sites.begin(), names.sites.end())},
      {"networks", boost::json::array(names.networks.begin(), names.networks.end())}};
  cli::replace_file(directory.path() / cli::kNamesFile, boost::json::serialize(all) + "\n");
}

// Once the first events of an import are gone, the others are not worth loading on every node.
void shorten_history(ClusterState& state) {
  constexpr std::size_t kLastEvents = 100;
  while (state.events().size() > kLastEvents) state.erase_event(state.events().begin()->first);
  pb::Cluster cluster = state.cluster();
  cluster.set_first_event(state.events().begin()->first);
  state.put(std::move(cluster));
  for (const auto& [id, task] : SharedMap(state.tasks())) {
    if (task->complete()) state.erase_task(id);
  }
}

// Returns 0 if the node does not answer.
std::uint64_t guests_built_on(cli::Client& client, const pb::Node& node) {
  const cli::HttpAnswer answer = client.ask(node.id(), "/v1/status", client.limit());
  const auto status = cli::parse_object(answer.body).value_or(boost::json::object());
  for (const boost::json::value& row : cli::array_in(status, "nodes")) {
    if (cli::text_in(row.as_object(), "name") != node.name()) continue;
    return cli::number_in(row.as_object(), "guests");
  }
  return 0;
}

// A VM gets a new owner, or the same one again, only if its guest or its node has failed.
void require_no_failover(cli::Client& client, std::uint64_t after_event) {
  for (const boost::json::value& value : cli::events_after(client, after_event)) {
    const boost::json::object& event = value.as_object();
    const std::string kind = cli::text_in(event, "kind");
    if (kind != "owner" && kind != "vm-left-failed") continue;
    cli::fail(Code::kResourceFailed,
              cli::text_in(event, "object") + " did not start: " + cli::text_in(event, "reason"),
              "");
  }
}

void wait_for_guests(cli::Client& client, const ClusterState& state, const pb::Node& node) {
  const auto expected = static_cast<std::uint64_t>(std::ranges::count_if(
      state.groups_on(node.id()), [](const pb::Vm* vm) { return vm->want() != pb::GUEST_ABSENT; }));
  const auto are_built = [&] {
    if (guests_built_on(client, node) >= expected) return true;
    require_no_failover(client, state.cluster().last_event());
    return false;
  };
  if (cli::poll_until_true(client, kBootLimit, are_built)) return;
  cli::fail(Code::kTimeout, "The VMs of " + node.name() + " did not start in time.", "");
}

}  // namespace

void take_creation_options_from(const ClusterFile& file, cli::CreationOptions& birth) {
  birth.nodes = static_cast<std::uint32_t>(file.node_memory_bytes.size());
  birth.names = usable_names(file).names;
  birth.amend_bootstrap = [&file](pb::Bootstrap& bootstrap) { add_layout(file, bootstrap); };
  birth.memory_bytes_by_node = file.node_memory_bytes;
  birth.node_memory_bytes = file.node_memory_bytes.back();  // as those that are added later
  for (const auto& [name, value] : file.settings) {
    birth.properties.insert(
        birth.properties.begin(),
        name + "=" + with_names_of(birth.names, *find(ObjectKind::kCluster, name), value));
  }
}

std::vector<std::string> name_warnings(const ClusterFile& file) {
  return usable_names(file).warnings;
}

void prepare_state(const ClusterFile& file, cli::InitialState& initial) {
  DryRun dry_run(std::move(initial.state), initial.applied, initial.wall_time_ns);
  const std::vector<scenario::Problem> problems = perform_steps(file, dry_run);
  if (!problems.empty()) {
    cli::fail(Code::kInvalidData, "The import failed: " + problems.front().text,
              problems.front().next);
  }
  initial.state = dry_run.state();
  initial.applied = dry_run.applied();
  initial.state.trim_replies(0);
  if (initial.state.cluster().first_event() != 1) shorten_history(initial.state);
}

void finish_import(cli::Client& client, const ClusterFile& file, const ClusterState& state) {
  cli::replace_computer_records(client.directory(), imported_records(file, state));
  if (!name_warnings(file).empty()) keep_names(client.directory(), file.names);
  for (const auto& [id, node] : state.nodes()) wait_for_guests(client, state, *node);
  const NodeId witness = state.cluster().witness();
  if (witness != kNoNode) cli::perform(client, control::wait_until_counted, witness);
  if (!cli::perform(client, control::wait_for_votes)) {
    cli::fail(Code::kTimeout, "The votes of the cluster are still changing.",
              "See what is missing: failsim explain quorum");
  }
}

Names imported_names(const cli::ClusterDirectory& directory) {
  const cli::fs::path path = directory.path() / cli::kNamesFile;
  const auto all = cli::parse_object(cli::read_file(path).value_or("{}"));
  if (!all) cli::fail(Code::kInvalidData, path.string() + " is damaged.", "Remove it.");
  Names names;
  for (const auto& node : cli::object_in(*all, "nodes")) {
    names.nodes[request::node_named(node.key())] = cli::plain(node.value());
  }
  for (const auto& site : cli::array_in(*all, "sites")) names.sites.push_back(cli::plain(site));
  for (const auto& one : cli::array_in(*all, "networks")) names.networks.push_back(cli::plain(one));
  return names;
}

}  // namespace failsim::whatif
