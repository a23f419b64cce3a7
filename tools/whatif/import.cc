#include "tools/whatif/import.h"

#include <set>

#include <boost/json/serialize.hpp>

#include "cluster/request/typed.h"
#include "cluster/vm/lifecycle.h"
#include "tools/client/nodes.h"
#include "tools/client/tasks.h"
#include "tools/launcher/members.h"

namespace failsim::whatif {
namespace {

constexpr std::size_t kTasksAtOnce = 256;  // fewer than a cluster remembers

cli::ApiCall call_for(const pb::Request& request) {
  if (request.has_vm_method()) {
    const auto method = static_cast<VmMethod>(request.vm_method().method());
    const std::string vm = cli::percent_encoded(request.vm_method().vm());
    return {"POST", "/v1/vms/" + vm + "/" + std::string(verb(method)), {}};
  }
  if (!request.has_set_property()) return cli::call_of(request);
  const pb::Request::SetProperty& set = request.set_property();
  return {"PUT",
          "/v1/property?object=" + cli::percent_encoded(set.kind() + "/" + set.object()) +
              "&name=" + set.name(),
          {{"value", to_text(decode_value(set.value()).value())}}};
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

// An order for a resource ends the task of the one before it in the same group, if that is still at
// work. Its own task then tells of both.
void wait_for_last_of_each(cli::Client& client, const std::vector<std::uint64_t>& tasks) {
  std::set<std::string> objects;
  for (auto id = tasks.rbegin(); id != tasks.rend(); ++id) {
    const boost::json::object task = cli::wait_for_task(client, *id);
    const bool is_last = objects.insert(cli::text_in(task, "object")).second;
    if (is_last || cli::enum_value_in(task, "result") != cli::kResultCancelled) {
      cli::require_success(task);
    }
  }
}

}  // namespace

void take_creation_options_from(const ClusterFile& file, cli::CreationOptions& birth) {
  birth.nodes = static_cast<std::uint32_t>(file.node_memory_bytes.size());
  birth.memory_bytes_by_node = file.node_memory_bytes;
  birth.node_memory_bytes = file.node_memory_bytes.back();  // as those that are added later
  for (const auto& [name, value] : file.settings) {
    birth.properties.insert(birth.properties.begin(), name + "=" + to_text(value));
  }
}

void set_up(cli::Client& client, const ClusterFile& file) {
  keep_names(client.directory(), file.names);
  std::vector<std::uint64_t> tasks;
  const auto wait = [&] { wait_for_last_of_each(client, std::exchange(tasks, {})); };
  for (const SetupStep& step : file.steps) {
    if (step.waits || tasks.size() == kTasksAtOnce) wait();
    const boost::json::value answer = client.write(call_for(step.request));
    if (step.request.has_set_property()) continue;
    tasks.push_back(cli::task_in(answer));
    if (!step.request.has_evict_node() && !step.request.has_set_quorum()) continue;
    wait();
    cli::follow_members(client);
  }
  wait();
  const NodeId witness = file.state.cluster().witness();
  if (witness != kNoNode) cli::wait_until_counted(client, node_name(witness));
  if (!cli::wait_for_votes(client)) {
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
