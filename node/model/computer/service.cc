// The Windows services of a node. They run no program: a script can start and stop them, and reads
// their state back.
#include <algorithm>

#include "cluster/base/unicode.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"
#include "node/model/records/changes.h"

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

constexpr std::string_view kServiceRecords = "ServiceSetting";
using ServiceChanges = std::vector<records::Change>;

std::string service_setting(const Object& service, std::string_view field, std::string_view usual) {
  const auto changed =
      records_of(*service.snapshot, *service.node).find(kServiceRecords, service.key);
  return changed && !changed->fields.at(field).is_null() ? changed->text(field)
                                                         : std::string(usual);
}

ServiceChanges change_service(const Object& service, std::string_view field,
                              std::string_view value) {
  records::Change change{records::find_record_class(kServiceRecords), service.key};
  change.fields[field] = value;
  return {change};
}

bool lacks_cluster(const Object& service) {
  return service.key == kClusterService && !is_formed(service.state());
}

std::string service_start_mode(const Object& service) {
  if (lacks_cluster(service)) return "Disabled";
  return service_setting(service, "StartMode", kServices[service.part].start_mode);
}

bool is_service_running(const Object& service) {
  const ComputerPower power = power_of(*service.snapshot, *service.node);
  if (!power.is_on || lacks_cluster(service)) return false;
  if (service.key == kClusterService) return power.runs_cluster_service;
  const Running running = kServices[service.part].running;
  const std::string_view usual = running == Running::kAtFirst ? "Running" : "Stopped";
  return running == Running::kWithNode || service_setting(service, "State", usual) == "Running";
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
     "Running or Stopped. No service runs on a computer that is off.",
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
    {{.wmi = "SystemName"}, kText, "The name of the node.", name_of_node},
    constant({.wmi = "Status"}, kText, "OK"),
    constant({.wmi = "StartName"}, kText, "LocalSystem"),
    constant({.wmi = "ExitCode"}, kUint32, "0"),
    constant({.wmi = "AcceptPause"}, kFlag, "false"),
    constant({.wmi = "DelayedAutoStart"}, kFlag, "false"),
};

Result<ServiceChanges> start_service(const Call& call) {
  const Object& service = call.object;
  if (is_service_running(service)) return ServiceChanges();
  if (service_start_mode(service) == "Disabled") {
    return Error{Code::kInvalidState, "The service " + service.key + " is disabled.", ""};
  }
  if (service.key == kClusterService || !power_of(*service.snapshot, *service.node).is_on) {
    return Error{Code::kInvalidState, "The node " + service.node->name() + " is Down.",
                 "Start the node first."};
  }
  return change_service(service, "State", "Running");
}

Result<ServiceChanges> stop_service(const Call& call) {
  if (kServices[call.object.part].running == Running::kWithNode) {
    return Error{Code::kInvalidState,
                 "The service " + call.object.key + " stops only with its node.", ""};
  }
  return change_service(call.object, "State", "Stopped");
}

Result<ServiceChanges> change_start_mode(const Call& call) {
  const std::string typed = call.input.text("StartMode");
  if (is_same_name(typed, "Automatic")) return change_service(call.object, "StartMode", "Auto");
  for (const std::string_view mode : {"Manual", "Disabled"}) {
    if (is_same_name(typed, mode)) return change_service(call.object, "StartMode", mode);
  }
  return Error{Code::kInvalidParameter, "StartMode has to be Automatic, Manual or Disabled.", ""};
}

Outcome service_outcome(const Call& call, const pb::Reply& reply) {
  if (reply.code() != 0) return when_accepted(call, reply);
  return Fields{return_value(0)};
}

constexpr Parameter kStartModeParameter[] = {{"StartMode", kText, true}};
constexpr Method kServiceMethods[] = {
    {"StartService", {}, "setProperty", nullptr, service_outcome, start_service},
    {"StopService", {}, "setProperty", nullptr, service_outcome, stop_service},
    {"ChangeStartMode", kStartModeParameter, "setProperty", nullptr, service_outcome,
     change_start_mode}};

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
