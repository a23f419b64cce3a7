#include "tools/backend/operations/rest.h"

#include <algorithm>
#include <chrono>

#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli {
namespace {

std::string vm_in_progress(Client& client) {
  const json::value vms = client.get("/v1/objects/vm?select=name,state,guest,owner_node");
  for (const json::value& value : vms.as_array()) {
    const json::object& vm = value.as_object();
    const std::string state = enum_name_in(vm, "state");
    if (state == "TurnedOff" || state == "Saved") continue;
    // The VMs of an isolated node keep their state until the resiliency period ends.
    const bool has_guest =
        !is_null_in(vm, "guest") ||
        !runs_service(client.directory(),
                      client.directory().names().find_node(text_in(vm, "owner_node")));
    if (state != "Running" && state != "Paused")
      return "VM " + text_in(vm, "name") + " is " + state;
    if (!has_guest) return "VM " + text_in(vm, "name") + " has not been restarted";
  }
  return "";
}

std::string task_in_progress(Client& client) {
  const json::value tasks =
      client.get("/v1/objects/task?select=kind,object&where=is_complete%3DFALSE");
  for (const json::value& task : tasks.as_array()) {
    return "the task " + text_in(task.as_object(), "kind") + " of " +
           text_in(task.as_object(), "object") + " is running";
  }
  const json::value resources = client.get("/v1/objects/resource?select=name,state");
  for (const json::value& resource : resources.as_array()) {
    const std::string state = enum_name_in(resource.as_object(), "state");
    if (state.ends_with("Pending"))
      return "resource " + text_in(resource.as_object(), "name") + " is " + state;
  }
  return "";
}

std::string volume_in_progress(Client& client) {
  const json::value volumes = client.get("/v1/objects/volume?select=name,state");
  for (const json::value& volume : volumes.as_array()) {
    if (enum_name_in(volume.as_object(), "state") == "Paused")
      return "volume " + text_in(volume.as_object(), "name") + " is Paused";
  }
  return "";
}

}  // namespace

std::string node_in_progress(Client& client) {
  const RunningProcesses running = client.directory().processes().value_or(RunningProcesses());
  const json::value nodes = client.get("/v1/nodes");
  for (const json::value& value : nodes.as_array()) {
    const json::object& node = value.as_object();
    const std::optional<std::uint32_t> service =
        computer_status(running, id_of_member(node)).service;
    const bool runs = service.has_value();
    const std::string state = enum_name_in(node, "state");
    const bool is_up = state == "Up" || state == "Paused";
    const auto instance = static_cast<std::uint32_t>(number_in(node, "incarnation"));
    if (!runs && is_up) return text_in(node, "name") + " has exited but is still " + state;
    if (!runs || is_kept_out(node) || (is_up && instance == service)) continue;
    // After a restart of only the service, the report would declare the unclustered VMs dead.
    const bool is_new_process = running.find(node_name(id_of_member(node)))->instance == service;
    if (state == "Down" && instance != service && is_new_process) {
      // The leader looks for new processes once per heartbeat interval, and after such a report.
      client.write("POST", "/v1/evidence",
                   {{"node", text_in(node, "name")}, {"instance", instance}});
    }
    return text_in(node, "name") + " has not joined";
  }
  return "";
}

std::string computer_in_progress(Client& client) {
  const RunningProcesses running = client.directory().processes().value_or(RunningProcesses());
  for (const NodeId node : client.directory().nodes()) {
    const node::ComputerStatus status = computer_status(running, node);
    if (status.is_changing)
      return client.directory().names().node(node) + " is shutting down or booting";
    if (status.is_shutdown_scheduled)
      return client.directory().names().node(node) + " has a scheduled shutdown";
  }
  return "";
}

std::string what_is_in_progress(Client& client) {
  try {
    for (const auto look : {computer_in_progress, node_in_progress, vm_in_progress,
                            task_in_progress, volume_in_progress}) {
      if (std::string found = look(client); !found.empty()) return found;
    }
    return flag_in(client.get("/v1/quorum").as_object(), "is_settled") ? ""
                                                                       : "the votes are changing";
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    return "the cluster has no quorum";
  }
}

bool can_have_quorum(Client& client) {
  try {
    const json::object quorum = quorum_of(client);
    std::uint64_t votes = 0;
    for (const json::object& member : quorum_members_in(quorum)) {
      const node::ComputerStatus status = computer_status(client.directory(), id_of_member(member));
      if (status.service || status.is_changing) votes += number_in(member, "votes");
    }
    return votes >= number_in(quorum, "votes_needed");
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    return false;
  }
}

// A VM or a resource can take minutes to start, so the pause grows with the time that has passed.
std::string wait_for_rest(Client& client) {
  using std::chrono::milliseconds;
  const auto began = client.clock().now();
  while (true) {
    std::string in_progress = what_is_in_progress(client);
    const auto waited = std::chrono::duration_cast<milliseconds>(client.clock().now() - began);
    if (in_progress.empty() || waited >= client.limit()) return in_progress;
    client.clock().sleep(std::clamp(waited / 8, milliseconds(5), milliseconds(200)));
  }
}

}  // namespace failsim::cli
