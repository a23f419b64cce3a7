// The commands `cluster stop` and `cluster start`. Unlike `down` and `up`, they leave the
// supervisor and the gateway running, so a remote client can use them.
#include "tools/backend/client/intercepted_command.h"
#include "tools/backend/operations/node_commands.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

int report_power(Context& context, const std::string& outcome, const json::array& nodes) {
  context.output().message("Cluster " + context.description().name + outcome);
  if (context.json()) context.output().data(json::object{{"nodes", nodes}});
  return 0;
}

request::Typed cluster_power_command(const std::string& verb, const Arguments& arguments) {
  request::Typed command{verb, {}, {}};
  if (arguments.flag("--service")) command.options["--service"] = "true";
  return command;
}

int stop_cluster(Context& context, const Arguments& arguments) {
  json::array nodes;
  perform_intercepted(context.directory(), cluster_power_command("cluster stop", arguments), [&] {
    nodes = stop_all_nodes(context.client(), arguments.flag("--service"));
  });
  return report_power(context, " has stopped.", nodes);
}

int start_cluster(Context& context, const Arguments& arguments) {
  json::array nodes;
  perform_intercepted(context.directory(), cluster_power_command("cluster start", arguments), [&] {
    nodes = start_all_nodes(context.client(), arguments.flag("--service"));
  });
  return report_power(context, " runs.", nodes);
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
           stop_cluster},
          {"cluster start",
           "Start all nodes that do not run. The groups that were online start again",
           {flag("--service",
                 "Start the Cluster service on the computers that are on, and boot no other")},
           "  failsim cluster start\n",
           start_cluster}};
}

}  // namespace failsim::cli
