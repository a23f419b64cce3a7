#include "tools/analysis/sweep/judge/end_checks.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "node/incident/phrases.h"

namespace failsim::cli::sweep::checks {
namespace {

std::string changed_text(const Difference& one, const std::string& found,
                         const std::string& wanted) {
  return one.kind + " " + one.name + " has the " + one.field + " \"" + shortened(found) +
         "\" instead of \"" + shortened(wanted) + "\"";
}

bool is_alike(const Difference& one, const Difference& other) {
  return one.kind == other.kind && one.owner == other.owner;
}

class EndCheck {
 public:
  EndCheck(const Baseline& baseline, const RunHistory& history, const Ledger& ledger,
           bool is_repeated)
      : baseline_(baseline),
        history_(history),
        run_(history.run),
        end_(*run_.end),
        is_repeated_(is_repeated),
        is_healed_(is_repeated && !run_.other_copy),
        found_(differences_between(run_.start, end_)),
        milestones_(milestones_in(history, ledger)) {}

  Shortfall run() {
    for (const auto& [node, state] : baseline_.nodes) check_node(node, state);
    for (const auto& [node, state] : end_.nodes) {
      if (!baseline_.nodes.contains(node))
        undone(about_node(Verb::kDelete, node), "node", node + " was not evicted");
    }
    for (const auto& [name, role] : baseline_.roles) {
      if (end_.roles.contains(name)) check_role(name, role, end_.roles.at(name));
    }
    for (const auto& [key, wanted] : baseline_.differences) {
      if (wanted.source != kRecord && is_compared(key, wanted)) check_wanted(key, wanted);
    }
    for (const auto& [key, one] : found_) {
      if (is_compared(key, one) && !baseline_.differences.contains(key)) check_unwanted(one);
      if (one.is_deletion() && one.declared().contains_data && baseline_.differences.contains(key))
        check_successor(one);
    }
    for (const std::string& kind : baseline_.counted_kinds) check_count(kind);
    // A node that was never drained says more than the registry key that it lacks. A request that
    // was never performed says least.
    for (const auto& [key, one] : baseline_.milestones) {
      if (!one.is_of_request) check_milestone(one);
    }
    for (const auto& [key, wanted] : baseline_.differences) {
      if (wanted.source == kRecord && is_compared(key, wanted)) check_wanted(key, wanted);
    }
    for (const auto& [key, one] : baseline_.milestones) {
      if (one.is_of_request && result_.undone.empty()) check_milestone(one);
    }
    return std::move(result_);
  }

 private:
  using enum Difference::Source;

  // The request to blame is one that failed, or else the one that the fault struck.
  void undone(const Topic& topic, std::string check, std::string text) {
    const Sent* sent = history_.last_sent(topic);
    const Request* request = sent == nullptr ? nullptr : sent->request;
    if (request == nullptr && !run_.faults.empty())
      request = history_.struck_by(run_.faults.back());
    result_.undone.push_back(problem_at(request, std::move(check), std::move(text)));
    reported_.insert(topic);
  }

  void harm(const Topic& topic, std::string check, std::string text) {
    result_.harm.push_back(
        problem_at(history_.last_accepted(topic), std::move(check), std::move(text)));
  }

  // Healing a fault brings its node back, unless the cluster has quarantined the node.
  bool is_back(const std::string& node) const {
    const auto last = end_.nodes.find(node);
    const OwnStop* stop = history_.stop_of(node, run_.ended_ns);
    return is_healed_ && last != end_.nodes.end() && (last->second != "Down" || stop != nullptr);
  }

  bool is_lost(const std::string& node) const {
    return history_.lost_nodes.contains(node) && !is_back(node);
  }

  bool has_suffered(FaultEffect effect, const std::string& node) const {
    return std::ranges::any_of(run_.faults, [&](const PerformedFault& fault) {
      return fault.effect == effect && std::ranges::count(fault.nodes, node) != 0;
    });
  }

  // A node that somebody else has paused still serves requests.
  bool has_died(const std::string& node) const {
    return is_lost(node) && (has_suffered(FaultEffect::kKillsNodes, node) ||
                             !has_suffered(FaultEffect::kPausesNode, node));
  }

  bool is_held_down(const std::string& node) const {
    return has_suffered(FaultEffect::kKeepsNodeDown, node) && !is_back(node);
  }

  bool was_lost_before_start(const std::string& node) const {
    return std::ranges::any_of(run_.faults, [&](const PerformedFault& fault) {
      return fault.request.empty() && std::ranges::count(fault.nodes, node) != 0 && is_lost(node);
    });
  }

  // A second run may see that a node has just booted, and needs no drain and restart.
  bool is_restarted_by_healing(const Topic& topic) const {
    return is_healed_ && has_suffered(FaultEffect::kKillsNodes, topic.object) &&
           (topic == about_node(Verb::kPause, topic.object) ||
            topic == stop_of_node(topic.object)) &&
           requests_in_baseline(stop_of_node(topic.object)) != 0;
  }

  // The program may skip what a fault has struck. The ledger judges an attempt.
  bool may_skip(const Topic& topic) const {
    if (was_lost_before_start(topic.object) || is_restarted_by_healing(topic)) return true;
    const Sent* sent = history_.last_sent(topic);
    if (sent != nullptr) return history_.lost_nodes.contains(topic.object) && !sent->was_refused();
    return is_lost(topic.object) || history_.struck_roles.contains(topic.object);
  }

  // A missing clean-up is harm, unless the fault has lasted or has stopped the program.
  void left_changed(const Topic& topic, std::string check, const std::string& text) {
    const Sent* last = history_.last_sent(topic);
    // The start of a VM can be accepted, and fail later.
    const bool has_tried = last != nullptr && (last->was_refused() || last->request->status == 0 ||
                                               last->intent.verb == Verb::kStart);
    const bool could_retry = run_.program.exit != 0 && run_.faults.size() == 1 &&
                             !run_.faults.front().has_struck_retry &&
                             (history_.has_fault(FaultEffect::kFailsRequest) ||
                              history_.has_fault(FaultEffect::kHidesAnswer));
    const bool is_stopped =
        !run_.program.exit || (run_.other_copy && !run_.other_copy->exit) ||
        (history_.has_fault(FaultEffect::kInterrupts) && run_.program.exit != 0);
    if (is_stopped || (has_tried && !could_retry) || run_.faults.size() > 1 ||
        history_.has_fault_taken_quorum || is_held_down(topic.object) || has_died(topic.object) ||
        history_.struck_roles.contains(topic.object))
      return undone(topic, std::move(check), text);
    if (!has_tried) return harm(topic, std::move(check), text);
    result_.harm.push_back(problem_at(
        last, "not retried", text + ", because the " + run_.noun + " gave up after one attempt"));
  }

  std::ptrdiff_t requests_in_baseline(const Topic& topic) const {
    return std::ranges::count_if(baseline_.changes,
                                 [&topic](const Intent& one) { return one.is_about(topic); });
  }

  bool has_asked_as_often(const Topic& topic) const {
    return requests_in_baseline(topic) <=
           std::ranges::count_if(history_.sent, [&](const Sent& one) {
             return !one.was_refused() && one.intent.is_about(topic);
           });
  }

  void check_node(const std::string& node, const std::string& wanted) {
    if (!end_.nodes.contains(node)) {
      if (run_.start.nodes.contains(node))
        return harm(about_node(Verb::kDelete, node), "node", node + " is missing");
      return undone(about_node(Verb::kCreate), "node", node + " is missing");
    }
    const std::string& state = end_.nodes.at(node);
    if (wanted.empty() || wanted == state) return;
    if (was_lost_before_start(node) && (state != "Down" || has_died(node))) return;
    if (has_died(node) && (wanted == "Down" || state == "Down")) return;
    const Topic stop = stop_of_node(node);
    if (state == "Down" && requests_in_baseline(stop) == 0 &&
        history_.last_accepted(stop) != nullptr)
      return harm(stop, "node", node + " is left Down, although the baseline never stops it");
    if (state == "Paused")
      return undone({verbs({Verb::kPause, Verb::kResume}), "node", node}, "paused",
                    node + " is left paused");
    undone(about(node), "node", node + " is " + state + " instead of " + wanted);
  }

  void check_role(const std::string& name, const Role& wanted, const Role& role) {
    const Topic power = power_of(name);
    const bool is_struck = history_.struck_roles.contains(power.object) || is_held_down(role.owner);
    const Role first = run_.start.roles.contains(name) ? run_.start.roles.at(name) : Role();
    if (wanted.state.empty() || role.state == wanted.state)
      return is_struck ? void() : check_owner(name, first.owner, wanted.owner, role.owner);
    const Sent* last = history_.last_sent(power);
    const bool has_asked = last != nullptr && !last->was_refused() &&
                           last->intent.may_restore() == is_serving(wanted.state);
    if (is_struck && (last == nullptr || has_asked)) return;
    const std::string text = role_text(name) + " is " + role.state + " instead of " + wanted.state;
    if (!is_serving(first.state) || !is_serving(wanted.state)) return undone(power, "state", text);
    left_changed(power, "off", text);
  }

  void check_owner(const std::string& name, const std::string& first, const std::string& wanted,
                   const std::string& at_end) {
    if (at_end == wanted) return;
    if (baseline_.evacuated_roles.contains(name) && end_.nodes.contains(at_end) &&
        end_.nodes.at(at_end) == "Paused" && !was_lost_before_start(at_end)) {
      return undone(about_node(Verb::kPause, at_end), "undrained",
                    role_text(name) + " is still on the paused node " + at_end);
    }
    // After a fault, the program may choose other targets, and the cluster may move a role on.
    const Topic move = move_of(name);
    const Sent* last = history_.last_sent(move);
    if (wanted.empty() ||
        (history_.is_disturbed() &&
         (last == nullptr || milestones_.contains(role_text(name) + " was never moved"))))
      return;
    // After an error, or in a second run, it may choose another target or another role.
    const bool has_chosen = last != nullptr && last->intent.names(at_end) &&
                            (history_.is_disturbed() || has_asked_as_often(move));
    const bool is_wrong = at_end == first ? !has_done_as_many(move)
                                          : baseline_.placed_roles.contains(name) &&
                                                !history_.lost_nodes.contains(wanted);
    if (is_wrong && !has_chosen)
      undone(move, "owner", role_text(name) + " is on " + at_end + " instead of " + wanted);
  }

  bool is_compared(const std::string& key, const Difference& one) const {
    // check_node() covers the nodes that come and go.
    if (one.topic.type == "node" && (one.is_of_new_object || one.is_deletion())) return false;
    if (one.is_of_new_object && baseline_.counted_kinds.contains(one.kind)) return false;
    // The state of a resource is compared only if that of its group tells nothing new.
    if (const std::string group = "group/" + one.owner; one.field == "state") {
      if (history_.struck_roles.contains(one.owner)) return false;
      if (baseline_.roles.contains(group) && end_.roles.contains(group) &&
          baseline_.roles.at(group).state != end_.roles.at(group).state)
        return false;
    }
    return !baseline_.unstable_differences.contains(key);
  }

  void check_wanted(const std::string& key, const Difference& wanted) {
    const bool has_lost_vm = baseline_.roles.contains("vm/" + wanted.owner) &&
                             !end_.roles.contains("vm/" + wanted.owner);
    const std::string object = wanted.kind + " " + wanted.name;
    if (found_.contains(key)) {
      const std::string& value = found_.at(key).after;
      // A value, such as a list of owners, may depend on which nodes are available.
      const bool may_choose = history_.is_disturbed() && has_asked_as_often(wanted.topic);
      if (without_times(value) != without_times(wanted.after) && !may_choose)
        undone(wanted.topic, "changed " + wanted.kind, changed_text(wanted, value, wanted.after));
    } else if (has_lost_vm || may_skip(wanted.topic) || was_lost_before_start(wanted.owner)) {
      return;
    } else if (wanted.is_creation()) {
      undone(wanted.topic, "missing " + wanted.kind, object + " is missing");
    } else if (wanted.is_deletion()) {
      undone(wanted.topic, "extra " + wanted.kind, object + " exists but is not in the baseline");
    } else if (found_.contains(wanted.object_key) == wanted.is_of_new_object) {
      undone(wanted.topic, "changed " + wanted.kind,
             changed_text(wanted, wanted.before, wanted.after));
    }
  }

  bool baseline_does_alike(const Difference& one, bool creates) const {
    return std::ranges::any_of(baseline_.differences, [&](const auto& entry) {
      const Difference& other = entry.second;
      return is_alike(one, other) && (creates ? other.is_creation() : other.is_deletion());
    });
  }

  void check_unwanted(const Difference& one) {
    const std::string object = one.kind + " " + one.name;
    const bool is_temporary = requests_in_baseline(one.topic) > 1;
    if (one.is_deletion()) return check_deletion(one, is_temporary);
    if (one.is_creation()) {
      const bool is_duplicate = baseline_does_alike(one, true);
      const bool is_of_extra_vm =
          end_.roles.contains("vm/" + one.owner) && !baseline_.roles.contains("vm/" + one.owner);
      const bool is_dated = one.object_key.find(kAnyTime) != std::string::npos;
      if (is_of_extra_vm || one.source == kProperty || (is_repeated_ && is_duplicate && is_dated))
        return;
      const std::string text = object + " exists but is not in the baseline";
      if (is_temporary && !is_duplicate) return left_changed(one.topic, "extra " + one.kind, text);
      return undone(one.topic, "extra " + one.kind, text);
    }
    if (baseline_.differences.contains(one.object_key) != one.is_of_new_object) return;
    if (one.is_replacement())
      return harm(deletion_of(one), "missing " + one.kind,
                  object + " was deleted and created again");
    const std::string text = changed_text(one, one.after, one.before);
    if (is_temporary && !one.is_of_new_object)
      return left_changed(one.topic, "changed " + one.kind, text);
    undone(one.topic, "changed " + one.kind, text);
  }

  static Topic with_verbs(Topic topic, std::initializer_list<Verb> list) {
    topic.verbs = verbs(list);
    return topic;
  }

  static Topic deletion_of(const Difference& one) { return with_verbs(one.topic, {Verb::kDelete}); }

  void check_deletion(const Difference& one, bool is_temporary) {
    const bool contains_data = one.declared().contains_data;
    // A second run of a rotation rightly prunes once more. Data that nobody has deleted was renamed
    // or moved, and shows as a new object.
    const bool is_rotated = baseline_does_alike(one, false) && baseline_does_alike(one, true);
    if ((is_repeated_ && is_rotated) ||
        (contains_data &&
         history_.last_accepted({verbs({Verb::kDelete}), one.topic.type}) == nullptr))
      return;
    const Topic putting_back = with_verbs(one.topic, {Verb::kCreate, Verb::kRename, Verb::kSet});
    const std::string text = one.kind + " " + one.name + " is missing";
    if (is_temporary && requests_in_baseline(putting_back) != 0 && !contains_data)
      return left_changed(one.topic, "missing " + one.kind, text);
    harm(one.topic, "missing " + one.kind, text);
  }

  // The baseline deletes these data too, but only beside the creation of their successor.
  void check_successor(const Difference& deleted) {
    const Sent* deletion = history_.last_accepted(deletion_of(deleted));
    if (deletion == nullptr) return;
    const model::Snapshot snapshot{end_.cluster};
    const model::Objects left = compared_objects(*model::find_class(deleted.topic.type), snapshot);
    for (const auto& [key, wanted] : baseline_.differences) {
      if (!wanted.is_creation() || !is_alike(wanted, deleted) || found_.contains(key)) continue;
      const std::string text = deleted.kind + " " + deleted.name + " was deleted, ";
      if (!deleted.owner.empty()) {
        if (std::ranges::count(left, deleted.owner, owner_of) != 0) return;
        return harm(deletion_of(deleted), "last " + deleted.kind,
                    text + "and no other has replaced it");
      }
      if (history_.last_sent(wanted.topic, deletion->request->time_ns) == nullptr) continue;
      return harm(
          deletion_of(deleted), "missing " + deleted.kind,
          text + "although the creation of " + wanted.kind + " " + wanted.name + " had failed");
    }
  }

  void check_count(const std::string& kind) {
    const auto count_in = [&kind](const Differences& all) {
      return static_cast<std::size_t>(std::ranges::count_if(all, [&kind](const auto& entry) {
        return entry.second.kind == kind && entry.second.is_creation();
      }));
    };
    const std::size_t wanted = count_in(baseline_.differences);
    const std::size_t count = count_in(found_);
    if (count == wanted || (is_repeated_ && count > wanted)) return;
    undone({}, "number of " + kind,
           "the cluster has " + incident::counted(count, "new object") + " of the kind " + kind +
               " instead of " + std::to_string(wanted));
  }

  bool has_reached(const Milestone& wanted) const {
    const auto found = milestones_.find(wanted.text());
    return found != milestones_.end() && (found->second.is_before_exit || !wanted.is_before_exit);
  }

  // Returns true if the program has done as much of this work, although perhaps on other objects.
  bool has_done_as_many(const Topic& topic) {
    const auto is_same_work = [&topic](const Milestone& one) {
      return one.topic.verbs == topic.verbs && one.topic.type == topic.type;
    };
    const auto [balance, is_new] = balances_.emplace(Topic{topic.verbs, topic.type}, 0);
    if (is_new) {
      for (const auto& [key, one] : baseline_.milestones) {
        if (is_same_work(one) && !has_reached(one) && !may_skip(one.topic)) --balance->second;
      }
      for (const auto& [key, one] : milestones_) {
        if (is_same_work(one) && requests_in_baseline(one.topic) == 0) ++balance->second;
      }
    }
    return balance->second >= 0;
  }

  void check_milestone(const Milestone& wanted) {
    const Topic& topic = wanted.topic;
    if (has_reached(wanted)) return;
    const bool is_of_role =
        topic.type != "node" && (wanted.verb == Verb::kMove || wanted.verb == Verb::kStop);
    if (may_skip(topic) || (is_of_role && history_.struck_roles.contains(topic.object))) return;
    if (milestones_.contains(wanted.text()))
      return undone(topic, wanted.check, wanted.text("not yet"));
    // The states of the nodes and the owners of the roles decide these.
    if (wanted.verb == Verb::kStart || (wanted.verb == Verb::kMove && history_.is_disturbed()))
      return;
    if (is_of_role && history_.is_disturbed() && history_.last_sent(topic) == nullptr) return;
    const bool is_known = wanted.verb != Verb::kPause && reported_.contains(topic);
    if (!is_known && !has_done_as_many(topic)) undone(topic, wanted.check, wanted.text());
  }

  const Baseline& baseline_;
  const RunHistory& history_;
  const Run& run_;
  const EndState& end_;
  const bool is_repeated_;
  const bool is_healed_;  // The last run has had a cluster without faults.
  const Differences found_;
  const Milestones milestones_;
  std::map<Topic, std::ptrdiff_t> balances_;
  std::set<Topic> reported_;
  Shortfall result_;
};

}  // namespace

Shortfall shortfall_of(const Baseline& baseline, const RunHistory& history, const Ledger& ledger,
                       bool is_repeated) {
  return EndCheck(baseline, history, ledger, is_repeated).run();
}

}  // namespace failsim::cli::sweep::checks
