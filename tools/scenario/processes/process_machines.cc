#include "tools/scenario/processes/process_machines.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include "node/incident/action_log.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/control/computers.h"
#include "tools/scenario/processes/process_actions.h"

namespace failsim::cli {
namespace {

constexpr Client::Milliseconds kScenarioPollInterval{10};

}  // namespace

ProcessMachines::ProcessMachines(Client client, bool netns, SeenFacts& facts)
    : client_(std::move(client)),
      netns_(netns),
      facts_(facts),
      observer_(client_.directory(), client_.description(), kScenarioPollInterval) {}

bool ProcessMachines::wait(const std::function<bool()>& condition, Duration at_most) {
  const Time end = now() + at_most;
  while (true) {
    const Time due = now();
    while (!timers_.empty() && timers_.begin()->first <= due)
      timers_.extract(timers_.begin()).mapped()();
    observer_.refresh();
    if (condition()) return true;
    if (now() >= end) return false;
    const Time next = timers_.empty() ? end : std::min(end, timers_.begin()->first);
    observer_.poller().wait(std::min(next - now(), kScenarioPollInterval.count() * kMillisecond));
  }
}

void ProcessMachines::call_after(Duration delay, std::function<void()> call) {
  timers_.emplace(now() + delay, std::move(call));
}

void ProcessMachines::freeze(NodeId node) {
  const auto process = process_of_node(client_.directory(), node_name(node));
  if (process)
    note_action(client_.directory(),
                action_note(incident::Action::Kind::kFreeze, node, kFreezePurpose));
  if (process && send_signal(*process, SIGSTOP)) facts_.tell(history::ProcessStopped{node});
}

void ProcessMachines::thaw(NodeId node) {
  const auto process = process_of_node(client_.directory(), node_name(node));
  if (!process) return;
  facts_.tell(history::ProcessContinued{node});
  send_signal(*process, SIGCONT);
}

void ProcessMachines::begin_recovery(const std::set<NodeId>& /*left_broken*/) {
  if (client_.directory().supervised()) return perform(client_, control::reset_power);
  const pb::Reply reply = bring_up(client_.directory(), netns_).get();
  if (reply.code() != 0) fail(static_cast<Code>(reply.code()), reply.message(), "");
}

const ClusterState* ProcessMachines::start_members(const std::set<NodeId>& left_broken) {
  for (const NodeId member : client_.directory().members()) {
    if (left_broken.contains(member) || observer_.has_process(member)) continue;
    try {
      perform(client_, control::start_at_once, member, Start::kAsUsual);
    } catch (const Failure& failure) {
      // The supervisor may have started it first. The recovery check reports a node that stays
      // down.
      if (failure.error.code == Code::kConnectionRefused) throw;
    }
  }
  return observer_.state();
}

void ProcessMachines::record(const std::string& rule, bool held, const std::string& text) {
  facts_.tell(history::Expectation{rule, held, text});
}

}  // namespace failsim::cli
