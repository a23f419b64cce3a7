#include "tools/analysis/sweep/run_faults.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/join.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/fault/answer.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/backend/operations/rest.h"

namespace failsim::cli::sweep {
namespace {

// A request is held at most this long while the cluster notices a death. Clients wait longer.
constexpr std::chrono::seconds kHoldLimit{2};
constexpr std::chrono::seconds kProcessLimit{10};
constexpr std::size_t kMostEntries = 5000;
// The sweep heals its faults itself.
constexpr const char* kUntilHealed = " for=24h";
// RPC_S_CALL_FAILED, which Windows reports if a connection breaks after a call was sent.
constexpr auto kCallFailed = static_cast<Code>(1726);
constexpr unsigned kBadGateway = 502;

json::object error_reply(unsigned status, const Error& error) {
  return {{"status", status}, {"body", json::serialize(json::object{{"error", to_json(error)}})}};
}

// failsim's own clients repeat a request that has an ID, and would hide a broken connection.
json::object lost_answer(const Request& request) {
  if (request.id.empty()) return {{"close", true}};
  return error_reply(
      kBadGateway,
      {kCallFailed,
       "The remote procedure call failed. It is not known whether the request was performed.", ""});
}

std::uint64_t inject(Client& client, const std::string& line) {
  return FaultInjector(client, "failsim fault sweep", 0)
      .inject(fault::parse_order(line + kUntilHealed).value())
      .id;
}

}  // namespace

RunFaults::RunFaults(const Client& client, const Case& faults, std::chrono::milliseconds duration,
                     Run& run)
    : duration_(duration),
      client_(client.directory(), client.description(), kHoldLimit),
      run_(run) {
  for (const Step& step : faults) planned_.push_back({step});
}

void RunFaults::intercept(const Interception& interception) {
  const std::optional<json::object> arrival = interception.receive();
  if (!arrival) return;
  Request request = describe_request(*arrival, client_.directory().names());
  std::unique_lock lock(mutex_);
  record(request);
  Planned* const planned = planned_for(request);
  const bool begins = planned != nullptr && !std::exchange(planned->has_begun, true);
  const json::object instead = begins ? before_serving(*planned, request) : json::object();
  lock.unlock();
  interception.reply(instead);

  const std::optional<json::object> response =
      instead.empty() ? interception.receive() : std::nullopt;
  if (!response) return;
  lock.lock();
  last_event_ = std::max(last_event_, number_in(*response, "last_event"));
  if (const auto body = parse_object(text_in(*response, "body"))) {
    note("error", as_one_line(plain_in(*response, "status") + ": " +
                              text_in(object_in(*body, "error"), "message")));
  }
  const bool is_due = planned != nullptr && !planned->has_hit;
  const json::object replacement = is_due ? before_responding(*planned, request) : json::object();
  lock.unlock();
  if (is_due && planned->step.fault->action == Action::kDelayAnswer) interception.pause(duration_);
  interception.reply(replacement);
}

// Gives a change its number among the changes of the same name.
void RunFaults::record(Request& request) {
  ++run_.requests;
  last_event_ = std::max(last_event_, request.last_event);
  request.last_event = last_event_;
  note(request.is_change ? "change" : "read", request.node + "  " + request.line);
  if (!request.is_change) return;
  if (const auto known = names_by_id_.find(request.id); known != names_by_id_.end()) {
    request.name = known->second;
    return;
  }
  if (const std::size_t number = ++occurrences_[request.name]; number > 1)
    request.name += "@" + std::to_string(number);
  if (run_.changes.size() > kMostChanges) return;
  if (!request.id.empty()) names_by_id_[request.id] = request.name;
  run_.changes.push_back(request);

  // Migrations fail until the command asks for its next change.
  follow_failpoints();
  for (Planned& planned : planned_) {
    if (planned.has_hit && planned.failpoint != 0) heal(std::exchange(planned.failpoint, 0));
  }
}

void RunFaults::note(const std::string& kind, const std::string& text) {
  std::vector<Entry>& timeline = run_.timeline;
  if (!timeline.empty() && timeline.back().text == text) {
    ++timeline.back().repeats;
  } else if (timeline.size() < kMostEntries || kind == "fault") {
    const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
    timeline.push_back({now.count(), last_event_, kind, text});
  }
}

RunFaults::Planned* RunFaults::planned_for(const Request& request) {
  const auto found = std::ranges::find_if(planned_, [&request](const Planned& planned) {
    return request.is_change && planned.step.request.name == request.name;
  });
  return found == planned_.end() ? nullptr : &*found;
}

void RunFaults::hit(Planned& planned) {
  planned.has_hit = true;
  ++run_.faults_hit;
  const auto change = std::ranges::find(run_.changes, planned.step.request.name, &Request::name);
  run_.changes_until_fault = static_cast<std::size_t>(change - run_.changes.begin()) + 1;
  note("fault", name_of({planned.step}));
}

json::object RunFaults::before_serving(Planned& planned, const Request& request) {
  const Step& step = planned.step;
  switch (step.fault->action) {
    case Action::kRefuse:
      hit(planned);
      return error_reply(http_status(Code::kInvalidState),
                         {Code::kInvalidState, "The fault sweep refuses this request.", ""});
    case Action::kKillBefore:
      kill(planned, {step.node});
      break;
    case Action::kLoseQuorum:
      kill(planned, voters_to_kill(request.node));
      break;
    case Action::kKillDuring:
      // A node with a slow disk would reach after-persist only when the migration has ended.
      if (!step.vm.empty())
        arm(planned, std::string(step.fault->side) + ".transfer.before-persist", "1*kill");
      break;
    case Action::kFailMigrations:
      arm(planned, std::string(fault::kFailPoint), "return(" + std::string(fault::kFailWord) + ")");
      break;
    case Action::kCancelMigration:
      arm(planned, std::string(fault::kFailPoint), "1*cancel");
      break;
    case Action::kLoseAnswer:
    case Action::kDelayAnswer:
      break;
  }
  return {};
}

json::object RunFaults::before_responding(Planned& planned, const Request& request) {
  const Action action = planned.step.fault->action;
  if (action == Action::kKillDuring && planned.step.vm.empty()) kill(planned, {planned.step.node});
  if (action == Action::kLoseAnswer || action == Action::kDelayAnswer) hit(planned);
  return action == Action::kLoseAnswer ? lost_answer(request) : json::object();
}

// Returns just enough running voters to lose quorum. The spared node comes last.
std::vector<std::string> RunFaults::voters_to_kill(const std::string& spared) {
  const json::object quorum = quorum_of(client_);
  std::vector<std::string> voters;
  for (const json::object& member : quorum_members_in(quorum)) {
    const std::string name = text_in(member, "name");
    if (number_in(member, "votes") == 0 || !process_of_node(client_.directory(), name)) continue;
    voters.insert(name == spared ? voters.begin() : voters.end(), name);
  }
  const std::size_t left =
      std::min<std::size_t>(voters.size(), number_in(quorum, "votes_needed") - 1);
  return {voters.begin() + static_cast<std::ptrdiff_t>(left), voters.end()};
}

// The fault does not hit if the command has already stopped one of the nodes.
void RunFaults::kill(Planned& planned, const std::vector<std::string>& nodes) {
  const ClusterDirectory& directory = client_.directory();
  std::vector<NodeProcess> processes;
  std::vector<std::string> children;
  for (const std::string& node : nodes) {
    const std::optional<NodeProcess> process = process_of_node(directory, node);
    if (!process) return;
    processes.push_back(*process);
    children.push_back(directory.child_name(node));
  }
  if (nodes.empty()) return;
  const std::uint64_t fault = inject(client_, "kill " + boost::join(children, ","));
  hit(planned);
  for (const std::string& node : nodes) run_.deaths.push_back({node, last_event_});
  for (const NodeProcess& process : processes) wait_until_gone(process, kProcessLimit);
  // The command then meets the same cluster in every run, and not a failover at some random step.
  if (planned.step.fault->action != Action::kLoseQuorum && can_have_quorum(client_))
    wait_for_rest(client_);
  outages_[fault] = {nodes, Clock::now() + duration_};
}

void RunFaults::arm(Planned& planned, const std::string& point, const std::string& terms) {
  planned.failpoint = inject(client_, "failpoint " + point + " terms=" + terms);
  planned.step.request.last_event = last_event_;
}

// The supervisor lists a node that a failpoint has killed as a fault of its own.
void RunFaults::follow_failpoints() {
  const auto is_waiting = [](const Planned& planned) {
    return planned.failpoint != 0 && !planned.has_hit;
  };
  const auto waiting = std::ranges::find_if(planned_, is_waiting);
  if (waiting == planned_.end()) return;
  const bool kills = waiting->step.fault->action == Action::kKillDuring;
  const json::object answer = command_supervisor(client_.directory(), {{"command", "fault-list"}});
  for (const json::value& value : array_in(answer, "faults")) {
    const json::object& row = value.as_object();
    const std::uint64_t id = number_in(row, "id");
    if (id == waiting->failpoint) waiting->has_fired = number_in(row, "performed") > 0;
    if (!kills && waiting->has_fired) return hit(*waiting);
    if (!kills || text_in(row, "by") != "failpoint" || outages_.contains(id)) continue;
    const std::string child =
        fault::parse_order(text_in(row, "order")).value().on.from.names.front();
    const std::string node = client_.directory().names().canonical(child);
    run_.deaths.push_back({node, waiting->step.request.last_event});
    outages_[id] = {{node}, Clock::now() + duration_};
    return hit(*waiting);
  }
}

void RunFaults::heal(std::uint64_t fault) const {
  command_supervisor(client_.directory(), {{"command", "fault-heal"}, {"id", fault}});
}

void RunFaults::end_outages(Clock::time_point due) {
  std::erase_if(outages_, [&](const auto& outage) {
    if (outage.second.until > due) return false;
    heal(outage.first);
    for (const std::string& node : outage.second.nodes) {
      poll_until_true(kProcessLimit,
                      [&] { return process_of_node(client_.directory(), node).has_value(); });
      note("fault", node + " is started again");
    }
    return true;
  });
}

void RunFaults::tick() {
  const std::lock_guard lock(mutex_);
  follow_failpoints();
  end_outages(Clock::now());
}

// A command that does not wait for its migration has ended before the failpoint is reached.
void RunFaults::finish() {
  const std::lock_guard lock(mutex_);
  for (Planned& planned : planned_) {
    if (planned.failpoint == 0) continue;
    poll_until_true(kProcessLimit, [&] {
      const bool is_idle = !planned.has_hit && what_is_in_progress(client_).empty();
      follow_failpoints();
      return planned.has_hit || (is_idle && !planned.has_fired);
    });
    heal(std::exchange(planned.failpoint, 0));
  }
  end_outages(Clock::time_point::max());
}

}  // namespace failsim::cli::sweep
