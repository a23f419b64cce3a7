#include "tools/windows/gateway/computer.h"

#include "cluster/state/core_groups.h"
#include "tools/windows/gateway/access.h"

namespace failsim::remote {
namespace {

constexpr std::chrono::seconds kOwnerLookupLimit{3};

}  // namespace

std::map<std::string, std::string> environment_of(const Computer& computer) {
  return {{"COMPUTERNAME", computer.name},
          {"USERDOMAIN", computer.name},
          {"FAILSIM_ENDS_WITH", computer.process ? computer.name : ""}};
}

std::optional<Computer> running_node(const cli::ClusterDirectory& directory, NodeId node) {
  const auto process = cli::process_of_node(directory, node_name(node));
  if (!process) return std::nullopt;
  return Computer{directory.names().node(node), process};
}

std::optional<Computer> owner_of_cluster_group(const cli::ClusterDirectory& directory) {
  const auto description = directory.description();
  if (!description) return std::nullopt;
  json::value group;
  try {
    group = cli::Client(directory, *description, kOwnerLookupLimit)
                .get(path_of("objects/group", std::string(kClusterGroup)));
  } catch (const cli::Failure&) {
    return std::nullopt;  // Without quorum, the group has no owner.
  }
  if (cli::text_in(cli::object_in(group.as_object(), "state"), "name") != "Online") {
    return std::nullopt;
  }
  const auto owner = directory.member_named(cli::text_in(group.as_object(), "owner_node"));
  return owner ? running_node(directory, *owner) : std::nullopt;
}

Computer computer_of_gateway(const cli::ClusterDirectory& directory) {
  const std::vector<NodeId> nodes = directory.nodes();
  for (const NodeId node : nodes) {
    const std::optional<Computer> running = running_node(directory, node);
    if (!running) continue;
    return node == nodes.front() ? *running : owner_of_cluster_group(directory).value_or(*running);
  }
  return {directory.names().node(nodes.empty() ? 1 : nodes.front())};
}

}  // namespace failsim::remote
