#include "tools/scenario/field.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <unordered_map>

#include "cluster/base/ring.h"
#include "cluster/base/units.h"
#include "cluster/migration/migration_state.h"
#include "cluster/migration/outcome_words.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/group_status.h"
#include "cluster/state/node_trouble.h"
#include "node/model/classes.h"
#include "node/power/computer_status.h"
#include "tools/scenario/model_field.h"

namespace failsim::scenario {
namespace {

constexpr Subject kObservedSubjects[] = {
    {"answer", ""}, {"property", "OBJECT/NAME"}, {"fault", "LABEL"}, {"event", "KIND or ID"}};

// These take precedence over a property of the same name.
std::vector<Field> observed_fields() {
  using enum FieldType;
  return {
      {"vm", "executing", kFlag, {}, false, "The guest is running on some node."},
      {"vm", "executes_on", kNode, {}, false, "The node on which the guest is running."},
      {"vm", "ready", kFlag, {}, false, "Its guest program runs, and passes its healthcheck if it has one."},
      {"vm", "counter", kNumber, {}, false, "The counter of the running guest."},
      {"vm", "boot", kNumber, {}, false, "How often the guest has booted."},
      {"vm", "downtime", kDuration, {}, false, "The total length of its outages."},
      {"vm", "restarts", kNumber, {}, false, "How many outages ended in a boot."},
      field_of("migration", "state", model::kVm, "migration_state"),
      field_of("migration", "reason", model::kVm, "migration_failure_reason"),
      {"migration", "round", kNumber, {}, false, "The number of completed pre-copy rounds."},
      {"migration", "not_converging", kFlag, {}, false, "Pre-copy will not converge."},
      {"migration", "digest", kChoice, kDigests, false, "The result of verifying every page."},
      {"node", "running", kFlag, {}, false, "The Cluster service runs, and is not frozen."},
      {"node",
       "computer",
       kChoice,
       {std::begin(node::kComputerStates), std::end(node::kComputerStates)},
       false,
       "The state of the computer."},
      {"node",
       "service",
       kChoice,
       {std::begin(node::kServiceStates), std::end(node::kServiceStates)},
       false,
       "The state of the Cluster service."},
      {"node", "pings", kFlag, {}, false, "The computer has booted far enough to answer ping."},
      {"node", "leads", kFlag, {}, false, "The node is the Raft leader."},
      {"node", "role", kChoice, kRoles, true, "The Raft role, even of a leader that is not ready."},
      {"node", "caught_up", kFlag, {}, true, "The node has applied as much as the leader."},
      {"node", "quorum", kFlag, {}, false, "The node is in contact with a quorum."},
      {"cluster", "leader", kNode, {}, false, "The current Raft leader."},
      {"cluster", "quorum", kFlag, {}, false, "Some node is in contact with a quorum."},
      {"cluster",
       "compacted_at_once",
       kNumber,
       {},
       true,
       "The number of owner changes that were committed and compacted in one step."},
      {"answer", "code", kCode, {}, false, "The code of the last action, such as ERROR_SUCCESS."},
      {"answer",
       "return_value",
       kNumber,
       {},
       false,
       "The result of RequestStateChange or `vm control`."},
      {"answer", "job_state", kChoice, choices_of(model::kJobState), false,
       "The job's state after RequestStateChange."},
      {"property", "value", kText, {}, false, "The value as `property get` shows it."},
      {"fault", "active", kFlag, {}, false, "The fault with this label is active."},
      {"event", "occurred", kFlag, {}, false, "It occurred since the first step."},
      {"event", "count", kNumber, {}, false, "How often it occurred since the first step."},
  };
}

std::optional<std::string> canonical_choice(const Field& field, std::string_view typed) {
  std::string text(typed);
  std::erase(text, ' ');
  if (std::find(field.choices.begin(), field.choices.end(), text) != field.choices.end()) {
    return text;
  }
  if (field.choices.data() == choices_of(model::kMigrationState).data()) {
    const auto number = parse_count(typed, 0, kMigrationStateCount - 1);
    if (number) return std::string(field.choices[number.value()]);
    if (text == kOutcomeSuccess && field.subject == "migration") return text;
  }
  if (text == "Cancelled") text = kOutcomeCanceled;
  const auto has_outcome = [&text](std::string_view choice) {
    return outcome_word(choice) == text;
  };
  if (is_outcome_field(field.subject, field.name) &&
      std::ranges::any_of(field.choices, has_outcome)) {
    return text;
  }
  return std::nullopt;
}

}  // namespace

std::span<const Subject> subjects() {
  static const std::vector<Subject> kAll = [] {
    std::vector<Subject> all = model_subjects();
    all.insert(all.end(), std::begin(kObservedSubjects), std::end(kObservedSubjects));
    return all;
  }();
  return kAll;
}

std::span<const Field> fields() {
  static const std::vector<Field> kAll = [] {
    const std::vector<Field> observed = observed_fields();
    std::vector<Field> all = model_fields();
    std::erase_if(all, [&observed](const Field& field) {
      return std::ranges::any_of(observed, [&field](const Field& one) {
        return one.subject == field.subject && one.name == field.name;
      });
    });
    all.insert(all.end(), observed.begin(), observed.end());
    return all;
  }();
  return kAll;
}

const Subject* find_subject(std::string_view name) {
  const auto found = std::ranges::find(subjects(), name, &Subject::name);
  return found == subjects().end() ? nullptr : &*found;
}

// A simulation calls this for every condition after every step.
const Field* find_field(std::string_view subject, std::string_view name) {
  static const auto kByName = [] {
    std::unordered_multimap<std::string_view, const Field*> by_name;
    for (const Field& field : fields()) by_name.emplace(field.name, &field);
    return by_name;
  }();
  const auto [first, last] = kByName.equal_range(name);
  const auto found = std::find_if(
      first, last, [subject](const auto& one) { return one.second->subject == subject; });
  return found == last ? nullptr : found->second;
}

std::optional<std::string> canonical(const Field& field, std::string_view typed) {
  switch (field.type) {
    case FieldType::kFlag:
      if (typed == "true" || typed == "false") return std::string(typed);
      return std::nullopt;
    case FieldType::kDuration: {
      const Result<Duration> duration = parse_duration(typed);
      return duration ? std::optional(exact_duration(duration.value())) : std::nullopt;
    }
    case FieldType::kNode:
      if (typed == "none" || is_node_number(request::node_named(typed))) return std::string(typed);
      return std::nullopt;
    case FieldType::kChoice:
      return canonical_choice(field, typed);
    default:
      return std::string(typed);
  }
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

bool is_outcome_field(std::string_view subject, std::string_view field) {
  return field == "result" || field == "job_state" || field == "migration_state" ||
         (subject == "migration" && field == "state");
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

Result<Code> parse_error_code(std::string_view text) {
  if (const std::optional<Code> named = code_named(text)) return *named;
  const auto number = parse_unsigned(text);
  std::vector<std::string_view> known;
  for (const DeclaredError& error : declared_errors()) {
    if (number == static_cast<std::uint64_t>(error.code)) return error.code;
    known.push_back(error.name);
  }
  return Error{Code::kInvalidParameter, "There is no error \"" + shortened(text) + "\".",
               did_you_mean(text, known, "List the errors with: failsim help --markdown errors")};
}

}  // namespace failsim::scenario
