// root/virtualization/v2, for the VMs of all nodes. Its methods tell a refusal by ReturnValue.
#include <map>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/vm/vm_state.h"
#include "tools/remote/text.h"
#include "tools/remote/wmi/classes.h"
#include "tools/remote/xml.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kVirtualization = "root/virtualization/v2";
constexpr std::uint64_t kEnabled = 2;
constexpr std::uint64_t kHealthy = 5;
constexpr std::uint64_t kLiveMigrationType = 32768;
constexpr std::uint64_t kTcp = 5;

// ---- Instances ----------------------------------------------------------------------------------

std::vector<Instance> computer_systems(Access& access) {
  std::vector<Instance> all;
  for (const json::object& vm : access.all("vms")) {
    all.push_back({{text_property("CreationClassName", "Msvm_ComputerSystem"),
                    text_property("Name", cli::text_in(vm, "vm_id")),
                    text_property("ElementName", cli::text_in(vm, "name")),
                    text_property("Caption", "Virtual Machine"),
                    number_property("EnabledState", cli::number_in(hyperv_state(vm), "value")),
                    number_property("HealthState", kHealthy)},
                   vm});
  }
  return all;
}

std::vector<Instance> migration_services(Access& access) {
  std::uint64_t active = 0;
  for (const json::object& migration : access.all("migrations")) {
    if (!cli::flag_in(migration, "is_complete")) ++active;
  }
  Property addresses{"MigrationServiceListenerIPAddressList", Property::Kind::kList};
  for (const json::object& node : access.all("nodes")) {
    addresses.parts.push_back(text_property(addresses.name, cli::text_in(node, "address")));
  }
  return {{{text_property("CreationClassName", "Msvm_VirtualSystemMigrationService"),
            text_property("Name", "migrationwmi"), number_property("EnabledState", kEnabled),
            number_property("HealthState", kHealthy),
            number_property("ActiveVirtualSystemMigrationCount", active),
            number_property("ActiveStorageMigrationCount", 0), addresses}}};
}

std::vector<Instance> migration_settings(Access&) {
  return {{{text_property("InstanceID", "failsim:live"),
            number_property("MigrationType", kLiveMigrationType),
            number_property("TransportType", kTcp)}}};
}

Property job_property(std::string name, const json::value& value) {
  using enum Property::Kind;
  if (value.is_null()) return {std::move(name)};
  if (value.is_bool()) return flag_property(std::move(name), value.get_bool());
  if (value.is_object()) return job_property(std::move(name), value.at("value"));
  if (value.is_array()) {
    Property list{name, kList};
    for (const json::value& part : value.get_array())
      list.parts.push_back(job_property(name, part));
    return list;
  }
  const bool is_interval = name == "ElapsedTime" || name == "TimeBeforeRemoval";
  const bool is_time = name.find("Time") != name.npos;
  const auto kind = value.is_number() ? kNumber
                    : is_interval     ? kInterval
                    : is_time         ? kDatetime
                                      : kText;
  return {std::move(name), kind, cli::plain(value)};
}

// "JobState" of "job_state": the interface has its keys from the names of the class.
std::string name_of_key(std::string_view key) {
  if (key == "instance_id") return "InstanceID";
  std::string name;
  for (std::size_t i = 0; i < key.size(); ++i) {
    const bool is_first = i == 0 || key[i - 1] == '_';
    if (key[i] != '_') name += is_first ? static_cast<char>(key[i] - 'a' + 'A') : key[i];
  }
  return name;
}

Instance job_instance(const json::object& job) {
  Instance instance{{}, job};
  for (const auto& [key, value] : job) {
    if (key == "job_id" || key == "vm" || key == "requests") continue;  // failsim's own
    instance.properties.push_back(job_property(name_of_key({key.data(), key.size()}), value));
  }
  return instance;
}

std::vector<Instance> migration_jobs(Access& access) {
  std::vector<Instance> all;
  for (const json::object& job : access.all("jobs")) all.push_back(job_instance(job));
  return all;
}

// ---- Methods ------------------------------------------------------------------------------------

Property returned(ReturnValue value) {
  return number_property("ReturnValue", static_cast<std::uint64_t>(value));
}

ReturnValue return_value_for(const Error& error) {
  switch (error.code) {
    case Code::kAccessDenied:
      return ReturnValue::kAccessDenied;
    case Code::kTimeout:
      return ReturnValue::kTimeout;
    case Code::kNoSystemResources:
      return ReturnValue::kOutOfMemory;
    case Code::kClusterBusy:
    case Code::kGroupMoving:
    case Code::kResourceLocked:
      return ReturnValue::kSystemInUse;
    case Code::kInvalidState:
    case Code::kResourceNotRunning:
    case Code::kVmNotRunning:
    case Code::kVmRunning:
    case Code::kVmPaused:
      return ReturnValue::kInvalidState;
    case Code::kNoQuorum:
    case Code::kNodeDown:
    case Code::kNodePaused:
    case Code::kNodeNotAvailable:
    case Code::kHostNodeNotAvailable:
      return ReturnValue::kSystemNotAvailable;
    default:
      const bool is_wrong =
          error.code == Code::kInvalidParameter || exit_code(error.code) == kExitNotFound;
      return is_wrong ? ReturnValue::kInvalidParameter : ReturnValue::kFailed;
  }
}

template <Properties (*kMethod)(const Call&)>
Properties with_return_value(const Call& call) {
  try {
    return kMethod(call);
  } catch (const cli::Failure& failure) {
    return {returned(return_value_for(failure.error))};
  }
}

Properties change_vm_state(const Call& call) {
  static const std::map<std::uint64_t, std::string> kMethods = {
      {2, "start"},  {3, "turn-off"},  {4, "shutdown"}, {6, "save"},      {9, "pause"},
      {11, "reset"}, {32768, "pause"}, {32769, "save"}, {32777, "resume"}};
  const auto method = kMethods.find(call.number("RequestedState"));
  if (method == kMethods.end()) return {returned(ReturnValue::kInvalidState)};
  const bool resumes =
      method->first == kEnabled && cli::enum_name_in(call.instance.row, "state") == "Paused";
  call.access.perform(path_of("vms", call.name()) + "/" + (resumes ? "resume" : method->second));
  return {{"Job"}, returned(ReturnValue::kCompleted)};
}

// Of the VM that the parameter ComputerSystem refers to.
std::string path_of_system(const Call& call) {
  const std::string id = call.required("ComputerSystem.Name");
  for (const json::object& vm : call.access.all("vms")) {
    if (is_same_word(cli::text_in(vm, "vm_id"), id))
      return path_of("vms", cli::text_in(vm, "name"));
  }
  cli::fail(Code::kNotFound, "There is no VM with the id " + shortened(id) + ".", "");
}

// MigrationSettingData is an instance in CIM-XML. Only a VM alone can be moved, not its storage.
bool asks_for_live_migration(const Call& call) {
  const std::string text = text_of(call.input, "MigrationSettingData");
  if (trimmed(text).empty()) return true;
  const Result<Element> settings = parse_xml(text);
  if (!settings) cli::fail(settings.error());
  for (const Element& property : settings.value().children) {
    if (!is_same_word(property.attribute("NAME"), "MigrationType")) continue;
    const std::string& type = property["VALUE"].text;
    return type.empty() || type == std::to_string(kLiveMigrationType);
  }
  return true;
}

Properties migrate_to_host(const Call& call) {
  if (!asks_for_live_migration(call)) return {returned(ReturnValue::kNotSupported)};
  const json::value begun = call.access.ask("POST", path_of_system(call) + "/migrate",
                                            {{"to", call.required("DestinationHost")}});
  const std::uint64_t job = cli::number_in(begun.as_object(), "task");
  if (job == 0) return {returned(ReturnValue::kInvalidParameter)};  // it is there already
  const Instance instance = job_instance(call.access.one(path_of("jobs", std::to_string(job))));
  return {reference_to("Job", *find_class(kVirtualization, "Msvm_MigrationJob"), instance),
          returned(ReturnValue::kTransitionStarted)};
}

Properties check_migratable(const Call& call) {
  constexpr std::uint64_t kNotSupported = 1;  // this method has numbers of its own
  if (!asks_for_live_migration(call)) {
    return {flag_property("IsMigratable", false), number_property("ReturnValue", kNotSupported)};
  }
  const json::value check = call.access.ask("POST", path_of_system(call) + "/check-migration",
                                            {{"to", call.required("DestinationHost")}});
  return {flag_property("IsMigratable", cli::flag_in(check.as_object(), "is_migratable")),
          number_property("ReturnValue", cli::enum_value_in(check.as_object(), "return_value"))};
}

std::string path_of_job(const Call& call) {
  return path_of("jobs", cli::plain_in(call.instance.row, "job_id"));
}

Properties change_job_state(const Call& call) {
  try {
    const json::value answer = call.access.ask("POST", path_of_job(call) + "/request-state-change",
                                               {{"requested_state", call.number("RequestedState")},
                                                {"timeout", text_of(call.input, "TimeoutPeriod")}});
    return {number_property("ReturnValue", cli::enum_value_in(answer.as_object(), "return_value"))};
  } catch (const cli::Failure& failure) {
    if (failure.error.code != Code::kIoPending) throw;
    return {returned(ReturnValue::kTransitionStarted)};
  }
}

// An instance of Msvm_Error in CIM-XML, or nothing.
Properties job_error(const Call& call, const std::string& parameter) {
  const json::object answer = call.access.one(path_of_job(call) + "/error");
  if (cli::is_null_in(answer, "error")) return {{parameter}, returned(ReturnValue::kCompleted)};
  std::string xml = "<INSTANCE CLASSNAME=\"Msvm_Error\">";
  for (const char* key : {"error_source", "owning_entity", "message_id", "message"}) {
    const std::string name = key == std::string_view("message_id") ? "MessageID" : name_of_key(key);
    xml += "<PROPERTY NAME=\"" + name + "\" TYPE=\"string\">" +
           leaf("VALUE", cli::text_in(cli::object_in(answer, "error"), key)) + "</PROPERTY>";
  }
  return {text_property(parameter, xml + "</INSTANCE>"), returned(ReturnValue::kCompleted)};
}

constexpr Method kSystemMethods[] = {
    {"RequestStateChange", "RequestedState", with_return_value<change_vm_state>}};

constexpr std::string_view kOfMigrations = "ComputerSystem, DestinationHost, MigrationSettingData";
constexpr Method kServiceMethods[] = {
    {"MigrateVirtualSystemToHost", kOfMigrations, with_return_value<migrate_to_host>},
    {"CheckVirtualSystemIsMigratableToHost", kOfMigrations, check_migratable}};

constexpr Method kJobMethods[] = {
    {"RequestStateChange", "RequestedState, TimeoutPeriod", with_return_value<change_job_state>},
    {"GetError", "", [](const Call& call) { return job_error(call, "Error"); }},
    {"GetErrorEx", "", [](const Call& call) { return job_error(call, "Errors"); }}};

constexpr WmiClass kHypervClasses[] = {
    {kVirtualization, "Msvm_ComputerSystem", "CreationClassName, Name", computer_systems,
     kSystemMethods},
    {kVirtualization, "Msvm_VirtualSystemMigrationService", "CreationClassName, Name",
     migration_services, kServiceMethods},
    {kVirtualization, "Msvm_VirtualSystemMigrationSettingData", "InstanceID", migration_settings},
    {kVirtualization, "Msvm_MigrationJob", "InstanceID", migration_jobs, kJobMethods}};

}  // namespace

std::span<const WmiClass> hyperv_classes() {
  return kHypervClasses;
}

json::object hyperv_state(const json::object& vm) {
  switch (static_cast<VmState>(cli::enum_value_in(vm, "state"))) {
    case VmState::kRunning:
      return cli::enumeration(kEnabled, "Running");
    case VmState::kTurnedOff:
      return cli::enumeration(3, "Off");
    case VmState::kSaved:
      return cli::enumeration(6, "Saved");
    case VmState::kPaused:
      return cli::enumeration(9, "Paused");
    case VmState::kTurningOn:
    case VmState::kRestoring:
      return cli::enumeration(10, "Starting");
    case VmState::kSaving:
      return cli::enumeration(32773, "Saving");
    default:
      return cli::enumeration(4, "Stopping");
  }
}

}  // namespace failsim::remote
