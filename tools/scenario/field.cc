#include "tools/scenario/field.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>

#include "cluster/base/ring.h"
#include "cluster/base/units.h"
#include "cluster/migration/migration_state.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/group_status.h"
#include "cluster/state/node_trouble.h"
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
    Subject{"fault", "LABEL"}, Subject{"event", "KIND or ID"},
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
    Field{"group", "status", FieldType::kStatus, {}, false, "StatusInformation", Version::k2},
    Field{"resource", "exists", FieldType::kFlag, {}, false, "there is such a resource"},
    Field{"resource", "state", FieldType::kChoice, kResourceStates, false,
          "CLUSTER_RESOURCE_STATE"},
    Field{"node", "state", FieldType::kChoice, kNodeStates, false, "CLUSTER_NODE_STATE"},
    Field{"node", "status", FieldType::kStatus, {}, false, "StatusInformation", Version::k2},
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
    Field{"event", "occurred", FieldType::kFlag, {}, false, "since the first step", Version::k2},
    Field{"event", "count", FieldType::kNumber, {}, false, "since the first step", Version::k2},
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
    case FieldType::kNumber:
    case FieldType::kStatus: {
      const auto number = parse_unsigned(typed);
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

Result<PropertyPath> parse_property_path(const std::string& path) {
  const std::size_t last = path.rfind('/');
  const auto object = last == std::string::npos ? std::nullopt : parse_object(path.substr(0, last));
  if (!object) {
    return Error{Code::kInvalidParameter,
                 "\"" + shortened(path) + "\" does not name an object and one of its properties.",
                 "Write it like property(group/web/Priority)."};
  }
  const std::string typed = path.substr(last + 1);
  const auto spec = lookup(object->kind, typed);
  if (spec) return PropertyPath{*object, spec.value()};
  std::vector<std::string_view> known;
  for (const PropertySpec& property : properties_of(object->kind)) known.push_back(property.name);
  const bool is_of_group =
      object->kind == ObjectKind::kVm && find(ObjectKind::kGroup, typed) != nullptr;
  return Error{spec.error().code, spec.error().message,
               is_of_group ? "Write property(group/" + object->name + "/" + typed + ")."
                           : did_you_mean(typed, known, spec.error().next)};
}

std::vector<std::pair<std::string, std::uint64_t>> status_bits(ObjectKind kind) {
  std::vector<std::pair<std::string, std::uint64_t>> bits;
  if (kind != ObjectKind::kNode && kind != ObjectKind::kGroup) return bits;
  const auto text = [kind](std::uint32_t bit) {
    return kind == ObjectKind::kNode ? node_status_text(bit) : status_text(bit);
  };
  for (std::uint32_t bit = 1; bit != 0; bit <<= 1) {
    if (text(bit) != text(0)) bits.emplace_back(without_spaces(text(bit)), bit);
  }
  return bits;
}

std::uint64_t status_bit_of_state(std::string_view subject, std::string_view field,
                                  std::string_view value) {
  if (subject != "node" || field != "state") return 0;
  for (const std::uint32_t bit : {kNodeIsolated, kNodeQuarantined}) {
    if (value == node_status_text(bit)) return bit;
  }
  return 0;
}

std::optional<std::uint64_t> parse_unsigned(std::string_view text) {
  if (!text.starts_with("0x") && !text.starts_with("0X")) {
    const auto decimal = parse_count(text, 0, std::numeric_limits<std::uint64_t>::max());
    return decimal ? std::optional(decimal.value()) : std::nullopt;
  }
  std::uint64_t number = 0;
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data() + 2, end, number, 16);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

Result<Code> parse_error_code(std::string_view text, Version version) {
  if (const std::optional<Code> named = code_named(text)) return *named;
  const auto number = version == Version::k1 ? std::nullopt : parse_unsigned(text);
  std::vector<std::string_view> known;
  for (const DeclaredError& error : declared_errors()) {
    if (number == static_cast<std::uint64_t>(error.code)) return error.code;
    known.push_back(error.name);
  }
  return Error{Code::kInvalidParameter, "There is no error \"" + shortened(text) + "\".",
               did_you_mean(text, known, "List the errors with: failsim help --markdown errors")};
}

}  // namespace failsim::scenario
