// Hyper-V's migration service and its settings. These classes exist only in WMI.
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/request/typed.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/vm_row.h"
#include "node/model/classes.h"
#include "node/model/wmi.h"

namespace failsim::model {
namespace {

Value active_migrations(const Object& service) {
  return service.state().jobs_in_flight().size() + service.state().waiting_jobs().size();
}

Value active_storage_migrations(const Object& service) {
  std::uint32_t count = 0;
  for (const auto& [name, vm] : service.state().vms()) count += vm->has_storage_move() ? 1U : 0U;
  return count;
}

Value listener_addresses(const Object& service) {
  std::vector<Value> addresses;
  for (const Object& node : kNode.list(*service.snapshot)) addresses.push_back(node_address(node));
  return addresses;
}

constexpr Property kMigrationServiceProperties[] = {
    constant({.wmi = "CreationClassName"}, kText, "Msvm_VirtualSystemMigrationService"),
    constant({.wmi = "Name"}, kText, "migrationwmi"),
    constant({.wmi = "EnabledState"}, kUint16, "2"),
    constant({.wmi = "HealthState"}, kUint16, "5"),
    {{.wmi = "ActiveVirtualSystemMigrationCount"},
     kUint32,
     "The live migrations in the cluster that are in progress or queued.",
     active_migrations},
    {{.wmi = "ActiveStorageMigrationCount"},
     kUint32,
     "The storage migrations in the cluster that are in progress.",
     active_storage_migrations},
    {{.wmi = "MigrationServiceListenerIPAddressList"},
     many(kText),
     "The addresses of all nodes.",
     listener_addresses},
};

// failsim can move a VM with this service, but not its storage.
bool is_live_migration(const Call& call) {
  const std::uint32_t type = call.number("MigrationSettingData.MigrationType");
  return type == 0 || type == kLiveMigrationType;
}

// Builds the request that `failsim migrate VM --to HOST` sends.
Result<pb::Request> migration_request(const Call& call) {
  const std::string id = call.input.text("ComputerSystem.Name");
  for (const auto& [name, vm] : call.state().vms()) {
    if (!is_same_name(vm->vm_id(), id)) continue;
    if (!is_registered(*vm)) break;
    // Unlike the cluster's live migration, this service also moves a VM that is off.
    const char* type = is_off(*vm) ? "quick" : "live";
    const request::Typed typed{
        "migrate",
        {name},
        {{"--to", folded(call.input.text("DestinationHost"))}, {"--type", type}}};
    return request::request_of(
        *request::find_form("migrate"), typed,
        {[&call](const std::string&) { return call.node("DestinationHost"); }, nullptr});
  }
  return Error{Code::kNotFound, "There is no VM with the ID " + shortened(id) + ".", ""};
}

Result<pb::Request> migrate_to_host(const Call& call) {
  return is_live_migration(call) ? migration_request(call) : pb::Request();
}

Outcome migration_outcome(const Call& call, const pb::Reply& reply) {
  if (!is_live_migration(call)) return Fields{return_value(ReturnValue::kNotSupported)};
  if (reply.code() != 0) return when_accepted(call, reply);
  const pb::Task* task = call.state().task(reply.task());
  // There is no job if the VM is on the target node already.
  if (task == nullptr) return Fields{return_value(ReturnValue::kInvalidParameter)};
  return Fields{path_field("Job", task_object(kJob, *call.object.snapshot, *task)),
                return_value(ReturnValue::kTransitionStarted)};
}

// This method has return values of its own.
Outcome check_migratable(const Call& call, const pb::Reply&) {
  constexpr std::uint32_t kNotSupported = 1;
  if (!is_live_migration(call)) {
    return Fields{{"IsMigratable", kFlag, false}, return_value(kNotSupported)};
  }
  const Result<pb::Request> request = migration_request(call);
  if (!request) return request.error();
  const pb::Request::Migrate& migrate = request.value().migrate();
  const std::vector<FailedCheck> failed =
      failed_checks(call.state(), *call.state().vm(migrate.vm()), migrate);
  return Fields{{"IsMigratable", kFlag, failed.empty()}, return_value(check_return(failed))};
}

constexpr Parameter kMigrationParameters[] = {
    {"ComputerSystem.Name", kText, true},
    {"DestinationHost", kText, true},
    {"MigrationSettingData", embedded(kMigrationSettings)},
    {"MigrationSettingData.MigrationType", kUint16}};
constexpr Method kMigrationServiceMethods[] = {
    {"MigrateVirtualSystemToHost", kMigrationParameters, "migrate", migrate_to_host,
     migration_outcome},
    {"CheckVirtualSystemIsMigratableToHost", kMigrationParameters, "checkMigration", nullptr,
     check_migratable}};

constexpr Property kMigrationServiceSettingsProperties[] = {
    constant({.wmi = "InstanceID"}, kText, "failsim:service"),
    stored({.wmi = "EnableVirtualSystemMigration"}, kFlag),
    stored({.wmi = "EnableCompression"}, kFlag),
    stored({.wmi = "MaximumActiveStorageMigration"}, kUint32, "MaximumStorageMigrations"),
    {{.wmi = "MaximumActiveVirtualSystemMigration"},
     kUint32,
     "The cluster property `MaximumParallelMigrations`.",
     [](const Object& host) -> Value {
       return host.state().cluster_dword("MaximumParallelMigrations");
     }},
};

constexpr Property kMigrationSettingsProperties[] = {
    constant({.wmi = "InstanceID"}, kText, "failsim:live"),
    constant({.wmi = "MigrationType"}, kUint16, "32768"),
    constant({.wmi = "TransportType"}, kUint16, "5"),
};

}  // namespace

const Class kMigrationService = {
    .help = "The service that starts live migrations.",
    .list = host_objects<kMigrationService>,
    .properties = kMigrationServiceProperties,
    .wmi = {kVirtualization, "Msvm_VirtualSystemMigrationService", kSystemKeys,
            kMigrationServiceMethods},
};

const Class kMigrationServiceSettings = {
    .help = "The migration settings of a node.",
    .list = host_objects<kMigrationServiceSettings>,
    .properties = kMigrationServiceSettingsProperties,
    .stored = ObjectKind::kNode,
    .wmi = {kVirtualization, "Msvm_VirtualSystemMigrationServiceSettingData", kInstanceIdKey},
};

const Class kMigrationSettings = {
    .help = "The default settings of a live migration.",
    .list = host_objects<kMigrationSettings>,
    .properties = kMigrationSettingsProperties,
    .wmi = {kVirtualization, "Msvm_VirtualSystemMigrationSettingData", kInstanceIdKey},
};

}  // namespace failsim::model
