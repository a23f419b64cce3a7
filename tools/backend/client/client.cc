#include "tools/backend/client/client.h"

#include <algorithm>
#include <limits>

#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/silence.h"
#include "tools/base/process.h"

namespace failsim::cli {
namespace {

using std::chrono::duration_cast;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

// A node that is alive answers within this, or says that it cannot.
constexpr milliseconds kAttemptLimit{5000};
constexpr milliseconds kElectionPause{50};
// The others are only asked whether they know more.
constexpr milliseconds kSecondOpinion{1000};

Failure failure_of(const HttpAnswer& answer) {
  const std::optional<json::object> body = parse_object(answer.body);
  Error error = body ? error_from_json(object_in(*body, "error"_opt)) : Error{};
  if (error.code == Code::kOk) {
    error = {Code::kInvalidData,
             "A node answered with HTTP status " + std::to_string(answer.status) +
                 " and a body that this command cannot parse.",
             "Check that failsim and failsim-node are of the same version."};
  }
  return {error, exit_code(error.code)};
}

std::string asked_again(const std::string& request_id) {
  return "Repeat the command with --request-id " + request_id +
         " to retry it; the cluster performs it only once.";
}

bool is_frozen(const RunningProcesses& running, NodeId node) {
  const RunningChild* const child = running.find(node_name(node));
  if (child == nullptr) return false;
  return child->process == running.supervisor ? child->is_frozen : is_stopped(child->process);
}

// Removes the node that is to be asked next. A frozen node would take the request and never answer,
// and one without its Cluster service answers from a copy that is out of date. This runs for each
// request, so it looks at no process after the first node that has neither flaw.
NodeId take_fittest(std::vector<NodeId>& nodes, const RunningProcesses& running) {
  auto fittest = nodes.begin();
  int least = std::numeric_limits<int>::max();
  for (auto node = nodes.begin(); node != nodes.end() && least > 0; ++node) {
    const bool is_stale = running.computers.contains(*node) && !running.computers.at(*node).service;
    const int flaws = (is_frozen(running, *node) ? 2 : 0) + (is_stale ? 1 : 0);
    if (flaws < least) fittest = node;
    least = std::min(least, flaws);
  }
  const NodeId taken = *fittest;
  nodes.erase(fittest);
  return taken;
}

}  // namespace

// What the nodes said in one round of attempts.
struct Client::Round {
  steady_clock::time_point deadline;
  milliseconds wait{0};
  std::optional<json::value> answer;
  std::optional<Failure> election;   // "not now" of some node
  std::optional<Failure> no_quorum;  // of some node
  std::optional<Failure> pending;    // accepted, and not ordered yet
  bool silent = false;               // some node took the request and did not answer
  bool any_connected = false;
};

Client::Client(const ClusterDirectory& directory, const ClusterDescription& description,
               Milliseconds limit)
    : directory_(directory),
      description_(description),
      secret_(directory.secret()),
      clock_(directory, description.is_virtual),
      limit_(limit),
      client_id_(random_hex(8)) {
  directory.require_same_formats();
}

void Client::set_request_id(const std::string& id) {
  const std::size_t colon = id.rfind(':');
  const auto number = parse_count(colon == std::string::npos ? "" : id.substr(colon + 1), 1,
                                  std::uint64_t{1} << 62);
  if (!number || colon == 0) {
    fail_usage("\"" + shortened(id) + "\" is not a request ID.",
               "Give the ID that the failed command printed, for example 00c0ffee:1.");
  }
  client_id_ = id.substr(0, colon);
  sequence_ = number.value() - 1;
}

json::value Client::get(const std::string& target) {
  return poll(target, Milliseconds(0));
}

json::value Client::poll(const std::string& target, Milliseconds wait) {
  HttpRequest request;
  request.method = "GET";
  request.target = target;
  if (wait.count() > 0) {
    request.target += (target.find('?') == std::string::npos ? "?" : "&");
    request.target += "wait_ms=" + std::to_string(wait.count());
  }
  return call(std::move(request), wait);
}

json::value Client::write(const std::string& method, const std::string& target,
                          const json::object& body) {
  HttpRequest request;
  request.method = method;
  request.target = target;
  request.request_id = client_id_ + ":" + std::to_string(++sequence_);
  if (!body.empty() || method != "DELETE") request.body = json::serialize(body);
  return call(std::move(request), Milliseconds(0));
}

HttpAnswer Client::ask(std::uint32_t node, const std::string& method, const std::string& target,
                       std::string body, Milliseconds timeout) {
  HttpRequest request;
  request.method = method;
  request.body = std::move(body);
  request.address = description_.node_address(node);
  request.port = kApiPort;
  request.target = target;
  request.secret = secret_;
  request.timeout = timeout;
  return send(request);
}

std::shared_ptr<node::HttpConnection> Client::keep_connection() {
  auto connection = std::make_shared<node::HttpConnection>();
  connection_ = connection;
  return connection;
}

HttpAnswer Client::send(HttpRequest& request, node::HttpConnection* connection) {
  request.user_agent = user_agent_;
  request.is_virtual = description_.is_virtual;
  request.is_in_lockstep = clock_.is_in_lockstep();
  const ClusterClock::TimePoint began = clock_.now();
  HttpAnswer answer = connection != nullptr ? exchange(request, *connection) : exchange(request);
  clock_.has_waited(began, answer.virtual_time);
  return answer;
}

json::value Client::call(HttpRequest request, Milliseconds wait) {
  request.port = kApiPort;
  request.secret = secret_;
  const steady_clock::time_point deadline = clock_.now() + limit_ + wait;
  std::optional<Failure> election;
  bool is_taken = false;
  while (true) {
    Round round;
    round.deadline = deadline;
    round.wait = wait;
    ask_every_node(request, round);
    if (round.answer) return std::move(*round.answer);
    if (round.pending) throw *round.pending;
    if (round.election) election = round.election;
    is_taken = is_taken || round.silent;
    if (!round.any_connected) {
      fail(Code::kConnectionRefused,
           "No node of cluster " + description_.name + " answers at " + description_.subnet +
               (description_.nodes == 1 ? ".1" : ".1 to ." + std::to_string(description_.nodes)) +
               ", port " + std::to_string(kApiPort) + ".",
           directory_.supervised()
               ? "Look for the cause with: failsim fault list. Start a node with: failsim node "
                 "start NODE."
               : "Start it with: failsim up --dir " + shell_word(directory_.path().string()) +
                     ", or a single node with: failsim node start NODE.");
    }
    const bool may_be_done = is_taken && !request.request_id.empty();
    if (round.no_quorum && !round.election && may_be_done) {
      fail(Code::kTimeout,
           "A node accepted the request but did not respond, and the other nodes have no quorum. "
           "It is not known whether the request was performed.",
           asked_again(request.request_id));
    }
    if (round.no_quorum && !round.election) throw *round.no_quorum;
    if (clock_.now() + kElectionPause >= deadline) break;
    clock_.sleep(kElectionPause);
  }
  if (election) throw *election;
  const bool may_be_done = is_taken && !request.request_id.empty();
  Error silence = silence_of(directory_, description_, limit_, may_be_done);
  if (may_be_done) silence.next += " " + asked_again(request.request_id);
  fail(silence);
}

// The one that answered last comes first, and then the others in turn.
std::vector<std::uint32_t> Client::nodes_to_ask() const {
  std::vector<std::uint32_t> nodes = directory_.nodes();
  std::rotate(nodes.begin(), std::lower_bound(nodes.begin(), nodes.end(), preferred_), nodes.end());
  return nodes;
}

void Client::ask_every_node(HttpRequest& request, Round& round) {
  // Without a supervisor, its addresses may be those of the cluster that it was copied from.
  const std::optional<RunningProcesses> running = directory_.supervised();
  if (!running) return;
  for (std::vector<std::uint32_t> nodes = nodes_to_ask(); !nodes.empty();) {
    const std::uint32_t node = take_fittest(nodes, *running);
    const auto left = duration_cast<milliseconds>(round.deadline - clock_.now());
    if (round.any_connected && left.count() <= 0) return;
    // A frozen node could only delay the answer that there is no quorum.
    if (round.no_quorum && request.method == "GET" && is_frozen(*running, node)) continue;
    request.address = description_.node_address(node);
    const milliseconds most = round.pending ? kSecondOpinion : kAttemptLimit + round.wait;
    request.timeout = std::max(milliseconds(1), std::min(most, left));
    const HttpAnswer answer = send(request, connection_.lock().get());
    if (answer.transport == Transport::kRefused) continue;
    round.any_connected = true;
    if (answer.transport != Transport::kAnswered || answer.status == 408) {
      round.silent = true;
      continue;
    }
    const bool is_pending = answer.status == 202;
    if (answer.status >= 200 && answer.status < 300 && !is_pending) {
      std::optional<json::value> body = parse_json(answer.body.empty() ? "{}" : answer.body);
      if (!body) throw failure_of(answer);
      preferred_ = node;
      round.answer = std::move(*body);
      return;
    }
    Failure failure = failure_of(answer);
    if (is_pending) {
      round.pending = std::move(failure);
    } else if (failure.error.code == Code::kNotReady) {
      round.election = std::move(failure);
    } else if (failure.error.code == Code::kNoQuorum) {
      round.no_quorum = std::move(failure);
    } else {
      throw failure;
    }
  }
}

}  // namespace failsim::cli
