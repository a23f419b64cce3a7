#include "tools/cli/targets.h"

#include <optional>
#include <set>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "cluster/vm/lifecycle.h"
#include "node/model/model.h"
#include "tools/base/readable.h"
#include "tools/cli/listing.h"
#include "tools/cli/row_filter.h"

namespace failsim::cli {
namespace {

// Returns the path below which the command's objects are, or "" if the command creates them.
std::string collection_of(const std::string& verb) {
  const request::Form* form = request::find_form(verb);
  if (form == nullptr) return "/v1/vms";  // The methods of a VM have no request of their own.
  const std::size_t gap = form->asked.path().find("/{}");
  if (gap == std::string::npos) return "";
  return form->words.front().said.takes() == pb::TAKES_VM ? "/v1/vms"
                                                          : form->asked.path().substr(0, gap);
}

// Returns null if the API does not list the command's objects.
const model::Class* class_acted_on(const std::string& verb) {
  const std::string collection = collection_of(verb);
  for (const model::Class* type : model::classes()) {
    if (!collection.empty() && type->path == collection) return type;
  }
  return nullptr;
}

void check_exists(Context& context, const std::string& verb, const std::string& name) {
  const request::Form* form = request::find_form(verb);
  const bool may_be_deleted_already =
      form != nullptr && form->asked.method() == "DELETE" && !context.options().request_id.empty();
  const std::string collection = collection_of(verb);
  if (collection.empty() || may_be_deleted_already) return;
  try {
    context.client().get(collection + "/" + percent_encoded(name));
  } catch (Failure& failure) {
    if (verb == "migrate" && context.names().find_node(name) != kNoNode) {
      failure.error.next = "Name the target node with an option: --to " + name;
    }
    failure.error.message += " Nothing was done.";
    throw;
  }
}

void check_new_vms(Context& context, const std::vector<std::string>& names) {
  std::set<std::string> taken;
  const json::value groups = context.client().get("/v1/groups?all=true");
  for (const json::value& group : groups.as_array()) {
    taken.insert(failsim::folded(text_in(group.as_object(), "name")));
  }
  for (const std::string& name : names) {
    if (taken.insert(failsim::folded(name)).second) continue;
    fail(Code::kAlreadyExists,
         "The name '" + name + "' is in use, or was given twice. Nothing was done.",
         "Choose another name.");
  }
}

// `vm start --all` leaves out the VMs that are running, and so on.
bool can_act_on(const std::string& verb, const json::object& object) {
  const auto state = static_cast<VmState>(enum_value_in(object, "state"_opt));
  if (verb.starts_with("guest ")) return state == VmState::kRunning;
  const std::optional<VmMethod> method =
      verb.starts_with("vm ") ? vm_method_of_verb(verb.substr(3)) : std::nullopt;
  return !method || plan_of(*method, state, "").ok();
}

bool destroys_data(const std::string& verb) {
  const request::Form* form = request::find_form(verb);
  return form != nullptr ? form->asked.method() == "DELETE" : verb.starts_with("vm discard-");
}

std::vector<std::string> selected_objects(Context& context, const std::string& verb,
                                          const Arguments& arguments, const std::string& name) {
  if (arguments.given(name)) {
    fail_usage("Names cannot be combined with --all or --where.", "Leave one of them out.");
  }
  if (!context.options().request_id.empty()) {
    fail_usage(
        "--request-id cannot be combined with --all or --where, because a retry could "
        "select other objects.",
        "Name the objects.");
  }
  if (arguments.given("--where") && arguments.text("--where").empty()) {
    fail_usage("--where is empty.", "Give a condition.");
  }
  const RowCondition condition(arguments.text("--where"));
  const model::Class& type = *class_acted_on(verb);
  condition.check_fields(fields_of(&type, {}));
  const json::value rows = context.client().get(std::string(type.path));
  std::vector<std::string> names;
  for (const json::value& row : rows.as_array()) {
    if (!condition.matches(row.as_object()) || !can_act_on(verb, row.as_object())) continue;
    names.push_back(text_in(row.as_object(), "name"));
  }
  const std::string command = "`failsim " + verb + "`";
  if (names.empty()) {
    context.output().message("There is nothing for " + command + " to do.");
  } else if (destroys_data(verb)) {
    context.require_chosen_cluster(verb);
    context.confirm(command + " cannot be undone, and applies to " + first_names(names, 5) + ".");
  }
  return names;
}

}  // namespace

std::vector<Argument> selection_options(const std::string& verb) {
  const request::Form& form = *request::find_command(verb);
  if (form.words.empty() || !form.words.front().said.several()) return {};
  const model::Class* type = class_acted_on(verb);
  if (type == nullptr) return {};
  const std::string noun = type->name == "vm" ? "VM" : std::string(type->name);
  return {flag("--all", "Act on every " + noun + " to which the command applies"),
          option("--where", "CONDITION", "Like --all, but only where this WQL condition is met")};
}

bool selects_objects(const Arguments& arguments) {
  return arguments.flag("--all") || arguments.given("--where");
}

std::vector<std::string> checked_targets(Context& context, const std::string& verb,
                                         const Arguments& arguments, const std::string& name) {
  const bool is_selection = selects_objects(arguments);
  std::vector<std::string> names =
      is_selection ? selected_objects(context, verb, arguments, name) : arguments.all(name);
  if (names.size() <= 1) return names;
  const Arguments others = arguments.with(name, "");  // Each copy is without the many names.
  if (request::find_form(verb) != nullptr) {
    for (const std::string& one : names) request_typed(context, verb, others.with(name, one));
  }
  const auto connection = context.client().keep_connection();
  if (!is_selection) {
    for (const std::string& one : names) check_exists(context, verb, one);
  }
  if (verb == "vm create" && context.options().request_id.empty()) check_new_vms(context, names);
  if (verb == "migrate" && !arguments.text("--to").empty() && !arguments.flag("--check")) {
    context.client().get("/v1/nodes/" + percent_encoded(arguments.text("--to")));
  }
  return names;
}

}  // namespace failsim::cli
