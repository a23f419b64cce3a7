#include "tools/analysis/sweep/runner.h"

#include <cstdlib>
#include <list>
#include <utility>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/run_faults.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/output.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/operations/rest.h"
#include "tools/backend/operations/snapshot.h"
#include "tools/scenario/processes/condition_wait.h"

namespace failsim::cli::sweep {
namespace {

constexpr const char* kSnapshot = "sweep";
// The default time limits. A command that retries needs much longer after a fault.
constexpr std::chrono::minutes kWithoutFaults{5};
constexpr std::chrono::seconds kExtraAfterFault{30};
constexpr int kTimesBaseline = 3;

// Each cluster has a state directory of its own. The command then finds no other cluster, and the
// user's commands in other terminals do not find this one.
Client launched(const Options& options, const fs::path& folder) {
  const ClusterDirectory directory =
      options.directory.value_or(ClusterDirectory(folder / "cluster"));
  ::setenv("XDG_STATE_HOME", folder.c_str(), 1);
  options.launch(directory);
  return {directory, directory.description().value(), options.time_limit};
}

// The command runs "on" the first node. On Windows, the letter case of a variable does not matter.
void set_computer_name(Environment& environment, const ClusterDirectory& directory) {
  for (const char* variable : {"COMPUTERNAME", "ComputerName", "Computername", "computername"}) {
    environment[variable] = directory.names().node(directory.nodes().front());
  }
}

Environment environment_for(const Client& client, const fs::path& folder) {
  const ClusterDirectory& directory = client.directory();
  const fs::path program = fs::read_symlink("/proc/self/exe");
  std::vector<std::string> urls;
  std::string addresses = "127.0.0.1," + client.description().subnet + ".0/24";
  for (const NodeId node : directory.nodes()) {
    urls.push_back("http://" + client.description().node_address(node) + ":" +
                   std::to_string(kApiPort));
    addresses += "," + client.description().node_address(node);
  }
  Environment environment = {{"XDG_STATE_HOME", folder.string()},
                             {"no_proxy", in_front_of("no_proxy", addresses, ',')},
                             {"NO_PROXY", in_front_of("NO_PROXY", addresses, ',')},
                             {"FAILSIM_CLUSTER", client.description().name},
                             {"FAILSIM_DIR", directory.path().string()},
                             {"FAILSIM_URLS", boost::join(urls, ",")},
                             {"FAILSIM_TOKEN_FILE", directory.token_file().string()},
                             {"FAILSIM_SWEEP", "1"},
                             {"FAILSIM_ADDRESS", ""},
                             {"FAILSIM_CHANNEL", ""}};
  set_computer_name(environment, directory);
  const auto winrm = parse_object(read_own_file(directory.winrm_file()).value_or(""));
  if (!winrm) return environment;
  environment["FAILSIM_WINRM_URL"] = text_in(*winrm, "endpoint");
  environment["FAILSIM_WINRM_USER"] = text_in(*winrm, "user");
  environment["FAILSIM_WINRM_PASSWORD"] = text_in(*winrm, "password");
  const ProgramEnd inventory =
      run_program({program.string(), "inventory", "--ansible"}, environment, kWithoutFaults);
  if (inventory.exit != 0)
    fail(Code::kInvalidState,
         "Writing the Ansible inventory failed: " + last_line_of(inventory.output), "");
  environment["ANSIBLE_INVENTORY"] = (folder / "inventory.yaml").string();
  replace_file(environment["ANSIBLE_INVENTORY"], inventory.output);
  return environment;
}

// Returns "exited with 1: LAST LINE".
std::string failure_text(const ProgramEnd& end) {
  if (!end.exit)
    return "did not end within " + show_duration_ms(static_cast<std::uint64_t>(end.limit.count()));
  const std::string last = last_line_of(end.output);
  return "exited with " + std::to_string(*end.exit) + (last.empty() ? "" : ": " + last);
}

// A condition of --always, which is watched as its negation.
struct Invariant {
  Invariant(const Client& client, std::string written, scenario::Condition negation,
            std::uint64_t since)
      : text(std::move(written)),
        violation(client.directory(), client.description(), std::move(negation), since) {}

  void check(std::vector<Problem>& problems) {
    if (is_violated || !violation.look().value_or(false)) return;
    is_violated = true;
    problems.push_back({"always " + text, "`" + text + "` was not always true"});
  }

  std::string text;
  ConditionWait violation;
  bool is_violated = false;
};

}  // namespace

Runner::Runner(const Options& options, const fs::path& folder)
    : options_(options),
      client_(launched(options, folder)),
      environment_(environment_for(client_, folder)) {
  run_setup();
  set_computer_name(environment_, client_.directory());  // The set-up may have evicted a node.
  for (const auto* conditions : {&options.expect, &options.always}) {
    for (const std::string& text : *conditions)
      condition_of(text);  // It throws for an invalid one.
  }
  wait_for_rest(client_);
  const json::value newest = client_.get("/v1/events");
  saved_event_ =
      newest.as_array().empty() ? 0 : number_in(newest.as_array().back().as_object(), "number");
  save_snapshot(client_, kSnapshot);
}

void Runner::run_setup() {
  if (options_.setup.empty()) return;
  const ProgramEnd end = run_program({"sh", "-c", options_.setup}, environment_, kWithoutFaults);
  if (end.exit != 0) fail(Code::kInvalidState, "The command of --setup " + failure_text(end), "");
}

Run Runner::run(const Case& faults, const Run* baseline) {
  reset_to_snapshot(client_, kSnapshot);
  if (!start_) start_ = read_end_state(client_, {});
  last_event_ = saved_event_;
  new_events();  // These are the reset's.
  return execute(faults, baseline);
}

Run Runner::run_again(const Run& baseline) {
  return execute({}, &baseline);
}

Run Runner::execute(const Case& faults, const Run* baseline) {
  Run run;
  run.start = *start_;
  std::chrono::milliseconds limit = kWithoutFaults;
  if (baseline != nullptr) {
    run.properties = baseline->properties;
    limit =
        kTimesBaseline * baseline->program.duration + kExtraAfterFault + options_.fault_duration;
  }
  const std::uint64_t first_event = last_event_;
  std::list<Invariant> invariants;
  for (const std::string& text : options_.always) {
    Invariant& added =
        invariants.emplace_back(client_, text, condition_of("not (" + text + ")"), first_event);
    added.violation.run(0);  // It returns when the cluster has answered.
  }
  std::vector<Problem> violated;
  const auto check_invariants = [&] {
    for (Invariant& invariant : invariants) invariant.check(violated);
  };

  RunFaults injected(client_, faults, options_.fault_duration, run);
  Interceptor interceptor(client_.directory(),
                          [&injected](const Interception& one) { injected.intercept(one); });
  const ProgramEnd end =
      run_program(options_.command, environment_, options_.timeout.value_or(limit), [&] {
        injected.tick();
        check_invariants();
      });
  interceptor.stop();
  if (!has_cluster()) {
    fail(Code::kInvalidState, "The command has stopped the sweep's cluster.",
         "Leave `failsim up` and `failsim down` to the sweep.");
  }
  injected.finish();
  run.program = end;
  // A restart that the command did not wait for is still its doing.
  poll_until_true(options_.timeout.value_or(kWithoutFaults), [&] {
    check_invariants();
    return computer_in_progress(client_).empty();
  });
  observe_end(run, first_event);
  for (Invariant& invariant : invariants) {
    if (run.end)
      poll_until_true(client_.limit(), [&] { return invariant.violation.has_seen(last_event_); });
  }
  check_invariants();
  run.failed_user_checks.insert(run.failed_user_checks.begin(), violated.begin(), violated.end());
  return run;
}

std::vector<json::object> Runner::new_events() {
  std::vector<json::object> events;
  for (bool has_more = true; has_more;) {
    json::array page = events_after(client_, last_event_);
    has_more = page.size() == kEventPage;
    for (json::value& event : page) {
      if (number_in(event.as_object(), "number") != ++last_event_) {
        fail(Code::kInvalidState, "The command caused more events than the cluster retains.",
             "Sweep it on a smaller cluster.");
      }
      events.push_back(std::move(event.as_object()));
    }
  }
  return events;
}

void Runner::observe_end(Run& run, std::uint64_t first_event) {
  if (!can_have_quorum(client_)) return;
  run.in_progress = wait_for_rest(client_);
  run.events = new_events();
  for (const json::object& event : run.events) {
    if (text_in(event, "kind") == "property")
      run.properties.emplace(text_in(event, "object"), text_in(event, "name"));
  }
  run.properties.merge(properties_with_records(client_));
  run.end = read_end_state(client_, run.properties);
  if (run.program.exit) run_user_checks(run, first_event);
}

void Runner::run_user_checks(Run& run, std::uint64_t first_event) {
  for (const std::string& text : options_.expect) {
    ConditionWait condition(client_.directory(), client_.description(), condition_of(text),
                            first_event);
    std::string reason;
    try {
      if (condition.run(0)) continue;
      reason = condition.values_text();
    } catch (const Failure& failure) {
      if (failure.exit != kExitNotFound) throw;
      reason = failure.error.message.substr(0, failure.error.message.rfind('.'));
    }
    run.failed_user_checks.push_back({"expect " + text, "`" + text + "` is false at the end" +
                                                            (reason.empty() ? "" : ": " + reason)});
  }
  Environment environment = environment_;
  environment["FAILSIM_SWEEP_EXIT"] = std::to_string(*run.program.exit);
  for (const std::string& check : options_.checks) {
    const ProgramEnd end =
        run_program({"sh", "-c", check}, environment, options_.timeout.value_or(kWithoutFaults));
    if (end.exit != 0)
      run.failed_user_checks.push_back(
          {"check " + check, "the check `" + shortened(check) + "` " + failure_text(end)});
  }
}

scenario::Condition Runner::condition_of(const std::string& text) const {
  return observable_condition(
      scenario::parse_condition(text, nullptr, scenario::Version::k2, client_.directory().names()));
}

}  // namespace failsim::cli::sweep
