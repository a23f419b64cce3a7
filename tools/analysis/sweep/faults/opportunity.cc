#include "tools/analysis/sweep/faults/opportunity.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>
#include <span>

namespace failsim::cli::sweep {
namespace {

using Actions = std::span<const Request* const>;

// Returns the events from the arrival of a request until that of `next`, which may be null.
std::span<const json::object> events_between(const Run& run, const Request& request,
                                             const Request* next) {
  const auto first_after = [&run](const Request& one) {
    return std::ranges::partition_point(run.events, [&one](const json::object& event) {
      return event.at("number").to_number<std::uint64_t>() <= one.last_event;
    });
  };
  const auto first = first_after(request);
  return {first, next == nullptr ? run.events.end() : std::max(first, first_after(*next))};
}

void find_affected(std::span<const json::object> events, Opportunity& at) {
  for (const json::object& event : events) {
    const std::string kind = plain(event.at("kind"));
    if (at.vm.empty() && kind == "migration-state" && enum_name_in(event, "to") == "Setup") {
      at.source = text_in(event, "node");
      at.target.clear();
      at.vm = text_in(event, "vm");
    }
    const bool is_move = (kind == "owner" || kind == "group-owner") &&
                         enum_name_in(event, "state_change_reason"_opt) == "Move";
    if (is_move && at.target.empty() && (at.vm.empty() || at.vm == text_in(event, "vm"_opt))) {
      at.source = text_in(event, "from");
      at.target = text_in(event, "to");
    }
    if (at.source.empty() && !kind.starts_with("fault-")) at.source = text_in(event, "node");
  }
  const std::string& leader = at.request.leader;
  if (leader != at.source && leader != at.target) at.leader = leader;
}

template <typename Predicate>
const Request* first_action(Actions actions, Predicate predicate) {
  const auto found = std::ranges::find_if(actions, predicate);
  return found == actions.end() ? nullptr : *found;
}

Opportunity opportunity_at_action(const Run& run, const Request& action, Actions later) {
  Opportunity at{&run, action};
  const Request* const next = first_action(later, std::not_fn(&Request::is_nested));
  const std::int64_t waited = (next == nullptr ? run.ended_ns : next->time_ns) - action.time_ns;
  at.wait = std::chrono::ceil<std::chrono::seconds>(
      std::chrono::nanoseconds(std::max<std::int64_t>(waited, 0)));
  at.causes_repair =
      !action.is_nested &&
      std::ranges::any_of(events_between(run, action, next), [](const json::object& event) {
        return event.at("kind") == "volume-repairing";
      });
  if (action.is_change) {
    at.number = static_cast<std::size_t>(&action - run.changes.data()) + 1;
    find_affected(events_between(run, action, first_action(later, &Request::is_change)), at);
  } else {
    at.source = action.node;
    at.has_own_change = action.is_nested || (!later.empty() && later.front()->is_nested &&
                                             later.front()->operation == "announceShutdown");
  }
  return at;
}

Opportunity opportunity_at_start(const Run& run, const std::string& node) {
  Opportunity at{.run = &run, .request = {}, .source = node};
  at.request.operation = kStartOperation;
  at.request.name = kStartOperation + (node.empty() ? "" : "/" + percent_encoded(node));
  at.request.title = "before the start" + (node.empty() ? "" : ": " + node);
  return at;
}

// If such a read fails, the program sees a refused action or a lost answer, which have their cases.
bool is_part_of_action(const Request& read, Actions actions) {
  return read.is_nested || std::ranges::any_of(actions, [&read](const Request* action) {
           return (read.origin != Origin() && read.origin == action->origin) ||
                  (!read.process.empty() && read.process == action->process);
         });
}

// Returns a node that runs from the step until the stop. It avoids the target, which has its own
// faults, and the node that the program talks to.
std::string peer_of(const Opportunity& step, const Request& stop) {
  std::vector<std::string> peers;
  for (const auto& [node, state] : step.run->start.nodes) {
    if (node != stop.node && !step.request.stopped_after.contains(node) &&
        !stop.stopped_before.contains(node))
      peers.push_back(node);
  }
  const auto best = std::ranges::min_element(peers, {}, [&step](const std::string& node) {
    return std::pair(node == step.target, node == step.request.node);
  });
  return best == peers.end() ? "" : *best;
}

// A step ends with a change that takes time, or after which the program reads. Nobody can be
// expected to check the cluster between quick changes that follow each other directly.
void find_peers(std::vector<Opportunity>& found) {
  static const std::set<std::string> kStops = {"killNode", "stopNode", "restartNode"};
  std::set<std::size_t> read_positions;
  for (const Opportunity& at : found) {
    if (at.request.is_read && at.request.operation != "getTask")
      read_positions.insert(at.request.position);
  }
  Opportunity* step = nullptr;
  for (Opportunity& at : found) {
    const Request& request = at.request;
    const bool is_stop = kStops.contains(request.operation);
    if (request.is_power_action) {
      if (is_stop && step != nullptr) step->peer = peer_of(*step, request);
      step = nullptr;
    } else if (request.is_change && !request.is_nested && !is_stop &&
               request.operation != "runCommand" &&
               (!at.vm.empty() || at.wait >= std::chrono::minutes(1) ||
                read_positions.contains(request.position + 1))) {
      step = &at;
    }
  }
}

}  // namespace

std::vector<Opportunity> opportunities_in(const Run& run) {
  std::vector<Opportunity> found = {opportunity_at_start(run, "")};
  // A program that takes the nodes in turn is least likely to notice the state of the last one.
  for (const auto& [node, state] : std::views::reverse(run.start.nodes)) {
    if (state == "Up") found.push_back(opportunity_at_start(run, node));
  }
  std::vector<const Request*> actions;
  for (const auto* requests : {&run.changes, &run.power_actions}) {
    for (const Request& request : *requests) actions.push_back(&request);
  }
  std::ranges::stable_sort(actions, {}, &Request::position);
  for (std::size_t index = 0; index < actions.size(); ++index) {
    found.push_back(
        opportunity_at_action(run, *actions[index], Actions(actions).subspan(index + 1)));
  }
  for (const Request& read : run.reads) {
    if (!is_part_of_action(read, actions)) found.push_back({&run, read});
  }
  find_peers(found);
  return found;
}

}  // namespace failsim::cli::sweep
