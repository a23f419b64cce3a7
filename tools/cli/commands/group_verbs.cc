// The commands `group` and `resource`.
#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "node/model/classes.h"
#include "tools/cli/listing.h"
#include "tools/cli/migration_account.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::string group_target(const std::string& name) {
  return "/v1/groups/" + percent_encoded(name);
}

// Returns "Online", or "Online, LOCKED_MODE" for a group with a status.
std::string state_and_status(const json::object& group) {
  const bool is_normal = enum_value_in(group, "status_information") == 0;
  return plain_in(group, "state") + (is_normal ? "" : ", " + plain_in(group, "status_information"));
}

Listing group_listing() {
  return {.columns = {"name",
                      {"state", "", state_and_status},
                      "owner_node",
                      "priority",
                      count_column("resources")},
          .if_none =
              "There are no groups. Each VM gets a group, and 'failsim group create' "
              "creates one without a VM.",
          .type = &model::kGroup,
          .state_key = "state",
          .node_keys = {"owner_node"},
          .shows_problems = true};
}

Listing resource_listing() {
  return {.columns = {"name", "state", "owner_node", "group"},
          .if_none = "There are no resources. Add one with: failsim resource add disk --group NAME",
          .type = &model::kResource,
          .state_key = "state",
          .node_keys = {"owner_node"},
          .shows_problems = true};
}

int show_group(Context& context, const Arguments& arguments) {
  print_with_problems(context,
                      {"name",
                       "state",
                       {"status_information", "status"},
                       "owner_node",
                       "priority",
                       {"group_type", "type"},
                       names_column("resources"),
                       "id"},
                      "group",
                      context.client().get(group_target(arguments.text("NAME"))).as_object());
  return 0;
}

int show_resource(Context& context, const Arguments& arguments) {
  const std::string target = "/v1/resources/" + percent_encoded(arguments.text("NAME"));
  print_with_problems(context,
                      {"name",
                       "state",
                       "owner_node",
                       "group",
                       "type",
                       {"dependency_expression", "depends on"},
                       names_column("possible_owners"),
                       {"is_in_maintenance", "in maintenance"},
                       "id"},
                      "resource", context.client().get(target).as_object());
  return 0;
}

int move_group(Context& context, const Arguments& arguments) {
  const std::string name = arguments.text("NAME");
  const auto owner = [&] {
    const json::value group = context.client().get(group_target(name));
    return text_in(group.as_object(), "owner_node");
  };
  const std::string target = context.names().canonical(arguments.text("--to"));
  if (arguments.given("--to") && owner() == target) {
    context.output().message(name + " is on " + target + ".");
    return 0;
  }
  const int status = task_verb("group move", "", " has moved.", "").run(context, arguments);
  const bool is_there = status == 0 && !arguments.flag("--no-wait") && !context.json();
  if (!is_there) return status;
  const json::value group = context.client().get(group_target(name));
  context.output().message("The group is on " + text_in(group.as_object(), "owner_node") + ".");
  return status;
}

// Performs the property writes of a command, and returns the reply to the last one.
json::value write_properties(Context& context, const std::string& verb,
                             const Arguments& arguments) {
  const request::GroupWrites group = *request::group_writes(command_typed(verb, arguments));
  for (const std::string& node : group.required_nodes) {
    context.client().get("/v1/nodes/" + percent_encoded(node));
  }
  json::value written;
  for (const request::Typed& write : group.writes) {
    const std::string target = "/v1/property?object=" + percent_encoded(write.words[0]) +
                               "&name=" + percent_encoded(write.words[1]);
    written = context.client().write("PUT", target, {{"value", write.words[2]}});
  }
  return written;
}

int lock(Context& context, const Arguments& arguments, bool is_locked) {
  const std::string name = arguments.text("NAME");
  const json::value written =
      write_properties(context, is_locked ? "group lock" : "group unlock", arguments);
  if (context.json()) context.output().data(written);
  context.output().message(name +
                           (is_locked ? " is locked and cannot be moved." : " is unlocked."));
  return 0;
}

int owners(Context& context, const Arguments& arguments) {
  const std::string name = arguments.text("NAME");
  write_properties(context, "group owners", arguments);
  json::object shown;
  for (const char* property : {"PreferredOwners", "PossibleOwners"}) {
    const json::value now = context.client().get(
        "/v1/property?object=" + percent_encoded("group/" + name) + "&name=" + property);
    shown[property] = text_in(now.as_object(), "value");
  }
  print_details(
      context,
      {Column("PreferredOwners", "preferred owners"), Column("PossibleOwners", "possible owners")},
      shown);
  return 0;
}

std::vector<Verb> verbs_of_groups() {
  const Argument name = positional("NAME", "The name of the group");
  Verb move = task_verb("group move",
                        "Move a group to another node. A running VM is live-migrated, and the "
                        "group's other resources restart on the target node",
                        "", "web --to node-2");
  move.run = move_group;
  return {
      {"group",
       "Manage groups (clustered roles): a VM and resources that move together",
       {},
       "  failsim group list\n",
       nullptr},
      list_verb("group list", "List the groups", group_listing(), rows_at("/v1/groups"), "",
                {flag("--all", "Include the core groups")}),
      {"group show", "Show one group", {name}, "  failsim group show web\n", show_group},
      task_verb("group create", "Create a group without a VM", " was created.", "shop"),
      task_verb("group delete", "Delete a group without a VM", " was deleted.", "shop --resources"),
      task_verb("group rename", "Rename a group, and its VM if it has one", " was renamed.",
                "shop --to store"),
      std::move(move),
      task_verb("group online", "Start the VM of a group and bring its resources online",
                " is online.", "shop"),
      task_verb("group offline",
                "Take a group's resources offline and stop its VM as the property `OfflineAction` "
                "specifies",
                " is offline.", "shop"),
      {"group owners", "Show or set the possible owners and preferred owners of a group",
       arguments_of("group owners", {}), "  failsim group owners web --preferred 'node-2;node-1'\n",
       owners},
      {"group lock", "Lock a group so that it cannot be moved. A locked group can still fail over",
       arguments_of("group lock", {}), "  failsim group lock web\n",
       [](Context& context, const Arguments& arguments) { return lock(context, arguments, true); }},
      {"group unlock", "Unlock a group so that it can be moved again",
       arguments_of("group unlock", {}), "  failsim group unlock web\n",
       [](Context& context, const Arguments& arguments) {
         return lock(context, arguments, false);
       }},
  };
}

}  // namespace

std::vector<Verb> group_verbs() {
  std::vector<Verb> verbs = verbs_of_groups();
  const std::vector<Verb> of_resources = {
      {"resource",
       "Manage simulated cluster resources, whose behavior is set by their properties",
       {},
       "  failsim resource add disk --group shop\n",
       nullptr},
      list_verb("resource list", "List the resources", resource_listing(), rows_at("/v1/resources"),
                "", {flag("--all", "Include the core resources")}),
      {"resource show",
       "Show one resource",
       {positional("NAME", "The name of the resource")},
       "  failsim resource show disk\n",
       show_resource},
      task_verb("resource add", "Add a resource to a group", " was added.",
                "site --group shop --depends-on disk"),
      task_verb("resource move", "Move an offline resource to another group", " has moved.",
                "disk --to shop"),
      task_verb("resource remove", "Remove a resource that is offline", " was removed.", "disk"),
      task_verb("resource online",
                "Bring a resource online, first bringing its dependencies online", " is online.",
                "disk"),
      task_verb("resource offline",
                "Take a resource offline, first taking its dependent resources offline",
                " is offline.", "disk"),
      task_verb("resource fail", "Simulate a failure of a resource", " has failed.", "disk"),
      task_verb("resource rename", "Rename a resource", " was renamed.", "disk --to data"),
      task_verb("resource depend", "Add, remove or replace the dependencies of a resource",
                " has updated dependencies.", "site --on disk"),
  };
  verbs.insert(verbs.end(), of_resources.begin(), of_resources.end());
  return verbs;
}

}  // namespace failsim::cli
