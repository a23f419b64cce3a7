// The commands `inventory`, `ssh-command` and `coverage`, which support remote (WinRM and SSH)
// clients.
#include <algorithm>
#include <tuple>

#include <boost/json/serialize.hpp>

#include "cluster/base/subnet.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/backend/birth.h"
#include "tools/backend/gateway.h"
#include "tools/base/spawn.h"
#include "tools/cli/launch_options.h"
#include "tools/cli/verb.h"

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

int ssh_command(Context& context, const Arguments& arguments) {
  const std::string role = arguments.text("--role");
  if (role != "read" && role != "operate" && role != "break") {
    fail_usage("--role cannot be \"" + shortened(role) + "\".", "Give read, operate or break.");
  }
  context.description();  // or there is no cluster
  const std::string directory = context.directory().path().string();
  const std::string memory = std::to_string(sandbox_memory(arguments));
  const std::string program = remote_executable().string();
  const std::vector<std::string> words = {
      program, "ssh", "--dir", directory, "--role", role, "--sandbox-memory", memory};
  execute(pointers_to(words).data());
  fail_errno("Starting " + program + " failed", "Build or install all of failsim's programs.");
}

// What was not there first, then by kind and name.
json::array coverage_in(const ClusterDirectory& directory) {
  const auto parsed = parse_json(read_own_file(directory.coverage_file()).value_or("[]"));
  const auto is_row = [](const json::value& row) { return row.is_object(); };
  if (!parsed || !parsed->is_array() ||
      !std::all_of(parsed->get_array().begin(), parsed->get_array().end(), is_row)) {
    fail(Code::kInvalidData, directory.coverage_file().string() + " is damaged.",
         "Reset it with: failsim coverage --clear");
  }
  const auto rank = [](const json::value& value) {
    const json::object& row = value.get_object();
    return std::tuple(flag_in(row, "is_there"), text_in(row, "kind"), text_in(row, "name"));
  };
  json::array rows = parsed->get_array();
  std::sort(rows.begin(), rows.end(),
            [&](const json::value& a, const json::value& b) { return rank(a) < rank(b); });
  return rows;
}

void show_coverage(Output& output, const json::array& asked) {
  std::vector<Row> rows;
  for (const json::value& value : asked) {
    const json::object& row = value.get_object();
    rows.push_back({flag_in(row, "is_there") ? "yes" : "no", as_one_line(text_in(row, "kind")),
                    std::to_string(number_in(row, "count")), as_one_line(text_in(row, "name"))});
  }
  output.table({"THERE", "KIND", "COUNT", "NAME"}, rows);
}

int remote_coverage(Context& context, const Arguments& arguments) {
  const ClusterDirectory directory = context.directory();
  context.description();  // or there is no cluster
  if (arguments.flag("--clear")) {
    if (arguments.flag("--missing")) {
      fail_usage("--clear cannot be combined with --missing.", "Give one of them.");
    }
    remove_file(directory.coverage_file());
    context.output().message("The record of remote client requests was cleared.");
    if (context.json()) context.output().data(json::array());
    return 0;
  }
  json::array rows = coverage_in(directory);
  const bool was_asked = !rows.empty();
  const auto first_there = std::find_if(rows.begin(), rows.end(), [](const json::value& row) {
    return flag_in(row.get_object(), "is_there");
  });
  const auto missing = static_cast<std::uint64_t>(first_there - rows.begin());
  if (arguments.flag("--missing")) rows.erase(first_there, rows.end());
  if (context.json()) {
    context.output().data(rows);
  } else if (!rows.empty()) {
    show_coverage(context.output(), rows);
  } else {
    context.output().message(was_asked
                                 ? "Everything that remote clients requested is simulated."
                                 : "No remote client has made a request. Remote clients connect "
                                   "through `failsim up --winrm` or `failsim ssh-command`.");
  }
  if (missing == 0 || !fs::exists(directory.strict_file())) return 0;
  fail(Code::kNotFound,
       "The cluster runs with --strict and does not simulate " + counted(missing, "thing") +
           " that remote clients requested.",
       "List them: failsim coverage --missing. Clear the record: failsim coverage --clear");
}

}  // namespace

std::vector<Verb> remote_verbs() {
  return {
      {"inventory",
       "Print the WinRM addresses of the nodes and the cluster, as a hosts file or for Ansible",
       {flag("--ansible",
             "Print an Ansible inventory, which contains the Administrator's password")},
       "  failsim inventory\n  failsim inventory --ansible > inventory.yaml\n",
       print_inventory},
      {"ssh-command",
       "Serve an SSH client. Set `failsim ssh-command` as the forced command of the client's key "
       "in `authorized_keys`",
       {option("--role", "ROLE",
               "The role that sets the client's permissions: `read`, `operate` or `break`", "read"),
        sandbox_memory_option()},
       "  failsim ssh-command --cluster lab --role operate\n",
       ssh_command},
      {"coverage",
       "Show what remote clients requested, and which requests are not simulated",
       {flag("--missing", "Show only the requests that are not simulated"),
        flag("--clear", "Clear the record of requests")},
       "  failsim coverage\n  failsim coverage --missing --output json\n",
       remote_coverage},
  };
}

}  // namespace failsim::cli
