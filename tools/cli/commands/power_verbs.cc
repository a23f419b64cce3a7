// The commands `cluster stop` and `cluster start`. Unlike `down` and `up`, they leave the
// supervisor and the gateway running, so a remote client can use them.
#include <csignal>

#include "tools/backend/client/nodes.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

int report_power(Context& context, const std::string& outcome, const json::array& nodes) {
  context.output().message("Cluster " + context.description().name + outcome);
  if (context.json()) context.output().data(json::object{{"nodes", nodes}});
  return 0;
}

int stop_cluster(Context& context, const Arguments&) {
  const ClusterDirectory directory = context.directory();
  json::array stopped;
  for (const NodeId id : directory.nodes()) {
    const std::string node = directory.names().node(id);
    if (process_of_node(directory, node)) stopped.emplace_back(node);
  }
  if (!stopped.empty()) take_groups_offline(context.client());
  for (const json::value& node : stopped) end_node(directory, plain(node), SIGTERM);
  return report_power(context, " has stopped.", stopped);
}

int start_cluster(Context& context, const Arguments&) {
  Client& client = context.client();
  const ClusterDirectory& directory = client.directory();
  json::array started;
  for (const NodeId id : directory.nodes()) {
    const std::string node = directory.names().node(id);
    if (process_of_node(directory, node)) continue;
    start_node(directory, client.description(), id, client.limit());
    started.emplace_back(node);
  }
  for (const NodeId id : directory.nodes()) {
    wait_for_known_leader(client, id);
    wait_until_up(client, directory.names().node(id));
  }
  return report_power(context, " runs.", started);
}

}  // namespace

std::vector<Verb> power_verbs() {
  return {{"cluster",
           "Stop and start all nodes of a running cluster",
           {},
           "  failsim cluster stop\n  failsim cluster start\n",
           nullptr},
          {"cluster stop",
           "Take every group offline with its `OfflineAction`, and stop all nodes",
           {},
           "  failsim cluster stop\n",
           stop_cluster},
          {"cluster start",
           "Start all nodes that do not run. The groups that were online start again",
           {},
           "  failsim cluster start\n",
           start_cluster}};
}

}  // namespace failsim::cli
