#include "tools/analysis/sweep/driver/environment.h"

#include <boost/algorithm/string/join.hpp>

#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/program/missing_commands.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli::sweep {

// The command runs "on" the first node. On Windows, the letter case of a variable does not matter.
void set_computer_name(Environment& environment, const ClusterDirectory& directory) {
  for (const char* variable : {"COMPUTERNAME", "ComputerName", "Computername", "computername"}) {
    environment[variable] = directory.names().node(directory.nodes().front());
  }
}

Environment environment_for(const Client& client, const fs::path& folder) {
  const ClusterDirectory& directory = client.directory();
  const fs::path program = fs::read_symlink("/proc/self/exe");
  std::vector<std::string> urls;
  std::string addresses = "127.0.0.1," + client.description().subnet + ".0/24," +
                          client.description().control_address();
  for (const NodeId node : directory.nodes()) {
    urls.push_back("http://" + client.description().node_address(node) + ":" +
                   std::to_string(kApiPort));
    addresses += "," + client.description().node_address(node);
  }
  Environment environment = {{"XDG_STATE_HOME", folder.string()},
                             {"no_proxy", in_front_of("no_proxy", addresses, ',')},
                             {"NO_PROXY", in_front_of("NO_PROXY", addresses, ',')},
                             {"FAILSIM_CLUSTER", client.description().name},
                             {"FAILSIM_DIR", directory.path().string()},
                             {"FAILSIM_URLS", boost::join(urls, ",")},
                             {"FAILSIM_TOKEN_FILE", directory.token_file().string()},
                             {"FAILSIM_SWEEP", "1"},
                             {"FAILSIM_ADDRESS", ""},
                             {"FAILSIM_CHANNEL", ""}};
  environment[kMissingVariable] = fs::absolute(missing_commands_file(directory));
  set_computer_name(environment, directory);
  const auto winrm = parse_object(read_own_file(directory.winrm_file()).value_or(""));
  if (!winrm) return environment;
  environment["FAILSIM_WINRM_URL"] = text_in(*winrm, "endpoint");
  environment["FAILSIM_WINRM_USER"] = text_in(*winrm, "user");
  environment["FAILSIM_WINRM_PASSWORD"] = text_in(*winrm, "password");
  const ProgramEnd inventory =
      run_program({program.string(), "inventory", "--ansible"}, environment, kCommandTimeLimit);
  if (inventory.exit != 0)
    fail(Code::kInvalidState,
         "Writing the Ansible inventory failed: " + last_line_of(inventory.output), "");
  environment["ANSIBLE_INVENTORY"] = (folder / "inventory.yaml").string();
  replace_file(environment["ANSIBLE_INVENTORY"], inventory.output);
  return environment;
}

}  // namespace failsim::cli::sweep
