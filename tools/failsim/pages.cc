#include "tools/failsim/pages.h"

#include <cstdio>
#include <initializer_list>
#include <vector>

#include "cluster/error.h"
#include "cluster/event_table.h"
#include "cluster/fault/describe.h"
#include "cluster/property/property_table.h"
#include "cluster/request/words.h"
#include "cluster/rule_table.h"
#include "cluster/units.h"
#include "tools/client/errors.h"
#include "tools/failsim/command_page.h"
#include "tools/failsim/exit_codes.h"
#include "tools/failsim/http_page.h"
#include "tools/failsim/limits.h"
#include "tools/failsim/vm_page.h"

namespace failsim::cli {
namespace {

// ---- Errors -------------------------------------------------------------------------------------

constexpr std::string_view kErrorsHead = R"(# Errors and exit codes

An error has a number, a name, a sentence that says what, where and why, and mostly one that says what
to do next. The numbers are those of Windows where it has one. This page is printed by
`failsim help --markdown errors`, from the tables of `cluster/error.cc` and
`tools/failsim/exit_codes.cc`; a test compares them.

## Errors

`exit` is the exit status of the command line, `HTTP` the status of the node's interface. After 503 and
504 a write may be sent again under the same `Request-Id`: nothing is done twice.

)";

constexpr std::string_view kExitsHead = R"(
## Exit codes

`failsim help exit-codes` prints them, too.

)";

// Those of the system are decimal, those of virtual machines hexadecimal, as their documents have
// them.
std::string error_number(Code code) {
  const auto number = static_cast<std::uint32_t>(code);
  char text[16];
  std::snprintf(text, sizeof text, number < 0x10000 ? "%u" : "0x%08X", number);
  return text;
}

std::string errors_page() {
  std::string text(kErrorsHead);
  text += page_head({"number", "name", "exit", "HTTP", "meaning"});
  for (const DeclaredError& error : declared_errors()) {
    text += page_row({error_number(error.code), in_code(error.name), std::to_string(error.exit),
                      std::to_string(error.http), error.meaning});
  }
  text += std::string(kExitsHead) + page_head({"exit", "meaning"});
  for (const ExitCode& exit : exit_codes()) {
    text += page_row({std::to_string(exit.number), exit.meaning});
  }
  return text;
}

// ---- Events -------------------------------------------------------------------------------------

constexpr std::string_view kEventsHead = R"(# Events

What the cluster tells of itself: `failsim events`, and `GET /v1/events` of every node. This page is
printed by `failsim help --markdown events`, from `cluster/event_table.h`; a test compares them.

Every event has a `number`, without gaps in the whole cluster, a `time`, a `kind`, the `object` that it
is about (`vm/web`, `node/node-1`, `cluster`) and the `node` that it happened on, which is null for the
cluster. The rest depends on the kind. A state is shown as `{"value":5,"name":"Running"}`.

How grave it is (`level`) and its number in the logs of a real cluster (`event_id`, null if there is none)
stand behind its kind, where it is more than information.

Fields with an asterisk are the same in every run of a scenario: its expected events have them.

)";

std::string_view value_word(EventValue value) {
  switch (value) {
    case EventValue::kText:
      return "text";
    case EventValue::kNumber:
      return "number";
    case EventValue::kFlag:
      return "true or false";
    case EventValue::kNamed:
      return "state";
  }
  return "";
}

// " (Error, 1069)"
std::string standing_text(const EventKind& kind) {
  std::string text;
  if (kind.level != EventLevel::kInformation) text = name(kind.level);
  if (kind.id != 0) text += (text.empty() ? "" : ", ") + std::to_string(kind.id);
  for (const event_fields::GraverEvent& graver : event_fields::kGraver) {
    if (graver.kind != kind.name) continue;
    text += (text.empty() ? "" : "; ") + std::string(graver.value) + ": " +
            std::string(name(graver.level)) +
            (graver.id == 0 ? "" : ", " + std::to_string(graver.id));
  }
  return text.empty() ? "" : " (" + text + ")";
}

std::string events_page() {
  std::string text(kEventsHead);
  for (const EventKind& kind : event_kinds()) {
    text +=
        "- " + in_code(kind.name) + standing_text(kind) + ": " + std::string(kind.meaning) + "\n";
    for (const EventField& field : kind.fields()) {
      text += "  - " + in_code(field.name) + (field.is_pinned ? "\\*" : "") + " (" +
              std::string(value_word(field.value)) + "): " + std::string(field.meaning) + "\n";
    }
  }
  return text;
}

// ---- Invariants ---------------------------------------------------------------------------------

constexpr std::string_view kInvariantsHead = R"(# Invariants

What has to hold whatever breaks: S for safety, at every moment, and L for liveness. The virtual world
checks all of it at every step, and so does `failsim check` with a recorded run. A rule that was never
put to the test has proven nothing, and that is said. This page is printed by
`failsim help --markdown invariants`, from `cluster/rule_table.h`; a test compares them.

A recorded cluster of processes (`up --record`; every scenario on processes is) is held to the same
rules, as far as its recordings tell what happened.

)";

constexpr std::string_view kInvariantsTail = R"(
Every seed and every scenario is run twice, and has to leave the same trace (S24). L6, the end of
a drain, waits for the cluster to do that.
)";

std::string invariants_page() {
  std::string text(kInvariantsHead);
  text += page_head({"rule", "what has to hold", "on processes"});
  for (const invariants::Rule& rule : invariants::rules()) {
    text += page_row({rule.label, rule.text, rule.on_processes});
  }
  return text + std::string(kInvariantsTail);
}

// ---- Properties ---------------------------------------------------------------------------------

constexpr std::string_view kPropertiesHead = R"(# Properties

What can be set for a VM, its group, a node, a volume and the cluster: `failsim property list vm/web`,
`failsim property set cluster SameSubnetDelay 500`. This page is printed by
`failsim help --markdown properties`, from `cluster/property/property_table.cc`; a test compares them.

The cluster acts on properties that are *in force*: for each of them two values lead to two outcomes in
`tests/tools/scenario/property_effects_test.cc`, where its row has its name. Those that are *stored* are
checked, kept and shown, for clients that write them to a real cluster; nothing here acts on them. Those that
are *shown* tell how things are, and cannot be written. The range of a text is its length.
)";

std::string range_of(const PropertySpec& spec) {
  const std::string most = std::to_string(spec.maximum);
  if (!is_number(spec.format)) return "up to " + most;
  const bool has_other = spec.also < spec.minimum || spec.also > spec.maximum;
  return std::to_string(spec.minimum) + " to " + most +
         (has_other ? ", or " + std::to_string(spec.also) : "");
}

std::string effect_of(const PropertySpec& spec) {
  if (spec.access == Access::kReadOnly) return "shown";
  if (spec.is_of_birth) return "in force; set at birth only";
  if (!spec.no_meaning.empty()) return "no meaning here: " + std::string(spec.no_meaning);
  return spec.effect == Effect::kInForce ? "in force" : "stored";
}

std::string properties_page() {
  std::string text(kPropertiesHead);
  for (const ObjectKind kind : kObjectKinds) {
    const std::string object(name(kind));
    text +=
        "\n## " + (kind == ObjectKind::kCluster ? object : object + "/NAME") + "\n\n" +
        page_head({"property", "type", "unit", "range", "default", "effect", "meaning", "source"});
    for (const PropertySpec& spec : properties_of(kind)) {
      text +=
          page_row({in_code(spec.name), name(spec.format), spec.unit, range_of(spec),
                    to_text(default_value(spec)), effect_of(spec), spec.description, spec.source});
    }
  }
  return text;
}

constexpr std::string_view kLimitsHead = R"(# Limits

How much of everything failsim takes, and what becomes of more; `failsim help limits` prints it, too. The
length of a text property stands in [properties](properties.md). This page is printed by
`failsim help --markdown limits`; a test compares them.

)";

std::string limits_page() {
  std::string text = std::string(kLimitsHead) + page_head({"of", "most", "more is"});
  for (const Limit& limit : limits()) text += page_row({limit.of, limit.most, limit.beyond});
  return text;
}

constexpr Page kPages[] = {{"commands", command_page}, {"errors", errors_page},
                           {"events", events_page},    {"faults", fault::markdown},
                           {"http", http_page},        {"invariants", invariants_page},
                           {"limits", limits_page},    {"properties", properties_page},
                           {"vm-states", vm_page}};

}  // namespace

std::string page_row(std::initializer_list<std::string_view> cells) {
  std::string text = "|";
  for (const std::string_view cell : cells) {
    text += (cell.empty() ? "" : " ") + std::string(cell) + " |";
  }
  return text + "\n";
}

std::string page_head(std::initializer_list<std::string_view> cells) {
  std::string text = page_row(cells) + "|";
  for (std::size_t i = 0; i < cells.size(); ++i) text += "---|";
  return text + "\n";
}

std::string in_code(std::string_view text) {
  return "`" + std::string(text) + "`";
}

std::span<const Page> pages() {
  return kPages;
}

std::string page_called(const std::string& name) {
  std::vector<std::string_view> known;
  for (const Page& page : kPages) {
    if (page.name == name) return page.text();
    known.push_back(page.name);
  }
  fail_usage("There is no page \"" + shortened(name) + "\".",
             did_you_mean(name, known, "Give one of: " + list_of(known) + "."));
}

}  // namespace failsim::cli
