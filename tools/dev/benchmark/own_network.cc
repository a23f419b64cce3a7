#include "tools/dev/benchmark/own_network.h"

#include <fstream>
#include <string>
#include <vector>

#include <fcntl.h>
#include <sched.h>

#include "tools/base/errors.h"
#include "tools/dev/benchmark/command.h"

namespace failsim::bench {
namespace {

void set_up(const std::vector<std::string>& words) {
  const CommandResult result = run_command(words);
  if (result.exit != 0)
    cli::fail(Code::kOperationAborted, words.front() + ": " + result.errors, "");
}

}  // namespace

OwnNetwork::OwnNetwork() : former_(::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC)) {
  exists_ = former_.get() >= 0 && ::unshare(CLONE_NEWNET) == 0;
  if (!exists_) return;
  set_up({"ip", "link", "set", "lo", "up"});
  std::ofstream("/proc/sys/net/ipv4/tcp_congestion_control") << "reno";
}

OwnNetwork::~OwnNetwork() {
  if (exists_) ::setns(former_.get(), CLONE_NEWNET);
}

}  // namespace failsim::bench
