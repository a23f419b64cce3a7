#include "node/model/hyperv/replication.h"

namespace failsim::model {
namespace {

std::string_view replication_state(const Object& hardware) {
  return passive::value_in(settings_of_vm(hardware), "ReplicationState");
}

constexpr auto kVmReplicationProperties =
    with_passive<passive::Part::kReplication, settings_of_vm>({
        kVmOfPart,
        kReplicationHealth,
        kReplicationMode,
        {{.json = "primary_server_name", .cmdlet = "PrimaryServerName"},
         kText,
         "The full name of the owner node.",
         [](const Object& hardware) -> Value {
           return group_owner(hardware).text + "." + std::string(kDomain);
         }},
        constant({.json = "relationship", .cmdlet = "ReplicationRelationshipType"}, kText,
                 "Simple"),
        constant({.json = "average_bytes", .cmdlet = "AverageReplicationSize"}, kSint64, "0"),
        constant({.json = "maximum_bytes", .cmdlet = "MaximumReplicationSize"}, kSint64, "0"),
        constant({.json = "pending_bytes", .cmdlet = "PendingReplicationSize"}, kSint64, "0"),
        constant({.json = "errors", .cmdlet = "ReplicationErrors"}, kSint32, "0"),
    });
constexpr std::string_view kVmReplicationColumns[] = {"vm", "replication_health",
                                                      "replica_server_name"};

Objects list_replications(const Snapshot& snapshot) {
  Objects all = list_per_vm<kVmReplication>(snapshot);
  std::erase_if(all, [](const Object& one) { return !is_replicated(one); });
  return all;
}

}  // namespace

bool is_replicated(const Object& hardware) {
  return replication_state(hardware) != "Disabled";
}

Value replication_health(const Object& hardware) {
  enum : std::uint8_t { kNotApplicable, kNormal, kWarning, kCritical };
  const std::string_view state = replication_state(hardware);
  if (state == "Disabled") return kNotApplicable;
  if (state == "Replicating" || state == "InitialReplicationInProgress") return kNormal;
  return state == "Suspended" || state == "ReadyForInitialReplication" ? kWarning : kCritical;
}

const Class kVmReplication = {
    .name = "vm_replication",
    .schema = "VmReplication",
    .cmdlet = "VMReplication",
    .help = "The settings of Hyper-V Replica for a VM. No data is replicated.",
    .list = list_replications,
    .properties = kVmReplicationProperties,
    .columns = kVmReplicationColumns,
    .comparison = kNotCompared,
};

}  // namespace failsim::model
