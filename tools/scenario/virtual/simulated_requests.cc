// How a SimulatedCluster delivers a request. Like the command line, it asks one node after another,
// and repeats the round during an election. Each request is a client of its own.
#include <algorithm>

#include "cluster/migration/job.h"
#include "cluster/request/form.h"
#include "cluster/state/job_row.h"
#include "node/api/answer_faults.h"
#include "tools/backend/simulation/writer.h"
#include "tools/check/answer.h"
#include "tools/scenario/run/commands.h"
#include "tools/scenario/virtual/simulated_cluster.h"

namespace failsim::scenario {

control::Task<pb::Reply> SimulatedCluster::ask(pb::Request request) {
  const pb::Reply reply = co_await send(request);
  if (reply.code() != 0) cli::fail(static_cast<Code>(reply.code()), reply.message(), reply.next());
  co_return reply;
}

// As the HTTP API does, this answers a request for a job's state when the job has reached it, or
// with Timeout. A timeout does not withdraw the request.
control::Task<pb::Reply> SimulatedCluster::send(pb::Request request) {
  const pb::Request::RequestStateChange& change = request.request_state_change();
  if (change.timeout_ns() == 0) co_return co_await deliver(request);
  const control::Deadline deadline(*this, change.timeout_ns());
  Task<pb::Reply>& delivery = state_requests_.emplace_back(deliver(request));
  std::optional<pb::Reply> reply;
  pb::Reply answer;
  do {
    if (!reply && delivery.has_ended()) reply = delivery.get();
    if (reply && (reply->code() != 0 || reply->return_value() != 0)) co_return *reply;
    const pb::Task* task = view_.state() == nullptr ? nullptr : view_.state()->task(change.job());
    if (task != nullptr) {
      answer.set_job_state(task->job().job_state());
      const auto outcome = outcome_of(standing_of(task->job()), task->job().requested_state(),
                                      change.requested_state());
      answer.set_return_value(static_cast<std::uint32_t>(outcome.value_or(ReturnValue::kTimeout)));
      if (reply && outcome.has_value()) co_return answer;
    }
  } while (co_await deadline.pause());
  answer.set_return_value(static_cast<std::uint32_t>(ReturnValue::kTimeout));
  co_return answer;
}

control::Task<pb::Reply> SimulatedCluster::deliver(pb::Request request) {
  const request::Form* const form = request::form_of(request);
  const node::ScriptedAnswer scripted = node::take_scripted_answer(
      form == nullptr ? nullptr : node::find_route(form->asked.method(), form->asked.path()),
      world_.failpoints(), false);
  pb::Reply reply = reply_of(scripted.error.value_or(Error()));
  if (!scripted.error) {
    request.set_client("operator-" + std::to_string(++last_client_));
    request.set_sequence(1);
    // A writer of the scenario may write the same property, so the check of reads knows of both.
    const auto written = sim::described(request);
    history::Checker& checker = world_.checker();
    if (written) checker.tell(history::WriteBegan{written->name, written->value});
    reply = co_await ask_every_node(request);
    if (written && reply.code() == 0) {
      checker.tell(history::WriteAcknowledged{written->name, written->value});
    } else if (written && reply.index() != 0) {
      checker.tell(history::WriteRefused{written->name, written->value});
    }
  }
  for (const Time due = now() + scripted.delay; now() < due;) co_await wait(++last_wait_, due);
  co_return reply;
}

control::Task<pb::Reply> SimulatedCluster::ask_every_node(pb::Request request) {
  constexpr Duration kAttemptLimit =
      12 * kSecond;  // A node answers within 10 s, or says it cannot.
  constexpr Duration kSecondOpinion = kSecond;
  constexpr Duration kBetweenRounds = 50 * kMillisecond;
  const Time deadline = now() + time_limit();
  bool had_election = false;
  while (true) {
    // The node that answered last comes first, and frozen nodes come last.
    std::vector<NodeId> nodes = world_.nodes();
    std::ranges::rotate(nodes, std::ranges::find(nodes, preferred_));
    std::ranges::stable_partition(nodes, [this](NodeId node) { return !world_.is_stopped(node); });
    std::set<Code> refusals;
    std::optional<pb::Reply> pending;
    for (const NodeId node : nodes) {
      if (!world_.is_running(node)) continue;
      const Time limit = std::min(now() + (pending ? kSecondOpinion : kAttemptLimit), deadline);
      const std::optional<pb::Reply> reply = co_await ask_node(node, request, limit);
      const Code code = reply ? static_cast<Code>(reply->code()) : Code::kTimeout;
      // "Try again" is no outcome, unless an entry of the log says it.
      if (!reply || (reply->index() == 0 && (code == Code::kNotReady || code == Code::kNoQuorum))) {
        refusals.insert(code);
      } else if (code == Code::kIoPending) {
        pending = reply;
      } else {
        preferred_ = node;
        co_return *reply;
      }
    }
    if (pending) co_return *pending;
    const bool has_election = refusals.contains(Code::kNotReady);
    had_election = had_election || has_election;
    if (refusals.empty()) co_return reply_of({Code::kConnectionRefused, "", ""});
    if (refusals.contains(Code::kNoQuorum) && !has_election)
      co_return reply_of({Code::kNoQuorum, "", ""});
    if (now() + kBetweenRounds >= deadline)
      co_return reply_of({had_election ? Code::kNotReady : Code::kTimeout, "", ""});
    co_await wait(++last_wait_, now() + kBetweenRounds);
  }
}

// Returns nothing if the time is over, or if the node's process is gone.
control::Task<std::optional<pb::Reply>> SimulatedCluster::ask_node(NodeId node, pb::Request request,
                                                                   Time limit) {
  constexpr Duration kTimeToNoticeExit = 50 * kMillisecond;
  const Incarnation asked = world_.process(node)->incarnation();
  const auto answer = std::make_shared<std::optional<pb::Reply>>();
  const std::uint64_t id = ++last_wait_;
  world_.ask(node, request, [this, answer, id, client = request.client()](const pb::Reply& reply) {
    if (history::is_outcome(reply))
      world_.checker().tell(history::Answered{client + ":1", history::outcome_text(reply)});
    *answer = reply;
    end_wait(id);
  });
  while (!*answer) {
    co_await wait(id, now() + kTimeToNoticeExit);
    const sim::Process* process = world_.process(node);
    if (process == nullptr || process->incarnation() != asked || now() >= limit) break;
  }
  co_return *answer;
}

}  // namespace failsim::scenario
