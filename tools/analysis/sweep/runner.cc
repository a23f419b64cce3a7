#include "tools/analysis/sweep/runner.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/trim.hpp>

#include "node/api/render.h"
#include "tools/analysis/sweep/driver/environment.h"
#include "tools/analysis/sweep/driver/invariants.h"
#include "tools/analysis/sweep/driver/user_checks.h"
#include "tools/analysis/sweep/faults/run_faults.h"
#include "tools/analysis/sweep/program/command_program.h"
#include "tools/analysis/sweep/program/script_program.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/operations/rest.h"
#include "tools/backend/operations/snapshot.h"

namespace failsim::cli::sweep {
namespace {

constexpr const char* kSnapshot = "sweep";
constexpr const char* kSnapshotBeforeSetup = "before-setup";
// A drain that the program did not wait for can take long, but is cheap in virtual time.
constexpr std::chrono::milliseconds kVirtualIdleLimit = std::chrono::hours(1);
// A node that has just been started needs a moment before it answers.
constexpr std::chrono::seconds kFirstAnswerLimit{1};

std::vector<json::object> events_of_run(const ClusterState& state, std::uint64_t since) {
  if (state.cluster().first_event() > since + 1) {
    fail(Code::kInvalidState, "The program caused more events than the cluster retains.",
         "Run it on a smaller cluster.");
  }
  std::vector<json::object> events;
  for (auto row = state.events().upper_bound(since); row != state.events().end(); ++row)
    events.push_back(node::render::event(*row->second, state));
  return events;
}

// The other faults strike only the program or its requests.
bool is_in_cluster(const PerformedFault& fault) {
  return !fault.ids.empty() || fault.effect == PerformedFault::Effect::kHindersWork;
}

void add_cluster_secrets(const ClusterDirectory& directory, Secrets& secrets) {
  secrets.add(boost::trim_copy(read_own_file(directory.token_file()).value_or("")));
  const auto winrm = parse_object(read_own_file(directory.winrm_file()).value_or(""));
  if (!winrm) return;
  for (const json::value& account : array_in(*winrm, "accounts"))
    secrets.add(text_in(account.as_object(), "password"));
}

}  // namespace

std::shared_ptr<const incident::Evidence> evidence_of(const Client& client) {
  return std::make_shared<incident::Evidence>(cluster_evidence(client.directory()));
}

Runner::Runner(const Options& options, const ClusterDirectory& directory, const fs::path& folder)
    : options_(options),
      folder_(folder),
      client_(directory, directory.description().value(), options.time_limit),
      environment_(environment_for(client_, folder)) {
  add_cluster_secrets(directory, *options.secrets);
  if (!options.is_virtual && !options.setup.empty()) save_snapshot(client_, kSnapshotBeforeSetup);
  set_up();
  set_computer_name(environment_, client_.directory());  // The set-up may have evicted a node.
  if (options.service) return;
  program_ =
      options.script ? make_script_program(options, directory) : command_program(options, folder);
  check_conditions(client_, options);
}

void Runner::set_up() {
  run_setup(client_, options_, environment_, folder_);
  if (options_.service) services_.emplace(options_, client_, folder_, environment_);
  setup_programs_.note(directory());
  wait_until_idle();
  save_snapshot(client_, kSnapshot);
}

void Runner::run(const RunPlan& plan, Run& run) {
  if (services_) services_->end_programs();
  if (!setup_programs_.stop_others(directory())) {
    reset_to_snapshot(client_, kSnapshotBeforeSetup);
    set_up();
    start_.reset();
  }
  const std::int64_t reset_at = client_.clock().wall_time().count();
  reset_to_snapshot(client_, kSnapshot);
  setup_programs_.wait_until_started(client_, reset_at);
  if (services_) return services_->run(plan, run);
  if (!start_)
    start_ = end_state_of(evidence_of(client_)->state, read_computer_records(directory()));
  if (plan.delay.count() != 0) client_.clock().sleep(plan.delay);
  execute(plan, false, run);
}

void Runner::run_again(const RunPlan& plan, const Run& previous, Run& run) {
  heal_lasting_faults(client_, previous);
  execute(plan, true, run);
}

void Runner::execute(const RunPlan& plan, bool keeps_files, Run& run) {
  run.start = *start_;
  if (options_.script) run.noun = "script";
  const std::uint64_t since = newest_event();
  RunClock clock(client_.directory());
  std::stop_source kill;
  const auto kill_program = [&kill] { kill.request_stop(); };
  const std::stop_callback on_stop(plan.stop, kill_program);

  RunFaults faults(client_, clock, options_, plan.faults, run, kill_program);
  faults.begin();
  const TimeLimit limit = time_limit_of(options_, plan.usual, faults.added_time());
  if (limit.stall) faults.limit_stall(*limit.stall);
  const auto invariants =
      options_.always.empty() ? nullptr : watch_invariants(client_, options_.always, since);
  run.began_ns = clock.now().count();
  TimedFaults timed_faults(client_, clock, plan.timed_faults);
  Interceptor interceptor(client_.directory(),
                          [&faults](const Interception& one) { faults.intercept(one); });
  ProgramStart start;
  start.environment = environment_;
  start.copies = runs_twice(plan.faults) ? 2 : 1;
  start.keeps_files = keeps_files;
  start.input = plan.input;
  start.on_output = plan.on_output;
  std::vector<ProgramEnd> ends = run_within(limit, *program_, clock, std::move(start), kill);
  run.ended_ns = clock.now().count();
  run.program = std::move(ends.front());
  if (ends.size() > 1) run.other_copy = std::move(ends.back());
  interceptor.stop();
  if (faults.has_stalled()) {
    mark_as_stalled(run.program, limit);
    if (run.other_copy) mark_as_stalled(*run.other_copy, limit);
  }
  if (plan.stop.stop_requested()) return;
  if (!has_cluster()) {
    fail(Code::kInvalidState, "The command has stopped the sweep's cluster.",
         "Leave `failsim up` and `failsim down` to the sweep.");
  }

  timed_faults.cancel();
  if (plan.collects_evidence_at_exit) run.evidence_at_exit = evidence_of(client_);
  timed_faults.finish(run);
  faults.finish();
  for (const PerformedFault& fault : run.faults) {
    if (is_in_cluster(fault) && fault.until_ns >= run.ended_ns)
      run.healed_faults.push_back(fault.kind);
  }
  if (run.faults.size() < plan.faults.size()) run.missed_fault = "the fault was never triggered";
  observe(run, since);
  timed_faults.note_missed(run);
  if (invariants)
    run.violations = invariants->finish(run.end ? run.evidence->state.cluster().last_event() : 0);
  if (run.end && run.program.exit) {
    run.failed_user_checks = failed_expectations(client_, options_, since);
    std::ranges::move(failed_checks(clock, options_, environment_, folder_, *run.program.exit),
                      std::back_inserter(run.failed_user_checks));
  }
  clock.stop();
}

std::uint64_t Runner::newest_event() {
  const json::value events = client_.get("/v1/events");
  return events.as_array().empty() ? 0 : number_at(events.as_array().back(), "number");
}

// Returns what is still in progress. A cluster that cannot regain quorum counts as idle.
std::string Runner::wait_until_idle() {
  const auto at_least = [this](std::chrono::milliseconds limit) {
    return options_.is_virtual ? std::max(limit, kVirtualIdleLimit) : limit;
  };
  // A restart that the program did not wait for is still its doing.
  poll_until_true(client_, at_least(options_.timeout.value_or(kCommandTimeLimit)),
                  [this] { return computer_in_progress(client_).empty(); });
  if (!poll_until_true(client_, kFirstAnswerLimit, [this] { return can_have_quorum(client_); }))
    return "";
  std::string in_progress;
  poll_until_true(client_, at_least(client_.limit()), [&] {
    in_progress = what_is_in_progress(client_);
    return in_progress.empty();
  });
  return in_progress;
}

void Runner::observe(Run& run, std::uint64_t since) {
  run.in_progress = wait_until_idle();
  run.evidence = evidence_of(client_);
  run.events = events_of_run(run.evidence->state, since);
  if (run.evidence->condition == incident::Condition::kRunning)
    run.end = end_state_of(run.evidence->state, read_computer_records(directory()));
}

}  // namespace failsim::cli::sweep
