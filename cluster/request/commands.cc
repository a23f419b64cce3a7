#include "cluster/request/commands.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/vm/lifecycle.h"

namespace failsim::request {
namespace {

Argument plain_argument(const char* name, pb::Takes takes, const char* help,
                        const char* placeholder = "") {
  Argument argument;
  argument.said.set_name(name);
  argument.said.set_takes(takes);
  argument.said.set_help(help);
  argument.placeholder = placeholder;
  return argument;
}

Argument plain_flag(const char* name, const char* help) {
  return plain_argument(name, pb::TAKES_NOTHING, help);
}

Form plain_form(const std::string& verb, std::vector<Argument> words,
                std::vector<Argument> options = {}) {
  Form form;
  form.asked.set_verb(verb);
  form.words = std::move(words);
  form.options = std::move(options);
  return form;
}

void add_vm_commands(std::vector<Form>& all) {
  const Argument vm = plain_argument("NAME", pb::TAKES_VM, "The name of the VM");
  Argument vms = vm;
  vms.said.set_several(true);
  for (std::uint32_t number = 0; number < kVmMethodCount; ++number) {
    const auto method = static_cast<VmMethod>(number);
    if (is_asked_for(method)) all.push_back(plain_form("vm " + std::string(verb(method)), {vms}));
  }
  all.push_back(plain_form(
      "vm control",
      {vm, plain_argument("CODE", pb::TAKES_TEXT, "The name or the number of the control code")},
      {plain_argument("--to", pb::TAKES_NODE, "The target node for START_MIGRATION", "NODE"),
       plain_argument("--action", pb::TAKES_TEXT,
                      "The next offline action: TurnOff, Save, Shutdown or ShutdownForce",
                      "ACTION")}));
  all.push_back(plain_form(
      "job request-state-change",
      {plain_argument("ID", pb::TAKES_TASK, "The job ID of a migration"),
       plain_argument("STATE", pb::TAKES_TEXT,
                      "The requested state: `Start`, `Suspend`, `Terminate`, `Kill`, `Service`, or "
                      "the number of a state")},
      {plain_argument("--timeout", pb::TAKES_TEXT,
                      "How long to wait for the new state, as a duration or as a CIM interval "
                      "(`ddddddddhhmmss.mmmmmm:000`)",
                      "PERIOD")}));
}

void add_migration_commands(std::vector<Form>& all) {
  const Argument vm = plain_argument("VM", pb::TAKES_VM, "The name of the VM");
  const Argument fault =
      plain_argument("--fault", pb::TAKES_TEXT,
                     "A fault to inject, such as `kill target` (see 'failsim fault kinds'). "
                     "`source`, `target` and `leader` stand for those nodes",
                     "FAULT");
  const auto during = [](const std::string& usual) {
    const std::string help =
        "When the fault strikes: `setup`, `transfer` (halfway), `transfer:80%` or `move` "
        "(default: " +
        usual + ")";
    return plain_argument("--during", pb::TAKES_TEXT, help.c_str(), "PHASE");
  };
  std::vector<Argument>& options = std::ranges::find(all, "migrate", &Form::verb)->options;
  options.insert(options.end(), {fault, during("transfer")});
  all.push_back(plain_form("migrate break", {vm}, {fault, during("at once")}));
  all.push_back(plain_form("migrate suspend", {vm}));
  all.push_back(plain_form("migrate resume", {vm}));
}

void add_property_commands(std::vector<Form>& all) {
  all.push_back(plain_form(
      "property set",
      {plain_argument("OBJECT", pb::TAKES_TEXT,
                      "The object: `vm/NAME`, `group/NAME`, `resource/NAME`, `node/NAME`, "
                      "`volume/NAME`, `network/NAME` or `cluster`. A name without a prefix such as "
                      "`node/` refers to a VM"),
       plain_argument("NAME", pb::TAKES_TEXT, "The name of the property"),
       plain_argument("VALUE", pb::TAKES_TEXT,
                      "The new value; separate the items of a list with semicolons")}));
  const Argument group = plain_argument("NAME", pb::TAKES_TEXT, "The name of the group");
  all.push_back(plain_form("group lock", {group}));
  all.push_back(plain_form("group unlock", {group}));
  all.push_back(plain_form(
      "group owners", {group},
      {plain_argument("--preferred", pb::TAKES_TEXT,
                      "The preferred owner nodes in order, separated by semicolons. An empty value "
                      "means no preferred owners",
                      "NODES"),
       plain_argument(
           "--possible", pb::TAKES_TEXT,
           "The possible owner nodes, separated by semicolons. An empty value allows all nodes",
           "NODES")}));
}

void add_process_commands(std::vector<Form>& all) {
  const Argument node =
      plain_argument("NODE", pb::TAKES_NODE, "The name of a node, for example node-2");
  all.push_back(plain_form("node kill", {node}));
  all.push_back(plain_form(
      "node start", {node},
      {plain_flag("--no-wait",
                  "Return as soon as the node responds, or has begun a boot that takes time"),
       plain_flag("--until-joining", "Return as soon as the node is Joining"),
       plain_flag("--service",
                  "Start only the Cluster service, and fail if the computer is not on"),
       plain_flag("--clear-quarantine", "Clear the node's quarantine so that it can join"),
       plain_flag("--force-quorum",
                  "Force quorum, which makes this node's copy of the cluster database "
                  "authoritative. Changes that are missing from the node's copy are lost"),
       plain_flag("--prevent-quorum",
                  "Let the node join a running cluster, but not form a new quorum")}));
  std::vector<Argument> of_shutdown = {
      plain_flag("--force", "Stop the node even if the cluster loses quorum"),
      plain_flag("--no-wait", "Return as soon as the shutdown has been requested"),
      plain_argument("--delay", pb::TAKES_TEXT,
                     "Schedule the shutdown after this time, and return at once", "DURATION")};
  all.push_back(plain_form("node restart", {node}, of_shutdown));
  of_shutdown.push_back(
      plain_flag("--service", "Stop only the Cluster service, and leave the computer on"));
  all.push_back(plain_form("node stop", {node}, of_shutdown));
  all.push_back(plain_form("node cancel-shutdown", {node}));
}

std::vector<std::string> items_of_list(const std::string& list) {
  std::vector<std::string> items;
  for (std::size_t begin = 0; begin < list.size();) {
    const std::size_t end = std::min(list.find_first_of(";,", begin), list.size());
    if (end > begin) items.push_back(list.substr(begin, end - begin));
    begin = end + 1;
  }
  return items;
}

}  // namespace

const std::vector<Form>& command_forms() {
  static const std::vector<Form> kCommands = [] {
    std::vector<Form> all = forms();
    add_vm_commands(all);
    add_migration_commands(all);
    add_property_commands(all);
    add_process_commands(all);
    return all;
  }();
  return kCommands;
}

const Form* find_command(std::string_view verb) {
  const auto found = std::find_if(command_forms().begin(), command_forms().end(),
                                  [verb](const Form& form) { return form.verb() == verb; });
  return found == command_forms().end() ? nullptr : &*found;
}

bool may_be_name_of_vm(std::string_view verb) {
  return verb == "migrate break" || requested_state_of_command(verb).has_value();
}

bool is_migration_subcommand(std::span<const std::string> words) {
  const Form* form = words.empty() ? nullptr : find_command("migrate " + words[0]);
  if (form == nullptr) return false;
  std::size_t names = 0;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const std::string option = words[i].substr(0, words[i].find('='));
    if (!option.starts_with("--")) {
      ++names;
    } else if (std::ranges::count(form->options, option, &Argument::name) != 0) {
      if (option == words[i]) ++i;  // Its value follows.
    } else if (option != "--" && option != "--no-wait") {
      return false;
    }
  }
  return names == 1;
}

std::optional<RequestedState> requested_state_of_command(std::string_view verb) {
  if (verb == "migrate suspend") return RequestedState::kSuspend;
  return verb == "migrate resume" ? std::optional(RequestedState::kStart) : std::nullopt;
}

Error no_migration_under_way(const std::string& vm) {
  return {Code::kInvalidState, "VM '" + vm + "' is not being migrated.",
          "List the migrations: 'failsim migrate list'."};
}

Error state_not_reached(const std::string& vm) {
  return {Code::kInvalidState,
          "The migration of VM '" + vm + "' ended first, or a later request replaced this one.",
          "See its state: 'failsim migrate list'."};
}

std::optional<Error> usage_error(const Typed& command) {
  if ((command.verb == "vm set" || command.verb == "adapter set") && command.options.empty()) {
    return Error{Code::kInvalidParameter, "Nothing to change was given.",
                 "See 'failsim help " + command.verb + "'."};
  }
  if (command.verb == "node stop" || command.verb == "node restart") {
    const Result<std::optional<Duration>> delay = shutdown_delay(command);
    if (!delay) return delay.error();
    if (delay.value() && command.has("--service")) {
      return Error{Code::kInvalidParameter,
                   "--service cannot be combined with --no-wait or --delay.",
                   "Leave one of them out."};
    }
  }
  if (!command.has("--force-quorum")) return std::nullopt;
  if (command.has("--prevent-quorum")) {
    return Error{Code::kInvalidParameter,
                 "--force-quorum cannot be combined with --prevent-quorum.",
                 "Leave one of them out."};
  }
  if (!is_witness(node_named(command.words.front()))) return std::nullopt;
  return Error{Code::kInvalidParameter, "A witness cannot force quorum.",
               "Force quorum on the node that ran last."};
}

Result<std::optional<Duration>> shutdown_delay(const Typed& command) {
  using Delay = std::optional<Duration>;
  if (!command.has("--delay")) return command.has("--no-wait") ? Delay(0) : Delay();
  const Result<Duration> delay = parse_duration(command.option("--delay"));
  if (!delay) return delay.error();
  return Delay(delay.value());
}

Error computer_not_on(const std::string& node) {
  return {Code::kNodeDown,
          "The computer " + node + " does not answer, so its Cluster service cannot be started.",
          "Turn it on with: failsim node start " + node};
}

Error needed_for_quorum(const std::string& node) {
  return {Code::kInvalidState,
          node + " cannot be stopped: the cluster would lose quorum, and every VM would be frozen.",
          "Start another node first. '--force' stops the node anyway, and 'failsim down' stops the "
          "whole cluster."};
}

std::optional<GroupWrites> group_writes(const Typed& command) {
  GroupWrites group;
  const auto write = [&](const char* property, const std::string& value) {
    group.writes.push_back({"property set", {"group/" + command.words[0], property, value}, {}});
  };
  if (command.verb == "group lock" || command.verb == "group unlock") {
    write("LockedFromMoving", command.verb == "group lock" ? "1" : "0");
    return group;
  }
  if (command.verb != "group owners") return std::nullopt;
  // Only an unknown node makes the cluster refuse the preferred owners, so they are written last.
  if (command.has("--possible")) {
    group.required_nodes = items_of_list(command.option("--preferred"));
    write("PossibleOwners", command.option("--possible"));
  }
  if (command.has("--preferred")) write("PreferredOwners", command.option("--preferred"));
  return group;
}

}  // namespace failsim::request
