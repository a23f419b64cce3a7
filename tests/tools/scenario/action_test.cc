// The operator's actions are the command line's verbs, and are refused like them.
#include "tools/scenario/action.h"

#include <algorithm>
#include <random>
#include <set>

#include <gtest/gtest.h>

#include "tools/cli/aliases.h"
#include "tools/cli/verb.h"
#include "tools/scenario/command_step.h"
#include "tools/scenario/requests.h"

namespace failsim::scenario {
namespace {

// Returns true if the command only reads the cluster, or does not use a running cluster at all.
bool leaves_cluster_alone(const std::string& path) {
  static const std::set<std::string> kFirstWords = {
      "check",       "complete",   "coverage", "demo", "events", "explain", "explore",  "export",
      "inventory",   "logs",       "matrix",   "ps",   "replay", "run",     "scenario", "simulate",
      "ssh-command", "powershell", "status",   "top",  "ui",     "version", "whatif"};
  static const std::set<std::string> kLastWords = {"classes", "get",    "get-error", "kinds",
                                                   "list",    "points", "query",     "show",
                                                   "sweep",   "table",  "watch"};
  return kFirstWords.contains(path.substr(0, path.find(' '))) ||
         kLastWords.contains(path.substr(path.find(' ') + 1));
}

// Without its arguments, most commands have some problem.
std::string problem_of_step(const std::string& command) {
  std::size_t at = 0;
  const Result<Effect> step = parse_command(command, at);
  return step ? "" : step.error().message;
}

const cli::Verb* cli_verb(std::string_view path) {
  for (const cli::Verb& verb : cli::all_verbs()) {
    if (verb.path == path) return &verb;
  }
  return nullptr;
}

bool is_word(const cli::Argument& argument) {
  return argument.kind == cli::Argument::Kind::kPositional ||
         argument.kind == cli::Argument::Kind::kSomePositionals;
}

TEST(Actions, AreThoseOfTheCommandLine) {
  for (const request::Form& verb : action_forms()) {
    const cli::Verb* declared = cli_verb(verb.verb());
    ASSERT_NE(declared, nullptr) << verb.verb();
    std::vector<std::string> words;
    std::set<std::string> options;
    for (const cli::Argument& argument : declared->arguments) {
      if (is_word(argument) || argument.kind == cli::Argument::Kind::kOptionalPositional) {
        words.push_back(argument.name);
      } else if (argument.name != "--wait" && argument.name != "--dry-run" &&
                 argument.name != "--check" && argument.name != "--all" &&
                 argument.name != "--where" &&
                 (argument.name != "--no-wait" || is_of_launcher(verb.verb()))) {
        options.insert(argument.name);
      }
    }
    ASSERT_EQ(words.size(), verb.words.size()) << verb.verb();
    for (std::size_t i = 0; i < words.size(); ++i) EXPECT_EQ(words[i], verb.words[i].name());
    if (!is_of_cluster(verb.verb())) {
      ASSERT_EQ(options.size(), verb.options.size()) << verb.verb();
    }
    for (const request::Argument& option : verb.options) {
      EXPECT_TRUE(options.contains(option.name())) << verb.verb() << " " << option.name();
    }
  }
}

TEST(Actions, HaveTheDefaultsOfTheCommandLine) {
  for (const request::Form& verb : action_forms()) {
    for (const cli::Argument& argument : cli_verb(verb.verb())->arguments) {
      for (const request::Argument& option : verb.options) {
        if (option.name() == argument.name) {
          EXPECT_EQ(option.said.usual(), argument.fallback) << verb.verb() << " " << option.name();
        }
      }
    }
  }
}

TEST(Actions, EveryActingCommandIsAStepOrIsRefusedWithAReason) {
  constexpr char kUnknown[] = "is not an action";
  ASSERT_NE(problem_of_step("vm list").find(kUnknown), std::string::npos);
  for (const cli::Verb& verb : cli::all_verbs()) {
    if (!verb.run || leaves_cluster_alone(verb.path)) continue;
    const std::string problem = problem_of_step(verb.path);
    EXPECT_EQ(problem.find(kUnknown), std::string::npos) << problem;
    for (const std::string& alias : cli::aliases_of(verb.path)) {
      EXPECT_EQ(problem_of_step(alias.substr(0, alias.find(" ("))), problem) << alias;
    }
  }
}

TEST(Actions, ReadBackAsTheyAreWritten) {
  for (const char* text :
       {"migrate web --to node-2 --bandwidth 8MiB/s", "vm create web --memory 64MiB --start",
        "property set web Description \"two words\"", "job request-state-change job(web) Terminate",
        "node kill node-1"}) {
    const auto action = parse_action(text);
    ASSERT_TRUE(action.ok()) << text;
    const auto again = parse_action(to_text(action.value()));
    ASSERT_TRUE(again.ok()) << to_text(action.value());
    EXPECT_EQ(action.value(), again.value());
  }
}

Action valid_action(std::string_view text) {
  const auto action = parse_action(text);
  EXPECT_TRUE(action.ok()) << text << ": " << action.error().message;
  return action.ok() ? action.value() : Action();
}

TEST(Actions, AreQuotedAsInAShell) {
  const auto value = [](const std::string& typed) {
    return valid_action("property set cluster Description " + typed).words.at(2);
  };
  EXPECT_EQ(value("'a;b'"), "a;b");
  EXPECT_EQ(value(R"('say "hi"')"), "say \"hi\"");
  EXPECT_EQ(value(R"("it's \"C:\VMs\"")"), "it's \"C:\\VMs\"");
  EXPECT_EQ(value(R"(two\ words'!')"), "two words!");
  EXPECT_EQ(value("''"), "");
  EXPECT_EQ(value("-- --dashes"), "--dashes");
  EXPECT_FALSE(parse_action("vm start it's").ok());
}

TEST(Actions, AcceptTheFormsOfTheCommandLine) {
  for (const char* text :
       {"node stop node-1 --force", "node start node-1 --clear-quarantine", "group lock web",
        "group unlock web", "group owners web --preferred node-1", "vm start web db", "node add",
        "migrate web --to node-2 --no-wait", "failsim vm pause web", "down", "up --detach"}) {
    EXPECT_TRUE(parse_action(text).ok()) << text;
  }
  for (const char* text : {"group move a b", "down --purge", "migrate web --check", "failsim"}) {
    EXPECT_FALSE(parse_action(text).ok()) << text;
  }
}

TEST(Actions, ReadBackWhateverTheirTextsContain) {
  std::mt19937_64 random(1);
  const auto any_text = [&random] {
    constexpr std::string_view kLetters = "a-- '\"\\;=$\t\n";
    std::string text;
    for (auto left = random() % 6; left > 0; --left) text += kLetters[random() % kLetters.size()];
    return text;
  };
  for (int i = 0; i < 2000; ++i) {
    for (const Action& action :
         {Action{"property set", {any_text(), any_text(), any_text()}, {}},
          Action{"group owners", {any_text()}, {{"--possible", any_text()}}}}) {
      ASSERT_EQ(valid_action(action_text(action)), action);
    }
  }
}

void expect_refused(std::string_view text, std::size_t at, const std::string& part) {
  SCOPED_TRACE(text);
  std::size_t where = 99;
  const auto action = parse_action(text, &where);
  ASSERT_FALSE(action.ok());
  EXPECT_EQ(action.error().code, Code::kInvalidParameter);
  const std::string told = action.error().message + " " + action.error().next;
  EXPECT_NE(told.find(part), std::string::npos) << told;
  EXPECT_EQ(where, at);
}

TEST(Actions, AreRefusedWithThePlaceAndTheNearestWord) {
  expect_refused("", 0, "An action is missing");
  expect_refused("migrat web --to node-2", 0, "Did you mean \"migrate\"?");
  expect_refused("vm strat web", 0, "Did you mean \"vm start\"?");
  expect_refused("migrate web --too node-2", 12, "Did you mean \"--to\"?");
  expect_refused("migrate web --to", 12, "--to needs a value");
  expect_refused("migrate web --to node-2 --to node-3", 24, "given twice");
  expect_refused("migrate web --to node-2 --wait", 24, "never waits");
  expect_refused("migrate web --to node-2 --bandwidth fast", 36, "--bandwidth");
  expect_refused("vm create web --pattern unifrom", 24, "Did you mean \"uniform\"?");
  expect_refused("group move a b", 13, "does not take the extra argument \"b\"");
  expect_refused("task cancel web", 12, "job(web)");
  expect_refused("vm start \"web", 0, "quote");
}

TEST(Actions, BecomeTheRequestsOfTheInterface) {
  const auto none = [](const std::string&) { return TaskId{7}; };
  const auto request = [&](const char* text) {
    return request_of(parse_action(text).value(), 3, none);
  };
  const pb::Request migrate = request("migrate web --to node-2").take();
  EXPECT_EQ(migrate.migrate().target(), 2u);
  EXPECT_EQ(migrate.migrate().parameters().downtime_limit_ns(), 300 * kMillisecond);
  EXPECT_EQ(migrate.migrate().parameters().max_rounds(), 30u);
  EXPECT_EQ(request("migrate web --to node-9").value().migrate().target(), 0u);
  EXPECT_EQ(request("vm create web").value().create_vm().config().memory_bytes(), 256u << 20);
  EXPECT_EQ(request("job request-state-change job(web) kill").value().request_state_change().job(),
            7u);
  EXPECT_EQ(request("vm create web --owner node-9").error().code, Code::kNodeNotFound);
  EXPECT_EQ(request("property set cluster SameSubnetDelay 1").error().code, Code::kInvalidData);
  EXPECT_EQ(request("property set web Nothing 1").error().code, Code::kNotFound);
  EXPECT_EQ(request("vm create web --memory 5KiB").error().code, Code::kInvalidParameter);
}

}  // namespace
}  // namespace failsim::scenario
