#include "tools/backend/machine_commands.h"

#include "node/journal/record_journal.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {
namespace {

Error unknown_command() {
  return {Code::kInvalidParameter, "The supervisor does not know that command.",
          "Use failsim and failsim-node of the same version."};
}

std::optional<Error> start_machine(Backend& backend, node::Power& power, NodeId node,
                                   const std::string& name, const json::object& command) {
  const node::ComputerStatus status = power.status(node);
  const RunningProcesses running{{}, backend.running()};
  if (status.state == node::ComputerState::kOn && status.service) {
    return Error{Code::kInvalidState,
                 name + " is already running as process " +
                     std::to_string(running.find(node_name(node))->process.pid) + ".",
                 "See it with: failsim node show " + name};
  }
  if (status.is_on()) {
    if (auto refusal = power.service_start_refusal(node)) return refusal;
  } else if (command.contains("boots") && !power.boots_at_once(node)) {
    power.boot(node);
    return std::nullopt;
  }
  backend.start(node, static_cast<Start>(number_in(command, "how")));
  power.cut(node);
  return std::nullopt;
}

std::optional<Error> stop_machine(node::Power& power, NodeId node, const std::string& verb,
                                  const json::object& command) {
  if (verb == "cancel-shutdown") return power.cancel_shutdown(node);
  if (verb == "stop-service") return power.stop_service(node);
  if (verb == "shut-down") {
    node::Power::Shutdown shutdown{command.at("restarts").as_bool()};
    if (command.contains("delay_ns")) shutdown.delay = command.at("delay_ns").to_number<Duration>();
    shutdown.protects_quorum = flag_in(command, "protects_quorum");
    return power.shut_down(node, shutdown);
  }
  if (verb != "cut-power") return unknown_command();
  power.cut(node);
  return std::nullopt;
}

}  // namespace

void perform_machine_command(const BackendHost& host, Backend& backend, const std::string& verb,
                             const json::object& command) {
  if (verb == "reset-power") return backend.use_power(&node::Power::reset);
  const ClusterDirectory& directory = host.options().directory;
  const std::string name = directory.names().canonical(text_in(command, "node"));
  const std::optional<NodeId> node = directory.member_named(name);
  if (!node) fail(unknown_command());
  if (host.is_stopping()) {
    fail(Code::kInvalidState,
         "The cluster is being taken down, so " + name + " is not started or stopped.",
         "Start the cluster again with: failsim up");
  }
  backend.use_power([&, id = *node](node::Power& power) {
    const std::optional<Error> error = verb == "start"
                                           ? start_machine(backend, power, id, name, command)
                                           : stop_machine(power, id, verb, command);
    if (error) fail(*error);
  });
}

bool starts_service_at_boot(const BackendHost& host, NodeId node) {
  const Result<std::string> mode =
      node::cluster_service_start_mode(host.options().directory.path(), node);
  if (!mode) host.say(mode.error().message);
  return mode && mode.value() == "Auto";
}

}  // namespace failsim::cli
