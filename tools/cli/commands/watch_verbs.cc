// The commands `ui` and `top`, which show a cluster live.
#include "tools/cli/commands/watch_verbs.h"

#include <cstdlib>
#include <iostream>

#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/request/typed.h"
#include "node/page/tickets.h"
#include "tools/analysis/watch/top.h"
#include "tools/backend/birth.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

// By way of a file that only its owner reads: every user sees the arguments of a program.
bool open_in_browser(const std::string& link, const fs::path& directory) {
  const char* const chosen = std::getenv("BROWSER");
  const bool has_screen =
      std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr;
  if (chosen == nullptr && !has_screen) return false;
  const std::string program = chosen != nullptr ? chosen : "xdg-open";
  const std::string file = directory / kLinkFile;
  try {
    replace_file(file,
                 R"(<!doctype html><meta http-equiv="refresh" content="0;url=)" + link + "\">");
  } catch (const Failure& failure) {  // The link works without the file.
    std::cerr << "Warning: " << failure.error.message << "\n";
    return false;
  }
  return start_program({program, file}, {.errors = STDERR_FILENO, .has_own_session = true}).ok();
}

void show_link(Context& context, const Arguments& arguments, const std::string& link,
               const fs::path& directory) {
  context.print(json::object{{"link", link}, {"directory", directory.string()}}, link);
  std::cout << std::flush;
  if (arguments.flag("--print") || open_in_browser(link, directory)) return;
  context.output().message("No browser could be started. Open the link yourself; it works once.");
}

int open_page(Context& context, const Arguments& arguments) {
  const json::value tickets = context.client().write("POST", "/v1/tickets");
  const json::object& own = tickets.at(0).as_object();
  const std::string address =
      context.description().node_address(context.names().find_node(text_in(own, "node")));
  show_link(context, arguments, node::link_to(address, kApiPort, text_in(own, "ticket")),
            context.directory().path());
  return 0;
}

int show_top(Context& context, const Arguments& arguments) {
  watch::top(context.client(), context.output(), arguments.text("--filter"));
  return 0;
}

}  // namespace

Argument print_flag() {
  return flag("--print", "Print the link to the dashboard instead of opening a browser");
}

bool wants_page(const Arguments& arguments, const std::vector<std::string>& excluded) {
  if (!arguments.flag("--ui")) {
    if (arguments.flag("--print")) fail_usage("--print requires --ui.", "Give both, or neither.");
    return false;
  }
  for (const std::string& name : excluded) {
    if (arguments.given(name))
      fail_usage(name + " cannot be combined with --ui.", "Give one of them.");
  }
  return true;
}

watch::Announce announcer(Context& context, const Arguments& arguments) {
  return [&context, &arguments](const std::string& link, const fs::path& directory) {
    show_link(context, arguments, link, directory);
    context.output().message(
        "The run starts when the page is open; Control-C stops it. For a new link: failsim ui "
        "--dir " +
        shell_word(directory.string()));
  };
}

std::vector<Verb> watch_verbs() {
  return {{"ui",
           "Open the dashboard in a browser with a single-use link",
           {print_flag()},
           "  failsim ui\n  failsim ui --print\n",
           open_page},
          {"top",
           "Watch the cluster, migrate VMs and inject faults in an interactive terminal view. "
           "Without a terminal, the command prints the status once",
           {option("--filter", "WORDS",
                   "Show only the nodes and VMs whose name, state or node contains each of these "
                   "words. In a terminal, the key `/` edits the filter")},
           "  failsim top\n  failsim top --filter node-2\n  failsim top --filter 'sql running'\n",
           show_top}};
}

}  // namespace failsim::cli
