#include "tools/cli/command_line.h"

#include <algorithm>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <memory>
#include <sstream>

#include <CLI/CLI.hpp>
#include <boost/algorithm/string/join.hpp>
#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "tools/backend/client/http.h"
#include "tools/check/report/run_directory.h"
#include "tools/cli/aliases.h"
#include "tools/cli/command_groups.h"
#include "tools/cli/exit_codes.h"
#include "tools/cli/failed_command.h"
#include "tools/cli/named_verb.h"
#include "tools/cli/pages/pages.h"
#include "tools/cli/targets.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// Examples first, then what a person may type.
class ExamplesFirst : public CLI::Formatter {
 public:
  ExamplesFirst() { column_width(34); }
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    std::string text = app->get_description() + "\n";
    if (!app->get_footer().empty()) text += "\nExamples:\n" + app->get_footer();
    text += "\n" + make_usage(app, name) + make_positionals(app) + make_groups(app, mode) +
            make_subcommands(app, mode);
    if (app->get_parent() != nullptr) {
      text += "\nGlobal options (--dir, --cluster, --output, --yes and others): failsim help all\n";
    }
    return folded(text, screen_of(STDOUT_FILENO).columns);
  }
};

constexpr const char* kProgramTitle = "failsim: a failover cluster you can break";
constexpr const char* kFirstExamples =
    "  failsim up --detach\n"
    "  failsim vm create web --start\n"
    "  failsim migrate web --fault 'kill target'\n";

// Returns the help of the program, which fits on one screen.
std::string overview() {
  constexpr std::size_t kNameColumns = 10;
  std::string text = std::string(kProgramTitle) + "\n\nExamples:\n" + kFirstExamples +
                     "\nUsage: failsim [OPTIONS] COMMAND\n";
  for (const auto& [name, summary] : everyday_commands()) {
    text.append("  ").append(name).append(kNameColumns - name.size(), ' ');
    text.append(summary).append("\n");
  }
  return text + "\nEvery command has --help. All commands and options: failsim help all\n";
}

// Returns true if a word such as "suspend" after `migrate` is the name of a VM.
bool names_vms_to_migrate(const std::vector<std::string>& typed) {
  std::vector<std::string> words;
  for (std::size_t i = 0; i < typed.size(); ++i) {
    const std::string option = typed[i].substr(0, typed[i].find('='));
    if (option == "--help" || option == "-h") return false;
    if (std::ranges::count(kGlobalOptionsWithValue, option) != 0) {
      if (option == typed[i]) ++i;
    } else if (option != "-y" && option != "--yes") {
      words.push_back(typed[i]);
    }
  }
  return words.size() > 1 && words[0] == "migrate" &&
         !request::is_migration_subcommand(std::span(words).subspan(1));
}

// A report is written after the work, so its folder is checked before.
void check_report_option(const Arguments& arguments) {
  const std::string folder = arguments.text("--report");
  if (folder.empty() && !arguments.given("--report")) return;
  if (const auto refused = history::refuse_runs_folder(folder.empty() ? "runs" : folder))
    fail(*refused);
}

struct DeclaredVerb {
  const Verb* verb = nullptr;
  CLI::App* app = nullptr;
};

class CommandLine {
 public:
  explicit CommandLine(const std::vector<std::string>& typed);

  int run(int count, const char* const* words);

 private:
  void declare_remaining();
  void declare_globals();
  void declare(const Verb& verb);
  void declare(CLI::App& app, const Argument& argument);
  CLI::App* app_of(const std::string& path);
  const DeclaredVerb& chosen() const;
  Arguments arguments_of(const DeclaredVerb& declared) const;
  void refuse_strays(const DeclaredVerb& declared) const;
  GlobalOptions globals() const;
  void explain(const CLI::ParseError& error, int count, const char* const* words) const;
  int help(Context& context, const Arguments& arguments) const;

  const Verb help_verb_{
      "help",
      "Show help on a command, or list all commands, the exit codes or the limits",
      {repeated_positional("TOPIC", "A command, all, exit-codes or limits"),
       option("--markdown", "PAGE", "Print a page of docs/reference, for example errors"),
       flag("--man", "Print the manual page")},
      "  failsim help vm create\n  failsim help exit-codes\n  failsim help "
      "--markdown errors > docs/reference/errors.md\n",
      nullptr};
  CLI::App root_{kProgramTitle, "failsim"};
  std::vector<DeclaredVerb> verbs_;
  std::vector<const Verb*> undeclared_;  // the subcommands of commands that were not typed
  std::string directory_;
  std::string cluster_;
  std::string output_ = "text";
  std::string time_limit_ = "30s";
  std::string request_id_;
  bool yes_ = false;
  std::vector<std::string> after_dashes_;  // the words after "--"
};

CommandLine::CommandLine(const std::vector<std::string>& typed) {
  root_.formatter(std::make_shared<ExamplesFirst>());
  root_.footer(kFirstExamples);
  root_.set_help_flag("-h,--help", "Print this help");
  root_.set_version_flag("--version", "failsim " FAILSIM_VERSION);
  root_.require_subcommand(1);
  root_.fallthrough();
  declare_globals();
  // CLI11 lists commands and their groups in the order in which the commands are created.
  for (const CommandGroup& group : command_groups()) {
    for (const std::string& command : group.commands) app_of(command)->group(group.title);
  }
  // Declaring all subcommands and all arguments would take much of a short run.
  const auto is_typed = [&](const std::string& word) {
    return std::ranges::count(typed, word) > 0;
  };
  const bool names_vms = names_vms_to_migrate(typed);
  for (const Verb& verb : all_verbs()) {
    if (names_vms && request::may_be_name_of_vm(verb.path)) continue;
    const std::string command = verb.path.substr(0, verb.path.find(' '));
    if (command == verb.path || is_typed(command) || is_typed("help")) {
      declare(verb);
    } else {
      undeclared_.push_back(&verb);
    }
  }
  declare(help_verb_);
  for (const auto& [verb, app] : verbs_) {
    if (!is_typed(app->get_name()) && !is_typed("help")) continue;
    for (const Argument& argument : verb->arguments) declare(*app, argument);
  }
}

// A suggestion for a mistyped word may be any subcommand.
void CommandLine::declare_remaining() {
  for (const Verb* verb : undeclared_) declare(*verb);
}

void CommandLine::declare_globals() {
  root_.add_option("--dir", directory_, "The directory of the cluster")->type_name("DIR");
  root_.add_option("--cluster", cluster_, "The name of a running cluster (or FAILSIM_CLUSTER)")
      ->type_name("NAME");
  root_
      .add_option("-o,--output", output_, "The output format: text, json, or csv for a list [text]")
      ->type_name("FORMAT");
  root_
      .add_option("--time-limit", time_limit_,
                  "How long to wait for a response from the cluster [30s]")
      ->type_name("DURATION");
  root_
      .add_option("--request-id", request_id_,
                  "Retry the request with this ID; the cluster performs it only once")
      ->type_name("ID");
  root_.add_flag("-y,--yes", yes_, "Do not ask before a dangerous step");
}

CLI::App* CommandLine::app_of(const std::string& path) {
  CLI::App* app = &root_;
  std::istringstream words(path);
  std::string word;
  while (words >> word) {
    const std::vector<CLI::App*> known =
        app->get_subcommands([&](const CLI::App* sub) { return sub->get_name() == word; });
    app = known.empty() ? app->add_subcommand(word) : known.front();
  }
  return app;
}

void CommandLine::declare(const Verb& verb) {
  CLI::App* app = app_of(verb.path);
  const std::string aliases = boost::join(aliases_of(verb.path), ", ");
  app->description(verb.help + (aliases.empty() ? "" : " [also: " + aliases + "]"));
  app->footer(verb.examples);
  app->fallthrough();
  // A subcommand would otherwise inherit the group title of its parent.
  if (app->get_parent() != &root_) app->group("Subcommands");
  // A group needs one of its verbs; "migrate" is a verb and a group at once.
  CLI::App* group = app->get_parent();
  if (group != &root_ && group->get_require_subcommand_max() == 0) group->require_subcommand(0, 1);
  if (!verb.run && &verb != &help_verb_) app->require_subcommand(1);
  verbs_.push_back({&verb, app});
}

void CommandLine::declare(CLI::App& app, const Argument& argument) {
  const std::string help =
      argument.help + (argument.fallback.empty() ? "" : " [" + argument.fallback + "]");
  using Kind = Argument::Kind;
  if (argument.kind == Kind::kFlag) {
    app.add_flag(argument.name, help);
    return;
  }
  // The values are read back from the option itself.
  CLI::Option* declared = app.add_option(argument.name, help);
  declared->expected(argument.kind == Kind::kOptionalOption ? 0 : 1, 1);
  if (argument.kind == Kind::kPositional) {
    // `migrate list` needs no VM of `migrate`: what a verb that is a group too requires is checked
    // when it turns out to be meant.
    const bool is_group = app.get_name() == "migrate";
    declared->type_name("")->required(!is_group);
  } else if (argument.kind == Kind::kRepeatedPositional ||
             argument.kind == Kind::kSomePositionals) {
    declared->type_name("")->expected(-1);
    declared->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  } else if (argument.kind == Kind::kOptionalPositional) {
    declared->type_name("");
  } else {
    declared->type_name(argument.value);
  }
  if (argument.kind == Kind::kRepeatedOption) {
    declared->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  }
}

const DeclaredVerb& CommandLine::chosen() const {
  const CLI::App* app = &root_;
  while (!app->get_subcommands().empty()) app = app->get_subcommands().front();
  for (const DeclaredVerb& declared : verbs_) {
    if (declared.app == app) return declared;
  }
  fail_usage("No command was given.", "List the commands with: failsim --help");
}

Arguments CommandLine::arguments_of(const DeclaredVerb& declared) const {
  Arguments arguments;
  for (const Argument& argument : declared.verb->arguments) {
    const std::string key = argument.key();
    const CLI::Option* typed = declared.app->get_option(key);
    if (key == kCommandArgument && typed->count() > 0) {
      // CLI11 would split a word in brackets at its commas.
      if (typed->results().front() != (after_dashes_.empty() ? "" : after_dashes_.front())) {
        fail_usage("`failsim " + declared.verb->path + "` needs `--` in front of the command.",
                   "See: failsim " + declared.verb->path + " --help");
      }
      arguments.set(key, after_dashes_);
    } else if (typed->count() > 0) {
      arguments.set(key, typed->results());
    } else if (!argument.fallback.empty()) {
      arguments.set_fallback(key, argument.fallback);
    }
  }
  for (const Argument& argument : declared.verb->arguments) {
    const bool is_required =
        argument.kind == Argument::Kind::kPositional ||
        (argument.kind == Argument::Kind::kSomePositionals && !selects_objects(arguments));
    if (!is_required || arguments.given(argument.name)) continue;
    fail_usage(
        "`failsim " + declared.verb->path + "` needs " + argument.name + ": " + argument.help + ".",
        "See: failsim " + declared.verb->path + " --help");
  }
  return arguments;
}

// Words that fell through to a group which is a verb too, as in `migrate cancel web --to node-1`.
void CommandLine::refuse_strays(const DeclaredVerb& declared) const {
  for (const CLI::App* app = declared.app->get_parent(); app != nullptr && app != &root_;
       app = app->get_parent()) {
    for (const CLI::Option* stray : app->get_options()) {
      if (stray->count() == 0) continue;
      fail_usage("`failsim " + declared.verb->path + "` does not take " +
                     stray->get_name(stray->get_positional()) + ".",
                 "See: failsim " + declared.verb->path + " --help");
    }
  }
}

GlobalOptions CommandLine::globals() const {
  GlobalOptions options;
  options.directory = directory_;
  options.cluster = cluster_;
  const char* from_environment = std::getenv("FAILSIM_CLUSTER");
  if (directory_.empty() && cluster_.empty() && from_environment != nullptr) {
    // The name of a cluster has no slash, and does not begin with a dot.
    const std::string chosen = from_environment;
    const bool is_directory = chosen.find('/') != std::string::npos || chosen.starts_with('.');
    (is_directory ? options.directory : options.cluster) = chosen;
  }
  if (root_.get_option("--dir")->count() > 0 && directory_.empty()) {
    fail_usage("--dir is empty.", "Name the directory of a cluster.");
  }
  if (!directory_.empty() && !cluster_.empty()) {
    fail_usage("--dir and --cluster both choose a cluster.", "Give one of them.");
  }
  if (output_ != "text" && output_ != "json" && output_ != "csv") {
    fail_usage("--output cannot be \"" + shortened(output_) + "\".", "Give text, json or csv.");
  }
  options.json = output_ == "json";
  options.csv = output_ == "csv";
  options.yes = yes_;
  options.request_id = request_id_;
  const Result<Duration> limit = parse_duration(time_limit_);
  if (!limit || limit.value() < kMillisecond) {
    fail_usage("--time-limit cannot be \"" + shortened(time_limit_) + "\".",
               "Give a duration such as 30s.");
  }
  options.time_limit = std::chrono::milliseconds(limit.value() / kMillisecond);
  return options;
}

// CLI11 tells that something is wrong; the words tell what a person meant.
void CommandLine::explain(const CLI::ParseError& error, int count, const char* const* words) const {
  const CLI::App* app = named_verb(root_, count, words, true);
  for (const DeclaredVerb& declared : verbs_) {
    if (declared.app == app && declared.verb->run) arguments_of(declared);  // says what is missing
  }
  if (app->get_require_subcommand_min() > 0) {
    fail_usage("`failsim" + path_of(app) + "` needs a subcommand.", command_choices(app));
  }
  std::string sentence = error.what();
  if (sentence.empty() || sentence.back() != '.') sentence += ".";
  fail_usage(sentence, "See: failsim" + path_of(app) + " --help");
}

int CommandLine::help(Context& context, const Arguments& arguments) const {
  if (arguments.given("--markdown")) {
    std::cout << page_called(arguments.text("--markdown"));
    return 0;
  }
  if (arguments.flag("--man")) {
    std::cout << man_page();
    return 0;
  }
  const std::vector<std::string>& topic = arguments.all("TOPIC");
  if (topic.empty()) {
    std::cout << overview();
    return 0;
  }
  if (topic == std::vector<std::string>{"exit-codes"}) {
    show_exit_codes(context.output());
    return 0;
  }
  if (topic == std::vector<std::string>{"limits"}) {
    show_limits(context.output());
    return 0;
  }
  std::vector<std::string> command = expand_aliases(topic);
  std::erase_if(command, [](const std::string& word) { return word.starts_with("--"); });
  const CLI::App* app = topic == std::vector<std::string>{"all"} ? &root_ : verb_called(root_, command);
  // Not app->help(): that of the program would be the help of the verb "help", which was typed.
  std::cout << app->get_formatter()->make_help(app, "failsim" + path_of(app),
                                               CLI::AppFormatMode::Normal);
  return 0;
}

int CommandLine::run(int count, const char* const* words) {
  const auto dashes = std::find(words, words + count, std::string_view("--"));
  if (dashes != words + count) after_dashes_.assign(dashes + 1, words + count);
  try {
    root_.parse(count, words);
  } catch (const CLI::CallForHelp&) {
    declare_remaining();
    std::cout << (named_verb(root_, count, words, false) == &root_ ? overview() : root_.help());
    return 0;
  } catch (const CLI::CallForVersion&) {
    std::cout << "failsim " FAILSIM_VERSION "\n";
    return 0;
  } catch (const CLI::ParseError& error) {
    if (count == 1) {
      std::cerr << overview();
      return kExitUsage;
    }
    declare_remaining();
    explain(error, count, words);
  }
  Context context(globals());
  const DeclaredVerb& declared = chosen();
  refuse_strays(declared);
  if (context.options().csv && declared.app->get_option_no_throw("--select") == nullptr) {
    fail_usage("`failsim " + declared.verb->path + "` prints no list, so it has no CSV output.",
               "Give --output text or json.");
  }
  if (declared.verb == &help_verb_) return help(context, arguments_of(declared));
  add_command_to_user_agent(declared.verb->path);
  const Arguments arguments = arguments_of(declared);
  check_report_option(arguments);
  try {
    return declared.verb->run(context, arguments);
  } catch (const Failure& failure) {
    const std::vector<Argument>& all = declared.verb->arguments;
    const bool has_object =
        !all.empty() && !all.front().name.starts_with('-') && arguments.given(all.front().name);
    if (!arguments.given("--check")) {
      note_failed_command(declared.verb->path,
                          has_object ? arguments.all(all.front().name).front() : "", failure.error);
    }
    throw;
  }
}

// How errors are to be shown, even when the words could not be parsed.
bool wants_json(const std::vector<std::string>& words) {
  std::string previous;
  for (const std::string& word : words) {
    if (word == "--") break;
    if (word == "--output=json") return true;
    if (word == "json" && (previous == "--output" || previous == "-o")) return true;
    previous = word;
  }
  return false;
}

}  // namespace

int run_command_line(int count, const char* const* words) {
  const std::vector<std::string> expanded = expand_aliases({words + 1, words + count});
  std::vector<const char*> arguments = {words[0]};
  for (const std::string& word : expanded) arguments.push_back(word.c_str());
  catch_interrupts();
  int exit = 0;
  const std::optional<Failure> failure = failure_in([&] {
    exit = CommandLine(expanded).run(static_cast<int>(arguments.size()), arguments.data());
  });
  if (!failure) return exit;
  print_error(failure->error, wants_json(expanded));
  return failure->exit;
}

}  // namespace failsim::cli
