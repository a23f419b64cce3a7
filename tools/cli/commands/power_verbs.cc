// The commands `cluster stop` and `cluster start`. Unlike `down` and `up`, they leave the
// supervisor and the gateway running, so a remote client can use them.
#include "tools/backend/client/intercepted_command.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/cli/verb.h"
#include "tools/control/nodes.h"

namespace failsim::cli {
namespace {

int change_power(const std::string& verb, Context& context, const Arguments& arguments) {
  const bool stops = verb == "cluster stop";
  request::Typed command{verb, {}, {}};
  if (arguments.flag("--service")) command.options["--service"] = "true";
  json::array nodes;
  perform_intercepted(context.directory(), command, [&] {
    const auto operation = stops ? control::stop_all_nodes : control::start_all_nodes;
    for (const NodeId node : perform(context.client(), operation, arguments.flag("--service")))
      nodes.emplace_back(context.names().node(node));
  });
  context.output().message("Cluster " + context.description().name +
                           (stops ? " has stopped." : " is running."));
  if (context.json()) context.output().data(json::object{{"nodes", nodes}});
  return 0;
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
           {flag("--service", "Stop only the Cluster service, and leave the computers on")},
           "  failsim cluster stop\n",
           std::bind_front(change_power, "cluster stop")},
          {"cluster start",
           "Start all nodes that do not run. The groups that were online start again",
           {flag("--service",
                 "Start the Cluster service on the computers that are on, and boot no other")},
           "  failsim cluster start\n",
           std::bind_front(change_power, "cluster start")}};
}

}  // namespace failsim::cli
