#include "tools/scenario/field.h"

#include <algorithm>
#include <array>
#include <limits>

#include "cluster/migration/migration_state.h"
#include "cluster/request/typed.h"
#include "cluster/ring.h"
#include "cluster/units.h"
#include "cluster/vm/vm_state.h"

namespace failsim::scenario {
namespace {

constexpr std::array<std::string_view, 11> kVmStates = {
    "Invalid", "TurnedOff", "Saved",      "TurningOn",     "Restoring",    "Running",
    "Paused",  "Saving",    "TurningOff", "MergingDrives", "DeleteMachine"};
constexpr std::array<std::string_view, 6> kMigrationStates = {
    "NoMigration", "Setup", "DataTransfer", "Move", "Canceled", "Failure"};
constexpr std::array<std::string_view, 11> kResults = {"none",
                                                       "Success",
                                                       "Cancelled",
                                                       "UnexpectedError",
                                                       "OutOfMemoryError",
                                                       "DiskRelatedError",
                                                       "IncompatibleSavedStateError",
                                                       "TimeOutError",
                                                       "IllegalValueError",
                                                       "ThreadCrashError",
                                                       "ShutdownAbort"};
constexpr std::array<std::string_view, 11> kJobStates = {
    "none",      "New",        "Starting", "Running",   "Suspended", "ShuttingDown",
    "Completed", "Terminated", "Killed",   "Exception", "Service"};
constexpr std::array<std::string_view, 3> kReasons = {"S_OK", "E_BUSY", "E_FAIL"};
constexpr std::array<std::string_view, 3> kDigests = {"Unknown", "Match", "Mismatch"};
constexpr std::array<std::string_view, 4> kNodeStates = {"Up", "Down", "Paused", "Joining"};
constexpr std::array<std::string_view, 4> kNetworkStates = {"Up", "Partitioned", "Down",
                                                            "Unavailable"};

constexpr std::array<std::string_view, 5> kGroupStates = {"Online", "Offline", "Failed",
                                                          "PartialOnline", "Pending"};
constexpr std::array<std::string_view, 5> kResourceStates = {"Online", "Offline", "Failed",
                                                             "OnlinePending", "OfflinePending"};

constexpr std::array<std::string_view, 4> kRoles = {"Follower", "PreCandidate", "Candidate",
                                                    "Leader"};

constexpr std::array kSubjects = {
    Subject{"vm", "VM"},       Subject{"migration", "VM"},
    Subject{"group", "GROUP"}, Subject{"resource", "RESOURCE"},
    Subject{"node", "NODE"},   Subject{"network", "NETWORK"},
    Subject{"cluster", ""},    Subject{"task", "last or number"},
    Subject{"answer", ""},     Subject{"property", "OBJECT/NAME"},
    Subject{"fault", "LABEL"},
};

constexpr std::array kFields = {
    Field{"vm", "exists", FieldType::kFlag, {}, false, "there is such a VM"},
    Field{"vm", "state", FieldType::kChoice, kVmStates, false, "VMVMState"},
    Field{"vm", "owner", FieldType::kNode, {}, false, "the node that owns it"},
    Field{"vm", "executing", FieldType::kFlag, {}, false, "its guest executes somewhere"},
    Field{"vm", "executes_on", FieldType::kNode, {}, false, "where its guest executes"},
    Field{"vm", "counter", FieldType::kNumber, {}, false, "of its guest, where it executes"},
    Field{"vm", "boot", FieldType::kNumber, {}, false, "how often its guest has booted"},
    Field{"migration", "state", FieldType::kChoice, kMigrationStates, false, "MigrationState"},
    Field{"migration", "result", FieldType::kChoice, kResults, false, "VMTaskResult of the newest"},
    Field{"migration", "job_state", FieldType::kChoice, kJobStates, false, "of the newest"},
    Field{"migration", "reason", FieldType::kChoice, kReasons, false, "MigrationFailureReason"},
    Field{"migration", "source", FieldType::kNode, {}, false, "of the newest"},
    Field{"migration", "target", FieldType::kNode, {}, false, "of the newest"},
    Field{"migration", "round", FieldType::kNumber, {}, false, "of pre-copy: how many have ended"},
    Field{"migration",
          "not_converging",
          FieldType::kFlag,
          {},
          false,
          "its pre-copy will not converge"},
    Field{"migration", "forced", FieldType::kFlag, {}, false, "it switched with too much left"},
    Field{"migration",
          "throttle",
          FieldType::kNumber,
          {},
          false,
          "percent of the guest's time taken"},
    Field{"migration",
          "restarted",
          FieldType::kFlag,
          {},
          false,
          "it failed and the VM was restarted"},
    Field{"migration", "digest", FieldType::kChoice, kDigests, false, "the check of every page"},
    Field{"group", "exists", FieldType::kFlag, {}, false, "there is such a group"},
    Field{"group", "state", FieldType::kChoice, kGroupStates, false, "CLUSTER_GROUP_STATE"},
    Field{"group", "owner", FieldType::kNode, {}, false, "the node that owns it"},
    Field{"resource", "exists", FieldType::kFlag, {}, false, "there is such a resource"},
    Field{"resource", "state", FieldType::kChoice, kResourceStates, false,
          "CLUSTER_RESOURCE_STATE"},
    Field{"node", "state", FieldType::kChoice, kNodeStates, false, "CLUSTER_NODE_STATE"},
    Field{"node", "running", FieldType::kFlag, {}, false, "its process lives and is not stopped"},
    Field{"node", "leads", FieldType::kFlag, {}, false, "it leads the log"},
    Field{"node", "role", FieldType::kChoice, kRoles, true,
          "its part in the log; also before it may act"},
    Field{"node", "caught_up", FieldType::kFlag, {}, true, "it has applied what the leader has"},
    Field{"node", "quorum", FieldType::kFlag, {}, false, "it is in contact with a quorum"},
    Field{
        "node", "memory", FieldType::kNumber, {}, false, "bytes that its VMs use or have reserved"},
    Field{"network", "state", FieldType::kChoice, kNetworkStates, false, "CLUSTER_NETWORK_STATE"},
    Field{"cluster", "leader", FieldType::kNode, {}, false, "who leads the log now"},
    Field{
        "cluster", "quorum", FieldType::kFlag, {}, false, "some node is in contact with a quorum"},
    Field{"cluster",
          "compacted_at_once",
          FieldType::kNumber,
          {},
          true,
          "changes of owner that were committed and compacted in one step"},
    Field{"task", "complete", FieldType::kFlag, {}, false, "it has ended"},
    Field{"task", "result", FieldType::kChoice, kResults, false,
          "VMTaskResult; none before the end"},
    Field{"answer", "code", FieldType::kCode, {}, false, "of the last action: ERROR_SUCCESS, ..."},
    Field{"answer",
          "return_value",
          FieldType::kNumber,
          {},
          false,
          "of RequestStateChange, vm control"},
    Field{"answer", "job_state", FieldType::kChoice, kJobStates, false, "after RequestStateChange"},
    Field{"property", "value", FieldType::kText, {}, false, "as `property get` shows it"},
    Field{"fault", "active", FieldType::kFlag, {}, false, "the fault of this label is in force"},
};

std::optional<std::string> canonical_choice(const Field& field, std::string_view typed) {
  std::string text(typed);
  std::erase(text, ' ');
  if (std::find(field.choices.begin(), field.choices.end(), text) != field.choices.end()) {
    return text;
  }
  if (field.choices.data() == kMigrationStates.data()) {
    const auto number = parse_count(typed, 0, kMigrationStateCount - 1);
    if (number) return std::string(kMigrationStates[number.value()]);
  }
  return std::nullopt;
}

bool is_node_name(std::string_view text) {
  return is_node_number(request::node_named(text));
}

}  // namespace

std::span<const Subject> subjects() {
  return kSubjects;
}

std::span<const Field> fields() {
  return kFields;
}

const Subject* find_subject(std::string_view name) {
  const auto found = std::find_if(kSubjects.begin(), kSubjects.end(),
                                  [name](const Subject& subject) { return subject.name == name; });
  return found == kSubjects.end() ? nullptr : &*found;
}

const Field* find_field(std::string_view subject, std::string_view name) {
  const auto found = std::find_if(kFields.begin(), kFields.end(), [&](const Field& field) {
    return field.subject == subject && field.name == name;
  });
  return found == kFields.end() ? nullptr : &*found;
}

std::optional<std::string> canonical(const Field& field, std::string_view typed) {
  switch (field.type) {
    case FieldType::kFlag:
      if (typed == "true" || typed == "false") return std::string(typed);
      return std::nullopt;
    case FieldType::kNumber: {
      const auto number = parse_count(typed, 0, std::numeric_limits<std::uint64_t>::max());
      if (!number) return std::nullopt;
      return std::to_string(number.value());
    }
    case FieldType::kNode:
      if (typed == "none" || is_node_name(typed)) return std::string(typed);
      return std::nullopt;
    case FieldType::kChoice:
      return canonical_choice(field, typed);
    case FieldType::kCode: {
      const std::optional<Code> code = code_named(typed);
      return code ? code_name(*code) : std::string(typed);
    }
    case FieldType::kText:
      return std::string(typed);
  }
  return std::nullopt;
}

}  // namespace failsim::scenario
