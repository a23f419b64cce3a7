#include "tools/analysis/sweep/faults/run_faults.h"

#include <algorithm>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/state/resource_view.h"
#include "tools/analysis/sweep/faults/active_fault.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/rest.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/control/computers.h"

namespace failsim::cli::sweep {
namespace {

// A request is held at most this long while the cluster notices a death. Clients wait longer.
constexpr std::chrono::seconds kHoldLimit{2};

// Returns a client that waits long enough for a drain or a boot.
Client patient_client(const Client& client) {
  const std::chrono::minutes limit(client.description().is_virtual ? 60 : 2);
  return {client.directory(), client.description(),
          std::max<std::chrono::milliseconds>(client.limit(), limit)};
}

std::set<std::string> nodes_without_service(const ClusterDirectory& directory) {
  const RunningProcesses running = directory.processes().value_or(RunningProcesses());
  const ClusterNames names = directory.names();
  std::set<std::string> stopped;
  for (const NodeId id : directory.nodes()) {
    if (!computer_status(running, id).service) stopped.insert(names.node(id));
  }
  return stopped;
}

Request arriving_request(const json::object& message, const ClusterDirectory& directory) {
  Request request = describe_request(message, directory.names());
  if (!request.is_action()) return request;
  request.stopped_before = nodes_without_service(directory);
  if (const auto id = directory.member_named(request.node); id && request.is_power_action) {
    const bool is_off = computer_status(directory, *id).state == node::ComputerState::kOff;
    request.boots = request.operation == (is_off ? "startNode" : "restartNode");
  }
  return request;
}

// `response` is the node's second message, or the sweep's reply to the first.
void record_response(FaultContext& context, const json::object& response, Request& request) {
  request.status = response.at("status").to_number<unsigned>();
  request.task = number_in(response, "task"_opt);
  request.answered_ns = context.clock.now().count();
  if (request.is_action())
    request.stopped_after = nodes_without_service(context.client.directory());
  if (const auto body = parse_object(response.at("body").as_string())) {
    request.refusal = text_in(object_in(*body, "error"_opt), "name");
    request.message = as_one_line(text_in(object_in(*body, "error"_opt), "message"));
    context.recorder.note(request.answered_ns, "error",
                          std::to_string(request.status) + ": " + request.message, request.origin);
  }
}

void end_alarms(FaultContext& context) {
  const std::lock_guard lock(context.lock->mutex);
  context.lock->has_program_ended = true;
}

}  // namespace

RunFaults::RunFaults(const Client& client, RunClock& clock, const Options& options,
                     const Case& faults, Run& run, std::function<void()> interrupt)
    : context_(new FaultContext{{client.directory(), client.description(), kHoldLimit},
                                patient_client(client),
                                clock,
                                options,
                                run,
                                std::move(interrupt)}) {
  for (const Step& step : faults) faults_.push_back((*step.fault->perform)(*context_, step));
}

RunFaults::~RunFaults() {
  end_alarms(*context_);
}

void RunFaults::begin() {
  for (const auto& fault : faults_) {
    const Request& request = fault->step().request;
    if (request.operation == kStartOperation) fault->before_serving(request);
  }
}

// If a fault does not end by itself, a correct program ends only after a timeout of its own.
std::chrono::milliseconds RunFaults::added_time() const {
  std::chrono::milliseconds added{0};
  for (const auto& fault : faults_) {
    const PerformedFault::Effect effect = fault->step().fault->effect;
    if (fault->length().count() != 0) {
      added += fault->outlasting_length();
    } else if (effect == PerformedFault::Effect::kKeepsNodeDown ||
               fault->step().request.operation == kStartOperation) {
      added += std::chrono::minutes(1);
    }
  }
  return added;
}

void RunFaults::intercept(const Interception& interception) {
  const std::optional<json::object> arrival = interception.receive();
  if (!arrival) return;
  FaultContext& context = *context_;
  std::unique_lock lock(context.lock->mutex);
  Request request = arriving_request(*arrival, context.client.directory());
  request.time_ns = context.clock.now().count();
  const RequestRecorder::Ticket ticket = context.recorder.arrived(request);
  stall_.arrived(request);
  ActiveFault* striking = nullptr;
  for (const auto& fault : faults_) {
    if (fault->strikes(request)) {
      striking = fault.get();
    } else if (request.is_action() && !ticket.is_retry) {
      fault->before_other_action(request);
    }
  }
  ActiveFault::Reply reply;
  if (striking != nullptr) {
    reply = ticket.is_retry ? striking->before_serving_again(request)
                            : striking->before_serving(request);
  }
  request.time_ns = context.clock.now().count();

  if (reply.message.empty()) {
    lock.unlock();
    interception.reply({});
    const std::optional<json::object> response = interception.receive();
    lock.lock();
    if (!response) return context.recorder.ended(ticket, request);
    context.recorder.saw_event(response->at("last_event").to_number<std::uint64_t>());
    record_response(context, *response, request);
    if (striking != nullptr && !striking->has_hit()) reply = striking->before_responding(request);
  } else {
    request.is_served = false;
    record_response(context, reply.message, request);
  }
  context.recorder.ended(ticket, request);
  stall_.answered(request);
  if (stall_limit_ && stall_.has_stalled(*stall_limit_) && !std::exchange(has_stalled_, true))
    context.interrupt();
  lock.unlock();
  if (reply.delay.count() != 0) context.clock.sleep(reply.delay, interception.stop_descriptor());
  interception.reply(reply.message);
}

void RunFaults::finish() {
  end_alarms(*context_);
  for (const auto& fault : faults_) fault->finish();
  for (const auto& fault : faults_) fault->settle();
}

void heal_lasting_faults(Client& client, const Run& run) {
  Client patient = patient_client(client);
  const ClusterDirectory& directory = client.directory();
  for (const PerformedFault& fault : run.faults) {
    if (fault.until_ns != 0) continue;
    for (const std::uint64_t id : fault.ids) heal_cluster_fault(client, id);
    for (const std::string& node : fault.nodes) {
      const std::optional<NodeId> id = directory.member_named(node);
      if (!id) continue;  // The program has evicted it.
      if (fault.effect == PerformedFault::Effect::kPausesNode) {
        if (run.end && run.end->nodes.at(node) == "Paused")
          client.write("POST", "/v1/nodes/" + percent_encoded(node) + "/resume");
        continue;
      }
      if (fault.effect == PerformedFault::Effect::kKeepsNodeDown && !runs_service(directory, *id))
        cli::perform(client, control::begin_start, *id, Start::kAsUsual, true);
      poll_until_true(patient, patient.limit(), [&] { return runs_service(directory, *id); });
      wait_until_booted(patient, node);
    }
    const auto witness = run.end ? witness_resource(run.end->cluster) : std::nullopt;
    if (fault.effect == PerformedFault::Effect::kTakesWitness && witness) {
      const std::string path = "/v1/objects/resource/" + percent_encoded(witness->name);
      poll_until_true(patient, patient.limit(), [&] {
        return enum_name_in(patient.get(path).as_object(), "state") != "Failed";
      });
    }
    if (can_have_quorum(client)) wait_for_rest(patient);
  }
}

}  // namespace failsim::cli::sweep
