// vm create, list, show, delete and the methods of the state diagram.
#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/state/control_code.h"
#include "node/model/classes.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/client/tasks.h"
#include "tools/cli/listing.h"
#include "tools/cli/stored_vm.h"
#include "tools/cli/verb.h"
#include "tools/cli/vm_table.h"

namespace failsim::cli {
namespace {

std::string vm_target(const std::string& name) {
  return "/v1/vms/" + percent_encoded(name);
}

// Asks for the task of each VM that was named, then finishes them. `done` follows its name.
int for_each_vm(Context& context, const std::string& verb, const Arguments& arguments,
                const std::string& done,
                const std::function<json::value(const std::string&, const Arguments&)>& ask) {
  return for_each_of(context, verb, arguments, "NAME", [&](const Arguments& one) -> Finish {
    const std::string name = one.text("NAME");
    const std::uint64_t task = task_in(ask(name, one));
    return [&context, waits = !one.flag("--no-wait"), task, said = name + done] {
      return finish_task(context, waits, task, said);
    };
  });
}

// If the VM is larger than every node, the cluster's advice to stop other VMs would not help.
void advise_on_size(Context& context, std::uint64_t memory, Error& error) {
  if (error.code != Code::kNoPossibleOwner && error.code != Code::kNoSystemResources) return;
  const json::value nodes = context.client().get("/v1/nodes");
  const json::value& largest = *std::ranges::max_element(
      nodes.as_array(), {},
      [](const json::value& node) { return number_in(node.as_object(), "memory_bytes"); });
  const std::uint64_t most = number_in(largest.as_object(), "memory_bytes");
  if (memory <= most) return;
  error.next = "No node has more than " + show_size(most) +
               ". Enlarge one with 'failsim node set " + text_in(largest.as_object(), "name") +
               " --memory " + exact_size(memory) +
               "', or create the cluster with a larger --node-memory.";
}

int create(Context& context, const Arguments& arguments) {
  for (const std::string& name : arguments.all("NAME")) check_vm_name(name);
  std::string names;
  for (const std::string& name : arguments.all("NAME")) names += " " + shell_word(name);
  const int status = for_each_vm(
      context, "vm create", arguments, arguments.flag("--start") ? " is running." : " was created.",
      [&](const std::string&, const Arguments& one) {
        const ApiCall call = call_of(request_typed(context, "vm create", one));
        try {
          return context.client().write(call);
        } catch (Failure& failure) {
          advise_on_size(context, one.size("--memory"), failure.error);
          throw;
        }
      });
  const bool are_off = status == 0 && !arguments.flag("--start") && !arguments.flag("--no-wait");
  if (are_off)
    context.output().message("Start with: failsim vm start" +
                             (arguments.all("NAME").size() > 5 ? " NAME..." : names));
  return status;
}

int show_vm(Context& context, const Arguments& arguments) {
  if (arguments.flag("--stored")) {
    show_stored_vm(context, arguments.text("NAME"));
    return 0;
  }
  const json::object vm = context.client().get(vm_target(arguments.text("NAME"))).as_object();
  print_with_problems(context, vm_details(vm), "vm", vm);
  return 0;
}

int remove(Context& context, const Arguments& arguments) {
  return for_each_vm(context, "vm delete", arguments, " was deleted.",
                     [&](const std::string&, const Arguments& one) {
                       const ApiCall call = call_of(request_typed(context, "vm delete", one));
                       return context.client().write(call);
                     });
}

// A control code answers with a number, which is the exit status' affair as any other error's.
int control(Context& context, const Arguments& arguments) {
  const std::string code = arguments.text("CODE");
  const std::string input = control_input(code, arguments.text("--to"), arguments.text("--action"));
  if (const auto error = control_refused(code, input)) fail_usage(error->message, error->next);
  json::object body = {{"code", code}};
  if (arguments.given("--to")) body["to"] = arguments.text("--to");
  if (arguments.given("--action")) body["action"] = arguments.text("--action");
  const json::value answer =
      context.client().write("POST", vm_target(arguments.text("NAME")) + "/control", body);
  const json::object told = answer.is_object() ? answer.get_object() : json::object{};
  if (context.json()) {
    context.output().data(told);
  } else {
    context.output().fields(told);
  }
  const auto returned = static_cast<Code>(enum_value_in(told, "return_value"));
  return returned == Code::kIoPending ? 0 : exit_code(returned);
}

Verb method(const std::string& word, const std::string& help, const std::string& done) {
  return {"vm " + word, help,
          arguments_of("vm " + word,
                       {flag("--no-wait", "Print the task ID and return immediately")}),
          "  failsim vm " + word + " web\n",
          [word, done](Context& context, const Arguments& arguments) {
            return for_each_vm(context, "vm " + word, arguments, " " + done,
                               [&](const std::string& name, const Arguments&) {
                                 return context.client().write("POST",
                                                               vm_target(name) + "/" + word);
                               });
          }};
}

}  // namespace

std::vector<Verb> vm_verbs() {
  const Argument name = positional("NAME", "The name of the VM");
  const Argument no_wait = flag("--no-wait", "Print the task ID and return immediately");
  return {
      {"vm",
       "Create, list, start, stop, save and delete virtual machines",
       {},
       "  failsim vm create web --start\n  failsim vm list\n",
       nullptr},
      {"vm create", "Create a VM, and optionally start it", arguments_of("vm create", {no_wait}),
       "  failsim vm create web --start\n"
       "  failsim vm create web-1 web-2 \"SQL Server\" --start\n"
       "  failsim vm create db --memory 1GiB --dirty-rate 100MiB/s --owner node-2 --start\n",
       create},
      list_verb("vm list", "List the VMs",
                {.columns = vm_columns(),
                 .if_none = "There are no VMs. Create one with: failsim vm create web --start",
                 .type = &model::kVm,
                 .state_key = "state",
                 .node_keys = {"owner_node"},
                 .shows_problems = true},
                rows_at("/v1/vms"),
                "  failsim vm list\n"
                "  failsim vm list 'web-*' --node node-1 --state running\n"
                "  failsim vm list --where \"memory_bytes >= '8GB'\" -o csv\n"),
      {"vm show",
       "Show a VM and the state of its guest",
       {name, flag("--stored",
                   "Show the owner, `MigrationState` and Raft log position in each node's own copy "
                   "of the cluster database, even if the node or the cluster has stopped")},
       "  failsim vm show web\n  failsim vm show web --stored\n",
       show_vm},
      method("start", "Start a VM, from its saved state if it has one", "is running."),
      method("save", "Save a VM's state and turn it off", "is saved."),
      method("pause", "Pause a VM", "is paused."),
      method("resume", "Resume a paused VM", "is running again."),
      method("reset", "Reset a VM: turn it off and start it again", "was reset."),
      method("shutdown", "Shut down the guest operating system and turn the VM off", "is off."),
      method("force-shutdown",
             "Shut down a VM even if an application blocks the shutdown. The VM is turned off if "
             "its `ShutdownTimeout` expires",
             "is off."),
      method("turn-off", "Turn a VM off immediately, without shutting down its guest", "is off."),
      method("discard-saved-state",
             "Delete a VM's saved state, so that its next start is a cold boot", "is off."),
      method("merge-undo-disks",
             "Merge a VM's undo disks into its disks; the VM must be off or saved",
             "has empty undo disks."),
      method("discard-undo-disks", "Discard the changes in a VM's undo disks; the VM must be off",
             "has empty undo disks."),
      task_verb("vm set", "Change the memory, the processors or other settings of a VM",
                " was changed.", "web --memory 8GB --processors 4"),
      task_verb("vm rename", "Rename a VM and its group; the VM may be running", " was renamed.",
                "web --to shop"),
      task_verb("vm move-storage", "Move a VM's storage to another volume; the VM may be running",
                " has moved its storage.", "web --to fast"),
      {"vm control",
       "Send a control code to a VM: START_MIGRATION, CANCEL_MIGRATION or SET_NEXT_OFFLINE_ACTION",
       arguments_of("vm control", {}),
       "  failsim vm control web START_MIGRATION --to node-2\n"
       "  failsim vm control web SET_NEXT_OFFLINE_ACTION --action TurnOff\n"
       "  failsim vm control web 0x01600008\n",
       control},
      {"vm delete", "Delete a VM that is off", arguments_of("vm delete", {no_wait}),
       "  failsim vm delete web\n", remove},
  };
}

}  // namespace failsim::cli
