// The commands `object classes`, `list`, `show` and `query`, which read any class of the object
// model.
#include "cluster/base/units.h"
#include "cluster/model/model.h"
#include "tools/failsim/verb.h"

namespace failsim::cli {
namespace {

std::string objects_path(const Arguments& arguments) {
  return "/v1/objects/" + percent_encoded(arguments.text("CLASS"));
}

std::vector<std::string> keys_of(const json::object& object) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : object) keys.emplace_back(key);
  return keys;
}

constexpr std::string_view kBytes = "_bytes";

std::string without_unit(std::string_view key) {
  return std::string(key.substr(0, key.size() - (key.ends_with(kBytes) ? kBytes.size() : 0)));
}

// Turns "size_bytes": 1024 into "size": "1 KiB".
json::object with_units(const json::object& object) {
  json::object shown;
  for (const auto& field : object) {
    const std::string key(field.key());
    const bool is_size = key.ends_with(kBytes) && field.value().is_number();
    shown[without_unit(key)] =
        is_size ? json::value(show_size(number_in(object, key))) : field.value();
  }
  return shown;
}

void print_table(Context& context, const json::array& rows, std::vector<std::string> columns) {
  json::array shown;
  for (const json::value& row : rows) shown.push_back(with_units(row.as_object()));
  if (columns.empty()) columns = keys_of(rows[0].as_object());
  for (std::string& column : columns) column = without_unit(column);
  context.output().table_of(shown, columns);
}

int print_objects(Context& context, const json::array& rows,
                  const std::vector<std::string>& columns) {
  if (context.json()) {
    context.output().data(rows);
  } else if (rows.empty()) {
    context.output().message("There are no such objects.");
  } else {
    print_table(context, rows, columns);
  }
  return 0;
}

int list_classes(Context& context, const Arguments&) {
  json::array rows;
  for (const model::Class* type : model::classes()) {
    const auto or_null = [](std::string_view text) {
      return text.empty() ? json::value() : json::value(std::string(text));
    };
    rows.push_back(json::object{{"class", or_null(type->name)},
                                {"wmi_class", or_null(type->wmi.name)},
                                {"description", std::string(type->help)}});
  }
  return print_objects(context, rows, {});
}

int list_objects(Context& context, const Arguments& arguments) {
  const json::value rows = context.client().get(
      objects_path(arguments) + "?select=" + percent_encoded(arguments.text("--select")) +
      "&where=" + percent_encoded(arguments.text("--where")));
  const model::Class* type = model::find_class(arguments.text("CLASS"));
  std::vector<std::string> columns;
  if (type != nullptr && !arguments.given("--select")) {
    columns.assign(type->columns.begin(), type->columns.end());
  }
  return print_objects(context, rows.as_array(), columns);
}

int show_object(Context& context, const Arguments& arguments) {
  const json::value object =
      context.client().get(objects_path(arguments) + "/" + percent_encoded(arguments.text("NAME")));
  if (context.json()) {
    context.output().data(object);
    return 0;
  }
  json::object simple;
  json::object tables;  // the lists of embedded objects
  for (const auto& [key, value] : object.as_object()) {
    const json::array* list = value.if_array();
    const bool is_table = list != nullptr && !list->empty() && list->front().is_object();
    (is_table ? tables : simple)[key] = value.is_object() ? with_units(value.get_object()) : value;
  }
  context.output().fields(with_units(simple));
  for (const auto& [key, rows] : tables) {
    context.output().line("");
    context.output().line(std::string(key) + ":");
    print_table(context, rows.as_array(), {});
  }
  return 0;
}

int query_objects(Context& context, const Arguments& arguments) {
  const json::value answer = context.client().write("POST", "/v1/wmi/query",
                                                    {{"query", arguments.text("QUERY")},
                                                     {"namespace", arguments.text("--namespace")},
                                                     {"computer", arguments.text("--node")}});
  const json::array& unknown = array_in(answer.as_object(), "unknown_properties");
  if (!unknown.empty()) {
    fail_usage("The class has no property '" + plain(unknown[0]) + "'.",
               "SELECT * shows every property.");
  }
  json::array rows;
  for (const json::value& instance : array_in(answer.as_object(), "instances")) {
    rows.push_back(instance.at("properties"));
  }
  if (context.json() || rows.empty()) return print_objects(context, rows, {});
  for (const json::value& row : rows) {
    if (&row != rows.begin()) context.output().line("");
    context.output().fields(row.as_object());
  }
  return 0;
}

Argument where_option() {
  return option("--where", "CONDITION", "List only the objects that meet this WQL condition");
}

Argument select_option() {
  return option("--select", "NAMES", "The properties to show, separated by commas", "*");
}

}  // namespace

Verb list_verb(const std::string& type, const std::string& help) {
  return {type + " list",
          help,
          {where_option(), select_option()},
          "  failsim " + type + " list\n",
          [type](Context& context, const Arguments& arguments) {
            return list_objects(context, arguments.with("CLASS", type));
          }};
}

std::vector<Verb> object_verbs() {
  const Argument type = positional("CLASS", "A class that `failsim object classes` lists");
  return {
      {"object",
       "Read and query the objects of any class, and create rules and sets",
       {},
       "  failsim object classes\n  failsim object list group\n",
       nullptr},
      {"object classes",
       "List the classes of objects, with their names in WMI",
       {},
       "  failsim object classes\n",
       list_classes},
      {"object list",
       "List the objects of a class",
       {type, where_option(), select_option()},
       "  failsim object list vm --where \"state = 'Running'\" --select name,owner_node\n",
       list_objects},
      {"object show",
       "Show every property of one object",
       {type, positional("NAME", "The name or number of the object")},
       "  failsim object show node node-1\n",
       show_object},
      {"object query",
       "Run a WQL query against the cluster's WMI classes",
       {positional("QUERY", "SELECT, ASSOCIATORS OF or REFERENCES OF"),
        option("--namespace", "NAME", "The WMI namespace; by default, all are searched"),
        option("--node", "NODE", "The node whose WMI is queried; by default, all VMs are visible")},
       "  failsim object query \"SELECT Name, State FROM MSCluster_Node\"\n",
       query_objects},
      task_verb("object create",
                "Create an affinity rule, a group set or another configuration object. Its "
                "properties say the rest",
                " was created.", "affinity_rule/apart"),
      task_verb("object rename", "Rename a configuration object", " was renamed.",
                "affinity_rule/apart --to databases"),
      task_verb("object delete", "Delete a configuration object", " was deleted.",
                "affinity_rule/apart"),
  };
}

}  // namespace failsim::cli
