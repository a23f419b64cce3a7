#include "tools/analysis/sweep/judge/ledger.h"

#include <algorithm>
#include <sstream>

#include "cluster/base/unicode.h"
#include "cluster/state/resource_view.h"
#include "node/api/interception.h"
#include "tools/analysis/sweep/judge/differences.h"
#include "tools/analysis/sweep/judge/output_pattern.h"

namespace failsim::cli::sweep::checks {
namespace {

using incident::field;
using incident::is;
using enum Change::End;

bool is_identical(const Change& one, const Change& other) {
  return one.subject == other.subject &&
         unnumbered_name(one.request()) == unnumbered_name(other.request()) &&
         without_times(one.request().arguments) == without_times(other.request().arguments);
}

// A failed call knows its object only by the name in its error, which may be that of a computer.
bool may_concern(const Change& call, const Change& request) {
  const Request& failed = call.request();
  if (!call.subject.empty()) return call.subject == request.subject || request.subject.empty();
  return failed.objects.empty() || request.sent->intent.names(failed.objects.front()) ||
         (failed.origin == request.request().origin && !failed.refusal.ends_with("_NOT_FOUND"));
}

bool settles(const Change& later, const Change& one) {
  const Request& failed = one.request();
  const Intent& intent = later.sent->intent;
  if (later.end == kNotNeeded && is_identical(later, one)) return true;
  if (later.end != kMade) return false;
  // A cancel has the task that it ends, or none.
  if (failed.task != 0 && (later.request().task == 0 || later.request().task == failed.task) &&
      (intent.verb == Verb::kCancel || intent.names("cancel")))
    return later.request().time_ns <= one.ended_ns;
  const bool has_same_aim =
      intent.is_about(
          {verbs({Verb::kMove, Verb::kStart, Verb::kStop, Verb::kPause, Verb::kResume})}) &&
      !one.subject.empty() && later.is(one.sent->intent.verb, "") && later.subject == one.subject &&
      (later.drains() || !one.drains());
  const bool is_same_call = !failed.caller.empty() && caller_of(later.request()) == failed.caller &&
                            may_concern(one, later);
  const bool is_next_attempt = failed.refusal == "ERROR_REVISION_MISMATCH" &&
                               unnumbered_name(later.request()) == unnumbered_name(failed);
  return has_same_aim || is_same_call || is_next_attempt || is_identical(later, one);
}

class Bookkeeper {
 public:
  explicit Bookkeeper(const RunHistory& history) : history_(history), run_(history.run) {
    for (const EndState* state : {&run_.start, run_.end ? &*run_.end : &run_.start}) {
      for (const auto& [role, unused] : state->roles)
        subjects_[failsim::folded(bare_name(role))] = role;
      for (const auto& [name, vm] : state->cluster.vms()) {
        if (!state->roles.contains("vm/" + name)) continue;
        subjects_[failsim::folded(vm->vm_id())] = subjects_[failsim::folded(vm_resource(name))] =
            "vm/" + name;
      }
    }
    for (const incident::Record* event : history.events) {
      if (is(*event, "task")) task_ends_[field(*event, "task")] = event;
    }
  }

  Ledger run(const std::set<std::string>& needless, bool is_repeated) {
    for (const Sent& sent : history_.sent) {
      if (is_own(*sent.request)) ledger_.push_back(entry(sent));
    }
    for (const Sent& call : history_.failed_calls) add_failed_call(call);
    for (Change& one : ledger_) {
      const Request& request = one.request();
      if (one.end == kOpen && ((!request.is_served && needless.contains(request.name)) ||
                               finds_work_done(one, is_repeated) || has_reached_aim(one)))
        one.end = kNotNeeded;
    }
    for (auto one = ledger_.begin(); one != ledger_.end(); ++one) {
      const auto replaces = [&one](const Change& later) { return settles(later, *one); };
      if (one->end == kOpen && std::any_of(one + 1, ledger_.end(), replaces)) one->end = kSettled;
    }
    return std::move(ledger_);
  }

 private:
  // A request that only carries a command is judged by the power action inside it.
  bool is_own(const Request& request) const {
    return request.is_power_action ||
           (!request.is_nested && std::ranges::none_of(run_.power_actions, [&](const Request& one) {
             return one.is_nested && one.position == request.position + 1;
           }));
  }

  std::string subject_of(const Sent& sent) const {
    std::vector<std::string> names = sent.request->objects;
    // WMI's services name a VM inside a path, by its ID in quotes.
    for (const std::string& word : sent.request->words) {
      std::istringstream parts(word.find("msvm_") == word.npos ? "" : word);
      for (std::string part; std::getline(parts, part, '"');) names.push_back(part);
    }
    for (const std::string& name : names) {
      if (sent.intent.types.contains("node") && run_.start.nodes.contains(bare_name(name)))
        return "node/" + bare_name(name);
      if (const auto role = subjects_.find(failsim::folded(bare_name(name)));
          role != subjects_.end())
        return role->second;
    }
    return "";
  }

  // Returns true if an event about one of its objects follows before the next request, unless that
  // event only confirms the value of a property.
  bool has_effect(const Sent& sent) const {
    const std::int64_t until =
        &sent == &history_.sent.back() ? kNever : std::next(&sent)->request->time_ns;
    const incident::Records& events = history_.events;
    auto next =
        std::ranges::upper_bound(events, sent.request->last_event, {}, &incident::Record::number);
    for (; next != events.end() && history_.time_of(**next) < until; ++next) {
      const incident::Record& event = **next;
      if (event.object() == "cluster" ? !event.context().is_requested()
                                      : !sent.intent.names(bare_name(event.object())))
        continue;
      if (!is(event, "property")) return true;
      const auto before = std::find_if(std::reverse_iterator(next), events.rend(), [&](auto* one) {
        return is(*one, "property") && one->object() == event.object() &&
               field(*one, "name") == field(event, "name");
      });
      if (field(event, "value") !=
          (before != events.rend()
               ? field(**before, "value")
               : shown_property(run_.start.cluster, event.object(), field(event, "name"))))
        return true;
    }
    return false;
  }

  bool has_left_node_down(const Change& one) const {
    const std::string node = bare_name(one.subject);
    const Sent* stop = history_.last_accepted(about_node(Verb::kStop, node));
    return (one.is(Verb::kStart, "node") || one.request().operation == "restartNode") &&
           (stop == nullptr || stop <= one.sent) && run_.end && run_.end->nodes.contains(node) &&
           run_.end->nodes.at(node) == "Down";
  }

  // Returns a role that a resume with failback has tried in vain to move, or an empty text.
  std::string failed_failback(const Change& one) const {
    const std::string node = bare_name(one.subject);
    if (history_.last_accepted({verbs({Verb::kPause, Verb::kResume}), "node", node}) != one.sent)
      return "";
    std::set<std::string> moving;
    for (const incident::Record* event : history_.events) {
      if (!owner_in(*event).empty()) moving.erase(event->object());
      if ((is(*event, "vm-moves") || is(*event, "group-moves")) &&
          field(*event, "target") == node && reason_code(*event) == Why::NODE_RESUMED)
        moving.insert(event->object());
    }
    return moving.empty() ? "" : *moving.begin();
  }

  Change entry(const Sent& sent) const {
    const Request& request = *sent.request;
    Change one{&sent, subject_of(sent), kMade, "", request.answered_ns, has_effect(sent)};
    const bool is_unknown = request.status == 0 || request.refusal == "ERROR_TIMEOUT" ||
                            request.refusal == code_name(node::kAnswerLost);
    if (request.task != 0) {
      follow_task(one);
    } else if (is_unknown && request.is_served) {
      const auto is_its_stop = [&](const OwnStop& stop) {
        return one.is(Verb::kStop, "") && one.subject == "node/" + stop.node &&
               stop.suspect->start >= request.time_ns;
      };
      const bool is_immediate = one.subject.empty() || one.is(Verb::kSet, "");
      if (!(is_immediate && one.has_effect) && !one.is(Verb::kStart, "node") &&
          std::ranges::none_of(history_.stops, is_its_stop))
        one.failure = "got no answer";
    } else if (sent.was_refused()) {
      one.failure = "was refused: " + request.message;
    }
    if (one.failure.empty() && has_left_node_down(one))
      one.failure = "did not bring " + bare_name(one.subject) + " back";
    if (const std::string role = one.is(Verb::kResume, "node") ? failed_failback(one) : "";
        !role.empty())
      one.failure = "did not move " + role_text(role) + " back";
    if (!one.failure.empty()) one.end = kOpen;
    if (one.end == kMade && request.operation == "setProperty" && !one.has_effect &&
        shown_property(run_.start.cluster, request.objects.front(), request.objects.back()) &&
        !request.objects.front().starts_with("node/"))
      one.end = kNotNeeded;
    return one;
  }

  void follow_task(Change& one) const {
    const std::uint64_t id = one.request().task;
    const auto end = task_ends_.find(std::to_string(id));
    one.ended_ns = end == task_ends_.end() ? kNever : history_.time_of(*end->second);
    const bool cancels = one.is(Verb::kCancel, "") || one.sent->intent.names("cancel");
    const pb::Task* const task = run_.evidence->state.task(id);
    if (one.ended_ns == kNever) {
      one.failure = "has not ended";
    } else if ((field(*end->second, "result") == "Success") == cancels) {
      one.failure = cancels ? "came too late" : "failed";
      if (task != nullptr && task->error() != 0) one.failure += ": " + task->error_message();
    }
  }

  // A call that has sent its request is judged by that request.
  void add_failed_call(const Sent& call) {
    const Request& failed = *call.request;
    const auto next = std::ranges::upper_bound(
        ledger_, failed.time_ns, {}, [](const Change& one) { return one.request().time_ns; });
    const Change one{&call, subject_of(call), kOpen, "failed: " + failed.message, failed.time_ns};
    if (next != ledger_.begin()) {
      const Change& last = *std::prev(next);
      if (failed.process.empty() ? last.request().origin == failed.origin &&
                                       (last.end == kOpen || may_concern(one, last))
                                 : last.request().process == failed.process)
        return;
    }
    ledger_.insert(next, one);
  }

  // Returns true if the cluster has refused a request because nothing was left to do.
  bool finds_work_done(const Change& one, bool is_repeated) const {
    const Request& request = one.request();
    if (!request.is_served || request.task != 0 || request.refusal.empty()) return false;
    const bool exists = one.is(Verb::kCreate, "") && request.refusal.ends_with("_EXISTS");
    if (exists && parse_object(request.arguments).value_or(json::object()).size() <= 1) return true;
    // A VM that is on another host is not absent.
    if (one.is(Verb::kDelete, "") && request.refusal.ends_with("_NOT_FOUND"))
      return request.operation != "deleteVm" || !run_.end || !run_.end->roles.contains(one.subject);
    const auto runs = [&](const Change& other) {
      return &other < &one && other.ended_ns > request.time_ns;
    };
    if (one.is(Verb::kCancel, "")) return std::ranges::none_of(ledger_, runs);
    return std::ranges::any_of(ledger_, [&](const Change& other) {
      const bool is_unsure = runs(other) || std::ranges::count(run_.faults, other.request().name,
                                                               &PerformedFault::request) != 0;
      return other.end == kMade && (is_repeated || (&other < &one && (exists || is_unsure))) &&
             is_identical(other, one);
    });
  }

  bool is_at_aim(const Change& one, const Placement& now, const std::string& first_owner) const {
    const Intent& intent = one.sent->intent;
    const std::string name = bare_name(one.subject);
    if (one.is(Verb::kResume, "node")) return !now.is_paused(name) && one.request().task == 0;
    if (one.is(Verb::kPause, "node"))
      return now.is_paused(name) &&
             !(one.drains() && (!now.roles_on(name).empty() || history_.lost_nodes.contains(name)));
    if (one.subject.starts_with("node/")) {
      // To a start-up task, the boot after a fault is as good as the script's own restart.
      if (one.is(Verb::kStop, "") && std::ranges::count(run_.program.continued_on, name) != 0)
        return true;
      const bool is_stopped = one.request().stopped_before.contains(name);
      return one.request().is_power_action && one.request().operation != "restartNode" &&
             !history_.lost_nodes.contains(name) && is_stopped == one.is(Verb::kStop, "");
    }
    const Role role = now.role(one.subject);
    if (one.is(Verb::kMove, "")) {
      const auto is_target = [&intent](const auto& node) { return intent.names(node.first); };
      return std::ranges::any_of(run_.start.nodes, is_target) ? intent.names(role.owner)
                                                              : role.owner != first_owner;
    }
    if (one.is(Verb::kStart, ""))
      return is_serving(role.state) && one.request().operation != "recoverGuest";
    const bool turns_off = intent.names("turn-off") || intent.names("shutdown") ||
                           intent.names("force-shutdown") || intent.names("offline");
    return (turns_off && (role.state == "TurnedOff" || role.state == "Offline")) ||
           (intent.names("save") && role.state == "Saved");
  }

  // Returns true if the state that the request asks for lasted until the program's next step with
  // that object. If the state came about only after the request, the program must have looked.
  bool has_reached_aim(const Change& one) const {
    if (one.subject.empty()) return false;
    const auto next = std::ranges::find_if(ledger_, [&one](const Change& other) {
      return &other > &one && other.subject == one.subject && !other.is(one.sent->intent.verb, "");
    });
    const std::int64_t asked = one.request().time_ns;
    const std::int64_t until = next == ledger_.end() ? run_.ended_ns : next->request().time_ns;
    Placement placement(run_.start);
    auto event = history_.events.begin();
    for (; event != history_.events.end() && history_.time_of(**event) <= asked; ++event)
      placement.follow(**event);
    const std::string owner = placement.role(one.subject).owner;
    std::int64_t since = is_at_aim(one, placement, owner) ? 0 : kNever;
    for (; event != history_.events.end() && history_.time_of(**event) < until; ++event) {
      placement.follow(**event);
      since =
          is_at_aim(one, placement, owner) ? std::min(since, history_.time_of(**event)) : kNever;
    }
    return since == 0 || std::ranges::any_of(run_.timeline, [&](const Entry& line) {
             return line.kind == "read" && line.last_ns > since && line.time_ns <= until;
           });
  }

  const RunHistory& history_;
  const Run& run_;
  std::map<std::string, std::string> subjects_;  // The key is a case-folded name or ID of a role.
  std::map<std::string, const incident::Record*> task_ends_;
  Ledger ledger_;
};

}  // namespace

Ledger ledger_of(const RunHistory& history, const std::set<std::string>& needless,
                 bool is_repeated) {
  return Bookkeeper(history).run(needless, is_repeated);
}

}  // namespace failsim::cli::sweep::checks
