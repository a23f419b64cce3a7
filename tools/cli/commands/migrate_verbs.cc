// migrate, and migrate break, suspend, resume, cancel, list, show and watch.
#include <algorithm>
#include <array>
#include <functional>

#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "cluster/request/words.h"
#include "node/model/classes.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/base/readable.h"
#include "tools/cli/listing.h"
#include "tools/cli/migration_account.h"
#include "tools/cli/targets.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::string migration_target(const std::string& vm) {
  return "/v1/migrations/" + percent_encoded(vm);
}

// Shows an ended migration and returns the exit status it calls for.
int conclude(Context& context, const json::object& migration) {
  if (context.json()) context.output().data(migration);
  const int exit = migration_exit(migration);
  if (exit != 0) throw Failure{migration_error(migration), exit};
  if (!context.json()) context.output().line(migration_sentence(migration));
  return 0;
}

std::string forecast_sentence(const json::object& told) {
  const std::string route =
      text_in(told, "vm") + " from " + text_in(told, "from") + " to " + text_in(told, "to");
  const std::string reason = text_in(told, "not_converging");
  if (!flag_in(told, "succeeds")) {
    const std::uint64_t downtime = number_in(told, "downtime_ms");
    const std::string failure = text_in(told, "failure");
    return "The migration of " + route + " would be aborted after " +
           show_duration_ms(number_in(told, "total_ms")) +
           (downtime == 0 ? "" : ", with the guest paused for " + show_duration_ms(downtime)) +
           ": " + failure + "." +
           (reason.empty() || reason == failure ? "" : " It would not converge: " + reason + ".");
  }
  return "The migration of " + route + " would take " +
         show_duration_ms(number_in(told, "total_ms")) + " and " +
         counted(number_in(told, "rounds"), "round") + ", send " +
         show_size(number_in(told, "bytes_sent")) + ", and pause the guest for " +
         show_duration_ms(number_in(told, "downtime_ms")) +
         (number_in(told, "throttle_percent") == 0
              ? ""
              : ", after throttling it by " + plain_in(told, "throttle_percent") + " %") +
         (flag_in(told, "converges") ? "."
          : flag_in(told, "post_copy")
              ? "; it would not converge, so it would switch to post-copy, with the guest running "
                "on " +
                    text_in(told, "to") + " while its remaining pages are copied: " + reason + "."
              : "; it would not converge: " + reason + ".");
}

std::string forecast_assumptions(const json::object& forecast) {
  return "This assumes " + show_size(number_in(forecast, "memory_bytes")) +
         " of memory in use, a link speed of " +
         show_rate(number_in(forecast, "sent_bytes_per_second")) + " (" +
         text_in(forecast, "link_basis") + "), a set-up time of " +
         show_duration_ms(number_in(forecast, "setup_ms")) +
         " (MigrationSetupTime), and a dirty rate of " +
         show_rate(number_in(forecast, "dirty_bytes_per_second")) +
         (flag_in(forecast, "is_watched") ? " (measured)." : " (as configured; not measured yet).");
}

// Returns the sentences on how far the forecast can be trusted.
std::vector<std::string> forecast_caveats(const json::object& forecast) {
  const auto listed = [&forecast](std::string_view key) {
    std::vector<std::string_view> items;
    for (const json::value& item : array_in(forecast, key)) items.push_back(item.as_string());
    return list_of(items);
  };
  std::vector<std::string> caveats;
  if (const std::uint64_t others = number_in(forecast, "other_migrations"); others != 0) {
    caveats.push_back("It includes " + counted(others, "other migration") + " under way.");
  }
  if (const std::string limits = listed("close_limits"); !limits.empty()) {
    caveats.push_back("The migration is close to a limit (" + limits +
                      "), so it may take another course.");
  }
  if (const std::string omitted = listed("not_modelled"); !omitted.empty()) {
    caveats.push_back("Not modelled: " + omitted + ".");
  }
  return caveats;
}

int dry_run(Context& context, const std::string& vm, const json::object& body) {
  const json::value told = context.client().write(
      "POST", "/v1/vms/" + percent_encoded(vm) + "/forecast-migration", body);
  if (context.json() || !told.is_object()) {
    context.output().data(told);
  } else {
    const json::object& forecast = told.get_object();
    context.output().line(forecast_sentence(forecast));
    context.output().line(forecast_assumptions(forecast));
    for (const std::string& caveat : forecast_caveats(forecast)) context.output().line(caveat);
  }
  return 0;
}

// CheckVirtualSystemIsMigratableToHost: every check that fails is a line.
int check_migration(Context& context, const std::string& vm, const json::object& body) {
  const json::value answer =
      context.client().write("POST", "/v1/vms/" + percent_encoded(vm) + "/check-migration", body);
  const json::object told = answer.is_object() ? answer.get_object() : json::object{};
  const bool is_migratable = flag_in(told, "is_migratable");
  if (context.json()) {
    context.output().data(told);
  } else if (is_migratable) {
    context.output().line(vm + " can be migrated to " + text_in(told, "to") +
                          (flag_in(told, "would_wait")
                               ? "; the migration would be queued (MaximumParallelMigrations)."
                               : "."));
  } else {
    context.output().line(vm + " cannot be migrated to " + text_in(told, "to") + " (" +
                          plain_in(told, "return_value") + "):");
    for (const json::value& failed : array_in(told, "failed_checks")) {
      context.output().line("  " + text_in(failed.as_object(), "check") + ": " +
                            text_in(failed.as_object(), "message"));
    }
  }
  return is_migratable ? 0 : kExitFailed;
}

// Whether the VM is on that node, and nothing is to be done; then it is told.
bool is_there(Context& context, const std::string& vm, const std::string& target) {
  const json::value found = context.client().get("/v1/vms/" + percent_encoded(vm));
  const json::object& row = found.as_object();
  if (text_in(row, "owner_node") != target || !is_null_in(row, "job_id")) return false;
  context.print(json::object{{"vm", vm}, {"owner_node", target}}, vm + " is on " + target + ".");
  return true;
}

int show_job(Context& context, std::uint64_t job) {
  context.print(json::object{{"task", job}, {"job_id", job}}, std::to_string(job));
  return 0;
}

int follow(Context& context, const std::string& vm, std::uint64_t job) {
  Progress progress(!context.json());
  PhaseLines phases(context.client(), job, progress);
  return conclude(context, follow_migration(context.client(), vm, job, phases));
}

// Saved or turned off, moved and started; or only given to another node.
int follow_move(Context& context, const std::string& vm, std::uint64_t task) {
  const json::object ended = wait_for_task(context.client(), task);
  require_success(ended);
  const json::value found = context.client().get("/v1/vms/" + percent_encoded(vm));
  context.print(found, vm + " is on " + text_in(found.as_object(), "owner_node") + " and " +
                           enum_name_in(found.as_object(), "state") + ".");
  return 0;
}

bool is_live(Context& context, std::uint64_t task) {
  const json::value found = context.client().get("/v1/tasks/" + std::to_string(task));
  return text_in(found.as_object(), "kind") == "migrate";
}

Finish begin(Context& context, const Arguments& arguments) {
  const std::string vm = arguments.text("VM");
  const ApiCall call = call_of(request_typed(context, "migrate", arguments));
  if (arguments.flag("--check")) {
    return [&context, vm, body = call.body] { return check_migration(context, vm, body); };
  }
  if (arguments.flag("--dry-run")) {
    return [&context, vm, body = call.body] { return dry_run(context, vm, body); };
  }
  json::value answer;
  try {
    answer = context.client().write(call);
  } catch (const Failure& failure) {
    const bool may_be_there = failure.error.code == Code::kInvalidParameter;
    const std::string target = context.names().canonical(arguments.text("--to"));
    if (!may_be_there || !is_there(context, vm, target)) throw;
    return [] { return 0; };
  }
  const std::uint64_t job = task_in(answer);
  if (arguments.flag("--no-wait")) return [&context, job] { return show_job(context, job); };
  if (!is_live(context, job)) return [&context, vm, job] { return follow_move(context, vm, job); };
  return [&context, vm, job] { return follow(context, vm, job); };
}

// `verb` is "migrate", which starts the migration, or "migrate break".
int break_migration(Context& context, const std::string& verb, const Arguments& arguments) {
  request::Typed command = command_typed(verb, arguments);
  command.words = arguments.all("VM");
  const auto fault = fault::migration_fault_of(command);
  if (!fault) fail(fault.error());
  if (arguments.flag("--check") || arguments.flag("--dry-run") || selects_objects(arguments)) {
    fail_usage("--fault cannot be combined with --check, --dry-run, --all or --where.",
               "Name one VM, and leave that option out.");
  }
  const std::string vm = arguments.text("VM");
  Client& client = context.client();
  SupervisedCluster cluster(client);
  control::AimedFault aimed = control::aim_fault(cluster, vm, *fault.value()).get();
  const std::uint64_t job = verb == "migrate"
                                ? cluster.ask(request_typed(context, verb, arguments)).get().task()
                                : aimed.job_under_way;
  if (arguments.flag("--no-wait")) {
    const control::Strike strike = control::strike(cluster, std::move(aimed), job, nullptr).get();
    context.output().message(vm + ": " + strike_text(client, strike));
    return show_job(context, job);
  }
  Progress progress(!context.json(), true);
  auto [strike, migration] =
      follow_struck_migration(client, cluster, std::move(aimed), job, progress);
  const bool is_active = control::is_still_active(*faults_of(client), *fault.value(), strike);
  if (context.json()) {
    migration["fault"] = json::object{{"id", strike.fault.id},
                                      {"order", fault::to_text(strike.fault.order)},
                                      {"phase", std::string(name(strike.at.phase))},
                                      {"percent", strike.at.percent}};
    return conclude(context, migration);
  }
  if (is_active) {
    context.output().message("The fault is still active. Heal it with: failsim fault heal " +
                             std::to_string(strike.fault.id));
  }
  return migration_exit(migration);
}

int migrate(Context& context, const Arguments& arguments) {
  if (arguments.flag("--wait") && arguments.flag("--no-wait")) {
    fail_usage("--wait and --no-wait exclude each other.",
               "Give one of them; --wait is the default.");
  }
  if (arguments.given("--fault") || arguments.given("--during")) {
    return break_migration(context, "migrate", arguments);
  }
  return for_each_of(context, "migrate", arguments, "VM",
                     [&context](const Arguments& one) { return begin(context, one); });
}

Verb suspend_or_resume_verb(const std::string& verb, const std::string& help) {
  const auto run = [verb](Context& context, const Arguments& arguments) {
    const RequestedState state = *request::requested_state_of_command(verb);
    const std::string vm = arguments.text("VM");
    const TaskId job = perform(context.client(), control::suspend_or_resume, vm, state);
    const json::object migration = migration_of_job(context.client(), vm, job);
    if (context.json()) {
      context.output().data(migration);
    } else if (state == RequestedState::kSuspend) {
      context.output().line("The migration of " + vm + " is suspended at " +
                            readable_in(migration, "migration_progress") + ".");
      context.output().message("Continue it with: failsim migrate resume " + shell_word(vm));
    } else {
      context.output().line("The migration of " + vm + " continues.");
    }
    return 0;
  };
  return {verb, help, arguments_of(verb, {}), "  failsim " + verb + " web\n", run};
}

int cancel_migration(Context& context, const Arguments& arguments) {
  const std::string vm = arguments.text("VM");
  Client& client = context.client();
  const std::uint64_t job =
      task_in(client.write(call_of(request_typed(context, "migrate cancel", arguments))));
  wait_for_task(client, job);
  const json::object migration = migration_of_job(client, vm, job);
  if (context.json()) context.output().data(migration);
  if (enum_value_in(migration, "result") != kResultCancelled) {
    fail(Code::kInvalidState,
         "The migration of " + vm + " was not canceled: it ended in " +
             text_in(migration, "status") + ".",
         "See: failsim migrate show " + shell_word(vm));
  }
  context.output().message(migration_sentence(migration));
  return 0;
}

std::string migration_outcome(const json::object& migration) {
  const bool is_under_way =
      !flag_in(migration, "is_complete") && enum_name_in(migration, "job_state") != "New";
  return text_in(migration, "status") +
         (is_under_way ? ", " + readable_in(migration, "migration_progress") : "");
}

Listing migration_listing() {
  return {.columns = {{"job_id", "job"},
                      "vm",
                      "from",
                      "to",
                      {"result", "state", migration_outcome},
                      {"total_ms", "time"},
                      {"downtime_ms", "", downtime_text}},
          .if_none = "There are no migrations. Start one with: failsim migrate VM --to NODE",
          .type = &model::kMigration,
          .name_key = "vm",
          .state_key = "result",
          .node_keys = {"from", "to"}};
}

Columns migration_details(const json::object& migration) {
  Columns lines = {{"vm", "VM"},
                   {"result", "state", migration_outcome},
                   "from",
                   "to",
                   {"total_ms", "time"},
                   {"downtime_ms", "", downtime_text},
                   "downtime_limit_ms",
                   "rounds",
                   "bytes_sent",
                   {"sent_bytes_per_second", "rate"},
                   {"digest_match", "pages verified"},
                   {"job_id", "job"}};
  if (!is_null_in(migration, "error")) {
    const auto message = [](const json::object& row) {
      return text_in(object_in(row, "error"), "message");
    };
    lines.insert(lines.begin() + 2, Column("error", "", message));
  }
  // These lines matter only for some migrations.
  for (const char* key :
       {"bytes_remaining", "not_converging", "throttle_percent", "downtime_cause", "forced_switch",
        "post_copy", "stalled_ms", "restarted_elsewhere", "is_vm_down"}) {
    const bool is_set = flag_in(migration, key) || number_in(migration, key) != 0 ||
                        !text_in(migration, key).empty();
    if (is_set) lines.emplace_back(key);
  }
  return lines;
}

int show_migration(Context& context, const Arguments& arguments) {
  const json::object migration =
      context.client().get(migration_target(arguments.text("VM"))).as_object();
  print_details(context, migration_details(migration), migration);
  json::array rounds = array_in(migration, "rounds_record");
  if (context.json() || rounds.empty()) return 0;
  // The API counts rounds from 0, and all text counts them from 1.
  for (json::value& round : rounds)
    round.as_object()["round"] = number_in(round.as_object(), "number") + 1;
  context.output().line("");
  context.output().table_of(
      rounds, {"round", "bytes_sent", "duration_ms", "bytes_dirty", "sent_bytes_per_second",
               "dirty_bytes_per_second", "throttle_percent", "decision"});
  return 0;
}

int watch(Context& context, const Arguments& arguments) {
  const std::string vm = arguments.text("VM");
  const json::value migration = context.client().get(migration_target(vm));
  const std::uint64_t job = migration.is_object() ? number_in(migration.get_object(), "job_id") : 0;
  Progress progress(!context.json());
  PhaseLines phases(context.client(), job, progress);
  // One object a line; the last is the outcome.
  std::function<void(const json::object&)> each;
  if (context.json()) each = [&](const json::object& now) { context.output().data(now); };
  return conclude(context, follow_migration(context.client(), vm, job, phases, each));
}

}  // namespace

std::vector<Verb> migrate_verbs() {
  const Argument vm = positional("VM", "The name of the VM");
  return {
      {"migrate", "Live-migrate a VM to another node",
       arguments_of(
           "migrate",
           {flag("--check", "Do not migrate; list everything that would prevent the migration"),
            flag("--dry-run", "Do not migrate; forecast the duration and the downtime"),
            flag("--wait",
                 "Wait until the migration has ended and every memory page is verified (the "
                 "default)"),
            flag("--no-wait",
                 "Print the job ID and return immediately, or once --fault has struck")}),
       "  failsim migrate web --to node-2\n"
       "  failsim migrate web --to node-2 --fault 'kill target' --during transfer\n"
       "  failsim migrate web-1 web-2 web-3 --to node-2\n"
       "  failsim migrate web --to node-3 --bandwidth 100MiB/s --downtime-limit 50ms\n"
       "  failsim migrate web --to node-2 --on-no-convergence switch --max-downtime 2s\n"
       "  failsim migrate web --to node-2 --on-no-convergence throttle --throttle 10,5,80\n"
       "  failsim migrate cancel web\n",
       migrate},
      {"migrate break", "Inject a fault into a migration that is already under way",
       arguments_of("migrate break",
                    {flag("--no-wait", "Print the job ID and return once the fault has struck")}),
       "  failsim migrate break web --fault 'isolate source'\n"
       "  failsim migrate break web --fault 'freeze target for=5s' --during move\n",
       [](Context& context, const Arguments& arguments) {
         return break_migration(context, "migrate break", arguments);
       }},
      suspend_or_resume_verb("migrate suspend",
                             "Stop copying the memory of a VM; the VM keeps running"),
      suspend_or_resume_verb("migrate resume", "Continue a suspended migration"),
      {"migrate cancel", "Cancel the migration of a VM; the VM stays on the source node",
       arguments_of("migrate cancel", {}), "  failsim migrate cancel web\n", cancel_migration},
      list_verb("migrate list", "List the migrations, newest last", migration_listing(),
                rows_at("/v1/migrations")),
      {"migrate show",
       "Show the latest migration of a VM",
       {vm},
       "  failsim migrate show web\n",
       show_migration},
      {"migrate watch",
       "Follow the latest migration of a VM until it ends",
       {vm},
       "  failsim migrate watch web\n"
       "  failsim migrate watch web --output json\n",
       watch},
  };
}

}  // namespace failsim::cli
