// property get, set and list.
#include <iostream>

#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/property/property_table.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// "vm/web" as the query says it; a bare name is a VM.
std::string object_of(const std::string& text) {
  const auto object = failsim::parse_object(text);
  if (object)
    return std::string(name(object->kind)) + (object->name.empty() ? "" : "/" + object->name);
  fail_usage("\"" + shortened(text) + "\" is not the name of a cluster object.",
             "Give vm/NAME, group/NAME, resource/NAME, node/NAME, volume/NAME, cluster, or the "
             "bare name of a VM.");
}

std::string property_target(const Arguments& arguments) {
  return "/v1/property?object=" + percent_encoded(object_of(arguments.text("OBJECT"))) +
         "&name=" + percent_encoded(arguments.text("NAME"));
}

void show_property(Context& context, const json::value& property) {
  if (context.json() || !property.is_object()) return context.output().data(property);
  std::cout << table_text({"name", property_column("value"), "type", "minimum", "maximum",
                           "default", "access"},
                          json::array(1, property), screen_of(STDOUT_FILENO))
            << std::flush;
}

int get(Context& context, const Arguments& arguments) {
  const std::string target = property_target(arguments);
  show_property(context, context.client().get(target));
  return 0;
}

int set(Context& context, const Arguments& arguments) {
  const std::string target = property_target(arguments);
  try {
    const json::value written =
        context.client().write("PUT", target, {{"value", arguments.text("VALUE")}});
    show_property(context, written);
    const std::string reason = text_in(written.as_object(), "no_meaning");
    if (!reason.empty())
      context.output().message("The value is stored but has no effect in failsim: " + reason + ".");
    const std::string stored = text_in(written.as_object(), "value");
    if (text_in(written.as_object(), "type") == "MULTI_SZ" &&
        stored.find(',') != std::string::npos && stored.find(';') == std::string::npos) {
      context.output().message(
          "The value is stored as one item. Separate the items of this list with semicolons.");
    }
  } catch (Failure& refused) {  // a value that is out of its range is as wrong as an option's
    if (refused.error.code == Code::kInvalidData) refused.exit = kExitUsage;
    throw;
  }
  return 0;
}

json::array properties_of_object(Context& context, const Arguments& arguments) {
  const std::string target =
      "/v1/properties?object=" + percent_encoded(object_of(arguments.text("OBJECT")));
  return context.client().get(target).as_array();
}

}  // namespace

std::vector<Verb> property_verbs() {
  const std::vector<Argument> of_set = arguments_of("property set", {});
  const Argument& object = of_set[0];
  const Argument& name = of_set[1];
  return {
      {"property",
       "Get and set properties of VMs, groups, resources, nodes, volumes and the cluster",
       {},
       "  failsim property get vm/web MigrationState\n",
       nullptr},
      {"property get",
       "Show a property",
       {object, name},
       "  failsim property get web MigrationState\n"
       "  failsim property get cluster SameSubnetDelay --output json\n",
       get},
      {"property set", "Set a property", of_set, "  failsim property set web MigrationState 0\n",
       set},
      list_verb("property list", "List the properties of an object",
                {.columns = {"name", property_column("value"), "default", "access", "type",
                             "minimum", "maximum"},
                 .if_none = "The object has no properties."},
                properties_of_object,
                "  failsim property list cluster\n  failsim property list cluster '*Subnet*'\n",
                {object}),
  };
}

}  // namespace failsim::cli
