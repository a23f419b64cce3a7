#include "tools/analysis/sweep/judge/end_checks.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

#include "cluster/base/units.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/judgement.h"

namespace failsim::cli::sweep::checks {
namespace {

bool is_serving(const std::string& state) {
  return state == "Running" || state == "Online";
}

std::string changed_text(const Difference& one, const std::string& found,
                         const std::string& wanted) {
  return one.kind + " " + one.name + " has the " + one.field + " \"" + shortened(found) +
         "\" instead of \"" + shortened(wanted) + "\"";
}

class EndCheck {
 public:
  EndCheck(const Baseline& baseline, const RunHistory& history, bool is_repeated)
      : baseline_(baseline),
        history_(history),
        run_(history.run),
        end_(*run_.end),
        is_repeated_(is_repeated),
        is_healed_(is_repeated && !run_.other_copy),
        found_(differences_between(run_.start, end_)),
        milestones_(milestones_in(history)) {}

  Shortfall run() {
    for (const auto& [node, state] : baseline_.nodes) check_node(node, state);
    for (const auto& [node, state] : end_.nodes) {
      if (!baseline_.nodes.contains(node))
        undone({"evictNode", node}, "node", node + " was not evicted");
    }
    for (const auto& [name, role] : baseline_.roles) {
      if (end_.roles.contains(name)) check_role(name, role, end_.roles.at(name));
    }
    for (const auto& [key, wanted] : baseline_.differences) {
      if (is_compared(key, wanted)) check_wanted(key, wanted);
    }
    for (const auto& [key, one] : found_) {
      if (is_compared(key, one) && !baseline_.differences.contains(key)) check_unwanted(one);
      if (!one.is_deletion() || !baseline_.differences.contains(key)) continue;
      if (one.kind == "checkpoint") check_last_checkpoint(one);
      if (one.kind == "VM") check_replaced_vm(one);
    }
    for (const std::string& kind : baseline_.counted_kinds) check_count(kind);
    for (const auto& [key, one] : baseline_.milestones) check_milestone(one);
    // A node that was never drained says more than the registry key that it lacks.
    result_.undone.insert(result_.undone.end(), undone_records_.begin(), undone_records_.end());
    return std::move(result_);
  }

 private:
  // The request to blame is one that failed, or else the one that the fault struck.
  void undone(const Topic& topic, std::string check, std::string text) {
    const Sent* sent = history_.last_sent(topic);
    const Request* request = sent == nullptr ? nullptr : sent->request;
    if (request == nullptr && !run_.faults.empty())
      request = history_.struck_by(run_.faults.back());
    (topic.operations == "changeRecords" ? undone_records_ : result_.undone)
        .push_back(problem_at(request, std::move(check), std::move(text)));
    reported_.emplace(topic.operations, topic.object, topic.detail);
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
           (topic.operations == "pauseNode" || topic.operations == kNodeStop) &&
           requests_in_baseline({std::string(kNodeStop), topic.object}) != 0;
  }

  // The program may skip a node that is lost, but it may not ignore an error.
  bool may_skip(const Topic& topic) const {
    if (was_lost_before_start(topic.object) || is_restarted_by_healing(topic)) return true;
    const Sent* sent = history_.last_sent(topic);
    if (sent == nullptr && is_lost(topic.object)) return true;
    if (sent != nullptr && history_.lost_nodes.contains(topic.object)) return !sent->was_refused();
    return sent == nullptr && history_.struck_roles.contains(topic.object);
  }

  // Returns true if the baseline does nothing but clean up from the struck request until it
  // restores this topic. A read belongs to the change that follows it.
  bool is_in_clean_up(const Request& struck, const Topic& topic) const {
    const std::vector<Intent>& changes = baseline_.changes;
    auto next = std::ranges::find(changes, struck.name, &Intent::name);
    if (next == changes.end()) {
      const Sent* before = history_.last_sent({}, struck.time_ns);
      if (before == nullptr) return false;
      next = std::ranges::find(changes, before->intent.name, &Intent::name);
      if (next == changes.end()) return true;  // The fault struck the handling of an earlier error.
      ++next;
    }
    for (; next != changes.end(); ++next) {
      if (next->is_about(topic)) return true;
      if (!next->may_restore()) return false;
    }
    return false;
  }

  bool has_prevented_clean_up(const PerformedFault& fault, const Topic& topic) const {
    if (fault.effect == FaultEffect::kInterrupts) return run_.program.exit != 0;
    if (fault.effect == FaultEffect::kHindersWork) return false;
    const Request* struck = history_.struck_by(fault);
    if (struck == nullptr || fault.effect == FaultEffect::kKeepsNodeDown) return false;
    // The program was told that its change had failed, so it saw nothing to undo.
    const Sent* change = history_.last_accepted(topic);
    if (change != nullptr && change == history_.last_sent({}, struck->time_ns) &&
        (struck == change->request || struck->operation == "getTask" ||
         is_same_statement(struck->origin, change->request->origin)))
      return true;
    return is_in_clean_up(*struck, topic);
  }

  bool could_not_restore(const Topic& topic) const {
    if (!run_.program.exit || (run_.other_copy && !run_.other_copy->exit)) return true;
    if (history_.has_fault_taken_quorum || is_held_down(topic.object) || has_died(topic.object) ||
        history_.struck_roles.contains(topic.object))
      return true;
    const Sent* last = history_.last_sent(topic);
    // The start of a VM can be accepted, and fail later.
    if (last != nullptr && (last->was_refused() || last->request->status == 0 ||
                            (topic.operations == kRolePower && last->intent.may_restore())))
      return true;
    return std::ranges::any_of(run_.faults, [&](const PerformedFault& fault) {
      return has_prevented_clean_up(fault, topic);
    });
  }

  // If only one request went wrong, the cluster would have allowed a second attempt.
  void not_restored(const Topic& topic, std::string check, std::string text) {
    const bool could_retry = run_.program.exit.value_or(0) != 0 && run_.faults.size() == 1 &&
                             !run_.faults.front().has_struck_retry &&
                             (history_.has_fault(FaultEffect::kFailsRequest) ||
                              history_.has_fault(FaultEffect::kHidesAnswer));
    undone(topic, could_retry ? kNotRetried : std::move(check), std::move(text));
  }

  void left_changed(const Topic& topic, std::string check, std::string text) {
    if (could_not_restore(topic)) return not_restored(topic, std::move(check), std::move(text));
    harm(topic, std::move(check), std::move(text));
  }

  std::ptrdiff_t requests_in_baseline(const Topic& topic) const {
    return std::ranges::count_if(baseline_.changes,
                                 [&topic](const Intent& one) { return one.is_about(topic); });
  }

  bool waits_for_return(const std::string& node) const {
    return std::ranges::any_of(baseline_.milestones, [&node](const auto& entry) {
      const Milestone& one = entry.second;
      return one.check == "never back" && one.topic.object == node && one.is_before_exit;
    });
  }

  void check_node(const std::string& node, const std::string& wanted) {
    if (!end_.nodes.contains(node)) {
      if (run_.start.nodes.contains(node))
        return harm({"evictNode", node}, "node", node + " is missing");
      return undone({"addNode"}, "node", node + " is missing");
    }
    const std::string& state = end_.nodes.at(node);
    if (wanted.empty() || wanted == state) return;
    if (was_lost_before_start(node) && (state != "Down" || has_died(node))) return;
    if (has_died(node) && (wanted == "Down" || state == "Down")) return;
    if (state == "Down" && is_held_down(node) && !waits_for_return(node)) return;
    const Topic stop{std::string(kNodeStop), node};
    if (state == "Down" && requests_in_baseline(stop) == 0 &&
        history_.last_accepted(stop) != nullptr)
      return harm(stop, "node", node + " is left Down, although the baseline never stops it");
    if (state == "Paused")
      return undone({"pauseNode|resumeNode", node}, "paused", node + " is left paused");
    undone({"", node}, "node", node + " is " + state + " instead of " + wanted);
  }

  void check_role(const std::string& name, const Role& wanted, const Role& role) {
    const Topic power{std::string(kRolePower), bare_name(name)};
    const bool is_struck = history_.struck_roles.contains(power.object) || is_held_down(role.owner);
    const Role first = run_.start.roles.contains(name) ? run_.start.roles.at(name) : Role();
    if (wanted.state.empty() || role.state == wanted.state) {
      if (!is_struck) check_owner(name, first.owner, wanted.owner, role.owner);
      return;
    }
    const Sent* last = history_.last_sent(power);
    const bool has_asked = last != nullptr && !last->was_refused() &&
                           last->intent.may_restore() == is_serving(wanted.state);
    if (is_struck && (last == nullptr || has_asked)) return;
    const std::string text = role_text(name) + " is " + role.state;
    const std::string difference = text + " instead of " + wanted.state;
    if (!is_serving(first.state) || !is_serving(wanted.state))
      return undone(power, "state", difference);
    if (could_not_restore(power)) return not_restored(power, "state", difference);
    harm(power, "off", text + ", which the fault does not explain");
  }

  void check_owner(const std::string& name, const std::string& first, const std::string& wanted,
                   const std::string& owner) {
    if (owner == wanted) return;
    if (baseline_.evacuated_roles.contains(name) && end_.nodes.contains(owner) &&
        end_.nodes.at(owner) == "Paused" && !was_lost_before_start(owner)) {
      return undone({"pauseNode", owner}, "undrained",
                    role_text(name) + " is still on the paused node " + owner);
    }
    if (wanted.empty()) return;
    const Topic move{std::string(kRoleMove), bare_name(name)};
    const Sent* last = history_.last_sent(move);
    if (last == nullptr && history_.is_disturbed()) return;
    // After an error, or in a second run, the program may choose another target or another role.
    const bool has_chosen = last != nullptr && last->intent.names(owner) &&
                            (history_.is_disturbed() ||
                             requests_in_baseline(move) <=
                                 std::ranges::count_if(history_.sent, [&move](const Sent& one) {
                                   return one.intent.is_about(move);
                                 }));
    const bool is_wrong = owner == first ? !has_done_as_many("never moved")
                                         : baseline_.placed_roles.contains(name) &&
                                               !history_.lost_nodes.contains(wanted);
    if (is_wrong && !has_chosen)
      undone(move, "owner", role_text(name) + " is on " + owner + " instead of " + wanted);
  }

  bool is_compared(const std::string& key, const Difference& one) const {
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
      if (without_times(value) != without_times(wanted.after) && !may_choose(wanted.topic))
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

  // A value, such as a list of owners, may depend on which nodes are available.
  bool may_choose(const Topic& topic) const {
    return history_.is_disturbed() &&
           requests_in_baseline(topic) <=
               std::ranges::count_if(history_.sent, [&topic](const Sent& one) {
                 return !one.was_refused() && one.intent.is_about(topic);
               });
  }

  bool baseline_does_alike(const Difference& one, bool creates) const {
    return std::ranges::any_of(baseline_.differences, [&](const auto& entry) {
      const Difference& other = entry.second;
      return other.kind == one.kind && other.owner == one.owner &&
             (creates ? other.is_creation() : other.is_deletion());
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
      if (is_of_extra_vm || one.kind == "property" || (is_repeated_ && is_duplicate && is_dated))
        return;
      const std::string text = object + " exists but is not in the baseline";
      if (is_temporary && !is_duplicate) return left_changed(one.topic, "extra " + one.kind, text);
      return undone(one.topic, "extra " + one.kind, text);
    }
    if (baseline_.differences.contains(one.object_key) != one.is_of_new_object) return;
    if (one.field == "vm_id")
      return harm({"deleteVm", one.name}, "missing VM", object + " was deleted and created again");
    if (has_lost_role(one))
      return harm({"setVm", one.name}, "missing group", object + " was removed from the cluster");
    const std::string text = changed_text(one, one.after, one.before);
    if (is_temporary && !one.is_of_new_object)
      return left_changed(one.topic, "changed " + one.kind, text);
    undone(one.topic, "changed " + one.kind, text);
  }

  void check_deletion(const Difference& one, bool is_temporary) {
    // A second run of a rotation rightly prunes once more, and a storage move takes its disks
    // along.
    const bool is_rotated = baseline_does_alike(one, false) && baseline_does_alike(one, true);
    if ((is_repeated_ && is_rotated) || is_moved_disk(one)) return;
    const bool is_data = (one.kind == "VM" && !is_renamed_vm(one.name)) ||
                         one.kind == "checkpoint" || one.kind == "virtual hard disk";
    const bool is_put_back = std::ranges::any_of(baseline_.changes, [&one](const Intent& change) {
      return change.is_about(one.topic) && change.is_about({"create|add|rename|changeRecords"});
    });
    const std::string text = one.kind + " " + one.name + " is missing";
    if (is_temporary && is_put_back && !is_data)
      return left_changed(one.topic, "missing " + one.kind, text);
    harm(one.topic, "missing " + one.kind, text);
  }

  bool is_renamed_vm(const std::string& name) const {
    const auto* before = run_.start.cluster.vm(name);
    for (const auto& [key, vm] : end_.cluster.vms()) {
      if (before != nullptr && vm->vm_id() == before->vm_id()) return true;
    }
    return false;
  }

  // The baseline needs two requests to take a VM out of the cluster and to add it again.
  bool has_lost_role(const Difference& one) const {
    if (one.field != "is_clustered" || one.is_of_new_object) return false;
    const auto* vm = end_.cluster.vm(one.name);
    return vm != nullptr && vm->is_unclustered() && requests_in_baseline({"setVm", one.name}) < 2;
  }

  bool is_moved_disk(const Difference& one) const {
    return one.kind == "virtual hard disk" &&
           history_.last_accepted({"deleteDisk|deleteVm"}) == nullptr;
  }

  void check_last_checkpoint(const Difference& deleted) {
    const auto hardware = end_.cluster.hardware().find(deleted.owner);
    const bool has_one =
        hardware != end_.cluster.hardware().end() && !hardware->second->checkpoints().empty();
    if (has_one || !baseline_does_alike(deleted, true)) return;
    harm({"deleteCheckpoint", deleted.owner}, "last checkpoint",
         "checkpoint " + deleted.name + " was deleted, and no other has replaced it");
  }

  void check_replaced_vm(const Difference& deleted) {
    const Topic deletion{"deleteVm", deleted.name};
    const Sent* sent = history_.last_accepted(deletion);
    if (sent == nullptr) return;
    for (const auto& [key, wanted] : baseline_.differences) {
      if (wanted.kind != "VM" || !wanted.is_creation() || found_.contains(key)) continue;
      if (history_.last_sent(wanted.topic, sent->request->time_ns) == nullptr) continue;
      return harm(deletion, "missing VM",
                  "VM " + deleted.name + " was deleted, although the creation of VM " +
                      wanted.name + " had failed");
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
    const auto found = milestones_.find(wanted.text);
    return found != milestones_.end() && (found->second.is_before_exit || !wanted.is_before_exit);
  }

  // Returns true if the program has done as much of this work, although perhaps on other objects.
  bool has_done_as_many(const std::string& check) {
    const auto [balance, is_new] = balances_.emplace(check, 0);
    if (is_new) {
      for (const auto& [key, one] : baseline_.milestones) {
        if (one.check == check && !has_reached(one) && !may_skip(one.topic)) --balance->second;
      }
      for (const auto& [key, one] : milestones_) {
        if (one.check == check && requests_in_baseline(one.topic) == 0) ++balance->second;
      }
    }
    return balance->second >= 0;
  }

  void check_milestone(const Milestone& wanted) {
    const Topic& topic = wanted.topic;
    if (has_reached(wanted) || may_skip(topic)) return;
    const bool is_of_role = wanted.check == "never moved" || wanted.check == "never stopped";
    if (is_of_role && history_.struck_roles.contains(topic.object)) return;
    if (milestones_.contains(wanted.text)) {
      return undone(topic, wanted.check,
                    boost::replace_last_copy(wanted.text, " was never ", " was not yet "));
    }
    // The states of the nodes and the owners of the roles decide these.
    if (wanted.check == "never back" || (wanted.check == "never moved" && history_.is_disturbed()))
      return;
    if (is_of_role && history_.is_disturbed() && history_.last_sent(topic) == nullptr) return;
    const bool is_known = wanted.check != "never drained" &&
                          reported_.contains({topic.operations, topic.object, topic.detail});
    if (!is_known && !has_done_as_many(wanted.check)) undone(topic, wanted.check, wanted.text);
  }

  const Baseline& baseline_;
  const RunHistory& history_;
  const Run& run_;
  const EndState& end_;
  const bool is_repeated_;
  const bool is_healed_;  // The last run has had a cluster without faults.
  const Differences found_;
  const Milestones milestones_;
  std::map<std::string, std::ptrdiff_t> balances_;
  std::set<std::tuple<std::string, std::string, std::string>> reported_;
  std::vector<Problem> undone_records_;
  Shortfall result_;
};

}  // namespace

Shortfall shortfall_of(const Baseline& baseline, const RunHistory& history, bool is_repeated) {
  return EndCheck(baseline, history, is_repeated).run();
}

}  // namespace failsim::cli::sweep::checks
