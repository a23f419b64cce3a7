// The command `logs`, which prints and follows the logs of the nodes.
#include <chrono>
#include <iostream>
#include <thread>

#include "tools/backend/client/nodes.h"
#include "tools/cli/merged_logs.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kLogPause{200};

int print_logs(Context& context, const Arguments& arguments) {
  const std::uint64_t tail = tail_count(arguments);
  const bool follows = arguments.flag("--follow");
  const ClusterDirectory directory = context.directory();
  ClusterNames names = context.description().names;
  const bool all = !arguments.given("NODE");
  const NodeId only = all ? kNoNode : node_number(directory, arguments.text("NODE"));
  const auto print = [&](NodeId node, const std::string& line) {
    if (context.json()) {
      context.output().data(json::object{{"node", names.node(node)}, {"line", line}});
    } else {
      std::cout << (all ? names.node(node) + " | " : "") << line << "\n";
    }
  };
  MergedLogs logs;
  for (bool is_first = true;; is_first = false) {
    const bool is_final = !follows || !directory.supervised();
    if (is_first || !is_final) {
      // A node that is added later is followed, too.
      for (const NodeId node : directory.members()) {
        if (all || node == only) logs.add(node, directory.node_log(node), tail);
      }
      names = directory.names();
    }
    logs.print_new(is_final, print);
    std::cout << std::flush;
    if (is_final) return 0;
    std::this_thread::sleep_for(kLogPause);
  }
}

}  // namespace

std::vector<Verb> log_verbs() {
  return {{"logs",
           "Print the node logs, merged by time",
           {optional_positional("NODE", "Print only the log of this node"),
            option("--tail", "COUNT", "Print only the last lines of each log"),
            flag("-f,--follow", "Print new lines until the cluster goes down")},
           "  failsim logs\n  failsim logs node-2 --tail 20 -f\n",
           print_logs}};
}

}  // namespace failsim::cli
