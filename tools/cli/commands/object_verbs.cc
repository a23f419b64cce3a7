// The commands `object classes`, `list`, `show` and `query`, which read any class of the object
// model.
#include <algorithm>
#include <map>

#include "cluster/migration/outcome_words.h"
#include "node/model/model.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::string objects_path(const Arguments& arguments) {
  return "/v1/objects/" + percent_encoded(arguments.text("CLASS"));
}

// The class is null if this program does not know it.
Listing listing_of_class(const model::Class* type, const json::array& rows) {
  Listing listing{.columns = {}, .if_none = "There are no such objects.", .type = type};
  const std::vector<std::string> fields = fields_of(type, rows);
  if (type == nullptr || type->columns.empty()) {
    listing.columns.assign(fields.begin(), fields.end());
  } else {
    for (const std::string_view key : type->columns) listing.columns.emplace_back(std::string(key));
  }
  if (!listing.columns.empty()) listing.name_key = listing.columns.front().key;
  for (const char* key : {"owner_node", "node"}) {
    if (std::ranges::count(fields, key) != 0) listing.node_keys.emplace_back(key);
  }
  return listing;
}

json::array model_classes(Context&, const Arguments&) {
  json::array rows;
  for (const model::Class* type : model::classes()) {
    const auto or_null = [](std::string_view text) {
      return text.empty() ? json::value() : json::value(std::string(text));
    };
    rows.push_back(json::object{{"class", or_null(type->name)},
                                {"wmi_class", or_null(type->wmi.name)},
                                {"description", std::string(type->help)}});
  }
  return rows;
}

// The node evaluates --where, because it knows the type of every property.
int list_objects(Context& context, const Arguments& arguments) {
  const json::value rows = context.client().get(
      objects_path(arguments) + "?where=" + percent_encoded(arguments.text("--where")));
  print_list(context, arguments.with("--where", ""),
             listing_of_class(model::find_class(arguments.text("CLASS")), rows.as_array()),
             rows.as_array());
  return 0;
}

// The codes mean something only to programs, which get them with --output json.
json::object with_codes_in_words(json::object object) {
  static const std::map<std::string, std::string> kFailures = {
      {"S_OK", "none"},
      {"E_BUSY", "another migration was in progress"},
      {"E_FAIL", "see: failsim explain migration"}};
  object.erase("migration_hresult");
  object.erase("error_code");
  for (auto& [key, value] : object) {
    if (key == "migration_failure_reason" && !value.is_null()) value = kFailures.at(plain(value));
    if ((key == "job_state" || key == "job_status" || key == "result") && !value.is_null())
      value = std::string(outcome_word(plain(value)));
    if (key == "error" && value.is_object()) value = plain(value.at("message"));
  }
  return object;
}

int show_object(Context& context, const Arguments& arguments) {
  const json::value object =
      context.client().get(objects_path(arguments) + "/" + percent_encoded(arguments.text("NAME")));
  if (context.json()) {
    context.output().data(object);
  } else {
    context.output().fields(with_codes_in_words(
        with_numbers_in_words(model::find_class(arguments.text("CLASS")), object.as_object())));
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
  if (context.json()) {
    context.output().data(rows);
    return 0;
  }
  if (rows.empty()) context.output().message("There are no such objects.");
  for (const json::value& row : rows) {
    if (&row != rows.begin()) context.output().line("");
    std::vector<Row> lines;  // WMI's names and values are shown unchanged.
    for (const auto& [name, value] : row.as_object()) {
      lines.push_back({std::string(name), plain(value)});
    }
    context.output().lines(lines);
  }
  return 0;
}

}  // namespace

Verb class_list_verb(const std::string& type, const std::string& help) {
  Verb verb =
      list_verb(type + " list", help, listing_of_class(model::find_class(type), {}), nullptr);
  verb.run = [type](Context& context, const Arguments& arguments) {
    return list_objects(context, arguments.with("CLASS", type));
  };
  return verb;
}

std::vector<Verb> object_verbs() {
  const Argument type = positional("CLASS", "A class that `failsim object classes` lists");
  return {
      {"object",
       "Read and query the objects of any class, and create rules and sets",
       {},
       "  failsim object classes\n  failsim object list group\n",
       nullptr},
      list_verb(
          "object classes", "List the classes of objects, with their names in WMI",
          {.columns = {"class", "wmi_class", "description"}, .if_none = "", .name_key = "class"},
          model_classes),
      {"object list",
       "List the objects of a class",
       {type,
        repeated_positional(
            "PATTERN",
            "List only the objects whose first column matches; the wildcards are `*` and `?`"),
        where_option(), select_option()},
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
                "Create an affinity rule, a group set or another configuration object. Configure "
                "it with its properties",
                " was created.", "affinity_rule/apart"),
      task_verb("object rename", "Rename a configuration object", " was renamed.",
                "affinity_rule/apart --to databases"),
      task_verb("object delete", "Delete a configuration object", " was deleted.",
                "affinity_rule/apart"),
  };
}

}  // namespace failsim::cli
