// up, down, reset and ps.
#include <array>

#include <limits.h>
#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/property/profile.h"
#include "cluster/state/cluster_state.h"
#include "tools/analysis/sweep/service/deployment.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/launcher.h"
#include "tools/backend/operations/reset.h"
#include "tools/backend/operations/snapshot.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/backend/tie.h"
#include "tools/base/readable.h"
#include "tools/check/wording.h"
#include "tools/cli/import_option.h"
#include "tools/cli/launch_options.h"
#include "tools/cli/listing.h"
#include "tools/cli/service_option.h"
#include "tools/cli/verb.h"
#include "tools/control/drain.h"

namespace failsim::cli {
namespace {

// For those who ask from other machines; nothing if they cannot.
std::string from_outside(const json::object& endpoints) {
  const json::object& first = array_in(endpoints, "nodes").front().as_object();
  const auto at = node::parse_endpoint(text_in(first, "outside"_opt));
  if (!at) return "";
  const bool is_any = at->address == "0.0.0.0" || at->address == "::";
  std::array<char, HOST_NAME_MAX + 1> machine = {};
  const bool has_name = ::gethostname(machine.data(), machine.size() - 1) == 0;
  const std::string host = is_any && has_name
                               ? std::string(machine.data()) + ":" + std::to_string(at->port)
                               : at->text();
  return "\nClients on other machines need these two files: " + text_in(endpoints, "token_file") +
         " and " + text_in(endpoints, "certificate_file") +
         "\n  curl --cacert certificate.pem -H \"Authorization: Bearer $(cat token)\" https://" +
         host + "/v1/status";
}

std::string profile_sentence(std::string_view profile) {
  if (profile != kFastProfile)
    return "The cluster has the defaults of Windows Server " + std::string(profile) + ".";
  return "Default timeouts are short. For those of Windows Server, create a cluster with "
         "--profile " +
         std::string(profiles().back().name) + ".";
}

void show_ready(Context& context, const json::object& endpoints, bool goes_on) {
  if (context.json()) return context.output().data(endpoints);
  const json::array& nodes = array_in(endpoints, "nodes");
  context.output().table_of(nodes, {"name", "address", "api_port", "pid"});
  if (const json::object& winrm = object_in(endpoints, "winrm"_opt); !winrm.empty()) {
    context.output().message("WinRM is at " + text_in(winrm, "endpoint") + " for user " +
                             text_in(winrm, "user") + "; the password is in " +
                             text_in(winrm, "file") + ".");
    const std::string lack = text_in(winrm, "no_scripts");
    if (!lack.empty()) context.output().message("Only single cmdlets are supported. " + lack);
  }
  const ClusterDirectory directory(text_in(endpoints, "directory"));
  if (!goes_on) {
    context.output().message(
        profile_sentence(ClusterState::born(bootstrap_in(directory)).profile().name));
  }
  if (endpoints.at("backend") == "virtual") context.output().message(kVirtualClusterNote);
  const bool only = Registry(state_directory()).running().size() == 1;
  const std::string failsim =
      only ? "  failsim " : "  failsim --dir " + shell_word(text_in(endpoints, "directory")) + " ";
  const auto is_left_out = [](const json::value& node) {
    return is_null_in(node.as_object(), "pid");
  };
  if (std::any_of(nodes.begin(), nodes.end(), is_left_out)) {
    return context.output().message("Cluster " + text_in(endpoints, "cluster") +
                                    " is only partly running. Next:\n" + failsim +
                                    "explain quorum");
  }
  std::string text =
      "Cluster " + text_in(endpoints, "cluster") + " is ready in " + directory.path().string();
  if (goes_on) {
    text += " and has kept its previous state (to start over: failsim up --fresh). Next:\n";
  } else {
    text += ". Next:\n" + failsim + "vm create web --start\n";
    if (nodes.size() > 1) text += failsim + "migrate web\n";
  }
  context.output().message(text + failsim + "status" + from_outside(endpoints));
}

// With two clusters, every later command has to choose one of them.
void warn_of_other_clusters(Context& context, const Arguments& arguments,
                            const LaunchOptions& options) {
  std::vector<std::string> others;
  for (const RunningCluster& cluster : Registry(state_directory()).running()) {
    others.push_back(cluster.name + " in " + cluster.directory.string());
  }
  if (others.empty() || options.directory.supervised()) return;
  const std::string warning = "This starts another cluster beside " + first_names(others, 3) +
                              ". Commands will need --cluster or --dir to choose one.";
  const bool is_chosen = arguments.given("--name") || !context.options().cluster.empty() ||
                         !context.options().directory.empty();
  is_chosen ? context.output().message(warning) : context.confirm(warning);
}

LaunchOptions options_of_up(const Context& context, const Arguments& arguments) {
  LaunchOptions options = launch_options(context, arguments);
  options.exit_with = exit_with_process(arguments);
  wait_for_watchdog(options.directory);
  return options;
}

int up_from_file(Context& context, const Arguments& arguments) {
  const whatif::ClusterFile file = file_to_import(context, arguments);
  const bool is_named = arguments.given("--name") || !context.options().cluster.empty();
  const LaunchOptions options =
      options_of_up(context, is_named ? arguments : arguments.with("--name", file.name));
  warn_of_other_clusters(context, arguments, options);
  return launch_imported(context, file, options, arguments.flag("--detach"));
}

// As after an import, the cluster of a foreground command ends with that command.
int up_with_services(Context& context, const Arguments& typed) {
  const sweep::ServiceFile services = sweep::read_service_file(typed.text("--service"));
  sweep::check_programs(services);
  if (typed.text("--on") == "virtual")
    fail_usage("Services need real time, so they cannot run with --on virtual.", "Leave it out.");
  std::optional<whatif::ClusterFile> file;
  if (typed.given("--import")) file = file_to_import(context, typed);
  const bool takes_name = file && !typed.given("--name") && context.options().cluster.empty();
  const Arguments arguments = takes_name ? typed.with("--name", file->name) : typed;
  LaunchOptions options = options_of_up(context, arguments);
  const ClusterDirectory directory = options.directory;
  if (!directory.description() || options.fresh) options = options_of_up(context, with_nodes_for(services, arguments));
  const bool launches = !directory.supervised() || options.fresh || file;
  const Life life = arguments.flag("--detach") ? Life::kUntilDown : Life::kUntilCallerEnds;
  warn_of_other_clusters(context, arguments, options);
  if (file) {
    import_cluster(context, *file, options, life);
  } else if (launches) {
    launch_in_background(options, life);
  }
  const RunningProcesses running = directory.processes().value_or(RunningProcesses());
  json::object endpoints = endpoints_of(directory, directory.description().value(), running);
  endpoints["services"] = start_services(context, services, directory);
  if (context.json()) context.output().data(endpoints);
  context.output().message("Cluster " + text_in(endpoints, "cluster") + " is ready in " + directory.path().string() + ".");
  while (launches && life == Life::kUntilCallerEnds && !wait_until_gone(running.supervisor, kNoTimeLimit)) {
  }
  return 0;
}

int up(Context& context, const Arguments& arguments) {
  if (!arguments.given("--import")) refuse_encoding_option(arguments);
  if (arguments.given("--service")) return up_with_services(context, arguments);
  if (arguments.given("--import")) return up_from_file(context, arguments);
  refuse_column_option(arguments);
  const LaunchOptions options = options_of_up(context, arguments);
  warn_of_other_clusters(context, arguments, options);
  const bool goes_on = options.directory.description().has_value() && !options.fresh;
  const auto ready = [&](const json::object& endpoints) {
    show_ready(context, endpoints, goes_on);
  };
  if (!arguments.flag("--detach")) return launch_in_foreground(options, !context.json(), ready);
  ready(launch_in_background(options, Life::kUntilDown));
  return 0;
}

int down(Context& context, const Arguments& arguments) {
  if (const auto stopped = context.last_stopped(); stopped && arguments.flag("--purge")) {
    fail(Code::kConnectionRefused, "No cluster is running.",
         "To delete the one that stopped last: failsim down --purge --dir " +
             shell_word(stopped->path().string()));
  }
  if (arguments.flag("--purge")) context.require_chosen_cluster("down --purge");
  const ClusterDirectory directory = context.directory();
  const ClusterDescription description = context.description();
  if (arguments.flag("--offline") && directory.processes())
    perform(context.client(), control::take_groups_offline, false);
  const bool ran = take_down(directory);
  const bool is_purged = arguments.flag("--purge");
  if (is_purged) purge(directory);
  const std::optional<Tie> tie = read_tie(directory);
  const std::string until =
      tie ? " until process " + std::to_string(tie->owner.pid) + " exits." : ".";
  std::string data = ".";
  if (is_purged) {
    data = ", and its data has been removed.";
  } else if (description.is_virtual) {
    data = "; a virtual cluster keeps nothing but its logs and events.";
  } else if (ran) {
    data = "; " + directory.path().string() + " keeps its state" + until;
  }
  context.output().message("Cluster " + description.name + (ran ? " is down" : " was not running") +
                           data);
  if (context.json()) {
    context.output().data(json::object{{"cluster", description.name},
                                       {"directory", directory.path().string()},
                                       {"was_running", ran}});
  }
  return 0;
}

int reset_to(Context& context, const std::string& name) {
  check_name("snapshot", name);
  context.require_chosen_cluster("reset");
  const json::object snapshot = reset_to_snapshot(context.client(), name);
  if (context.json()) context.output().data(snapshot);
  context.output().message("Cluster " + context.description().name + " is reset to the snapshot " +
                           name + ".");
  return 0;
}

int reset_verb(Context& context, const Arguments& arguments) {
  if (arguments.given("--to")) return reset_to(context, arguments.text("--to"));
  context.require_chosen_cluster("reset");
  const ResetDone done = reset_cluster(context.client());
  if (context.json()) context.output().data(to_json(done));
  context.output().message("Cluster " + context.description().name +
                           " is reset: " + counted(done.faults, "fault") + " healed, " +
                           counted(done.nodes, "node") + " brought back, " +
                           counted(done.groups, "group") + " deleted, " +
                           counted(done.properties, "setting") + " restored.");
  return 0;
}

json::array running_clusters(Context&, const Arguments&) {
  json::array rows;
  for (const RunningCluster& cluster : Registry(state_directory()).running()) {
    const bool ready = fs::exists(ClusterDirectory(cluster.directory).endpoints_file());
    rows.push_back(json::object{{"name", cluster.name},
                                {"nodes", cluster.nodes},
                                {"pid", cluster.supervisor.pid},
                                {"ready", ready},
                                {"directory", cluster.directory.string()}});
  }
  return rows;
}

}  // namespace

std::vector<Verb> cluster_verbs() {
  return {
      {"up", "Start a cluster, creating it if it does not exist", up_arguments(),
       "  failsim up --detach\n"
       "  failsim up -n 5 --name lab --detach\n"
       "  failsim up --nodes HV01,HV02,HV03,HV04 --sites East,West --detach\n"
       "  failsim up --dir ./c1 --set SameSubnetDelay=250 --set SameSubnetThreshold=3\n"
       "  failsim up --profile 2019 --detach\n"
       "  failsim up --import cluster.yaml --detach\n"
       "  failsim up --on virtual --profile 2022 --detach\n"
       "  failsim up --winrm --detach\n"
       "  failsim up --dir ./c1 --seed 7 --ready-file ready.json --detach\n"
       "  failsim up --dir ./c1 --exit-with parent --detach\n"
       "  failsim up --netns --detach\n"
       "  failsim up --listen 0.0.0.0 --no-faults --detach\n"
       "  failsim up --record --detach\n",
       up},
      {"down",
       "Stop every process of a cluster and keep its data",
       {flag("--offline",
             "First take every group offline with its `OfflineAction`, which saves a VM by "
             "default. The next `up` brings the groups back"),
        flag("--purge",
             "Also delete the cluster's data. A cluster with its own name or directory must be "
             "chosen with --cluster or --dir")},
       "  failsim down\n  failsim down --offline\n  failsim down --cluster lab\n",
       down},
      {"reset",
       "Heal all faults, bring all nodes back, delete every VM and group, and reset the properties",
       {option("--to", "SNAPSHOT",
               "Return to this snapshot instead, including its members, witness, cluster time, "
               "events and failure counts")},
       "  failsim reset\n  failsim reset --to start\n",
       reset_verb},
      list_verb("ps", "List the running clusters",
                {.columns = {"name", "nodes", "pid", "ready", "directory"},
                 .if_none = "No cluster is running. Start one with: failsim up --detach"},
                running_clusters),
  };
}

}  // namespace failsim::cli
