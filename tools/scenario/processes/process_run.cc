#include "tools/scenario/processes/process_run.h"

#include <algorithm>
#include <future>
#include <list>
#include <memory>
#include <utility>

#include "cluster/base/units.h"
#include "tools/backend/launcher.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/scenario/cluster_import.h"
#include "tools/scenario/field.h"
#include "tools/scenario/processes/process_actions.h"
#include "tools/scenario/processes/process_machines.h"
#include "tools/scenario/processes/property_writer.h"
#include "tools/scenario/processes/sampled_condition.h"
#include "tools/scenario/processes/scenario_faults.h"
#include "tools/scenario/processes/wait_command.h"
#include "tools/scenario/run/commands.h"
#include "tools/scenario/run/interpreter.h"

namespace failsim::cli {
namespace {

using scenario::Action;
using scenario::Scenario;

constexpr std::uint64_t kRecordLimitBytes = std::uint64_t{1} << 30;  // per process
constexpr Duration kReplyCheckInterval = 2 * kMillisecond;

// Each command runs on a thread of its own, and its reply is delivered during a wait.
class ProcessBackend final : public scenario::Backend {
 public:
  ProcessBackend(const Scenario& scenario, ClusterDirectory directory,
                 ClusterDescription description, Time deadline, bool netns, SeenFacts& facts)
      : directory_(std::move(directory)),
        description_(std::move(description)),
        deadline_(deadline),
        netns_(netns),
        facts_(facts),
        machines_(new_client(), netns, facts),
        faults_(new_client(), scenario) {}

  scenario::Machines& machines() override { return machines_; }
  scenario::Faults& faults() override { return faults_; }
  void perform(const Action& action, const Done& done) override;
  void send(const pb::Request& request, const Done& done) override;
  void end_commands() override;
  bool is_down() const override { return !directory_.supervised(); }
  std::unique_ptr<scenario::BackgroundWriter> start_writer(const ObjectName& object,
                                                           std::uint64_t seed) override {
    return std::make_unique<PropertyWriter>(
        new_client(), object.kind == ObjectKind::kCluster ? "cluster" : "node/" + object.name, seed,
        facts_);
  }
  void record_status(invariants::Statement status) override {
    facts_.tell(history::Told{std::move(status)});
  }
  bool is_aborted() const override { return machines_.now() >= deadline_; }
  std::unique_ptr<scenario::ConditionWatch> watch(const scenario::Condition& condition,
                                                  scenario::Look look,
                                                  std::optional<std::uint64_t> since) override {
    return std::make_unique<SampledCondition>(condition, machines_.observer(), std::move(look),
                                              machines_.now(), since);
  }
  Duration latency() const override { return kSecond; }
  bool has_observed(Time moment) const override {
    return machines_.observer().sample().as_of >= moment;
  }
  std::uint64_t newest_event() override { return machines_.observer().newest_event(); }

 private:
  struct Command {
    std::future<pb::Reply> result;
    Done done;
    bool disturbs_recovery = false;
  };

  Client new_client() const { return {directory_, description_, kActionLimit}; }
  Client new_command_client() const;
  void deliver_when_ready(std::list<Command>::iterator command);
  NewestJobs newest_jobs() const;

  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const Time deadline_;
  const bool netns_;
  SeenFacts& facts_;
  ProcessMachines machines_;
  ScenarioFaults faults_;
  NewestJobs started_jobs_;  // The last sample may not contain them yet.
  std::list<Command> commands_;
};

Client ProcessBackend::new_command_client() const {
  Client client = new_client();
  if (machines_.observer().leader() != kNoNode) client.prefer(machines_.observer().leader());
  return client;
}

NewestJobs ProcessBackend::newest_jobs() const {
  NewestJobs jobs = started_jobs_;
  const ClusterState* state = machines_.observer().state();
  if (state == nullptr) return jobs;
  for (const auto& [name, vm] : state->vms()) {
    if (const pb::Task* task = state->last_migration(name))
      jobs[name] = std::max(jobs[name], task->id());
  }
  return jobs;
}

void ProcessBackend::perform(const Action& action, const Done& done) {
  const std::optional<history::WriteBegan> written = description_written(action);
  if (written) facts_.tell(*written);
  auto work = [action, jobs = newest_jobs(), client = new_command_client()]() mutable {
    return perform_action(action, jobs, client);
  };
  const auto take_reply = [this, action, written, done](const pb::Reply& reply) {
    if (written && reply.code() == 0)
      facts_.tell(history::WriteAcknowledged{written->name, written->value});
    if (action.verb == "migrate" && reply.task() != 0)
      started_jobs_[action.words.back()] = reply.task();
    done(reply);
  };
  commands_.push_front({action.verb == "up" ? bring_up(directory_, netns_)
                                            : std::async(std::launch::async, std::move(work)),
                        take_reply, action.has("--fault") || scenario::is_of_cluster(action.verb)});
  deliver_when_ready(commands_.begin());
}

void ProcessBackend::send(const pb::Request& request, const Done& done) {
  auto work = [request, client = new_command_client()]() mutable {
    try {
      return reply_in(client.write(call_of(request)));
    } catch (const Failure& failure) {
      return scenario::reply_of(failure.error);
    }
  };
  commands_.push_front({std::async(std::launch::async, std::move(work)), done});
  deliver_when_ready(commands_.begin());
}

void ProcessBackend::deliver_when_ready(std::list<Command>::iterator command) {
  if (command->result.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    return machines_.call_after(kReplyCheckInterval,
                                [this, command] { deliver_when_ready(command); });
  }
  command->done(command->result.get());
  commands_.erase(command);
}

void ProcessBackend::end_commands() {
  machines_.wait([this] { return commands_.empty(); }, latency());
  machines_.wait([this] { return std::ranges::none_of(commands_, &Command::disturbs_recovery); },
                 deadline_ - machines_.now());
}

// The cluster ends with the calling process at the latest. The result includes the nodes that steps
// will add, so that they are polled, too.
ClusterDescription launch_for(const Scenario& scenario, const ClusterDirectory& directory,
                              bool netns) {
  LaunchOptions options{directory, creation_options(scenario)};
  options.faults = true;
  options.netns = netns;
  options.serve_wait = serve_wait;
  options.record_limit_bytes = kRecordLimitBytes;
  options.exit_with = mark_of(::getpid());
  launch_in_background(options, Life::kUntilCallerEnds);
  ClusterDescription description = *directory.description();
  const scenario::AllNodes all = all_nodes(scenario);
  description.nodes = all.last;
  description.names = all.names;
  return description;
}

}  // namespace

ProcessStory run_on_processes(const Scenario& scenario, const ClusterDirectory& directory,
                              std::chrono::milliseconds timeout, bool netns) {
  ProcessStory story;
  SeenFacts facts;
  const Time deadline = observation_clock() + timeout.count() * kMillisecond;
  try {
    ProcessBackend backend(scenario, directory, launch_for(scenario, directory, netns), deadline,
                           netns, facts);
    scenario::Transcript transcript = scenario::Interpreter(scenario, backend).run();
    story.coverage = std::move(transcript.coverage);
    story.lead_up = std::move(transcript.lead_up);
    story.ready_at = transcript.ready_at;
    story.duration = observation_clock() - story.ready_at;
    story.is_whole = transcript.has_recovered && scenario.left_broken.empty();
    if (backend.is_aborted()) {
      facts.tell(history::Expectation{
          "timeout", false,
          scenario.name + " had not ended after " +
              show_duration_ms(static_cast<std::uint64_t>(timeout.count())) + "."});
    }
  } catch (const Failure& failure) {
    facts.tell(history::Expectation{"L1", false,
                                    "The scenario could not continue: " + failure.error.message});
  }
  try {
    story.evidence = cluster_evidence(directory);
  } catch (const Failure& failure) {
    story.evidence = failure.error;
  }
  story.ended_at = observation_clock();
  try {
    take_down(directory);
  } catch (const Failure& failure) {
    facts.tell(
        history::Expectation{"L1", false, "The cluster did not go down: " + failure.error.message});
    story.ended_at = observation_clock();
  }
  story.facts = facts.all();
  return story;
}

std::optional<std::string> reason_to_skip(const scenario::Scenario& scenario) {
  for (const scenario::Effect* effect : effects_of(scenario)) {
    const auto* inject = std::get_if<scenario::Inject>(effect);
    if (inject == nullptr || inject->order.kind->in_processes.is_performed) continue;
    const fault::Kind& kind = *inject->order.kind;
    return "the fault " + std::string(kind.name) +
           " is not supported on real processes: " + std::string(kind.in_processes.reason);
  }
  for (const scenario::Condition* condition : conditions_of(scenario)) {
    for (const scenario::Operand* operand : operands_of(*condition)) {
      const scenario::Field* field = scenario::find_field(operand->subject, operand->field);
      if (field != nullptr && field->is_virtual_only)
        return "real processes do not expose " + operand->field;
    }
  }
  if (!scenario.plant.empty()) return "real processes have no planted bugs";
  if (scenario.virtual_only) return "it is virtual-only; its README says why";
  return std::nullopt;
}

}  // namespace failsim::cli
