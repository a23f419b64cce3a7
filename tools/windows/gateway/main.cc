// failsim-remote: started by `failsim up --winrm`, `failsim ssh-command` and `--script`, not by
// people.
//
//   failsim-remote winrm --dir DIR --listen ADDRESS:PORT [--sandbox-memory BYTES]
//   failsim-remote ssh --dir DIR --role ROLE [--sandbox-memory BYTES]
//   failsim-remote script
#include <csignal>
#include <cstdlib>

#include <sys/stat.h>

#include "cluster/base/units.h"
#include "tools/backend/client/output.h"
#include "tools/backend/gateway.h"
#include "tools/windows/gateway/script/worker.h"
#include "tools/windows/gateway/shell/ssh.h"
#include "tools/windows/gateway/wsman/winrm.h"

namespace failsim::remote {
namespace {

[[noreturn]] void serve(const std::vector<std::string>& words) {
  if (words.size() == 1 && words[0] == "script") serve_script();
  // A line that is stored in authorized_keys may have no limit.
  const bool has_limit = words.size() == 7 && words[5] == "--sandbox-memory";
  const Result<std::uint64_t> memory =
      has_limit ? parse_count(words[6], 1, kMaximumSize) : cli::kDefaultSandboxMemory;
  if ((words.size() == 5 || has_limit) && words[1] == "--dir" && memory) {
    const cli::ClusterDirectory directory(cli::fs::absolute(words[2]));
    const std::string use = words[0] + " " + words[3];
    const std::optional<node::Endpoint> endpoint = cli::parse_gateway_endpoint(words[4]);
    const std::optional<Role> role = role_named(words[4]);
    if (use == "winrm --listen" && endpoint) serve_winrm(directory, *endpoint, memory.value());
    if (use == "ssh --role" && role) serve_ssh(directory, *role, memory.value());
  }
  cli::fail_usage("This program is started by failsim.",
                  "Type 'failsim up --winrm' or 'failsim ssh-command --help'.");
}

}  // namespace
}  // namespace failsim::remote

int main(int argc, char** argv) {
  using namespace failsim;
  ::signal(SIGPIPE, SIG_IGN);
  ::umask(077);
  const auto serve = [&] { remote::serve({argv + 1, argv + argc}); };
  const std::optional<cli::Failure> failure = cli::failure_in(serve);
  if (failure) cli::print_error(failure->error, false);
  std::_Exit(failure ? failure->exit : 0);  // threads may still run
}
