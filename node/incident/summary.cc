#include "node/incident/summary.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "cluster/state/outages.h"
#include "node/base/time_text.h"
#include "node/incident/phrases.h"

namespace failsim::incident {
namespace {

std::string expand(std::string_view pattern, const std::string& subjects, bool is_plural,
                   const std::string& details) {
  std::string text;
  for (std::size_t at = 0; at < pattern.size(); ++at) {
    if (pattern[at] == '[') {
      const std::size_t bar = pattern.find('|', at);
      const std::size_t end = pattern.find(']', bar);
      text +=
          is_plural ? pattern.substr(bar + 1, end - bar - 1) : pattern.substr(at + 1, bar - at - 1);
      at = end;
    } else if (pattern[at] == '@' || pattern[at] == '#') {
      text += pattern[at] == '@' ? subjects : details;
    } else {
      text += pattern[at];
    }
  }
  return text;
}

Step worded(FoldedStep folded) {
  Step step = std::move(folded.step);
  for (const auto& [object, details] : folded.details) step.objects.push_back(object);
  std::ranges::sort(step.events);
  if (!step.text.empty()) {
    if (step.events.size() > 1)
      step.text += " " + counted(step.events.size() - 1, "similar event") + " followed.";
    return step;
  }
  // Objects that are named get a sentence for each detail, so that a reader cannot mismatch them.
  const bool are_named = step.objects.size() <= kNamesShown;
  std::set<std::string> all_details;
  for (const auto& [object, details] : folded.details)
    all_details.insert(details.begin(), details.end());
  std::map<std::set<std::string>, std::vector<std::string>> names;
  for (const auto& [object, details] : folded.details)
    names[are_named ? details : all_details].push_back(object.substr(object.find('/') + 1));
  const std::string kind = step.objects.front().substr(0, step.objects.front().find('/'));
  const std::string noun = kind == "vm" ? "VM" : kind == "group" ? "role" : kind;
  for (const auto& [details, alike] : names) {
    step.text += (step.text.empty() ? "" : " ") +
                 expand(folded.pattern, named_or_counted(alike, noun), alike.size() > 1,
                        first_few({details.begin(), details.end()}));
  }
  if (folded.count > step.objects.size())
    step.text += " This happened " + std::to_string(folded.count) + " times in all.";
  return step;
}

Duration length_until(const Interruption& one, std::int64_t now) {
  return (one.end_ns != 0 ? one.end_ns : now) - one.start_ns;
}

std::string_view outcome_of(const Interruption& one) {
  if (one.is_disconnection())
    return one.end_ns == 0 ? "@ [is|are] still disconnected after #."
                           : "@ [was|were] disconnected for #.";
  if (one.why_still_down == kMayStillRun) return "@ [has|have] been unmonitored for #.";
  if (one.end_ns == 0) return "@ [is|are] still down after #.";
  if (one.is_still_down()) return "@ stopped, and [has|have] not been started again.";
  if (one.is_left_off && !one.is_deleted)
    return "@ [was|were] down for #, and [was|were] then left off.";
  if (one.restarted) return "@ [was|were] down for #, and [was|were] restarted.";
  if (one.cause == pb::Outage::PAGE_WAIT) return "@ stalled for #, waiting for pages.";
  if (one.to.empty())
    return one.is_deleted ? "@ [was|were] down for #, and [has|have] since been deleted."
                          : "@ [was|were] down for #.";
  return one.is_vm ? "@ [was|were] paused for #, and resumed without a restart."
                   : "@ [was|were] offline for #.";
}

Incident::Impact impact_of(const Draft& draft, std::int64_t now) {
  constexpr Duration kLongestBlackout = 2 * kSecond;
  using enum Incident::Impact;
  const std::vector<Interruption>& affected = draft.incident.affected;
  const bool is_orderly = draft.is_planned && !draft.has_failure;
  // An operation that goes well interrupts each VM for a moment, or for its restart.
  const auto is_overdue = [is_orderly, now](const Interruption& one) {
    const bool is_expected =
        one.cause == pb::Outage::OFFLINE_MOVE || one.cause == pb::Outage::RESTART ||
        (one.cause == pb::Outage::LIVE_MIGRATION && length_until(one, now) < kLongestBlackout);
    return one.is_still_down() && !(is_orderly && is_expected && one.why_still_down.empty());
  };
  if (std::ranges::any_of(affected, is_overdue) || (draft.is_unresolved && !is_orderly))
    return kOngoing;
  const bool has_lost_guest = std::ranges::any_of(affected, [](const Interruption& one) {
    return one.cause == pb::Outage::HOST_LOST || one.cause == pb::Outage::LEASE_EXPIRED;
  });
  if (is_orderly && !has_lost_guest) return kPlanned;
  if (std::ranges::any_of(affected, [&draft](const Interruption& one) {
        return !draft.is_planned || one.cause != pb::Outage::LIVE_MIGRATION;
      }))
    return kOutage;
  const bool stalls_writes = draft.suspect != nullptr && draft.suspect->harm == Harm::kStallsVolume;
  return draft.steps.empty() && !draft.may_have_contributed && !stalls_writes ? kNone : kDegraded;
}

}  // namespace

std::vector<std::string> outcomes_of(const std::vector<Interruption>& affected, std::int64_t now) {
  constexpr std::size_t kMostReasons = 4;
  struct Alike {
    std::map<std::string, Duration> lengths;
    std::size_t count = 0;
    bool is_estimate = false;
  };
  std::map<std::tuple<bool, bool, std::string_view, std::string>, Alike> groups;
  std::set<std::string> reasons;
  for (const Interruption& one : affected) {
    if (reasons.size() < kMostReasons) reasons.insert(one.why_still_down);
    Alike& alike = groups[{one.is_still_down(), !one.is_vm, outcome_of(one),
                           reasons.contains(one.why_still_down) ? one.why_still_down : ""}];
    alike.lengths[one.name] += length_until(one, now);
    alike.is_estimate = alike.is_estimate || one.is_estimate;
    ++alike.count;
  }
  std::vector<std::string> sentences;
  for (const auto& [key, alike] : groups) {
    const auto& [is_open, is_role, pattern, why] = key;
    std::vector<std::string> names;
    Duration shortest = kNever;
    Duration longest = 0;
    for (const auto& [name, length] : alike.lengths) {
      names.push_back(name);
      shortest = std::min(shortest, length);
      longest = std::max(longest, length);
    }
    std::string span = span_text(longest);
    if (alike.is_estimate) {
      span.insert(0, "up to ");
    } else if (span_text(shortest) != span) {
      span.insert(0, span_text(shortest) + " to ");
    }
    if (alike.count > names.size()) span += " (the sum of several outages)";
    sentences.push_back(
        expand(pattern, named_or_counted(names, is_role ? "role" : "VM"), names.size() > 1, span));
    if (!why.empty()) sentences.back() += " " + said_of(names.size(), why);
  }
  return sentences;
}

std::vector<std::string> limits_of(const Evidence& evidence, const History& history,
                                   std::int64_t since_ns) {
  std::vector<std::string> notes = evidence.gaps;
  if (evidence.condition == Condition::kNoQuorum) {
    notes.emplace_back(
        "Without quorum, the cluster records nothing, so the latest outages are inferred from "
        "faults and lease times.");
  }
  if (evidence.condition == Condition::kStopped)
    notes.emplace_back("The account ends at the time when the cluster stopped.");
  if (evidence.may_be_stale)
    notes.emplace_back("A node that could not be read may know of later events.");
  if (history.horizon() != 0 && history.horizon() >= since_ns) {
    notes.push_back("The " + counted(history.events().front()->number() - 1, "event") + " before " +
                    node::rfc3339_utc(history.horizon()) +
                    " are gone, so older incidents are missing or incomplete.");
  }
  std::vector<std::string> truncated;
  for (const Role& vm : history.roles()) {
    if (vm.has_lost_outages() && vm.outages.front().start_ns() >= since_ns)
      truncated.push_back(vm.name);
  }
  if (!truncated.empty()) {
    notes.push_back("Older outages of " + first_few(truncated) +
                    " are gone, because a VM keeps only its latest " +
                    std::to_string(kOutagesKept) + ".");
  }
  return notes;
}

Incident finish(Draft draft, const History& history, std::int64_t now) {
  const Incident::Impact impact = impact_of(draft, now);
  Incident incident = std::move(draft.incident);
  incident.impact = impact;
  const bool is_active =
      draft.suspect != nullptr && history.event_time(draft.suspect->healed) > now;
  if (std::ranges::none_of(incident.affected, &Interruption::is_still_down) &&
      !draft.is_unresolved && !is_active)
    incident.end_ns = draft.last_ns;

  for (auto& [key, folded] : draft.steps) incident.steps.push_back(worded(std::move(folded)));
  const std::int64_t end = incident.end_ns != 0 ? incident.end_ns : now;
  if (const auto advances = between(history.advances(), incident.start_ns + 1, end);
      !advances.empty() && impact != Incident::Impact::kNone) {
    const Duration skipped =
        end - incident.start_ns - (history.plain_time(end) - history.plain_time(incident.start_ns));
    incident.steps.push_back({advances.front()->wall_time_ns(), advances.back()->wall_time_ns(),
                              "An operator advanced the clock by " + span_text(skipped) +
                                  ", which the durations include."});
  }
  std::ranges::stable_sort(incident.steps, {}, [](const Step& step) {
    return std::pair(step.time_ns, step.events.empty() ? UINT64_MAX : step.events.front());
  });
  std::ranges::stable_sort(incident.affected, {}, [now](const Interruption& one) {
    return std::pair(!one.is_still_down(), -length_until(one, now));
  });

  const std::vector<std::string> losses =
      std::exchange(incident.summary, outcomes_of(incident.affected, now));
  if (incident.affected.empty() && impact != Incident::Impact::kPlanned &&
      (draft.suspect == nullptr || !draft.suspect->stops_cluster)) {
    incident.summary.emplace_back(draft.may_have_contributed
                                      ? "It may have contributed to another incident."
                                  : incident.end_ns == 0 ? "No outage has been traced to it so far."
                                                         : "No outage was traced to it.");
  }
  incident.summary.insert(incident.summary.end(), losses.begin(), losses.end());
  if (is_active && incident.cause.kind == Cause::Kind::kFault)
    incident.summary.emplace_back("The fault is still active.");
  if (is_active && (draft.suspect->harm == Harm::kSlows || draft.suspect->repeats() ||
                    (draft.suspect->harm == Harm::kDisconnects && incident.affected.empty())))
    incident.summary.emplace_back(
        "It can delay the nodes' reports, so the latest outages may be missing.");
  return incident;
}

}  // namespace failsim::incident
