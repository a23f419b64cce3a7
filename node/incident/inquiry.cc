#include "node/incident/inquiry.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cluster/event/sentence.h"
#include "cluster/state/node_ids.h"

namespace failsim::incident {

void Episodes::begin(const std::string& object, std::int64_t time, Draft& draft) {
  end(object, time);
  std::vector<Episode>& list = episodes_[object];
  list.push_back({list.empty() ? time : std::max(time, list.back().to), kNever, &draft});
}

Draft* Episodes::end(const std::string& object, std::int64_t time) {
  std::vector<Episode>& list = episodes_[object];
  if (list.empty() || list.back().to != kNever) return nullptr;
  list.back().to = std::max(time, list.back().from);
  return list.back().draft;
}

const Episodes::Episode* Episodes::first_within(const std::string& object, std::int64_t from,
                                                std::int64_t to) const {
  const auto list = episodes_.find(object);
  if (list == episodes_.end()) return nullptr;
  const auto found = std::ranges::upper_bound(list->second, from, {}, &Episode::to);
  return found != list->second.end() && found->from <= to ? &*found : nullptr;
}

const Episodes::Episode* Episodes::latest(const std::string& object, std::int64_t time) const {
  const auto list = episodes_.find(object);
  if (list == episodes_.end()) return nullptr;
  const auto later = std::ranges::upper_bound(list->second, time, {}, &Episode::from);
  return later == list->second.begin() ? nullptr : &*std::prev(later);
}

Draft* Episodes::at(const std::string& object, std::int64_t time) const {
  const Episode* episode = latest(object, time);
  return episode != nullptr && time <= episode->to ? episode->draft : nullptr;
}

void Episodes::mark_unresolved() const {
  for (const auto& [object, list] : episodes_) {
    if (!list.empty() && list.back().to == kNever) list.back().draft->is_unresolved = true;
  }
}

Inquiry::Inquiry(const Evidence& evidence, std::int64_t program_since)
    : evidence_(evidence),
      state_(evidence.state),
      history_(state_, program_since),
      blame_(evidence, history_),
      now_(present_of(evidence)) {
  for (const Suspect& suspect : blame_.suspects()) {
    Draft& draft = drafts_.emplace_back();
    draft.suspect = &suspect;
    draft.named = {&suspect};
    draft.is_planned = suspect.is_graceful;
    draft.may_have_contributed = suspect.is_failpoint;
    draft.incident.cause = suspect.cause;
    draft.last_ns = draft.incident.start_ns = history_.event_time(suspect.start);
  }
  for (const Record* event : history_.events()) follow_infrastructure(*event);
  follow_local_events();
  for (const Role& role : history_.roles()) {
    follow_resources(role);
    follow_adapters(role);
    follow_jobs(role);
  }
  for (auto& [id, job] : jobs_) follow_job(id, job);
  // A preemption joins the incident of the VM that needed the memory, so it comes last.
  for (const bool preemptions : {false, true}) {
    for (const Role& vm : history_.roles()) {
      for (const pb::Outage& outage : vm.outages) {
        if ((outage.cause() == pb::Outage::PREEMPTION) == preemptions) follow_outage(vm, outage);
      }
    }
  }
  for (const Role& role : history_.roles()) {
    if (role.is_vm) add_vm_steps(role);
  }
  add_unrecorded_outages();
  for (const ProgramStatus& program : evidence.programs) add_program_steps(program);
  for (const Suspect& suspect : blame_.suspects()) {
    add_cut_offs(suspect);
    add_suspect_steps(suspect);
  }
  for (const auto& [id, node] : state_.nodes()) {
    if (Draft* absent = absences_.at(object_of(id), kNever)) add_hindrances(*absent, id, now_);
  }
  for (const Episodes* episodes : {&absences_, &drains_, &volumes_, &silences_})
    episodes->mark_unresolved();
}

std::string Inquiry::sentence(const Record& event) const {
  return sentence_of(event, node_name_in_event(state_, event));
}

Draft& Inquiry::draft_for(Cause cause, std::int64_t time) {
  constexpr Duration kSameIncident = 60 * kSecond;
  auto& alike = recent_[cause.request_id + cause.text];
  if (!cause.request_id.empty() && !alike.empty()) return *alike.begin()->second;
  const auto later = alike.upper_bound(time + kSameIncident);
  if (later != alike.begin()) {
    Draft& known = *std::prev(later)->second;
    if (!cause.faults.empty() || time <= known.last_ns + kSameIncident) return known;
  }
  Draft& draft = drafts_.emplace_back();
  draft.incident.cause = std::move(cause);
  draft.last_ns = draft.incident.start_ns = time;
  alike[time] = &draft;
  return draft;
}

Draft& Inquiry::planned(Cause::Kind kind, std::string text, std::int64_t time) {
  Draft& draft = draft_for({kind, std::move(text)}, time);
  draft.is_planned = true;
  return draft;
}

Draft& Inquiry::requested(const Record& event, const std::string& deed) {
  return requested_as(event, history_.actor(event.wall_time_ns()) + deed);
}

Draft& Inquiry::requested_as(const Record& event, std::string sentence) {
  const std::int64_t time = event.wall_time_ns();
  // One reset consists of several requests.
  if (event.context().is_reset())
    return planned(Cause::Kind::kOperator, history_.actor(time) + " reset the cluster.", time);
  return draft_for({.kind = Cause::Kind::kOperator,
                    .text = std::move(sentence),
                    .object = event.object(),
                    .request_id = event.context().request_id()},
                   time);
}

Draft& Inquiry::planned(const Record& request, const std::string& deed) {
  Draft& draft = requested(request, deed);
  draft.is_planned = true;
  return draft;
}

Draft& Inquiry::draft_of(const Suspect& suspect) {
  return drafts_[static_cast<std::size_t>(&suspect - blame_.suspects().data())];
}

Draft& Inquiry::draft_for(const Verdict& verdict, const std::string& symptom, std::int64_t time) {
  if (verdict.causes.size() == 1) return draft_of(*verdict.causes.front());
  Cause cause;
  if (verdict.causes.empty()) {
    cause.text = symptom + " The cause is unknown.";
    cause.is_quorum_loss = symptom == kQuorumSymptom;
    if (!verdict.candidates.empty()) cause.text += " Any of these could explain it:";
  } else {
    cause.kind = Cause::Kind::kOperator;
    cause.is_quorum_loss = verdict.is_quorum_loss;
    cause.text = verdict.is_quorum_loss ? "Too many votes were lost:" : "Several faults combined:";
    time = history_.event_time(verdict.causes.back()->start);
  }
  const Suspects& named = verdict.causes.empty() ? verdict.candidates : verdict.causes;
  for (const Suspect* suspect : named) {
    cause.text += " " + suspect->cause.text;
    draft_of(*suspect).may_have_contributed = true;
  }
  for (const Suspect* suspect : verdict.causes) {
    if (suspect->cause.kind == Cause::Kind::kFault) cause.kind = Cause::Kind::kFault;
    std::ranges::copy(suspect->cause.faults, std::back_inserter(cause.faults));
    std::ranges::copy(suspect->cause.stopped_nodes, std::back_inserter(cause.stopped_nodes));
  }
  Draft& draft = draft_for(std::move(cause), time);
  draft.named.insert(named.begin(), named.end());
  return draft;
}

FoldedStep& Inquiry::remark(Draft& draft, std::int64_t time, const Remark& remark) {
  std::string key = remark.object.substr(0, remark.object.find('/')) + remark.pattern;
  for (const Setting& setting : remark.settings) key += setting.name;
  FoldedStep& folded = draft.steps[key];
  if (folded.count++ == 0) {
    folded.pattern = remark.pattern;
    folded.step = {time, time, "", remark.settings};
  }
  for (std::size_t i = 0; i < remark.settings.size(); ++i) {
    if (folded.step.settings[i] != remark.settings[i]) folded.step.settings[i].value.clear();
  }
  folded.step.time_ns = std::min(folded.step.time_ns, time);
  folded.step.last_ns = std::max(folded.step.last_ns, time);
  std::set<std::string>& details = folded.details[remark.object];
  if (!remark.detail.empty()) details.insert(remark.detail);
  draft.incident.start_ns = std::min(draft.incident.start_ns, time);
  draft.last_ns = std::max(draft.last_ns, time);
  return folded;
}

void Inquiry::remark(Draft& draft, const Record& event, const Remark& remark) {
  this->remark(draft, event.wall_time_ns(), remark).step.events.push_back(event.number());
}

void Inquiry::quote(Draft& draft, const Record& event, std::vector<Setting> settings) {
  const std::string alike = event.kind() + event_field(event, "to").named().name() +
                            field(event, "result") + field(event, "outcome") + field(event, "does");
  Step& step =
      remark(draft, event.wall_time_ns(), {alike, event.object(), std::move(settings)}).step;
  if (step.text.empty()) step.text = sentence(event);
  step.events.push_back(event.number());
  if (standing_of(event).level <= EventLevel::kError) draft.has_failure = true;
}

void Inquiry::add_interruption(Draft& draft, const Role& role, Interruption interruption) {
  interruption.name = role.name;
  interruption.is_vm = role.is_vm;
  interruption.is_deleted = role.row == nullptr && !state_.core_groups().contains(role.name);
  if (interruption.is_still_down() && !interruption.is_disconnection()) still_down_.insert(&role);
  // A guest's last sign of life is a little older than the fault that stopped it.
  if (draft.suspect == nullptr || !draft.suspect->stops_guests())
    draft.incident.start_ns = std::min(draft.incident.start_ns, interruption.start_ns);
  draft.last_ns = std::max({draft.last_ns, interruption.start_ns, interruption.end_ns});
  draft.incident.affected.push_back(std::move(interruption));
}

void Inquiry::add_suspect_steps(const Suspect& suspect) {
  const std::int64_t start = history_.event_time(suspect.start);
  const Duration detection = history_.detection_time(start);
  const std::int64_t noticed =
      history_.event_time(std::min(suspect.start + detection, evidence_.now_ns));
  const Verdict quorum = suspect.is_graceful || suspect.stops_cluster || suspect.repeats()
                             ? Verdict()
                             : blame_.for_lost_quorum(noticed);
  if (!quorum.causes.empty() && quorum.causes.back() == &suspect) {
    // Any event proves that the cluster had quorum.
    const auto later = between(history_.events(), noticed, kNever);
    if (later.empty() ||
        blame_.for_lost_quorum(blame_.after(later.front()->wall_time_ns(), detection)).causes !=
            quorum.causes) {
      Draft& draft = draft_for(quorum, "", start);
      draft.has_failure = true;
      remark(
          draft, start,
          {"No node could reach a majority of the votes, so the cluster lost quorum.", "cluster"});
    }
  }
  Draft& draft = draft_of(suspect);
  if (suspect.healed > evidence_.now_ns || suspect.healed == suspect.start) return;
  const std::int64_t healed = history_.event_time(suspect.healed);
  draft.last_ns = std::max(draft.last_ns, healed);
  if (draft.steps.empty() && draft.incident.affected.empty()) return;
  if (suspect.cause.kind == Cause::Kind::kFault) {
    remark(draft, healed, {"The fault ended.", "cluster"});
  } else if (suspect.harm == Harm::kFreezes) {
    remark(draft, healed, {"The freeze ended.", "cluster"});
  }
}

}  // namespace failsim::incident
