#include "tools/cli/verb.h"

#include <deque>
#include <limits>

#include "cluster/apply/apply.h"
#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "node/base/past_time.h"
#include "tools/analysis/explore/campaign.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/client/tasks.h"
#include "tools/cli/targets.h"

namespace failsim::cli {
namespace {

// The value of a parse, or a usage error that names the argument.
template <typename T>
T must(const std::string& name, Result<T> parsed) {
  if (!parsed) fail_usage(name + ": " + parsed.error().message, parsed.error().next);
  return parsed.value();
}

const char* metavar(const request::Argument& argument) {
  if (argument.fields.empty()) return argument.placeholder.c_str();
  if (!argument.choices().empty()) return "WORD";
  const bool is_name =
      argument.fields.front().descriptor().type() == google::protobuf::FieldDescriptor::TYPE_STRING;
  if (is_name) return "NAME";
  switch (argument.said.takes()) {
    case pb::TAKES_NODE:
      return "NODE";
    case pb::TAKES_SIZE:
      return "SIZE";
    case pb::TAKES_RATE:
      return "RATE";
    case pb::TAKES_DURATION:
      return "DURATION";
    case pb::TAKES_PERCENT:
      return "PERCENT";
    default:
      return "COUNT";
  }
}

std::string help_of(const request::Argument& argument) {
  std::string help = argument.said.help();
  std::string choices;
  for (const std::string& choice : argument.choices())
    choices += (choices.empty() ? "" : "|") + choice;
  if (!choices.empty()) help += ": " + choices;
  if (argument.said.processes_only()) help += " (no effect in simulation)";
  return help;
}

void append(std::vector<Verb>& verbs, std::vector<Verb> more) {
  for (Verb& verb : more) verbs.push_back(std::move(verb));
}

}  // namespace

Argument positional(std::string name, std::string help) {
  return {Argument::Kind::kPositional, std::move(name), "", std::move(help), ""};
}

Argument optional_positional(std::string name, std::string help) {
  return {Argument::Kind::kOptionalPositional, std::move(name), "", std::move(help), ""};
}

Argument some_positionals(std::string name, std::string help) {
  return {Argument::Kind::kSomePositionals, std::move(name), "", std::move(help), ""};
}

Argument repeated_positional(std::string name, std::string help) {
  return {Argument::Kind::kRepeatedPositional, std::move(name), "", std::move(help), ""};
}

Argument option(std::string name, std::string value, std::string help, std::string fallback) {
  return {Argument::Kind::kOption, std::move(name), std::move(value), std::move(help),
          std::move(fallback)};
}

Argument optional_option(std::string name, std::string value, std::string help) {
  return {Argument::Kind::kOptionalOption, std::move(name), std::move(value), std::move(help), ""};
}

Argument repeated_option(std::string name, std::string value, std::string help) {
  return {Argument::Kind::kRepeatedOption, std::move(name), std::move(value), std::move(help), ""};
}

Argument flag(std::string name, std::string help) {
  return {Argument::Kind::kFlag, std::move(name), "", std::move(help), ""};
}

std::pair<std::uint64_t, std::uint64_t> shard_in(const Arguments& arguments) {
  const std::string text = arguments.text("--shard");
  const std::size_t slash = text.find('/');
  const auto shards = parse_count(slash == std::string::npos ? "" : text.substr(slash + 1), 1,
                                  explore::kShardsMost);
  const auto shard = parse_count(text.substr(0, slash), 1, shards ? shards.value() : 1);
  if (shard && shards) return {shard.value(), shards.value()};
  fail_usage("--shard \"" + text + "\" is not a valid shard; the number of shards can be at most " +
                 std::to_string(explore::kShardsMost) + ".",
             "Write it like: --shard 2/8");
}

std::int64_t since_time(const Arguments& arguments, std::int64_t now_ns) {
  if (!arguments.given("--since")) return 0;
  const Result<std::int64_t> time = node::parse_past_time(arguments.text("--since"), now_ns);
  if (!time) fail_usage("--since: " + time.error().message, time.error().next);
  return time.value();
}

std::uint64_t tail_count(const Arguments& arguments) {
  constexpr std::uint64_t kEveryLine = std::numeric_limits<std::uint64_t>::max();
  return arguments.given("--tail") ? arguments.count("--tail", 0, kEveryLine) : kEveryLine;
}

std::vector<Argument> arguments_of(const std::string& verb, std::vector<Argument> more) {
  const request::Form& form = *request::find_command(verb);
  std::vector<Argument> arguments;
  for (const request::Argument& word : form.words) {
    arguments.push_back(word.said.several() ? some_positionals(word.name(), word.said.help())
                                            : positional(word.name(), word.said.help()));
  }
  for (const request::Argument& one : form.options) {
    arguments.push_back(one.is_flag()
                            ? flag(one.name(), help_of(one))
                            : option(one.name(), metavar(one), help_of(one), one.said.usual()));
  }
  for (Argument& one : selection_options(verb)) arguments.push_back(std::move(one));
  arguments.insert(arguments.end(), more.begin(), more.end());
  return arguments;
}

request::Typed command_typed(const std::string& verb, const Arguments& arguments) {
  const request::Form& form = *request::find_command(verb);
  request::Typed typed{verb, {}, {}};
  for (const request::Argument& word : form.words)
    typed.words.push_back(arguments.text(word.name()));
  for (const request::Argument& one : form.options) {
    if (arguments.given(one.name())) typed.options[one.name()] = arguments.text(one.name());
  }
  return typed;
}

pb::Request request_typed(Context& context, const std::string& verb, const Arguments& arguments) {
  const auto node = [&context](const std::string& name) {
    const NodeId numbered = request::node_named(name);
    return numbered != kNoNode ? numbered : find_node(context.client(), name);
  };
  const request::Typed typed = command_typed(verb, arguments);
  if (const auto error = request::usage_error(typed)) fail_usage(error->message, error->next);
  auto request = request::request_of(*request::find_form(verb), typed, {node, nullptr});
  if (!request) throw Failure{request.error(), exit_code(request.error().code)};
  return request.take();
}

int for_each_of(Context& context, const std::string& verb, const Arguments& arguments,
                const std::string& name, const std::function<Finish(const Arguments&)>& begin) {
  const std::vector<std::string> values = checked_targets(context, verb, arguments, name);
  if (values.size() == 1) return begin(arguments.with(name, values.front()))();
  const auto connection = context.client().keep_connection();
  int status = 0;
  const auto attempt = [&](const std::function<int()>& act) {
    int exit = 0;
    try {
      exit = act();
    } catch (const Failure& failure) {
      print_error(failure.error, context.json());
      exit = failure.exit;
    }
    if (status == 0) status = exit;
  };
  // The cluster discards old tasks, so each result must be read before too many others have ended.
  constexpr std::size_t kMostBegun = kTasksKept / 4;
  std::deque<Finish> begun;
  const Arguments others = arguments.with(name, "");  // Each copy is without the many values.
  for (const std::string& value : values) {
    attempt([&] {
      begun.push_back(begin(others.with(name, value)));
      return 0;
    });
    for (; begun.size() > kMostBegun; begun.pop_front()) attempt(begun.front());
  }
  for (const Finish& finish : begun) attempt(finish);
  return status;
}

const std::vector<std::string>& Arguments::all(const std::string& name) const {
  static const std::vector<std::string> kNone;
  const auto found = given_.find(name);
  return found == given_.end() ? kNone : found->second;
}

std::string Arguments::text(const std::string& name) const {
  if (given(name)) return all(name).empty() ? "" : all(name).front();
  const auto fallback = fallbacks_.find(name);
  return fallback == fallbacks_.end() ? "" : fallback->second;
}

std::uint64_t Arguments::size(const std::string& name) const {
  return must(name, parse_size(text(name)));
}

std::uint64_t Arguments::rate(const std::string& name) const {
  return must(name, parse_rate(text(name)));
}

Duration Arguments::duration(const std::string& name) const {
  return must(name, parse_duration(text(name)));
}

std::uint64_t Arguments::count(const std::string& name, std::uint64_t minimum,
                               std::uint64_t maximum) const {
  return must(name, parse_count(text(name), minimum, maximum));
}

int finish_task(Context& context, bool waits, std::uint64_t id, const std::string& done) {
  if (!waits) {
    if (context.json()) {
      context.output().data(json::object{{"task", id}});
    } else {
      context.output().line(std::to_string(id));
    }
    return 0;
  }
  Progress progress(!context.json());
  const json::object task = follow_task(context.client(), id, progress);
  if (context.json()) context.output().data(task);
  require_success(task);
  context.output().message(done);
  return 0;
}

Verb task_verb(const std::string& verb, const std::string& help, const std::string& done,
               const std::string& example) {
  const auto run = [verb, done](Context& context, const Arguments& arguments) {
    const std::string& word = request::find_command(verb)->words.front().name();
    return for_each_of(context, verb, arguments, word, [&](const Arguments& one) -> Finish {
      const std::uint64_t task =
          task_in(context.client().write(call_of(request_typed(context, verb, one))));
      return [&context, task, said = one.text(word) + done, waits = !one.flag("--no-wait")] {
        return finish_task(context, waits, task, said);
      };
    });
  };
  const Argument no_wait = flag("--no-wait", "Print the task ID and return immediately");
  return {verb, help, arguments_of(verb, {no_wait}), "  failsim " + verb + " " + example + "\n",
          run};
}

const std::vector<Verb>& all_verbs() {
  static const std::vector<Verb> kVerbs = [] {
    std::vector<Verb> verbs;
    append(verbs, demo_verbs());
    append(verbs, cluster_verbs());
    append(verbs, snapshot_verbs());
    append(verbs, status_verbs());
    append(verbs, log_verbs());
    append(verbs, wait_verbs());
    append(verbs, watch_verbs());
    append(verbs, power_verbs());
    append(verbs, node_verbs());
    append(verbs, vm_verbs());
    append(verbs, guest_verbs());
    append(verbs, program_verbs());
    append(verbs, hardware_verbs());
    append(verbs, volume_verbs());
    append(verbs, migrate_verbs());
    append(verbs, property_verbs());
    append(verbs, group_verbs());
    append(verbs, time_verbs());
    append(verbs, policy_verbs());
    append(verbs, incident_verbs());
    append(verbs, quorum_verbs());
    append(verbs, network_verbs());
    append(verbs, upgrade_verbs());
    append(verbs, backup_verbs());
    append(verbs, whatif_verbs());
    append(verbs, task_verbs());
    append(verbs, job_verbs());
    append(verbs, object_verbs());
    append(verbs, event_verbs());
    append(verbs, fault_verbs());
    append(verbs, fault_inject_verbs());
    append(verbs, sweep_verbs());
    append(verbs, run_verbs());
    append(verbs, remote_verbs());
    append(verbs, powershell_verbs());
    append(verbs, matrix_verbs());
    append(verbs, simulate_verbs());
    append(verbs, replay_verbs());
    append(verbs, scenario_verbs());
    append(verbs, check_verbs());
    append(verbs, explore_verbs());
    append(verbs, shell_verbs());
    return verbs;
  }();
  return kVerbs;
}

}  // namespace failsim::cli
