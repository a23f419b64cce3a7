#include "tools/backend/operations/supervised_cluster.h"

#include <csignal>
#include <random>
#include <thread>

#include "cluster/base/incarnation.h"
#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "node/api/interception.h"
#include "storage/posix_file.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/intercepted_command.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/machine_commands.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/members.h"
#include "tools/backend/operations/operation_lock.h"

namespace failsim::cli {
namespace {

using control::Task;

constexpr std::chrono::milliseconds kStatusLimit{1'000};

ApiCall call_for_operation(const pb::Request& request) {
  if (request.has_stop_unclustered_vms()) {
    const std::string node = node_name(request.stop_unclustered_vms().node());
    return {"POST", "/v1/nodes/" + node + "/stop-unclustered-vms", {}};
  }
  if (!request.has_request_state_change()) return call_of(request);
  const pb::Request::RequestStateChange& change = request.request_state_change();
  return {"POST",
          "/v1/jobs/" + std::to_string(change.job()) + "/request-state-change",
          {{"requested_state", change.requested_state()},
           {"timeout", format_interval(change.timeout_ns())}}};
}

// A simulation cannot wait for its client, so its supervisor gets the fault in advance.
class VirtualClusterTrap final : public control::Trap {
 public:
  VirtualClusterTrap(const ClusterDirectory& directory, std::unique_ptr<BreakpointFile> file,
                     std::string vm_id, const fault::MigrationFault& fault, ClusterNames names)
      : directory_(directory),
        file_(std::move(file)),
        vm_id_(std::move(vm_id)),
        at_(fault.breakpoint.value()),
        names_(std::move(names)) {
    command_supervisor(directory_, {{"command", "fault-aim"},
                                    {"vm_id", vm_id_},
                                    {"line", fault.line},
                                    {"phase", static_cast<std::uint32_t>(at_.phase)},
                                    {"percent", at_.percent}});
  }

  std::optional<control::Strike> strike(TaskId /*job*/) override {
    const json::object row =
        command_supervisor(directory_, {{"command", "fault-struck"}, {"vm_id", vm_id_}});
    if (row.empty()) return std::nullopt;
    control::InjectedFault injected = simulated_fault(row, {}, names_);
    injected.order = injected.parts.front().order;
    return control::Strike{injected, at_};
  }

 private:
  const ClusterDirectory& directory_;
  const std::unique_ptr<BreakpointFile> file_;
  const std::string vm_id_;
  const fault::Breakpoint at_;
  const ClusterNames names_;
};

}  // namespace

pb::Reply reply_in(const json::value& response) {
  pb::Reply reply;
  if (const json::object* body = response.if_object()) {
    reply.set_task(number_in(*body, "task"_opt));
    reply.set_return_value(static_cast<std::uint32_t>(enum_value_in(*body, "return_value"_opt)));
    reply.set_job_state(static_cast<std::uint32_t>(enum_value_in(*body, "job_state"_opt)));
  }
  return reply;
}

control::NodeOutcome perform_node_command(Client& client, const request::Typed& command) {
  SupervisedCluster cluster(client);
  // A sweep sees no command for an unknown node, but a node to start may still be new.
  if (command.verb != "node start") cluster.member_named(command.words.front());
  control::NodeOutcome outcome;
  perform_intercepted(client.directory(), command,
                      [&] { outcome = control::run_node_command(cluster, command).get(); });
  return outcome;
}

json::object to_json(const control::NodeOutcome& outcome) {
  return {{"node", outcome.name}, {"pid", outcome.pid}};
}

Time SupervisedCluster::now() {
  return client_.clock().time_waited().count();
}

Task<> SupervisedCluster::pause(Time deadline) {
  client_.clock().wait_for_change(std::chrono::milliseconds(10),
                                  std::chrono::nanoseconds(deadline - now()));
  co_return;
}

// ---- Computers ----------------------------------------------------------------------------------

NodeId SupervisedCluster::member_named(const std::string& name) const {
  return node_number(directory_, names().canonical(name));
}

node::ComputerStatus SupervisedCluster::computer(NodeId member) const {
  return computer_status(directory_, member);
}

std::optional<control::Process> SupervisedCluster::process(NodeId member) const {
  const std::optional<NodeProcess> found = process_of_node(directory_, node_name(member));
  if (!found) return std::nullopt;
  return control::Process{found->pid, found->instance, is_ending(*found)};
}

// A node that rejoins after a forced quorum ends once. The supervisor lists its process until it
// starts the next one.
bool SupervisedCluster::has_exited(NodeId member) const {
  const std::optional<RunningProcesses> running = directory_.supervised();
  if (!running || running->find(node_name(member)) == nullptr) return true;
  const node::ComputerStatus status = computer_status(*running, member);
  return status.is_on() && !status.service;
}

// On a full disk, the node could not log the cause, and its last line is an older one.
std::string SupervisedCluster::last_log_line(NodeId member) const {
  if (is_disk_full(directory_.node(member)))
    return "There is no space left on the disk of " + directory_.path().string() + ".";
  return last_line(directory_.node_log(member));
}

bool SupervisedCluster::takes_orders() const {
  return directory_.supervised().has_value();
}

void SupervisedCluster::check_can_start(NodeId member) const {
  if (directory_.supervised()) return check_node_directory(directory_, member);
  fail(Code::kConnectionRefused,
       "Cluster " + client_.description().name + " is not running, so " + name(member) +
           " cannot be started.",
       "Start the whole cluster with: failsim up --detach --dir " +
           shell_word(directory_.path().string()));
}

Task<> SupervisedCluster::order(control::MachineOrder order) {
  // This request is also the step at which a fault sweep can disturb a scheduled shutdown.
  if (order.shutdown.delay && !is_witness(order.member)) {
    const node::ComputerStatus status = computer(order.member);
    if (status.state == node::ComputerState::kOn && !status.is_shutdown_scheduled) {
      try {
        client_.write("POST", "/v1/computers/" + node_name(order.member) + "/announce-shutdown",
                      {{"restarts", order.shutdown.restarts}});
      } catch (const Failure& failure) {
        // The computer has accepted the shutdown, and only its answer was lost.
        if (failure.error.code == node::kAnswerLost)
          command_supervisor(directory_, machine_command(order));
        throw;
      }
    }
  }
  command_supervisor(directory_, machine_command(order));
  co_return;
}

bool SupervisedCluster::signal(NodeId member, control::Signal signal) {
  using enum control::Signal;
  const std::optional<NodeProcess> found = process_of_node(directory_, node_name(member));
  return found && send_signal(*found, signal == kKill    ? SIGKILL
                                      : signal == kLeave ? SIGTERM
                                                         : SIGCONT);
}

void SupervisedCluster::admit_members(const std::string& asked_for) {
  cli::admit_members(client_, asked_for);
}

Task<control::Cluster::Lock> SupervisedCluster::lock(std::string name, Sharing sharing) {
  using enum OperationLock::Mode;
  co_return std::make_shared<OperationLock>(directory_, name,
                                            sharing == Sharing::kShared ? kShared : kExclusive);
}

bool SupervisedCluster::is_locked(const std::string& name) const {
  return OperationLock::is_held(directory_, name);
}

// ---- Nodes --------------------------------------------------------------------------------------

bool SupervisedCluster::responds(NodeId member) {
  return client_.ask(member, "/v1/status", kStatusLimit).status == 200;
}

bool SupervisedCluster::has_quorum(NodeId member) {
  const HttpAnswer answer = client_.ask(member, "/v1/status", kStatusLimit);
  const auto status = answer.status == 200 ? parse_object(answer.body) : std::nullopt;
  return status && flag_in(*status, "quorum");
}

control::Quorum SupervisedCluster::quorum() {
  const json::object row = quorum_of(client_);
  control::Quorum quorum;
  quorum.votes = number_in(row, "votes");
  quorum.needed = number_in(row, "votes_needed");
  quorum.present = number_in(row, "votes_present");
  quorum.is_dynamic = flag_in(row, "is_dynamic");
  quorum.is_settled = flag_in(row, "is_settled");
  quorum.is_led = flag_in(row, "quorum");
  quorum.next_node = text_in(row, "next_node");
  for (const json::object& seat : quorum_members_in(row)) {
    const NodeId id = id_of_member(seat);
    quorum.seats.push_back({.id = id,
                            .votes = number_in(seat, "votes") != 0,
                            .is_present = flag_in(seat, "is_present"),
                            .may_stop = flag_in(seat, "may_stop")});
    if (text_in(seat, "name") != node_name(id)) quorum.names.name_node(id, text_in(seat, "name"));
  }
  return quorum;
}

Task<pb::Reply> SupervisedCluster::ask(pb::Request request) {
  const json::value response = client_.write(call_for_operation(request));
  pb::Reply reply = reply_in(response);
  if (request.has_request_state_change() && response.as_object().contains("error")) {
    const Error why = error_from_json(object_in(response.as_object(), "error"));
    reply.set_message(why.message);
    reply.set_next(why.next);
  }
  co_return reply;
}

Task<std::uint64_t> SupervisedCluster::setting(std::string name) {
  co_return cluster_setting(client_, name);
}

Task<std::vector<control::NodeRow>> SupervisedCluster::nodes() {
  const json::value response = client_.get("/v1/nodes");
  std::vector<control::NodeRow> rows;
  for (const json::value& value : response.as_array()) {
    const json::object& node = value.as_object();
    const std::string state = enum_name_in(node, "state");
    rows.push_back({id_of_member(node), state == "Up" || state == "Paused", state == "Paused",
                    state == "Joining", is_kept_out(node),
                    instance_of(number_in(node, "incarnation")),
                    number_in(object_in(node, "drain"), "task")});
  }
  co_return rows;
}

NodeId SupervisedCluster::member_in(const json::object& row, const char* key) const {
  return directory_.member_named(text_in(row, key)).value_or(kNoNode);
}

Task<std::vector<NodeId>> SupervisedCluster::hosts_of_unclustered_vms() {
  const json::value vms =
      client_.get("/v1/objects/vm?select=owner_node&where=is_clustered%3DFALSE");
  std::vector<NodeId> hosts;
  for (const json::value& vm : vms.as_array())
    hosts.push_back(member_in(vm.as_object(), "owner_node"));
  co_return hosts;
}

Task<control::VmRow> SupervisedCluster::vm(std::string name) {
  const json::object row = client_.get("/v1/vms/" + percent_encoded(name)).as_object();
  const std::string state = enum_name_in(row, "state");
  co_return control::VmRow{text_in(row, "vm_id"), number_in(row, "job_id"),
                           state == "TurnedOff" || state == "Saved" ? state : ""};
}

Task<control::TaskRow> SupervisedCluster::task(TaskId id) {
  const json::object row =
      patient_poll(client_, "/v1/tasks/" + std::to_string(id), std::chrono::seconds(1)).as_object();
  co_return control::TaskRow{flag_in(row, "is_complete"),
                             text_in(object_in(row, "error"), "message")};
}

Task<control::MigrationRow> SupervisedCluster::migration(std::string vm, TaskId job) {
  const json::object row = migration_of_job(client_, vm, job);
  const bool is_complete = flag_in(row, "is_complete");
  co_return control::MigrationRow{
      {static_cast<MigrationState>(enum_value_in(row, "migration_state")),
       static_cast<std::uint32_t>(number_in(row, "migration_progress"))},
      member_in(row, "from"),
      member_in(row, "to"),
      is_complete,
      is_complete ? migration_error(ended_migration(client_, vm, job)).message : ""};
}

// ---- Faults that are aimed at migrations --------------------------------------------------------

class SupervisedCluster::ProcessTrap final : public control::Trap {
 public:
  ProcessTrap(SupervisedCluster& cluster, std::unique_ptr<BreakpointFile> file, Inject inject)
      : cluster_(cluster), file_(std::move(file)), inject_(std::move(inject)) {}
  ~ProcessTrap() override { cluster_.holding_ = nullptr; }

  // The guest may be paused at the breakpoint, so the file is checked far more often than the job.
  std::optional<control::Strike> strike(TaskId job) override {
    constexpr int kChecks = 50;
    for (int check = 0; check < kChecks; ++check) {
      if (const auto hit = file_->hit(); hit && hit->job == job) {
        cluster_.holding_ = file_.get();
        return control::Strike{inject_(hit->source, hit->target), hit->at};
      }
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return std::nullopt;
  }

 private:
  SupervisedCluster& cluster_;
  const std::unique_ptr<BreakpointFile> file_;
  const Inject inject_;
};

ClusterNames SupervisedCluster::fault_names() {
  return names_with_networks(client_);
}

NodeId SupervisedCluster::leader() {
  return member_in(client_.get("/v1/status").as_object(), "leader");
}

void SupervisedCluster::check_fault(const fault::Order& order) {
  faults_of(client_)->check(order);
}

control::InjectedFault SupervisedCluster::inject(const fault::Order& order) {
  if (holding_ != nullptr && !holding_->hit())
    fail(Code::kTimeout, "The migration did not wait any longer.", "");
  return faults_of(client_, "failsim migrate", std::random_device()())->inject(order);
}

std::unique_ptr<control::Trap> SupervisedCluster::set_trap(const control::VmRow& vm,
                                                           const fault::MigrationFault& fault,
                                                           control::Trap::Inject inject) {
  auto file = must(BreakpointFile::create(directory_.path(), vm.id, fault.breakpoint.value()));
  if (!client_.description().is_virtual)
    return std::make_unique<ProcessTrap>(*this, std::move(file), std::move(inject));
  return std::make_unique<VirtualClusterTrap>(directory_, std::move(file), vm.id, fault,
                                              fault_names());
}

}  // namespace failsim::cli
