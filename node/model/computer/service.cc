// The Windows services of a node. They run no program: a script can start and stop them, and reads
// their state back.
#include <algorithm>

#include "cluster/base/unicode.h"
#include "node/model/classes.h"

namespace failsim::model {
namespace {

enum class Running : std::uint8_t {
  kWithNode,  // The node process stands for the service.
  kAtFirst,
  kOnRequest,
};

struct WindowsService {
  std::string_view name;
  std::string_view display_name;
  std::string_view start_mode;
  Running running;
};

constexpr std::string_view kClusterService = "ClusSvc";
constexpr WindowsService kServices[] = {
    {"BITS", "Background Intelligent Transfer Service", "Manual", Running::kOnRequest},
    {kClusterService, "Cluster Service", "Auto", Running::kWithNode},
    {"Dnscache", "DNS Client", "Auto", Running::kAtFirst},
    {"EventLog", "Windows Event Log", "Auto", Running::kAtFirst},
    {"LanmanServer", "Server", "Auto", Running::kAtFirst},
    {"LanmanWorkstation", "Workstation", "Auto", Running::kAtFirst},
    {"MpsSvc", "Windows Defender Firewall", "Auto", Running::kAtFirst},
    {"MSiSCSI", "Microsoft iSCSI Initiator Service", "Manual", Running::kOnRequest},
    {"Netlogon", "Netlogon", "Auto", Running::kAtFirst},
    {"RemoteRegistry", "Remote Registry", "Auto", Running::kAtFirst},
    {"RpcSs", "Remote Procedure Call (RPC)", "Auto", Running::kWithNode},
    {"Schedule", "Task Scheduler", "Auto", Running::kAtFirst},
    {"Spooler", "Print Spooler", "Auto", Running::kAtFirst},
    {"TermService", "Remote Desktop Services", "Manual", Running::kAtFirst},
    {"vmcompute", "Hyper-V Host Compute Service", "Manual", Running::kAtFirst},
    {"vmms", "Hyper-V Virtual Machine Management", "Auto", Running::kWithNode},
    {"W32Time", "Windows Time", "Auto", Running::kAtFirst},
    {"Winmgmt", "Windows Management Instrumentation", "Auto", Running::kWithNode},
    {"WinRM", "Windows Remote Management (WS-Management)", "Auto", Running::kWithNode},
    {"wuauserv", "Windows Update", "Manual", Running::kOnRequest}};

// The entries of these node properties are the name of a service, `=` and a value.
constexpr std::string_view kServiceStartModes = "ServiceStartModes";
constexpr std::string_view kServiceStates = "ServiceStates";

std::string service_setting(const Object& service, std::string_view property,
                            std::string_view usual) {
  return list_entry(service.state(), {ObjectKind::kNode, service.node->name()}, property,
                    service.key, usual);
}

Result<pb::Request> change_service(const Object& service, std::string_view property,
                                   std::string_view value) {
  std::vector<std::string> entries =
      service.state().property(ObjectKind::kNode, service.node->name(), property).texts();
  const std::string prefix = service.key + "=";
  std::erase_if(entries, [&](const std::string& entry) { return entry.starts_with(prefix); });
  entries.push_back(prefix + std::string(value));
  return edit_list_request(service.state(), {ObjectKind::kNode, service.node->name()}, property,
                           entries);
}

bool lacks_cluster(const Object& service) {
  return service.key == kClusterService && !is_formed(service.state());
}

std::string service_start_mode(const Object& service) {
  if (lacks_cluster(service)) return "Disabled";
  return service_setting(service, kServiceStartModes, kServices[service.part].start_mode);
}

bool is_service_running(const Object& service) {
  if (service.node->state() == pb::NODE_DOWN || lacks_cluster(service)) return false;
  const Running running = kServices[service.part].running;
  const std::string_view usual = running == Running::kAtFirst ? "Running" : "Stopped";
  return running == Running::kWithNode ||
         service_setting(service, kServiceStates, usual) == "Running";
}

Value service_display_name(const Object& service) {
  return kServices[service.part].display_name;
}

constexpr Property kServiceProperties[] = {
    {{.wmi = "Name"}, kText, "The name of the service.", key_of},
    {{.wmi = "DisplayName"}, kText, "The name that is shown to people.", service_display_name},
    {{.wmi = "Caption"}, kText, "The name that is shown to people.", service_display_name},
    {{.wmi = "State"},
     kText,
     "Running or Stopped. No service runs on a node that is Down.",
     [](const Object& service) -> Value {
       return is_service_running(service) ? "Running" : "Stopped";
     }},
    {{.wmi = "Started"},
     kFlag,
     "True if the service is running.",
     [](const Object& service) -> Value { return is_service_running(service); }},
    {{.wmi = "AcceptStop"},
     kFlag,
     "False if the service is stopped, or if the node process stands for it.",
     [](const Object& service) -> Value {
       return is_service_running(service) && kServices[service.part].running != Running::kWithNode;
     }},
    {{.wmi = "StartMode"},
     kText,
     "Auto, Manual or Disabled.",
     [](const Object& service) -> Value { return service_start_mode(service); }},
    {{.wmi = "SystemName"},
     kText,
     "The name of the node.",
     [](const Object& service) -> Value { return service.node->name(); }},
    constant({.wmi = "Status"}, kText, "OK"),
    constant({.wmi = "StartName"}, kText, "LocalSystem"),
    constant({.wmi = "ExitCode"}, kUint32, "0"),
    constant({.wmi = "AcceptPause"}, kFlag, "false"),
    constant({.wmi = "DelayedAutoStart"}, kFlag, "false"),
};

Result<pb::Request> start_service(const Call& call) {
  const Object& service = call.object;
  if (is_service_running(service)) return pb::Request();
  if (service_start_mode(service) == "Disabled") {
    return Error{Code::kInvalidState, "The service " + service.key + " is disabled.", ""};
  }
  if (service.node->state() == pb::NODE_DOWN) {
    return Error{Code::kInvalidState, "The node " + service.node->name() + " is Down.",
                 "Start the node first."};
  }
  return change_service(service, kServiceStates, "Running");
}

Result<pb::Request> stop_service(const Call& call) {
  if (kServices[call.object.part].running == Running::kWithNode) {
    return Error{Code::kInvalidState,
                 "The service " + call.object.key + " stops only with its node.", ""};
  }
  return change_service(call.object, kServiceStates, "Stopped");
}

Result<pb::Request> change_start_mode(const Call& call) {
  const std::string typed = call.input.text("StartMode");
  if (is_same_name(typed, "Automatic"))
    return change_service(call.object, kServiceStartModes, "Auto");
  for (const std::string_view mode : {"Manual", "Disabled"}) {
    if (is_same_name(typed, mode)) return change_service(call.object, kServiceStartModes, mode);
  }
  return Error{Code::kInvalidParameter, "StartMode has to be Automatic, Manual or Disabled.", ""};
}

Outcome service_outcome(const Call& call, const pb::Reply& reply) {
  if (reply.code() != 0) return when_accepted(call, reply);
  return Fields{return_value(0)};
}

constexpr Parameter kStartModeParameter[] = {{"StartMode", kText, true}};
constexpr Method kServiceMethods[] = {
    {"StartService", {}, "setProperty", start_service, service_outcome},
    {"StopService", {}, "setProperty", stop_service, service_outcome},
    {"ChangeStartMode", kStartModeParameter, "setProperty", change_start_mode, service_outcome}};

Objects list_services(const Snapshot& snapshot) {
  Objects services;
  for (const WindowsService& service : kServices) {
    services.push_back({.type = &kService,
                        .snapshot = &snapshot,
                        .key = std::string(service.name),
                        .node = &host_of(snapshot),
                        .part = static_cast<int>(services.size())});
  }
  return services;
}

}  // namespace

const Class kService = {
    .help = "A Windows service on the node.",
    .list = list_services,
    .properties = kServiceProperties,
    .wmi = {kCimv2, "Win32_Service", kNameKey, kServiceMethods},
};

}  // namespace failsim::model
