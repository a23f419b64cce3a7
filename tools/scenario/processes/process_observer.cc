#include "tools/scenario/processes/process_observer.h"

#include <chrono>

#include <boost/json/value_to.hpp>

#include "node/journal/program_files.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/keeper_signals.h"
#include "tools/scenario/run/status.h"

namespace failsim::cli {
namespace {

constexpr Client::Milliseconds kQuickReadLimit{300};
constexpr Client::Milliseconds kCatchUpLimit{2'000};
constexpr Duration kQuorumEventInterval = 50 * kMillisecond;

}  // namespace

ProcessObserver::ProcessObserver(const ClusterDirectory& directory,
                                 const ClusterDescription& description,
                                 Client::Milliseconds interval)
    : client_(directory, description, kCatchUpLimit), poller_(directory, description, interval) {}

void ProcessObserver::refresh() {
  sample_ = poller_.sample();
  if (!sample_.state) return;
  const auto& rows = sample_.state->events();
  for (auto row = rows.upper_bound(last_event()); row != rows.end(); ++row)
    events_.push_back(*row->second);
}

std::optional<json::value> ProcessObserver::ask(NodeId node, const std::string& target,
                                                Client::Milliseconds limit) const {
  if (!status_of(node).answers) return std::nullopt;
  const HttpAnswer answer = client_.ask(node, target, limit);
  if (answer.transport != Transport::kAnswered || answer.status != 200) return std::nullopt;
  return parse_json(answer.body);
}

std::uint64_t ProcessObserver::newest_event() const {
  const auto newer =
      ask(leader(), "/v1/events?since=" + std::to_string(last_event()), kQuickReadLimit);
  if (!newer || newer->as_array().empty()) return last_event();
  return newer->as_array().back().at("number").to_number<std::uint64_t>();
}

// Every node with quorum serves the same state, because reads are linearizable.
const ClusterState* ProcessObserver::state_of(NodeId node) const {
  return sample_.is_state_current && has_quorum(node) ? state() : nullptr;
}

model::Snapshot ProcessObserver::snapshot_for(const scenario::Field& field) const {
  // Reading a virtual clock costs a request, so only the fields that change with time do it.
  const bool is_timed =
      field.of == nullptr || (field.property != nullptr && field.property->is_ticking);
  const std::chrono::nanoseconds now =
      is_timed ? client_.clock().wall_time() : std::chrono::system_clock::now().time_since_epoch();
  return {.state = *state(),
          .live = &sample_.live,
          .subnet = client_.description().subnet,
          .clock_ns = now.count()};
}

// The keeper may not have acted yet on what the previous command has done.
bool ProcessObserver::has_ready_program(const pb::Vm& vm) const {
  await_keepers(client_.directory());
  return node::read_program(client_.directory().path() / node::kProgramsFolder / vm.vm_id())
      .value_or(ProgramStatus())
      .is_ready();
}

// The events that a node wrote before it first joined are older than the first step.
void ProcessObserver::count_quorum_events(scenario::EventTally& tally) {
  if (sample_.taken_at < next_quorum_events_at_) return;
  next_quorum_events_at_ = sample_.taken_at + kQuorumEventInterval;
  for (const NodeId node : nodes()) {
    const auto log = ask(best_informed_node(*this), "/v1/nodes/" + node_name(node) + "/event-log",
                         kQuickReadLimit);
    if (!log) continue;  // A later call reads these events.
    std::size_t& counted = quorum_events_counted_[node];
    std::size_t& seen = quorum_events_seen_[node];
    std::size_t found = 0;
    bool has_joined = false;
    for (const json::value& entry : log->as_array()) {
      const bool is_local = entry.at("event").is_null();
      has_joined = has_joined || !is_local;
      if (!is_local || !has_joined || ++found <= counted) continue;
      // The log is newer than the sample. The tally would discard the events of a node that seems
      // to have quorum, so they wait until a later sample is known.
      if (found > seen && has_quorum(node)) continue;
      tally.add_local(entry.at("event_id").to_number<std::uint64_t>(), names().node(node),
                      json::value_to<std::vector<std::string>>(entry.at("properties")));
      counted = found;
    }
    seen = found;
  }
}

bool ProcessObserver::has_process(NodeId member) const {
  return runs_service(client_.directory(), member);
}

node::ComputerStatus ProcessObserver::computer(NodeId node) const {
  return computer_status(client_.directory(), node);
}

scenario::NodeStatus ProcessObserver::status_of(NodeId node) const {
  return sample_.node(node).status;
}

NodeId ProcessObserver::leader() const {
  return sample_.leader();
}

bool ProcessObserver::reaches_majority(NodeId node) const {
  return sample_.node(node).reaches_majority;
}

// A node serves a read only after it has applied everything that the leader has committed.
bool ProcessObserver::has_caught_up(NodeId node, NodeId /*leader*/) const {
  return ask(node, "/v1/events?since=" + std::to_string(last_event()), kCatchUpLimit).has_value();
}

bool ProcessObserver::are_votes_settled(NodeId leader) const {
  const auto votes = ask(leader, "/v1/quorum", kQuickReadLimit);
  if (!votes || !votes->at("is_settled").as_bool()) return false;
  return votes->at("witness").is_null() || votes->at("witness").at("is_present").as_bool();
}

NodeId ProcessObserver::executes_on(const pb::Vm& vm) const {
  return sample_.executes(vm, assumption_) ? vm.owner() : kNoNode;
}

std::optional<bool> ProcessObserver::owner_reports_executing(const pb::Vm& vm) const {
  const pb::PeerMessage::LiveReply* report = sample_.report_on(vm.name());
  if (!sample_.is_state_current || report == nullptr) return std::nullopt;
  return report->executing();
}

std::optional<Duration> ProcessObserver::measured_downtime(const pb::Vm& vm) const {
  return sample_.measured_downtime(vm, assumption_);
}

std::uint64_t ProcessObserver::counter_of(const pb::Vm& vm) const {
  const auto last = sample_.last_counter.find(guest_name_of(vm));
  return last == sample_.last_counter.end() ? 0 : last->second;
}

std::uint32_t ProcessObserver::rounds_sent(const pb::Task& migration) const {
  const pb::PeerMessage::LiveReply* report = sample_.report_on(migration.job().vm());
  const bool is_sending = state()->jobs_in_flight().contains(migration.id()) && report != nullptr &&
                          report->has_transfer();
  return is_sending ? report->statistics().rounds() : 0;
}

}  // namespace failsim::cli
