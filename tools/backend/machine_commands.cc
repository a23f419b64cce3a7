#include "tools/backend/machine_commands.h"

#include <algorithm>
#include <array>

#include "node/journal/record_journal.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {
namespace {

Error unknown_command() {
  return {Code::kInvalidParameter, "The supervisor does not know that command.",
          "Use failsim and failsim-node of the same version."};
}

// These are in the order of MachineOrder::Kind.
constexpr std::array<std::string_view, 6> kMachineVerbs = {
    "start", "shut-down", "cancel-shutdown", "stop-service", "cut-power", "reset-power"};

}  // namespace

json::object machine_command(const control::MachineOrder& order) {
  json::object command = {{"command", kMachineVerbs.at(static_cast<std::size_t>(order.kind))},
                          {"node", node_name(order.member)},
                          {"how", static_cast<std::uint64_t>(order.how)},
                          {"restarts", order.shutdown.restarts},
                          {"protects_quorum", order.shutdown.protects_quorum}};
  if (order.boots) command["boots"] = true;
  if (order.shutdown.delay) command["delay_ns"] = *order.shutdown.delay;
  return command;
}

bool is_machine_command(const std::string& verb) {
  return std::ranges::count(kMachineVerbs, verb) != 0;
}

void perform_machine_command(const BackendHost& host, Backend& backend, const std::string& verb,
                             const json::object& command) {
  using Kind = control::MachineOrder::Kind;
  const auto* const known = std::ranges::find(kMachineVerbs, verb);
  if (known == kMachineVerbs.end()) fail(unknown_command());
  const auto kind = static_cast<Kind>(known - kMachineVerbs.begin());
  if (kind == Kind::kResetPower) return backend.use_power(&node::Power::reset);
  const ClusterDirectory& directory = host.options().directory;
  const std::string name = directory.names().canonical(text_in(command, "node"));
  const std::optional<NodeId> node = directory.member_named(name);
  if (!node) fail(unknown_command());
  if (host.is_stopping()) {
    fail(Code::kInvalidState,
         "The cluster is being taken down, so " + name + " is not started or stopped.",
         "Start the cluster again with: failsim up");
  }
  control::MachineOrder order{
      kind,
      *node,
      static_cast<Start>(number_in(command, "how"_opt)),
      command.contains("boots"),
      {flag_in(command, "restarts"_opt), std::nullopt, flag_in(command, "protects_quorum"_opt)}};
  if (command.contains("delay_ns"))
    order.shutdown.delay = command.at("delay_ns").to_number<Duration>();
  const RunningProcesses running{{}, backend.running()};
  const RunningChild* const child = running.find(node_name(order.member));
  backend.use_power([&](node::Power& power) {
    const auto start = [&] { backend.start(order.member, order.how); };
    const int pid = child == nullptr ? 0 : child->process.pid;
    const auto note = [&](const std::string& option) {
      backend.note(incident::start_note(order.member, option));
    };
    if (const auto error = control::obey(order, power, start, note, name, pid)) fail(*error);
  });
}

bool starts_service_at_boot(const BackendHost& host, NodeId node) {
  const Result<std::string> mode =
      node::cluster_service_start_mode(host.options().directory.path(), node);
  if (!mode) host.say(mode.error().message);
  return mode && mode.value() == "Auto";
}

}  // namespace failsim::cli
