#include "tools/backend/client/silence.h"

#include <vector>

#include "cluster/base/units.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli {
namespace {

// The nodes by what their processes do.
struct Processes {
  std::vector<std::string> running;
  std::vector<std::string> standing_still;
  std::vector<std::string> absent;
  std::string ids_of_standing;  // " 17 18"
};

Processes processes_of(const ClusterDirectory& directory) {
  Processes processes;
  const ClusterNames names = directory.names();
  for (const NodeId number : directory.nodes()) {
    const std::string node = names.node(number);
    const std::optional<NodeProcess> process = process_of_node(directory, node);
    if (!process) {
      processes.absent.push_back(node);
    } else if (is_stopped(*process)) {
      processes.standing_still.push_back(node);
      processes.ids_of_standing += " " + std::to_string(process->pid);
    } else {
      processes.running.push_back(node);
    }
  }
  return processes;
}

// "node-1, node-2 and node-3 run": nothing if there are none.
void add(std::string& text, const std::vector<std::string>& nodes, const char* one_does,
         const char* many_do) {
  if (nodes.empty()) return;
  if (!text.empty()) text += ", ";
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (i > 0) text += i + 1 == nodes.size() ? " and " : ", ";
    text += nodes[i];
  }
  text += nodes.size() == 1 ? one_does : many_do;
}

}  // namespace

Error silence_of(const ClusterDirectory& directory, const ClusterDescription& description,
                 std::chrono::milliseconds limit, bool may_be_carried_out) {
  const Processes processes = processes_of(directory);
  std::string why;
  add(why, processes.standing_still, " is frozen", " are frozen");
  add(why, processes.absent, " is not running", " are not running");
  add(why, processes.running, " is running but has not responded",
      " are running but have not responded");
  const bool any_stands_still = !processes.standing_still.empty();
  return {
      Code::kTimeout,
      "No node of cluster " + description.name + " answered within " +
          show_duration_ms(static_cast<std::uint64_t>(limit.count())) +
          (may_be_carried_out ? ", so it is not known whether the request was performed: " : ": ") +
          why + ".",
      any_stands_still && description.is_virtual ? "Resume them with: failsim fault heal --all"
      : any_stands_still
          ? "Resume them with: failsim fault heal --all, or, if no fault froze them, "
            "with: kill -CONT" +
                processes.ids_of_standing
          : "Wait longer with --time-limit, or read the node logs with: failsim logs"};
}

}  // namespace failsim::cli
