// network list: where the nodes stand, and which of their ways to each other are lacking.
#include "tools/failsim/verb.h"

namespace failsim::cli {
namespace {

int list_networks(Context& context, const Arguments&) {
  const json::value networks = context.client().get("/v1/networks");
  if (context.json()) {
    context.output().data(networks);
    return 0;
  }
  std::vector<Row> rows;
  for (const json::value& value : networks.as_array()) {
    const json::object& network = value.as_object();
    for (const json::value& one : array_in(network, "interfaces")) {
      const json::object& interface = one.as_object();
      rows.push_back({text_in(network, "name"), enum_name_in(network, "state"),
                      text_in(interface, "node"), text_in(interface, "site"),
                      enum_name_in(interface, "state")});
    }
  }
  context.output().table({"NETWORK", "STATE", "NODE", "SITE", "INTERFACE"}, rows);
  return 0;
}

}  // namespace

std::vector<Verb> network_verbs() {
  return {
      {"network", "The networks between the nodes", {}, "  failsim network list\n", nullptr},
      {"network list",
       "List the networks, with the site and the interface of each node",
       {},
       "  failsim network list\n",
       list_networks},
  };
}

}  // namespace failsim::cli
