// The command `logs`, which prints and follows the logs of the nodes.
#include <chrono>
#include <deque>
#include <iostream>
#include <map>
#include <sstream>
#include <thread>

#include "tools/backend/client/nodes.h"
#include "tools/backend/processes/log_follower.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kLogPause{200};

std::deque<std::string> last_lines(const std::string& text, std::uint64_t count) {
  std::deque<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) {
    lines.push_back(std::move(line));
    if (lines.size() > count) lines.pop_front();
  }
  return lines;
}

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
  std::map<NodeId, LogFollower> followers;
  while (true) {
    // A node that is added later is followed, too.
    for (const NodeId node : directory.members()) {
      if ((!all && node != only) || followers.contains(node)) continue;
      names = directory.names();
      std::string text = read_file(directory.node_log(node)).value_or("");
      if (follows) text.resize(text.rfind('\n') + 1);  // The follower completes the last line.
      for (const std::string& line : last_lines(text, tail)) print(node, line);
      followers.try_emplace(node, directory.node_log(node), text.size());
    }
    std::cout << std::flush;
    if (!follows || !directory.supervised()) return 0;
    std::this_thread::sleep_for(kLogPause);
    for (auto& [node, follower] : followers) {
      for (const std::string& line : follower.new_lines()) print(node, line);
    }
  }
}

}  // namespace

std::vector<Verb> log_verbs() {
  return {{"logs",
           "Print the node logs",
           {optional_positional("NODE", "Print only the log of this node"),
            option("--tail", "COUNT", "Print only the last lines of each log"),
            flag("-f,--follow", "Print new lines until the cluster goes down")},
           "  failsim logs\n  failsim logs node-2 --tail 20 -f\n",
           print_logs}};
}

}  // namespace failsim::cli
