#include "tools/scenario/processes/process_sight.h"

#include <algorithm>
#include <array>

#include "cluster/event/event_table.h"
#include "node/model/classes.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/scenario/model_field.h"

namespace failsim::cli {
namespace {

using Text = std::optional<std::string>;

std::string flag_text(bool value) {
  return value ? "true" : "false";
}

std::string or_none(const std::string& text) {
  return text.empty() ? "none" : text;
}

// Returns the last row that has this name. A count calls it for every VM, so it copies no text.
const json::object* row_of(const json::array& rows, std::string_view key, const std::string& name) {
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
    const json::value* value =
        row->is_object() ? row->get_object().if_contains({key.data(), key.size()}) : nullptr;
    if (value == nullptr) continue;
    if (value->is_string() ? value->get_string() == name : plain(*value) == name) {
      return &row->get_object();
    }
  }
  return nullptr;
}

std::string digest_text(const json::object& migration) {
  if (is_null_in(migration, "digest_match")) return "Unknown";
  return flag_in(migration, "digest_match") ? "Match" : "Mismatch";
}

constexpr std::chrono::milliseconds kWritesWithin{400};  // a guest writes every few milliseconds

bool executes(const Sight& sight, const std::string& name, const json::object& vm) {
  if (sight.is_agreed_now && !is_null_in(vm, "guest")) {
    return flag_in(object_in(vm, "guest"), "executing");
  }
  const std::string state = word_in(vm, "state");
  if (state == "TurnedOff" || state == "Saved") return false;  // a moment ago it may have
  const auto owner = sight.nodes.find(text_in(vm, "owner_node"));
  if (owner == sight.nodes.end() || !owner->second.is_running) return false;
  const auto silence = sight.silent_for.find(name);
  if (silence == sight.silent_for.end() || silence->second >= sight.stopped_after) return false;
  return silence->second < kWritesWithin || sight.assumes_execution;
}

std::uint64_t seen_last(const std::map<std::string, std::uint64_t>& last, const std::string& name) {
  const auto found = last.find(name);
  return found == last.end() ? 0 : found->second;
}

Text look_at_vm(const Sight& sight, const std::string& name, const std::string& field) {
  const json::object* vm = sight.vm(name);
  if (vm == nullptr) return std::nullopt;
  if (field == "executing") return flag_text(executes(sight, name, *vm));
  if (field == "executes_on") {
    return executes(sight, name, *vm) ? or_none(text_in(*vm, "owner_node")) : "none";
  }
  if (field == "boot") return std::to_string(seen_last(sight.last_boot, name));
  if (field != "counter") return std::nullopt;
  return std::to_string(executes(sight, name, *vm) ? seen_last(sight.last_counter, name) : 0);
}

Text look_at_migration(const Sight& sight, const std::string& name, const std::string& field) {
  const json::object* migration = sight.newest_migration(name);
  if (migration == nullptr) return std::nullopt;
  if (field == "round") return std::to_string(number_in(*migration, "rounds"));
  if (field == "not_converging") {
    return flag_text(!text_in(*migration, "not_converging").empty());
  }
  if (field == "digest") return digest_text(*migration);
  return std::nullopt;
}

Text look_at_node(const Sight& sight, const std::string& name, const std::string& field) {
  const auto node = sight.nodes.find(name);
  if (node == sight.nodes.end()) return std::nullopt;
  if (field == "running") return flag_text(node->second.is_running);
  if (field == "leads") return flag_text(sight.leader() == name);
  if (field == "quorum") return flag_text(node->second.has_quorum);
  return std::nullopt;
}

// Returns null if the object does not exist.
const json::object* watched_row(const Sight& sight, const model::Class& type,
                                const std::string& name) {
  if (&type == &model::kVm) return sight.vm(name);
  if (&type == &model::kMigration) return sight.newest_migration(name);
  if (&type == &model::kNode) return row_of(sight.node_rows, "name", name);
  return row_of(sight.tasks, "id", name == "last" ? std::to_string(sight.last_task) : name);
}

// The kinds of events that say what a field has become.
struct Told {
  EventKindName kind;
  std::string_view subject;
  std::string_view field;
};
constexpr std::array kTold = {Told{"migration-state", "migration", "state"},
                              Told{"vm-state", "vm", "state"},
                              Told{"owner", "vm", "owner"},
                              Told{"node-state", "node", "state"},
                              Told{"group-owner", "group", "owner"},
                              Told{"resource-state", "resource", "state"}};

// The object's name without its kind; empty if it has none.
std::string name_in(const json::object& event) {
  const std::string object = text_in(event, "object");
  const std::size_t slash = object.find('/');
  return slash == std::string::npos ? "" : object.substr(slash + 1);
}

}  // namespace

std::string word_in(const json::object& object, std::string_view key) {
  std::string word = text_in(object, key);
  if (word.empty()) word = enum_name_in(object, key);
  std::erase(word, ' ');
  return word;
}

bool is_watched(const model::Class& type) {
  return &type == &model::kVm || &type == &model::kMigration || &type == &model::kNode ||
         &type == &model::kTask;
}

std::optional<std::string> field_in_row(const scenario::Field& field, const json::object* row) {
  if (field.property == nullptr) return flag_text(row != nullptr);
  if (row == nullptr) return std::nullopt;
  const std::string_view key = field.property->names.json;
  const model::Kind kind = field.property->type.kind;
  model::Value value = text_in(*row, key);
  if (kind == model::Kind::kFlag) value = flag_in(*row, key);
  if (kind == model::Kind::kEnum) value = enum_value_in(*row, key);
  if (is_integer(kind)) value = number_in(*row, key);
  return scenario::canonical_text(field, is_null_in(*row, key) ? model::Value() : value);
}

const json::object* Sight::vm(const std::string& name) const {
  return row_of(vms, "name", name);
}

// They are listed with the newest last, and outlive their VM.
const json::object* Sight::newest_migration(const std::string& name) const {
  return vm(name) == nullptr ? nullptr : row_of(migrations, "vm", name);
}

// A former leader may take itself for one until it learns better, but not with a quorum.
std::string Sight::leader() const {
  for (const auto& [name, node] : nodes) {
    if (node.is_running && node.has_quorum && node.leader == name) return name;
  }
  return "";
}

bool Sight::is_kept_out(const std::string& node) const {
  const json::object* row = row_of(node_rows, "name", node);
  return row != nullptr && cli::is_kept_out(*row);
}

std::optional<std::string> Sight::look(const std::string& subject, const std::string& object,
                                       const std::string& field) const {
  const scenario::Field* const known = scenario::find_field(subject, field);
  if (known != nullptr && known->of != nullptr && is_watched(*known->of)) {
    return field_in_row(*known, watched_row(*this, *known->of, object));
  }
  if (subject == "vm") return look_at_vm(*this, object, field);
  if (subject == "migration") return look_at_migration(*this, object, field);
  if (subject == "node") return look_at_node(*this, object, field);
  if (subject == "cluster" && field == "leader") return or_none(leader());
  if (subject == "cluster" && field == "quorum") {
    return flag_text(std::any_of(nodes.begin(), nodes.end(),
                                 [](const auto& node) { return node.second.has_quorum; }));
  }
  if (subject == "answer" && field == "code") return code_name(answer.code);
  if (subject == "answer" && field == "return_value") return std::to_string(answer.return_value);
  if (subject == "answer" && field == "job_state") return or_none(answer.job_state);
  return std::nullopt;
}

// A failover waits until the former guest is certainly frozen or dead.
bool Announced::tell_before(const json::object& event) {
  const bool is_failover =
      is_event(text_in(event, "kind"), "owner") && failsim::is_failover(text_in(event, "reason"));
  const std::string vm = name_in(event);
  if (!is_failover || vm.empty()) return false;
  values_[{"vm", vm, "owner"}] = or_none(word_in(event, "from"));
  values_[{"vm", vm, "executing"}] = "false";
  values_[{"vm", vm, "executes_on"}] = "none";
  return true;
}

bool Announced::tell(const json::object& event) {
  const std::string kind = text_in(event, "kind");
  const std::string name = name_in(event);
  if (is_event(kind, "vm-state")) {
    values_.erase({"vm", name, "executing"});
    values_.erase({"vm", name, "executes_on"});
  }
  for (const auto& [of, subject, field] : kTold) {
    if (!is_event(kind, of) || name.empty()) continue;
    values_[{std::string(subject), name, std::string(field)}] = word_in(event, "to");
    return true;
  }
  return false;
}

std::optional<std::string> Announced::look(const std::string& subject, const std::string& object,
                                           const std::string& field) const {
  // An event is stored under the short name of its field.
  const scenario::Field* const known = scenario::find_field(subject, field);
  const bool has_short_name =
      known != nullptr && known->property != nullptr && !known->property->names.scenario.empty();
  const auto found = values_.find(
      {subject, object, has_short_name ? std::string(known->property->names.scenario) : field});
  return found == values_.end() ? std::nullopt : Text(found->second);
}

}  // namespace failsim::cli
