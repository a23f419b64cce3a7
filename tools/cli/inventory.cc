#include "tools/cli/inventory.h"

#include <boost/json/serialize.hpp>

#include "cluster/base/subnet.h"
#include "tools/backend/gateway.h"

namespace failsim::cli {
namespace {

json::array inventory_rows(const ClusterDirectory& directory, const ClusterDescription& cluster) {
  json::array rows;
  const auto add = [&rows](const char* kind, const std::string& name, const std::string& address) {
    rows.push_back({{"kind", kind}, {"name", name}, {"address", address}});
  };
  const ClusterNames names = directory.names();
  for (const NodeId node : directory.nodes())
    add("node", names.node(node), cluster.node_address(node));
  add("cluster", cluster_host_name(cluster), cluster_address(cluster));
  return rows;
}

// Another user can listen on the address of a node that is down, so Ansible must verify the
// certificate before it sends the password. NTLM would need a plugin on this side, and MD4 on the
// client's, which OpenSSL 3 disables.
json::object ansible_inventory(const json::array& rows, const json::object& access) {
  json::object groups;
  for (const json::value& value : rows) {
    const json::object& row = value.get_object();
    json::value& group = groups[text_in(row, "kind") == "node" ? "nodes" : "clusters"];
    if (group.is_null()) group = json::object{{"hosts", json::object()}};
    group.at("hosts").as_object()[text_in(row, "name")] =
        json::object{{"ansible_host", text_in(row, "address")}};
  }
  const std::string certificate = fs::absolute(text_in(access, "certificate"));
  const json::object variables = {{"ansible_connection", "winrm"},
                                  {"ansible_port", kWinrmTlsPort},
                                  {"ansible_winrm_scheme", "https"},
                                  {"ansible_winrm_server_cert_validation", "validate"},
                                  {"ansible_winrm_ca_trust_path", certificate},
                                  {"ansible_winrm_transport", "basic"},
                                  {"ansible_user", text_in(access, "user")},
                                  {"ansible_password", text_in(access, "password")}};
  return {{"all", {{"children", std::move(groups)}, {"vars", variables}}}};
}

// Keys and values are quoted, so that YAML takes no name for a number or a Boolean.
void print_yaml(Output& output, const json::object& mapping, const std::string& indent) {
  for (const auto& [key, value] : mapping) {
    const std::string begin = indent + json::serialize(json::string(key)) + ":";
    output.line(value.is_object() ? begin : begin + " " + json::serialize(value));
    if (value.is_object()) print_yaml(output, value.get_object(), indent + "  ");
  }
}

}  // namespace

int print_inventory(Context& context, const Arguments& arguments) {
  const ClusterDirectory directory = context.directory();
  const json::array rows = inventory_rows(directory, context.description());
  const auto access = parse_object(read_own_file(directory.winrm_file()).value_or(""));
  if (!access) {
    fail(Code::kInvalidState, "The cluster does not serve WinRM.",
         "Start it with: failsim up --winrm");
  }
  Output& output = context.output();
  if (arguments.flag("--ansible")) {
    const json::object inventory = ansible_inventory(rows, *access);
    context.json() ? output.data(inventory) : print_yaml(output, inventory, "");
  } else if (context.json()) {
    output.data(rows);
  } else {
    for (const json::value& value : rows) {
      const std::string name = text_in(value.get_object(), "name");
      output.line(text_in(value.get_object(), "address")
                      .append(" ")
                      .append(name)
                      .append(".")
                      .append(kDomain)
                      .append(" ")
                      .append(name));
    }
  }
  return 0;
}

}  // namespace failsim::cli
