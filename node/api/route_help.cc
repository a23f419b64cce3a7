#include "node/api/route_help.h"

#include <stdexcept>
#include <string>

namespace failsim::node {
namespace {

// The first match applies.
constexpr RouteTag kRouteTags[] = {
    {"Cluster", "The status, quorum and properties of the cluster.",
     "status quorum health problems properties property configuration"},
    {"Migrations", "Live migrations and their jobs.",
     "migrations jobs migrate checkMigration forecastMigration cancelMigration"},
    {"Monitoring", "Events, logs, metrics and incidents.",
     "events getIncidents getMetrics getEventLog getClusterLog"},
    {"Control",
     "Node processes, waits, resets and snapshots. Send these requests to the control endpoint.",
     "killNode stopNode restartNode startNode cancelShutdown wait reset snapshots"},
    {"Faults", "Fault injection. Send these requests to the control endpoint.", "faults"},
    {"Time", "The cluster time and the virtual clock.", "time"},
    {"Nodes", "Nodes and their computers.", "nodes computers"},
    {"Vms", "Virtual machines and their guests.", "vms guests"},
    {"Groups", "Clustered roles and their resources.", "groups resources"},
    {"Tasks", "Operations that continue after their request.", "tasks"},
    {"Storage", "Cluster Shared Volumes and virtual hard disks.", "volumes disks repairs"},
    {"Networks", "Cluster networks and virtual switches.", "networks switches"},
    {"Objects", "Objects of any class, and the descriptions of the API.",
     "objects model getOpenApi"},
    {"Wmi", "WMI queries and methods.", "wmi"},
    {"Dashboard", "Requests of the dashboard.", "stream tickets keys commands scenario playback"},
    {"Internal", "Requests of failsim's own tools, which may change.",
     "evidence database state fault-notes getIncidentEvidence"},
};

struct ArgumentHelp {
  std::string_view name;
  std::string_view help;
  std::string_view routes = {};  // Like RouteTag::members. An empty list matches all routes.
};

// The first match applies.
constexpr ArgumentHelp kArgumentHelp[] = {
    {"{class}", "The name of a class. getModel lists the classes."},
    {"{fault}", "The ID of the fault."},
    {"{group}", "The name of the group."},
    {"{job}", "The ID of the migration job."},
    {"{key}", "The key of the object, which is usually its name."},
    {"{method}", "The name of the method."},
    {"{network}", "The name of the network."},
    {"{node}", "The name of the node."},
    {"{object}", "The configuration object, as KIND/NAME."},
    {"{path}", "The path of the virtual hard disk."},
    {"{resource}", "The name of the resource."},
    {"{snapshot}", "The name of the snapshot."},
    {"{switch}", "The name of the virtual switch."},
    {"{task}", "The ID of the task."},
    {"{vm}", "The name of the VM."},
    {"{volume}", "The name of the Cluster Shared Volume."},
    {"action", "The action that the control code takes as input, as a name or an integer."},
    {"all", "Include the core objects."},
    {"arguments", "The input parameters of the method, by name."},
    {"at_ms", "The position in the recording."},
    {"by", "Who injects the fault."},
    {"changes", "The changes, of which all or none are made."},
    {"clear_quarantine", "End the node's quarantine."},
    {"code", "The control code, as a name such as START_MIGRATION or as an integer."},
    {"computer", "The node whose WMI is used."},
    {"computer_is_on", "True if only the Cluster service has stopped."},
    {"condition", "The condition, such as `vm(web).owner != node-2`."},
    {"delay_ms", "Schedule the shutdown after this delay."},
    {"duration_ms", "The time to let pass."},
    {"expected", "The value that the property must still have, as a string or an integer."},
    {"fault", "The ID of the fault."},
    {"force", "Stop the node even if the cluster loses quorum."},
    {"force_quorum", "Form the cluster without a majority, from this node's cluster database."},
    {"id", "The ID of the fault. Only the process of a node accepts it."},
    {"instance", "The instance number of the process."},
    {"is_marked", "True sets the mark, and false removes it."},
    {"key", "A session key, which replaces the token.", "stream"},
    {"key", "Return only the record with this key."},
    {"keys", "The key properties of the instance, by name."},
    {"known", "The version of the state that the client already has."},
    {"left", "True if the node left the cluster in an orderly way."},
    {"limit", "The maximum number of events."},
    {"local_time", "Write local times instead of UTC."},
    {"minutes", "Include only this many recent minutes."},
    {"name", "The name of the property.", "property"},
    {"name", "The name of the snapshot.", "snapshots"},
    {"namespace", "The WMI namespace."},
    {"no_wait", "Respond without waiting for the change to finish."},
    {"node", "The name of the node."},
    {"nodes", "Include each computer's node."},
    {"object", "The object: `cluster`, or KIND/NAME such as `node/node-1`."},
    {"order", "The fault as one line, such as `disk-slow node-1 min=5ms for=10s`."},
    {"partial", "Send a small snapshot at once, and the other entries as changes."},
    {"prefix", "Return only the records whose keys begin with this text."},
    {"prevent_quorum", "Join a running cluster, but do not form one."},
    {"properties", "The new values, by name."},
    {"query", "The WQL query."},
    {"requested_state", "The state, as a name such as Terminate or as an integer."},
    {"restarts", "True if the computer restarts."},
    {"select", "The fields to return, separated by commas."},
    {"service", "Affect only the Cluster service, and not the computer."},
    {"since", "The start of the period, as a duration such as 10m or as a time.", "incidents"},
    {"since", "Consider only the events after this event number."},
    {"speed_percent", "The speed, where 100 is real time."},
    {"tables", "Include the tables of cluster objects. The default is true."},
    {"task", "The task from the field `pending` of the previous response."},
    {"ticket", "A ticket from createTickets."},
    {"time_ms", "When it happened, in milliseconds since 1970. The default is now."},
    {"timeout", "The time limit, as a CIM interval."},
    {"timeout_ms", "The time after which the request fails."},
    {"to", "The target node."},
    {"utc_offset_minutes", "The offset of local time from UTC."},
    {"value", "The new value, as a string or an integer."},
    {"wait_ms", "The maximum time to wait before responding."},
    {"waited_ms", "The time from the field `pending` of the previous response."},
    {"what", "What happened to the fault: injected, healed or expired."},
    {"where", "A WQL condition that the objects must meet."},
    {"words", "The arguments of the failsim command."},
    {"writer", "The role in which the records are written."},
};

bool lists_route(std::string_view members, const HttpRoute& route) {
  const std::string padded = " " + std::string(members) + " ";
  const auto has = [&padded](std::string_view word) {
    return padded.find(" " + std::string(word) + " ") != std::string::npos;
  };
  constexpr std::string_view kPrefix = "/v1/";
  if (has(route.operation)) return true;
  if (!route.path.starts_with(kPrefix)) return false;
  const std::string_view rest = route.path.substr(kPrefix.size());
  return has(rest.substr(0, rest.find('/')));
}

}  // namespace

std::span<const RouteTag> route_tags() {
  return kRouteTags;
}

std::string_view tag_of(const HttpRoute& route) {
  for (const RouteTag& tag : kRouteTags) {
    if (lists_route(tag.members, route)) return tag.name;
  }
  throw std::logic_error("node/api/route_help.cc has no tag for " + std::string(route.operation) +
                         ".");
}

std::string_view argument_help(const HttpRoute& route, std::string_view name) {
  for (const ArgumentHelp& row : kArgumentHelp) {
    if (row.name == name && (row.routes.empty() || lists_route(row.routes, route))) return row.help;
  }
  throw std::logic_error("node/api/route_help.cc does not describe the argument " +
                         std::string(name) + " of " + std::string(route.operation) + ".");
}

}  // namespace failsim::node
