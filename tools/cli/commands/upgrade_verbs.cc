// The command `upgrade`: a rolling upgrade that restarts one member at a time with the installed
// version.
#include <algorithm>
#include <chrono>

#include "cluster/property/property_table.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/cli/verb.h"
#include "tools/control/nodes.h"

namespace failsim::cli {
namespace {

fs::path program_of(const NodeProcess& process) {
  return "/proc/" + std::to_string(process.pid) + "/exe";
}

// Those whose process runs another file than the one that would be started now.
std::vector<NodeId> outdated_members(const ClusterDirectory& directory) {
  if (directory.description().value_or(ClusterDescription()).is_virtual) {
    fail(Code::kInvalidState,
         "A virtual cluster cannot be upgraded, because all its nodes run in one process.",
         "Start a new one: failsim down && failsim up --on virtual --detach");
  }
  const fs::path program = node_executable();
  std::vector<NodeId> outdated;
  for (const NodeId member : directory.members()) {
    const std::string name = directory.names().node(member);
    const std::optional<NodeProcess> process = process_of_node(directory, name);
    std::error_code gone;
    const fs::path place =
        process ? fs::read_symlink(program_of(*process), gone).parent_path() : "";
    if (place.empty()) {
      fail(Code::kNodeDown, name + " is not running, and an upgrade needs every member.",
           "Start it with 'failsim node start " + name + "', or evict it.");
    }
    if (place != program.parent_path()) {
      fail(Code::kInvalidState,
           "The cluster starts its nodes from " + place.string() +
               ", but this program is installed elsewhere.",
           "Install it there, or: failsim down && failsim up --detach");
    }
    if (!fs::equivalent(program_of(*process), program, gone)) outdated.push_back(member);
  }
  return outdated;
}

void wait_for_repairs(Client& client) {
  const auto is_repairing = [](const json::value& volume) {
    return !volume.at("repair_percent").is_null();
  };
  const auto are_repaired = [&] {
    const json::value volumes = client.get("/v1/volumes");
    return std::ranges::none_of(volumes.as_array(), is_repairing);
  };
  if (poll_until_true(std::chrono::minutes(10), are_repaired)) return;
  fail(Code::kSpaceDegraded, "A volume of Storage Spaces Direct is still being repaired.",
       "Upgrade again when 'failsim volume list' shows Healthy.");
}

int upgrade(Context& context, const Arguments&) {
  Client& client = context.client();
  perform(client, control::wait_for_rejoins);
  json::array upgraded;
  for (const NodeId member : outdated_members(context.directory())) {
    wait_for_repairs(client);
    perform(client, control::upgrade_member, member);
    context.output().message(context.names().node(member) + " is running the new version.");
    upgraded.emplace_back(context.names().node(member));
  }
  context.output().message("Every member is running this version.");
  if (context.json()) {
    context.output().data(
        json::object{{"upgraded", upgraded}, {"functional_level", kFunctionalLevel}});
  }
  return 0;
}

}  // namespace

std::vector<Verb> upgrade_verbs() {
  return {{"upgrade",
           "Perform a rolling upgrade to this version of failsim, if it has the same formats. The "
           "nodes restart one at a time while the VMs keep running",
           {},
           "  failsim upgrade\n",
           upgrade}};
}

}  // namespace failsim::cli
