// The command `status`, which reads the state of the whole cluster once or repeatedly.
#include <chrono>
#include <iostream>

#include <boost/json/serialize.hpp>
#include <unistd.h>

#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/cli/problem_source.h"
#include "tools/cli/status_text.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kWatchPause{500};

void add_active_faults(Client& client, json::object& status) {
  try {
    status["faults"] = fault_rows(faults_of(client)->list(), client.directory().names());
  } catch (const Failure& failure) {
    // A cluster that was started with --no-faults refuses the request. A node that does not
    // respond is reported as a problem of its own.
    if (failure.error.code != Code::kInvalidState && !is_absence(failure)) throw;
  }
}

void add_vms(Client& client, json::object& status) {
  // Only a leader vouches for them; whoever asks for the status may want to know why there is none.
  status["vms"] = nullptr;
  if (lacks_quorum(status) || is_null_in(status, "leader")) return;
  try {
    status["vms"] = client.get("/v1/vms");
    const json::object quorum = client.get("/v1/quorum").as_object();
    status["copies"] = number_in(quorum, "copies");
  } catch (const Failure& failure) {  // it was lost this moment
    const Code code = failure.error.code;
    if (code != Code::kNotReady && code != Code::kNoQuorum) throw;
  }
}

json::object read_status(Context& context) {
  Client& client = context.client();
  json::object status = cluster_view(client);
  json::array problems = read_problems(client, status).rows();
  status["problems"] = std::move(problems);
  if (!context.json()) add_active_faults(client, status);
  add_vms(client, status);
  return status;
}

// The status, or the reason why there is none.
json::object status_or_error(Context& context) {
  try {
    return read_status(context);
  } catch (const Failure& failure) {
    return {{"error", to_json(failure.error)}};
  }
}

[[noreturn]] void watch_status(Context& context, bool shows_all) {
  const bool terminal = !context.json() && ::isatty(STDOUT_FILENO) == 1;
  context.client();  // a cluster that does not exist is an error, one that is away is a state
  std::string shown;
  while (true) {
    const json::object status = status_or_error(context);
    const bool error = status.contains("error");
    std::string text;
    if (context.json()) {
      text = json::serialize(status);
    } else if (error) {
      text = text_in(object_in(status, "error"), "message");
    } else {
      text =
          terminal ? status_text(status, shows_all, screen_of(STDOUT_FILENO)) : status_line(status);
    }
    if (text != shown) {
      std::cout << (terminal ? "\x1b[H\x1b[2J" : "") << text << (terminal ? "" : "\n")
                << std::flush;
    }
    shown = text;
    context.client().clock().pause_observer(kWatchPause);
  }
}

int show_status(Context& context, const Arguments& arguments) {
  const bool shows_all = arguments.flag("--all");
  if (arguments.flag("--watch")) watch_status(context, shows_all);
  const json::object found = read_status(context);
  if (context.json()) {
    context.output().data(found);
  } else {
    std::cout << status_text(found, shows_all, screen_of(STDOUT_FILENO)) << std::flush;
  }
  return 0;
}

}  // namespace

std::vector<Verb> status_verbs() {
  return {{"status",
           "Show what is wrong with the cluster, followed by its nodes and VMs",
           {flag("-w,--watch", "Keep running and show every change"),
            flag("--all", "List every node and VM, even in a large cluster")},
           "  failsim status\n  failsim status --watch\n  failsim status -o json\n",
           show_status}};
}

}  // namespace failsim::cli
