#include "tools/windows/gateway/script/relay.h"

#include <csignal>
#include <cstdlib>

#include <boost/json/serialize.hpp>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/api/model_json.h"
#include "node/api/request_origin.h"
#include "tools/backend/client/output.h"
#include "tools/windows/gateway/shell/host.h"
#include "tools/windows/gateway/shell/task_scheduler.h"

namespace failsim::remote {

pid_t fork_worker(const std::function<void()>& work) {
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) cli::fail_errno("Starting a process failed", "Check the process limit.");
  if (child > 0) return child;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  // An exception must not reach the destructors of the parent's objects.
  const auto failure = ::getppid() == parent ? cli::failure_in(work) : std::nullopt;
  if (failure) cli::print_error(failure->error, false);
  std::_Exit(kExitFailed);
}

Relay::Relay(const cli::ClusterDirectory& directory, const Sandbox& sandbox,
             const Account& account) {
  cli::JsonSocket peer = socket_.open_peer();
  process_ = fork_worker([&] {
    open_task_scheduler(directory, sandbox, false);
    while (true) {
      const json::object request = peer.receive();
      // PowerShell keeps the model, so the cluster would see this request only in the first run.
      if (cli::text_in(request, "target") == "/v1/model") {
        peer.send({{"status", 200}, {"body", json::serialize(node::model_document())}});
      } else {
        ::setenv(node::kOriginVariable,
                 cli::text_in(request, "origin"_opt).substr(0, node::kLongestOrigin).c_str(), 1);
        peer.send(answer_request(directory, account, request));
      }
    }
  });
}

Relay::~Relay() {
  ::kill(process_, SIGKILL);
  ::waitpid(process_, nullptr, 0);
}

}  // namespace failsim::remote
