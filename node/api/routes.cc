#include "node/api/routes.h"

#include <algorithm>

#include "node/api/target.h"

namespace failsim::node {
namespace {

using enum RouteEffect;
using enum RouteReach;
using enum Verb;

constexpr std::string_view kConfigured =
    "affinity_rule available_disk fault_domain group_set resource_type";

// Declares a GET request, which has no body and changes nothing.
constexpr HttpRoute get(std::string_view operation, std::string_view path, std::string_view purpose,
                        std::string_view answer, std::string_view example,
                        std::string_view query = "") {
  return {operation, "GET", path, purpose, query, "", answer, example, kReads};
}

// Declares a request that is answered with the task that it has begun.
constexpr HttpRoute task(std::string_view operation, std::string_view method, std::string_view path,
                         std::string_view purpose, std::string_view body, RouteEffect effect,
                         RouteAction action, std::string_view example = "") {
  return {operation, method, path, purpose, "", body, "Begun", example, effect, action};
}

// Declares a request that stops or starts the process of a node.
constexpr HttpRoute node_control(std::string_view operation, std::string_view path,
                                 std::string_view purpose, std::string_view body,
                                 RouteAction action) {
  return {operation, "POST", path, purpose, "", body, "NodeProcess", "", kBreaks, action, kLocal};
}

constexpr HttpRoute local(HttpRoute route) {
  route.reach = kLocal;
  return route;
}

constexpr HttpRoute kRoutes[] = {
    get("getStatus", "/v1/status",
        "get a summary of the cluster, even if the cluster has no quorum", "Status", "/v1/status"),
    get("getQuorum", "/v1/quorum",
        "get the quorum votes and the number of node failures that the cluster tolerates", "Quorum",
        "/v1/quorum"),
    task("setQuorum", "POST", "/v1/quorum",
         "configure the witness; `failsim node start share-witness` starts its process",
         "as quorum set", kAdministers, {kSet, "cluster"}),
    get("listNetworks", "/v1/networks", "list the networks and the network interfaces of each node",
        "Network[]", "/v1/networks"),
    get("getNetwork", "/v1/networks/{network}", "get one network", "Network",
        "/v1/networks/network-1"),
    get("listProblems", "/v1/problems", "list what is wrong, even if the cluster has no quorum",
        "Problem[]", "/v1/problems"),
    get("listNodes", "/v1/nodes", "list the nodes, even if the cluster has no quorum", "Node[]",
        "/v1/nodes"),
    get("getNode", "/v1/nodes/{node}", "get one node", "Node", "/v1/nodes/node-1"),
    get("getEventLog", "/v1/nodes/{node}/event-log",
        "get the entries that Windows would write to the event logs of this node, even if the "
        "cluster has no quorum",
        "LogEntry[]", "/v1/nodes/node-1/event-log"),
    get("getClusterLog", "/v1/nodes/{node}/cluster-log",
        "get the cluster.log of this node, even if the cluster has no quorum", "ClusterLog",
        "/v1/nodes/node-1/cluster-log?minutes=5",
        "minutes: integer, tables: boolean, local_time: boolean, utc_offset_minutes: integer"),
    task("addNode", "POST", "/v1/nodes", "add a node; `failsim node start` starts its process",
         "as node add", kAdministers, {kCreate, "node"}),
    task("evictNode", "DELETE", "/v1/nodes/{node}", "evict a node", "as node evict", kAdministers,
         {kDelete, "node"}),
    task("createVm", "POST", "/v1/vms", "create a VM", "as vm create", kOperates, {kCreate, "vm"},
         R"(/v1/vms {"name": "web", "memory_bytes": 67108864, "start": true})"),
    get("getTask", "/v1/tasks/{task}",
        "get one task; with `wait_ms`, the request waits for the task to end", "Task",
        "/v1/tasks/1?wait_ms=60000", "wait_ms: integer"),
    get("listVms", "/v1/vms", "list the VMs", "Vm[]", "/v1/vms"),
    get("getVm", "/v1/vms/{vm}", "get one VM", "Vm", "/v1/vms/web"),
    get("getPlacement", "/v1/vms/{vm}/placement",
        "show which node a VM would be placed on, and why the other nodes rank lower", "Placement",
        "/v1/vms/web/placement"),
    {"checkMigration", "POST", "/v1/vms/{vm}/check-migration",
     "check whether a VM can be migrated (CheckVirtualSystemIsMigratableToHost)", "", "as migrate",
     "MigrationCheck", R"(/v1/vms/web/check-migration {"to": "node-2"})", kReads},
    {"forecastMigration", "POST", "/v1/vms/{vm}/forecast-migration",
     "predict the duration and downtime of a migration", "", "as migrate", "Forecast",
     R"(/v1/vms/web/forecast-migration {"to": "node-2", "bandwidth_bytes_per_second": 8388608})",
     kReads},
    task("migrate", "POST", "/v1/vms/{vm}/migrate", "live-migrate a VM", "as migrate", kOperates,
         {kMove, "vm"},
         R"(/v1/vms/web/migrate {"to": "node-2", "bandwidth_bytes_per_second": 1048576})"),
    get("getMigration", "/v1/migrations/{vm}", "get the latest migration of a VM", "Migration",
        "/v1/migrations/web"),
    task("cancelMigration", "POST", "/v1/vms/{vm}/cancel-migration", "cancel the migration of a VM",
         "as migrate cancel", kOperates, {kCancel}, "/v1/vms/web/cancel-migration"),
    get("explainMigration", "/v1/migrations/{vm}/explanation",
        "explain the latest migration of a VM, or the job with this ID, even if the cluster has no "
        "quorum",
        "MigrationAccount", "/v1/migrations/web/explanation"),
    get("getIncidents", "/v1/incidents",
        "explain what happened and why, even if the cluster has no quorum; `since` is a duration "
        "or a time",
        "Account", "/v1/incidents?since=10m", "since: string"),
    get("listMigrations", "/v1/migrations", "list the current and recent migrations", "Migration[]",
        "/v1/migrations"),
    get("getMetrics", "/metrics", "get the Prometheus metrics, even if the cluster has no quorum",
        "text", "/metrics"),
    {"controlVm",
     "POST",
     "/v1/vms/{vm}/control",
     "send a control code to a clustered VM",
     "",
     "code!: scalar, to: string, action: scalar",
     "Controlled",
     R"(/v1/vms/web/control {"code": "START_MIGRATION", "to": "node-3"})",
     kOperates,
     {kMove, "vm"}},
    task("moveStorage", "POST", "/v1/vms/{vm}/move-storage",
         "move the files of a VM to another volume", "as vm move-storage", kOperates,
         {kSet, "vm drive"}),
    task("renameVm", "POST", "/v1/vms/{vm}/rename", "rename a VM and its group", "as vm rename",
         kOperates, {kRename, "vm group"}),
    task("setVm", "POST", "/v1/vms/{vm}/set", "change the settings of a VM", "as vm set", kOperates,
         {kSet, "vm hardware group"}),
    task("addDrive", "POST", "/v1/vms/{vm}/add-drive", "add a drive to a VM", "as drive add",
         kOperates, {kCreate, "drive"}),
    task("setDrive", "POST", "/v1/vms/{vm}/set-drive", "change the medium in a drive",
         "as drive set", kOperates, {kSet, "drive"}),
    task("removeDrive", "POST", "/v1/vms/{vm}/remove-drive", "remove a drive from a VM",
         "as drive remove", kOperates, {kDelete, "drive"}),
    task("addAdapter", "POST", "/v1/vms/{vm}/add-adapter", "add a network adapter to a VM",
         "as adapter add", kOperates, {kCreate, "adapter"}),
    task("setAdapter", "POST", "/v1/vms/{vm}/set-adapter", "change a network adapter",
         "as adapter set", kOperates, {kSet, "adapter"}),
    task("removeAdapter", "POST", "/v1/vms/{vm}/remove-adapter",
         "remove a network adapter from a VM", "as adapter remove", kOperates,
         {kDelete, "adapter"}),
    task("createCheckpoint", "POST", "/v1/vms/{vm}/create-checkpoint", "create a checkpoint",
         "as checkpoint create", kOperates, {kCreate, "checkpoint"}),
    task("restoreCheckpoint", "POST", "/v1/vms/{vm}/restore-checkpoint", "restore a checkpoint",
         "as checkpoint restore", kOperates, {kRevert, "vm checkpoint"}),
    task("renameCheckpoint", "POST", "/v1/vms/{vm}/rename-checkpoint", "rename a checkpoint",
         "as checkpoint rename", kOperates, {kRename, "checkpoint"}),
    task("deleteCheckpoint", "POST", "/v1/vms/{vm}/delete-checkpoint", "delete a checkpoint",
         "as checkpoint delete", kOperates, {kDelete, "checkpoint"}),
    task("vmMethod", "POST", "/v1/vms/{vm}/{method}",
         "call a VM method: start, save, pause, resume, reset, shutdown, force-shutdown, turn-off, "
         "merge-undo-disks, discard-undo-disks or discard-saved-state",
         "", kOperates, {kStartOrStop, "vm"}, "/v1/vms/web/turn-off"),
    task("deleteVm", "DELETE", "/v1/vms/{vm}", "delete a VM that is off", "as vm delete", kOperates,
         {kDelete, "vm disk"}, "/v1/vms/web"),
    get("listJobs", "/v1/jobs", "list the current and recent migration jobs", "Job[]", "/v1/jobs"),
    get("getJob", "/v1/jobs/{job}",
        "get one migration job, with the properties of the WMI class `Msvm_MigrationJob`", "Job",
        "/v1/jobs/2"),
    get("getJobError", "/v1/jobs/{job}/error",
        "get the error of a migration job, as the WMI method `GetError` does", "JobError",
        "/v1/jobs/2/error"),
    {"requestStateChange",
     "POST",
     "/v1/jobs/{job}/request-state-change",
     "change the state of a migration job (RequestStateChange); with `no_wait`, an accepted "
     "request returns 4096 at once",
     "",
     "requested_state!: scalar, timeout: string, no_wait: boolean",
     "StateChange",
     R"(/v1/jobs/2/request-state-change {"requested_state": "Terminate"})",
     kOperates,
     {kCancel}},
    get("listProperties", "/v1/properties", "list the properties of an object", "Property[]",
        "/v1/properties?object=node/node-1", "object!: string"),
    get("getProperty", "/v1/property", "get one property of an object", "Property",
        "/v1/property?object=cluster&name=SameSubnetDelay", "object!: string, name!: string"),
    {"setProperty",
     "PUT",
     "/v1/property",
     "set a property; with `expected`, only if that is still its value",
     "object!: string, name!: string",
     "value!: scalar, expected: scalar",
     "Property",
     R"(/v1/property?object=cluster&name=SameSubnetDelay {"value": 1000})",
     kOperates,
     {kSet}},
    get("listTasks", "/v1/tasks", "list the current and recent tasks", "Task[]", "/v1/tasks"),
    task("cancelTask", "POST", "/v1/tasks/{task}/cancel", "cancel a task", "as task cancel",
         kOperates, {kCancel}, "/v1/tasks/2/cancel"),
    get("getTime", "/v1/time",
        "get the cluster time, which is the clock for policies such as failback windows", "Clock",
        "/v1/time"),
    {"advanceTime",
     "POST",
     "/v1/time/advance",
     "advance the cluster time",
     "",
     "as time advance",
     "Clock",
     R"(/v1/time/advance {"by_ms": 7200000})",
     kAdministers,
     {kSet}},
    task("pauseNode", "POST", "/v1/nodes/{node}/pause",
         "pause a node, and optionally drain its roles", "as node pause", kOperates,
         {kPause, "node"}, R"(/v1/nodes/node-1/pause {"drain": true})"),
    task("resumeNode", "POST", "/v1/nodes/{node}/resume", "resume a paused node", "as node resume",
         kOperates, {kResume, "node"}, "/v1/nodes/node-1/resume"),
    task("stopUnclusteredVms", "POST", "/v1/nodes/{node}/stop-unclustered-vms",
         "let the node's unclustered VMs perform their stop actions, as before a shutdown", "",
         kOperates, {kStop, "vm"}),
    task("clearQuarantine", "POST", "/v1/nodes/{node}/clear-quarantine",
         "let a quarantined node rejoin the cluster", "as node clear-quarantine", kOperates,
         {kSet, "node"}),
    get("listGroups", "/v1/groups",
        "list the groups, including those that contain a VM; with `all`, also the core groups",
        "Group[]", "/v1/groups", "all: boolean"),
    task("createGroup", "POST", "/v1/groups", "create a group without a VM", "as group create",
         kOperates, {kCreate, "group"}, R"(/v1/groups {"name": "shop"})"),
    get("getGroup", "/v1/groups/{group}", "get one group", "Group", "/v1/groups/shop"),
    task("addResource", "POST", "/v1/resources", "add a resource to a group", "as resource add",
         kOperates, {kCreate, "resource"}, R"(/v1/resources {"name": "disk", "group": "shop"})"),
    task("dependResource", "POST", "/v1/resources/{resource}/depend",
         "set the dependencies of a resource", "as resource depend", kOperates, {kSet, "resource"}),
    task("onlineGroup", "POST", "/v1/groups/{group}/online",
         "bring a group online, with its VM and resources", "as group online", kOperates,
         {kStart, "group vm resource"}, "/v1/groups/shop/online"),
    task("moveGroup", "POST", "/v1/groups/{group}/move", "move a group to another node",
         "as group move", kOperates, {kMove, "group vm"}, "/v1/groups/shop/move"),
    get("listResources", "/v1/resources",
        "list the resources, including those of VMs; with `all`, also the core resources",
        "Resource[]", "/v1/resources", "all: boolean"),
    get("getResource", "/v1/resources/{resource}", "get one resource", "Resource",
        "/v1/resources/disk"),
    task("onlineResource", "POST", "/v1/resources/{resource}/online", "bring a resource online",
         "as resource online", kOperates, {kStart, "group vm resource"},
         "/v1/resources/disk/online"),
    task("offlineResource", "POST", "/v1/resources/{resource}/offline", "take a resource offline",
         "as resource offline", kOperates, {kStop, "group vm resource"}),
    task("failResource", "POST", "/v1/resources/{resource}/fail",
         "simulate the failure of a resource", "as resource fail", kBreaks,
         {kStop, "group vm resource"}),
    task("offlineGroup", "POST", "/v1/groups/{group}/offline",
         "take a group offline, with its VM and resources", "as group offline", kOperates,
         {kStop, "group vm resource"}, "/v1/groups/shop/offline"),
    task("removeResource", "DELETE", "/v1/resources/{resource}",
         "remove a resource that is offline", "as resource remove", kOperates,
         {kDelete, "resource"}),
    task("deleteGroup", "DELETE", "/v1/groups/{group}", "delete a group without a VM",
         "as group delete", kOperates, {kDelete, "group"},
         R"(/v1/groups/shop {"resources": true})"),
    task("hangGuest", "POST", "/v1/guests/{vm}/hang", "simulate a hung guest", "as guest hang",
         kBreaks, {kStop, "vm"}),
    task("failApplication", "POST", "/v1/guests/{vm}/fail-application",
         "simulate an application failure in a guest", "as guest fail-application", kBreaks,
         {kStop, "vm"}),
    task("recoverGuest", "POST", "/v1/guests/{vm}/recover", "make a guest healthy again",
         "as guest recover", kAdministers, {kStart, "vm"}),
    task("restartGuest", "POST", "/v1/guests/{vm}/restart",
         "simulate a restart from inside the guest", "as guest restart", kOperates, {kStop, "vm"}),
    task("shutDownGuest", "POST", "/v1/guests/{vm}/shutdown",
         "simulate a shutdown from inside the guest", "as guest shutdown", kOperates,
         {kStop, "vm"}),
    task("growGuest", "POST", "/v1/guests/{vm}/grow", "change the memory demand of a guest",
         "as guest grow", kOperates, {kSet, "vm"}),
    get("listVolumes", "/v1/volumes", "list the Cluster Shared Volumes (CSVs)", "Volume[]",
        "/v1/volumes"),
    task("addVolume", "POST", "/v1/volumes", "add a Cluster Shared Volume", "as volume add",
         kOperates, {kCreate, "volume"}, R"(/v1/volumes {"name": "fast"})"),
    get("getVolume", "/v1/volumes/{volume}", "get one Cluster Shared Volume", "Volume",
        "/v1/volumes/fast"),
    task("moveVolume", "POST", "/v1/volumes/{volume}/move",
         "move a volume to another coordinator node", "as volume move", kOperates,
         {kMove, "volume"}, "/v1/volumes/fast/move"),
    task("offlineVolume", "POST", "/v1/volumes/{volume}/offline", "take a volume offline",
         "as volume offline", kOperates, {kStop, "volume"}, "/v1/volumes/fast/offline"),
    task("onlineVolume", "POST", "/v1/volumes/{volume}/online", "bring a volume online",
         "as volume online", kOperates, {kStart, "volume"}, "/v1/volumes/fast/online"),
    task("removeVolume", "DELETE", "/v1/volumes/{volume}", "remove a volume that contains no VM",
         "as volume remove", kOperates, {kDelete, "volume"}, "/v1/volumes/fast"),
    task("renameGroup", "POST", "/v1/groups/{group}/rename",
         "rename a group, and its VM if it has one", "as group rename", kOperates,
         {kRename, "group vm"}),
    task("renameResource", "POST", "/v1/resources/{resource}/rename", "rename a resource",
         "as resource rename", kOperates, {kRename, "resource"}),
    task("renameNetwork", "POST", "/v1/networks/{network}/rename", "rename a network",
         "as network rename", kOperates, {kRename, "network"}),
    task("renameVolume", "POST", "/v1/volumes/{volume}/rename", "rename a volume and its folder",
         "as volume rename", kOperates, {kRename, "volume"}),
    task("setNode", "POST", "/v1/nodes/{node}/set", "change the memory of a node", "as node set",
         kAdministers, {kSet, "node"}),
    task("setGuestData", "POST", "/v1/guests/{vm}/set-data",
         "set or remove a key-value item of a guest", "as guest set-data", kOperates,
         {kSet, "guest_data"}),
    task("createDisk", "POST", "/v1/disks", "create a virtual hard disk", "as disk create",
         kOperates, {kCreate, "disk"}),
    task("setDisk", "POST", "/v1/disks/{path}/set",
         "move a virtual hard disk, or change its settings", "as disk set", kOperates,
         {kSet, "disk"}),
    task("resizeDisk", "POST", "/v1/disks/{path}/resize", "resize a virtual hard disk",
         "as disk resize", kOperates, {kSet, "disk"}),
    task("deleteDisk", "DELETE", "/v1/disks/{path}", "delete a virtual hard disk", "as disk delete",
         kOperates, {kDelete, "disk"}),
    task("addSwitch", "POST", "/v1/switches", "add a virtual switch", "as switch add", kOperates,
         {kCreate, "switch"}),
    task("removeSwitch", "DELETE", "/v1/switches/{switch}", "remove a virtual switch",
         "as switch remove", kOperates, {kDelete, "switch"}),
    task("renameSwitch", "POST", "/v1/switches/{switch}/rename",
         "rename a virtual switch on one node", "as switch rename", kOperates, {kRename, "switch"}),
    task("moveResource", "POST", "/v1/resources/{resource}/move",
         "move a resource to another group", "as resource move", kOperates, {kSet, "resource"}),
    task("createObject", "POST", "/v1/configuration", "create a configuration object",
         "as object create", kOperates, {kCreate, kConfigured}),
    task("renameObject", "POST", "/v1/configuration/{object}/rename",
         "rename a configuration object", "as object rename", kOperates, {kRename, kConfigured}),
    task("deleteObject", "DELETE", "/v1/configuration/{object}", "delete a configuration object",
         "as object delete", kOperates, {kDelete, kConfigured}),
    get("listRepairs", "/v1/repairs",
        "list the volumes that Storage Spaces Direct is repairing; with `wait_ms`, the request "
        "waits until there are none",
        "Volume[]", "/v1/repairs?wait_ms=60000", "wait_ms: integer"),
    get("listEvents", "/v1/events",
        "list the cluster events; with `wait_ms`, the request waits for a new event", "Event[]",
        "/v1/events?since=10&wait_ms=1000", "since: integer, limit: integer, wait_ms: integer"),
    get("listObjects", "/v1/objects/{class}",
        "list the objects of any class; `select` and `where` are the clauses of a WQL query",
        "any[]", "/v1/objects/node?select=name,state&where=id%3E1",
        "select: string, where: string"),
    get("getObject", "/v1/objects/{class}/{key}", "get one object of any class", "any",
        "/v1/objects/node/node-1"),
    {"changeRecords",
     "POST",
     "/v1/computers/{node}/records",
     "change the records of a computer in one atomic batch, even if the cluster has no quorum",
     "",
     "changes!: RecordChange[], writer: string",
     "WrittenRecords",
     R"(/v1/computers/node-1/records {"changes": [{"class": "HotFix", "key": "KB1"}]})",
     kOperates,
     {kSet}},
    get("listRecords", "/v1/computers/{node}/records/{class}",
        "list the records of a computer, even if the cluster has no quorum", "Record[]",
        "/v1/computers/node-1/records/HotFix", "key: string, prefix: string"),
    {"announceShutdown",
     "POST",
     "/v1/computers/{node}/announce-shutdown",
     "write event 1074 to a computer's System log, which precedes a shutdown that nobody waits for",
     "",
     "restarts: boolean",
     "Nothing",
     "",
     kAdministers,
     {kAnnounceStop, "node"}},
    // From here on no fault scripts an answer.
    {"injectFault", "POST", "/v1/faults",
     "inject a fault; with `id`, inject or extend it only on the node process that receives the "
     "request",
     "", "order!: string, id: integer, by: string", "Fault",
     R"(/v1/faults {"order": "disk-slow node-1 min=5ms for=10s", "id": 7})", kBreaks},
    get("listFaults", "/v1/faults", "list the active faults", "Fault[]", "/v1/faults"),
    {"healFault", "DELETE", "/v1/faults/{fault}", "heal one fault", "", "", "Fault", "/v1/faults/7",
     kBreaks},
    {"healFaults", "DELETE", "/v1/faults", "heal all faults", "", "", "Fault[]", "/v1/faults",
     kBreaks},
    // The control endpoint serves these. Remote clients have cmdlets instead.
    node_control("killNode", "/v1/nodes/{node}/kill", "kill the process of a node", "",
                 {kStop, "node"}),
    node_control("stopNode", "/v1/nodes/{node}/stop", "drain a node, and stop its process",
                 "force: boolean, service: boolean, no_wait: boolean, delay_ms: integer",
                 {kStop, "node"}),
    node_control("restartNode", "/v1/nodes/{node}/restart",
                 "drain a node, restart its computer, and wait until it is Up",
                 "force: boolean, no_wait: boolean, delay_ms: integer", {kStop, "node"}),
    node_control("cancelShutdown", "/v1/nodes/{node}/cancel-shutdown",
                 "cancel the scheduled shutdown of a computer", "", {kCancel}),
    node_control("startNode", "/v1/nodes/{node}/start", "start a node, and wait until it is Up",
                 "force_quorum: boolean, prevent_quorum: boolean, clear_quarantine: boolean, "
                 "no_wait: boolean, service: boolean",
                 {kStart, "node"}),
    local({"waitFor", "POST", "/v1/wait", "wait until a condition is met, as `failsim wait` does",
           "", "condition!: string, timeout_ms: integer, since: integer", "Waited",
           R"(/v1/wait {"condition": "cluster.quorum", "timeout_ms": 30000})", kReads}),
    local({"reset", "POST", "/v1/reset", "return the cluster to its state at creation", "", "",
           "ResetCounts", "", kAdministers}),
    local({"saveSnapshot", "POST", "/v1/snapshots", "save the state of the whole cluster", "",
           "name!: string", "SavedSnapshot", "", kAdministers}),
    local(get("listSnapshots", "/v1/snapshots", "list the snapshots", "SavedSnapshot[]",
              "/v1/snapshots")),
    local({"restoreSnapshot", "POST", "/v1/snapshots/{snapshot}/restore",
           "reset the cluster to a snapshot", "", "", "SavedSnapshot", "", kBreaks}),
    local({"deleteSnapshot", "DELETE", "/v1/snapshots/{snapshot}", "delete a snapshot", "", "",
           "DeletedSnapshot", "", kAdministers}),
    local({"runTime", "POST", "/v1/time/run", "let time pass; a virtual cluster skips ahead", "",
           "duration_ms!: integer", "TimeRun", R"(/v1/time/run {"duration_ms": 10})",
           kAdministers}),
    local({"pauseTime", "POST", "/v1/time/pause", "pause the clock of a virtual cluster", "", "",
           "ClockState", "", kAdministers}),
    local({"resumeTime", "POST", "/v1/time/resume", "let a paused clock follow real time again", "",
           "", "ClockState", "", kAdministers}),
    get("listComputers", "/v1/computers",
        "get the states of the computers and their Cluster services, even without quorum",
        "Computers", "/v1/computers", "nodes: boolean"),
    local(get("getHealth", "/v1/health", "find out whether the node has quorum", "Health",
              "/v1/health")),
    get("getModel", "/v1/model", "get the classes of objects, with their properties", "any[]",
        "/v1/model"),
    // The role and the scripted answers of these come from governing_route().
    {"queryWmi", "POST", "/v1/wmi/query", "run a WQL query", "",
     "query!: string, namespace: string, computer: string", "WmiResult",
     R"(/v1/wmi/query {"query": "SELECT Name, State FROM MSCluster_Node WHERE State = 0"})",
     kReads},
    {"putWmiInstance",
     "PUT",
     "/v1/wmi/{class}",
     "change the properties of a WMI instance",
     "",
     "keys: any, properties: any, namespace: string, computer: string",
     "WmiOutput",
     R"(/v1/wmi/MSCluster_Node {"keys": {"Name": "node-1"}, "properties": {"Description": "A"}})",
     kOperates,
     {kSet}},
    {"callWmiMethod",
     "POST",
     "/v1/wmi/{class}/{method}",
     "call a method of a WMI instance",
     "",
     "keys: any, arguments: any, namespace: string, computer: string",
     "WmiOutput",
     R"(/v1/wmi/MSCluster_Node/Pause {"keys": {"Name": "node-3"}, "arguments": {"DrainType": 0}})",
     kOperates,
     {kSet}},
    {"waitForWmiMethod", "POST", "/v1/wmi/{class}/{method}/wait",
     "wait for a method call that was answered with `pending`", "",
     "keys: any, arguments: any, namespace: string, computer: string, task: integer, "
     "waited_ms: integer",
     "WmiOutput", "", kReads},
    get("getOpenApi", "/v1/openapi.json",
        "get the OpenAPI 3.1 document that describes the HTTP API", "any", "/v1/openapi.json"),
    // node/page/ and tools/analysis/watch/ serve these dashboard routes.
    local(get(
        "getStream", "/v1/stream",
        "get a snapshot of the cluster state; a WebSocket client also receives every later change",
        "Snapshot", "/v1/stream", "since: integer, partial: boolean, key: string")),
    local({"createTickets", "POST", "/v1/tickets",
           "create a one-time dashboard login ticket for each node", "", "", "Ticket[]",
           "/v1/tickets", kAdministers}),
    local({"redeemTicket", "POST", "/v1/keys",
           "exchange a ticket for a session key to this node; needs no token", "",
           "ticket!: string", "Key", "", kAdministers}),
    {"runCommand",
     "POST",
     "/v1/commands",
     "run a failsim command, as the dashboard does",
     "",
     "words!: string[]",
     "Printed",
     R"(/v1/commands {"words": ["explain", "quorum"]})",
     kOperates,
     {kStartOrStop, "node"}},
    get("getScenario", "/v1/scenario",
        "get a scenario that repeats the past requests and faults of the cluster", "text", ""),
    {"setPlayback",
     "PUT",
     "/v1/playback",
     "set the speed of a simulation, or the position in a recording",
     "",
     "speed_percent: integer, at_ms: integer",
     "Nothing",
     "",
     kOperates,
     {kSet}},
    // Of the launcher alone.
    local({"reportEvidence", "POST", "/v1/evidence",
           "the supervisor reports that a node's process has exited", "",
           "node!: string, instance!: integer, left: boolean, computer_is_on: boolean, "
           "force: boolean",
           "Nothing", "", kInternal}),
    local({"resetDatabase", "POST", "/v1/database/reset",
           "perform one step of `failsim reset`, which repeats it until `remaining` is empty", "",
           "", "ResetStep", "", kInternal}),
    local({"markSnapshot", "PUT", "/v1/database/snapshot-mark",
           "`failsim snapshot save` marks the cluster database while it is copied", "",
           "is_marked: boolean", "Nothing", "", kInternal}),
    local(get("getIncidentEvidence", "/v1/incidents/evidence",
              "`failsim explain` reads what a node knows, in a format that may change", "any", "")),
    local(get("getState", "/v1/state",
              "failsim's own tools read the replicated state, in a format that may change",
              "StateRows", "", "since: integer, known: string")),
    local({"noteFault", "POST", "/v1/fault-notes",
           "the supervisor reports that it injected or ended a fault", "",
           "what: string, fault: integer, order!: string, by: string, time_ms: integer", "Nothing",
           "", kInternal}),
};

static_assert(std::ranges::none_of(kRoutes,
                                   [](const HttpRoute& route) {
                                     return route.effect == kOperates && route.action.verb == kNone;
                                   }),
              "A route that changes objects must declare its action.");
static_assert(std::ranges::count(kRoutes, kUndeclared, &HttpRoute::effect) == 0,
              "Every route must declare its effect.");

std::string_view trimmed(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  return text;
}

bool take_end(std::string_view& text, std::string_view mark) {
  const bool is_there = text.ends_with(mark);
  if (is_there) text.remove_suffix(mark.size());
  return is_there;
}

}  // namespace

std::span<const HttpRoute> http_routes() {
  return kRoutes;
}

std::optional<Role> HttpRoute::role() const {
  if (reach == kLocal) return std::nullopt;
  switch (effect) {
    case kReads:
      return Role::kRead;
    case kOperates:
      return Role::kOperate;
    case kAdministers:
    case kBreaks:
      return Role::kBreak;
    case kInternal:
    case kUndeclared:
      break;
  }
  return std::nullopt;
}

std::optional<std::vector<std::string>> HttpRoute::match(
    const std::vector<std::string>& segments) const {
  std::vector<std::string> names;
  std::string_view pattern = path;
  for (const std::string& segment : segments) {
    if (pattern.empty()) return std::nullopt;
    pattern.remove_prefix(1);
    const std::string_view expected = pattern.substr(0, pattern.find('/'));
    pattern.remove_prefix(expected.size());
    if (expected.starts_with('{')) {
      names.push_back(segment);
    } else if (segment != expected) {
      return std::nullopt;
    }
  }
  if (!pattern.empty()) return std::nullopt;
  return names;
}

const HttpRoute* find_route(std::string_view method, std::string_view target) {
  const std::optional<Target> parsed = parse_target(target.substr(0, target.find('?')));
  if (!parsed) return nullptr;
  for (const HttpRoute& route : kRoutes) {
    if (route.method == method && route.match(parsed->path)) return &route;
  }
  return nullptr;
}

const HttpRoute* route_named(std::string_view operation) {
  const HttpRoute* const route = std::ranges::find(kRoutes, operation, &HttpRoute::operation);
  return route == std::end(kRoutes) ? nullptr : route;
}

std::span<const HttpRoute> scriptable_routes() {
  static const HttpRoute* const kEnd = route_named("injectFault");
  return {kRoutes, static_cast<std::size_t>(kEnd - kRoutes)};
}

std::optional<std::size_t> scriptable_number(std::string_view operation) {
  const std::span<const HttpRoute> routes = scriptable_routes();
  for (std::size_t number = 0; number < routes.size(); ++number) {
    if (routes[number].operation == operation) return number;
  }
  return std::nullopt;
}

std::vector<HttpField> fields_of(std::string_view text) {
  std::vector<HttpField> fields;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(','), text.size());
    const std::string_view one = trimmed(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    const std::size_t colon = one.find(':');
    HttpField field;
    field.name = one.substr(0, colon);
    field.is_required = take_end(field.name, "!");
    field.may_be_missing = take_end(field.name, "?");
    field.type = trimmed(one.substr(colon + 1));
    field.may_be_null = take_end(field.type, "?");
    field.is_list = take_end(field.type, "[]");
    fields.push_back(field);
  }
  return fields;
}

}  // namespace failsim::node
