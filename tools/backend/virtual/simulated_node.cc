#include "tools/backend/virtual/simulated_node.h"

#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "node/api/routes.h"
#include "node/api/scripted_answers.h"
#include "node/base/timer.h"
#include "node/faults/node_faults.h"
#include "node/guard/certificate.h"
#include "node/journal/action_journal.h"
#include "node/page/control_routes.h"
#include "node/runtime/local_events.h"
#include "tools/backend/supervisor.h"
#include "tools/backend/virtual/lockstep_requests.h"

namespace failsim::cli {
namespace {

TaskId task_awaited_by(const node::HttpRoute& route, const node::HttpRequest& request) {
  if (route.operation == "waitForWmiMethod")
    return node::Arguments::of_body(request.body).number("task", 0, node::kNoLimit);
  const auto target =
      route.operation == "getTask" ? node::parse_target(request.target) : std::nullopt;
  return target ? node::parse_number(target->path.back(), node::kNoLimit).value_or(0) : 0;
}

bool follows_events(const node::HttpRoute& route, const node::HttpRequest& request) {
  return route.operation == "listEvents" && request.target.find("wait_ms=") != std::string::npos;
}

// Only another client can end such a wait, however much time is skipped.
bool is_suspended(const pb::Task* task) {
  if (task == nullptr || !task->has_job()) return false;
  const auto state = static_cast<JobState>(task->job().job_state());
  return state == JobState::kSuspended || state == JobState::kService;
}

}  // namespace

SimulatedNode::SimulatedNode(const Surroundings& around, NodeId self)
    : host_(around.host),
      world_(around.world),
      clock_(around.clock),
      files_(around.files),
      faults_(around.faults),
      record_journal_(host_.options().directory.path()),
      backend_(around.backend),
      lockstep_(around.lockstep),
      self_(self),
      incarnation_(process().incarnation()),
      started_at_(world_.now()),
      member_requests_(
          member(), [this] { return process().local_now(); },
          std::bind_front(&SimulatedNode::call_after, this)),
      api_(*this),
      control_(host_.io(), {host_.options().description.node_address(self), kApiPort,
                            host_.options().directory.secret(), "",
                            std::bind_front(&SimulatedNode::in_process, this)}),
      commands_(*this, control_, host_.options().faults, true),
      dashboard_(api_, *this, commands_, host_.options().directory.secret()),
      scripted_api_(node::with_scripted_answers(
          std::bind_front(&node::Dashboard::handle, &dashboard_), world_.failpoints(), *this)),
      handler_(node::with_control_routes(std::bind_front(&SimulatedNode::serve_api, this),
                                         std::bind_front(&node::ControlClient::forward, &control_),
                                         host_.options().faults)) {
  const SupervisorOptions& options = host_.options();
  const node::Endpoint address{options.description.node_address(self), kApiPort};
  if (lockstep_) intercept_requests();
  listen(address, false);
  files_.log(member(), "api: " + world_.names().node(self) +
                           " is simulated, and serves its HTTP API on " + address.text());
  if (is_witness(self)) return;
  if (options.outside) listen(outside_of(*options.outside, self), true);
  watch_quorum();
}

SimulatedNode::~SimulatedNode() {
  for (const auto& [number, request] : pending_) request.respond(node::no_response());
}

// ---- Clients ------------------------------------------------------------------------------------

node::HttpHandler SimulatedNode::while_alive(node::HttpHandler serve) {
  return [this, alive = std::weak_ptr(alive_), serve = std::move(serve)](
             const node::HttpRequest& request, const node::Respond& respond) {
    if (alive.expired()) return respond(node::no_response());
    in_process(std::bind_front(serve, request, respond))();
  };
}

void SimulatedNode::intercept_requests() {
  const auto find_node = [this, alive = std::weak_ptr(alive_)]() -> const node::NodeService* {
    return alive.expired() ? nullptr : this;
  };
  auto intercepting =
      node::with_interception(while_alive(handler_), host_.io(), host_.options().directory.path(),
                              find_node, interception_turns(lockstep_));
  if (!intercepting) fail(intercepting.error());
  handler_ = intercepting.take();
}

// An idle connection can outlive the node, and is closed at its next request.
void SimulatedNode::listen(const node::Endpoint& at, bool uses_tls) {
  const ClusterDirectory& directory = host_.options().directory;
  const std::weak_ptr<bool> alive = alive_;
  node::HttpServerConfig config;
  config.address = at.address;
  config.port = at.port;
  config.token = directory.token();
  config.secret = directory.secret();
  config.admits = [this, alive](std::string_view target, std::string_view authorization) {
    return alive.expired() || dashboard_.admits(target, authorization);
  };
  if (uses_tls) {
    auto certificate = node::open_certificate(directory.path());
    if (!certificate) fail(certificate.error());
    config.tls = certificate.take();
  }
  node::HttpHandler handler = while_alive(std::bind_front(&SimulatedNode::receive, this));
  if (lockstep_) {
    handler = with_lockstep(std::move(handler), lockstep_);
    config.limits.request_time = config.limits.response_time = std::chrono::hours(1);
  }
  auto server = node::HttpServer::open(host_.io(), config, std::move(handler));
  if (!server) fail(server.error());
  servers_.push_back(server.take());
}

void SimulatedNode::receive(const node::HttpRequest& request, const node::Respond& respond) {
  if (!world_.is_reachable(self_) && !node::can_heal_faults(request))
    return respond(node::no_response());
  handler_(request, respond);
}

// A client that follows the events or the dashboard's stream observes the cluster, and does not
// wait for it.
void SimulatedNode::serve_api(const node::HttpRequest& request, node::Respond respond) {
  const node::HttpRoute* const route = node::find_route(request.method, request.target);
  if (route == nullptr || follows_events(*route, request) || api_.is_delegated(route->operation)) {
    return scripted_api_(request, std::move(respond));
  }
  pending_[++last_request_] = {std::move(respond), request.asker, task_awaited_by(*route, request)};
  const auto finish = [this, number = last_request_,
                       began = world_.now()](node::HttpResponse response) {
    const auto answered = pending_.extract(number);
    if (answered.empty()) return;
    response.time_taken = std::to_string(world_.now() - began);
    answered.mapped().respond(std::move(response));
    clock_.notify();
  };
  if (const auto limit = node::parse_number(request.time_limit, kMaximumDuration))
    call_after(static_cast<Duration>(*limit), std::bind_front(finish, node::HttpResponse{408, ""}));
  scripted_api_(request, finish);
}

TimeNeed SimulatedNode::time_need() const {
  if (is_frozen()) return TimeNeed::kNone;
  TimeNeed need = operations_ > 0 ? TimeNeed::kRealTime : TimeNeed::kNone;
  for (const auto& [number, request] : pending_) {
    if (request.client->is_gone) continue;
    need = std::max(need, is_suspended(state().task(request.awaited_task)) ? TimeNeed::kRealTime
                                                                           : TimeNeed::kSkip);
  }
  return need;
}

void SimulatedNode::follow_service() {
  if (std::exchange(incarnation_, process().incarnation()) != process().incarnation()) {
    member_requests_.reopen(member());
    started_at_ = world_.now();
    quorum_events_ = {};
  }
  if (!is_service_running()) member_requests_.close();
}

void SimulatedNode::follow() {
  follow_service();
  if (is_frozen()) return;
  for (const std::function<void()>& call : std::exchange(postponed_, {})) call();
  api_.state_changed();
  std::erase_if(pending_, [](const auto& entry) { return entry.second.client->is_gone; });
  if (leader() != kNoNode) quorum_events_.has_quorum();
}

// ---- The simulated process ----------------------------------------------------------------------

std::function<void()> SimulatedNode::in_process(std::function<void()> call) {
  return [this, alive = std::weak_ptr(alive_), call = std::move(call)] {
    if (alive.expired()) return;
    is_frozen() ? postponed_.push_back(call) : call();
  };
}

// A call can end the process at a failpoint, so each one is an event of its own, also after a
// freeze.
void SimulatedNode::call_after(Duration delay, std::function<void()> call) {
  world_.queue().after(delay, [this, alive = std::weak_ptr(alive_), call = std::move(call)] {
    if (alive.expired()) return;
    if (!is_frozen()) return call();
    postponed_.emplace_back([this, call] { call_after(0, call); });
  });
}

void SimulatedNode::call_after_real_time(Duration delay, std::function<void()> call) {
  if (lockstep_) return call_after(delay, std::move(call));
  node::call_after(host_.io(), delay, in_process(std::move(call)));
}

void SimulatedNode::finish_operation(std::function<void()> then) {
  call_after(0, [this, then = std::move(then)] {
    --operations_;
    clock_.notify();
    then();
  });
}

void SimulatedNode::work_aside(std::function<std::function<void()>()> work) {
  ++operations_;
  finish_operation(work());
}

void SimulatedNode::ask(pb::Request request, std::function<void(pb::Reply)> answer) {
  const std::uint64_t token = member_requests_.add_write(std::move(answer));
  const auto replied = [this, alive = std::weak_ptr(alive_), token](const pb::Reply& reply) {
    if (!alive.expired()) call_after(0, [=, this] { member_requests_.answer_write(token, reply); });
  };
  call_after(0, [this, request = std::move(request), replied] {
    if (is_service_running()) process().ask(request, replied);
  });
}

void SimulatedNode::read(std::function<void(Code)> answer) {
  ++operations_;
  const std::uint64_t token =
      member_requests_.add_read([this, answer = std::move(answer)](Code code) {
        finish_operation(std::bind_front(answer, code));
      });
  call_after(0, [this, token] {
    if (!is_service_running()) return member_requests_.answer_read(token, Code::kNoQuorum);
    process().read([this, token](Code code) { member_requests_.answer_read(token, code); });
  });
}

void SimulatedNode::process_died(const ProcessDied& event) {
  call_after(0, [this, event] {
    if (is_service_running()) process().deliver(event);
  });
}

// A real node asks the owner with a message, so an owner that cannot be reached gives no report.
SimulatedNode::Live SimulatedNode::report_on(const std::string& vm, NodeId target) const {
  const pb::Vm* const row = state().vm(vm);
  const NodeId owner = row == nullptr ? kNoNode : row->owner();
  if (!world_.is_on(owner) || world_.is_stopped(owner)) return std::nullopt;
  const sim::Network& network = world_.network();
  if (owner != self_ && (!member().hears(owner, process().local_now()) ||
                         network.is_cut(self_, owner) || network.is_cut(owner, self_))) {
    return std::nullopt;
  }
  pb::PeerMessage::LiveReply reply =
      world_.computer(owner)->host().live(guest_name_of(state(), vm), target);
  if (world_.is_running(owner)) {
    const Time local = world_.machine(owner).clock.local(world_.now());
    reply.set_downtime_ns(world_.member(owner).measured_downtime(vm, local));
  }
  return reply;
}

void SimulatedNode::live_all(const std::vector<std::string>& vms,
                             std::function<void(node::LiveByVm)> answer) {
  node::LiveByVm reports;
  for (const std::string& vm : vms) {
    if (Live report = report_on(vm, kNoNode)) reports[vm] = std::move(report);
  }
  answer(std::move(reports));
}

void SimulatedNode::watch_quorum() {
  call_after(state().heartbeat_interval(), [this] { watch_quorum(); });
  if (!is_service_running() || process().was_asked_to_leave() || member().is_failed()) return;
  files_.add_events(
      member(), quorum_events_.check(member(), process().local_now(), world_.now() - started_at_));
}

std::optional<std::size_t> SimulatedNode::active_fault_count() const {
  return host_.options().faults ? std::optional(faults_.count_on(self_)) : std::nullopt;
}

std::uint64_t SimulatedNode::process_id() const {
  return static_cast<std::uint64_t>(::getpid());
}

const std::string& SimulatedNode::subnet() const {
  return host_.options().description.subnet;
}

std::optional<node::LogFigures> SimulatedNode::log_figures() const {
  const raft::Raft& log = member().log();
  return node::LogFigures{log.term(), log.commit_index(), log.last_index() + 1 - log.first_index()};
}

std::function<void(incident::Evidence&)> SimulatedNode::action_reader() const {
  return std::bind_front(&node::ActionJournal::add_to,
                         node::ActionJournal(host_.options().directory.path()));
}

std::vector<LocalEvent> SimulatedNode::local_events(NodeId node) const {
  return node::read_local_events(host_.options().directory.node(node));
}

}  // namespace failsim::cli
