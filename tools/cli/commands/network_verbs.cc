// The command `network`, which shows the networks with each node's interfaces, and renames them.
#include <algorithm>

#include "node/model/classes.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::string interfaces_up(const json::object& network) {
  const json::array& interfaces = array_in(network, "interfaces");
  const auto up = std::ranges::count_if(interfaces, [](const json::value& one) {
    return enum_name_in(one.as_object(), "state") == "Up";
  });
  return std::to_string(up) + " of " + std::to_string(interfaces.size()) + " Up";
}

Columns network_columns() {
  return {"name", "state", "role", {"interfaces", "", interfaces_up}, "metric", "address"};
}

int show_network(Context& context, const Arguments& arguments) {
  const json::object network =
      context.client()
          .get("/v1/objects/network/" + percent_encoded(arguments.text("NAME")))
          .as_object();
  print_details(context, network_columns(), network);
  if (context.json()) return 0;
  context.output().line("");
  context.output().table_of(array_in(network, "interfaces"), {"node", "site", "state", "adapter"});
  return 0;
}

}  // namespace

std::vector<Verb> network_verbs() {
  return {
      {"network", "Show and rename the cluster networks", {}, "  failsim network list\n", nullptr},
      list_verb("network list", "List the networks",
                {.columns = network_columns(),
                 .if_none = "There are no networks.",
                 .type = &model::kNetwork,
                 .state_key = "state",
                 .shows_problems = true},
                rows_at("/v1/networks")),
      {"network show",
       "Show a network, with each node's site and interface state",
       {positional("NAME", "The name of the network")},
       "  failsim network show network-1\n",
       show_network},
      task_verb("network rename", "Rename a network", " was renamed.", "network-1 --to Management"),
  };
}

}  // namespace failsim::cli
