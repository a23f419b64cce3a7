// The subcommands of `guest` that run the user's own program in a VM.
#include <iostream>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/cli/verb.h"
#include "tools/guest/guest_program.h"
#include "tools/guest/program_folder.h"

namespace failsim::cli {
namespace {

using guest::ProgramFolder;
using guest::require_guest_programs;

ProgramFolder program_folder_in(Context& context, const Arguments& arguments) {
  require_guest_programs(context.directory());
  return ProgramFolder::of_program(context.client(), arguments.text("NAME"));
}

int run_in_guest(Context& context, const Arguments& arguments) {
  if (!arguments.given(kCommandArgument)) {
    fail_usage("`failsim guest run` needs a command after `--`.",
               "Write it like: failsim guest run db -- redis-server --bind '{address}'");
  }
  guest::ProgramOptions options{
      .vm = arguments.text("NAME"),
      .command = arguments.all(kCommandArgument),
      .healthcheck = arguments.text("--healthcheck"),
      .restarts = arguments.flag("--restart"),
      .is_signals_only = arguments.flag("--signals-only"),
      .say = [&context](const std::string& text) { context.output().message(text); }};
  for (const std::string& folder : arguments.all("--share")) options.shares.emplace_back(folder);
  if (arguments.given("--disk-seed"))
    options.disk_seed = arguments.count("--disk-seed", 0, UINT64_MAX);
  if (!arguments.flag("--detach")) return guest::run_program(context.client(), options);
  guest::detach_program(context.client(), options);
  const ProgramFolder folder = program_folder_in(context, arguments);
  if (context.json())
    context.output().data(
        json::object{{"vm", folder.vm()}, {"address", folder.address(context.client())}});
  context.output().message("See its output with: failsim guest logs " + shell_word(folder.vm()));
  return 0;
}

int run_on_node(Context& context, const Arguments& arguments) {
  if (!arguments.given("--on") || !arguments.given(kCommandArgument)) {
    fail_usage("`failsim guest exec` needs a node, and a command after `--`.",
               "Write it like: failsim guest exec --on node-1 -- redis-cli -h ADDRESS ping");
  }
  return guest::run_on_node(
      context.client(), arguments.text("--on"), arguments.all(kCommandArgument),
      [&context](const std::string& text) { context.output().message(text); });
}

int print_guest_address(Context& context, const Arguments& arguments) {
  const ProgramFolder folder = program_folder_in(context, arguments);
  const std::string address = folder.address(context.client());
  context.print(json::object{{"vm", folder.vm()}, {"address", address}}, address);
  return 0;
}

std::string last_lines_of(const std::string& text, std::uint64_t count) {
  std::size_t begin = text.size();
  for (; count != 0 && begin != 0; --count)
    begin = begin == 1 ? 0 : text.rfind('\n', begin - 2) + 1;
  return text.substr(begin);
}

int print_guest_logs(Context& context, const Arguments& arguments) {
  const std::uint64_t lines = tail_count(arguments);
  const ProgramFolder folder = program_folder_in(context, arguments);
  if (!folder.status()) {
    fail(Code::kNotFound, "VM '" + folder.vm() + "' has had no program.",
         "Start one with: failsim guest run " + shell_word(folder.vm()) + " --detach -- COMMAND");
  }
  const std::string text = last_lines_of(folder.log(), lines);
  if (context.json()) {
    context.output().data(
        json::object{{"vm", folder.vm()}, {"output", characters_in(text) ? text : as_lines(text)}});
  } else {
    std::cout << text << std::flush;
  }
  return 0;
}

int stop_in_guest(Context& context, const Arguments& arguments) {
  require_guest_programs(context.directory());
  const std::string vm = arguments.text("NAME");
  const bool was_running = guest::stop_program(context.client(), vm);
  context.print(
      json::object{{"vm", vm}, {"stopped", was_running}},
      was_running ? "The program in " + vm + " has ended." : "No program runs in " + vm + ".");
  return 0;
}

}  // namespace

std::vector<Verb> program_verbs() {
  const Argument name = positional("NAME", "The name of the VM");
  return {
      {"guest run",
       "Run your own program in a VM, so that it stops, continues and dies with the guest",
       {name,
        repeated_positional(kCommandArgument,
                            "After `--`: the program and its arguments, in which {address} stands "
                            "for the VM's loopback address. A crash of the VM undoes what the "
                            "program has written to your files and not synced"),
        flag("-d,--detach", "Leave the program running in the background, until the cluster stops"),
        option("--healthcheck", "COMMAND",
               "A shell command that runs in the VM again and again. The program is ready while it "
               "exits with 0 within five seconds"),
        flag("--restart",
             "Start the program again in the same boot if it fails, as a service manager does"),
        repeated_option("--share", "DIR",
                        "Keep this folder off the VM's disk, so that no crash changes it; may be "
                        "repeated"),
        option("--disk-seed", "N",
               "Let a crash tear the unsynced writes, and lose names until their "
               "directory is synced. The same seed and writes give the same result"),
        flag("--signals-only",
             "Give the VM no disk and network of its own, for a machine that cannot provide them. "
             "No crash or partition then ends in an all-clear")},
       "  failsim guest run db --detach -- redis-server --bind '{address}'\n"
       "  failsim guest run web -- python3 -m http.server --bind '{address}'\n",
       run_in_guest},
      {"guest exec",
       "Run a command on a node's network, so that it reaches only the VMs that this node reaches",
       {option("--on", "NODE", "The node whose side the command takes"),
        repeated_positional(kCommandArgument, "After `--`: the command and its arguments")},
       "  failsim guest exec --on node-1 -- redis-cli -h \"$(failsim guest address db)\" ping\n",
       run_on_node},
      {"guest address",
       "Print the loopback address of a VM, on which its program can listen",
       {name},
       "  failsim guest address db\n",
       print_guest_address},
      {"guest logs",
       "Print the output of a VM's detached program",
       {name, option("--tail", "COUNT", "Print only this many of the last lines")},
       "  failsim guest logs db --tail 20\n",
       print_guest_logs},
      {"guest stop",
       "End the program in a VM with SIGTERM, and kill it after five seconds",
       {name},
       "  failsim guest stop db\n",
       stop_in_guest},
  };
}

}  // namespace failsim::cli
