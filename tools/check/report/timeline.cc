#include "tools/check/report/timeline.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "cluster/event/event_record.h"
#include "cluster/event/sentence.h"
#include "cluster/migration/migration_state.h"
#include "tools/check/fact_names.h"

namespace failsim::history {

std::string phase_name(std::uint32_t phase) {
  if (phase >= kMigrationStateCount) return std::to_string(phase);
  return std::string(name(static_cast<MigrationState>(phase)));
}

void Timeline::take(Time now, const Fact& fact) {
  now_ = now;
  std::visit([this](const auto& one) { draw(one); }, fact);
}

void Timeline::note(Moment::Class type, NodeId node, std::string text, std::string vm) {
  moments_.push_back(Moment{now_, type, node, std::move(vm), std::move(text)});
}

void Timeline::close() {
  const auto end = [this](Span& span) { span.to = std::min(span.to, now_); };
  for (ProcessSpan& process : processes_) end(process.span);
  for (LeaderSpan& leader : leaders_) end(leader.span);
  for (OwnerSpan& owner : owners_) end(owner.span);
  for (ExecutionSpan& execution : executions_) end(execution.span);
  for (PhaseSpan& phase : phases_) end(phase.span);
  for (FaultSpan& fault : faults_) end(fault.span);
}

// ---- Processes ----------------------------------------------------------------------------------

void Timeline::draw(const ClusterFormed& fact) {
  nodes_ = fact.nodes;
  learn_names(fact, names_);
}

void Timeline::change_process(NodeId node, bool runs, bool is_frozen) {
  const auto open = open_process_.find(node);
  if (open != open_process_.end()) processes_[open->second].span.to = now_;
  open_process_.erase(node);
  if (!runs) return;
  open_process_[node] = processes_.size();
  processes_.push_back(ProcessSpan{node, is_frozen, {now_, kNever}});
}

void Timeline::draw(const ProcessStarted& fact) {
  const auto lane = std::lower_bound(nodes_.begin(), nodes_.end(), fact.node);
  if (lane == nodes_.end() || *lane != fact.node) nodes_.insert(lane, fact.node);
  change_process(fact.node, true, false);
  note(Moment::Class::kProcess, fact.node, names_.node(fact.node) + " starts");
}

void Timeline::draw(const ProcessEnded& fact) {
  change_process(fact.node, false, false);
  if (!fact.computer_is_on) {
    for (const std::string& vm : vms_) end_execution(vm, fact.node);
  }
  if (!leaders_.empty() && leaders_.back().node == fact.node) end_leadership();
  note(Moment::Class::kProcess, fact.node,
       names_.node(fact.node) + (fact.computer_is_on ? " stops its Cluster service" : " ends"));
}

void Timeline::draw(const ProcessStopped& fact) {
  if (!open_process_.contains(fact.node)) return;
  change_process(fact.node, true, true);
  note(Moment::Class::kProcess, fact.node, names_.node(fact.node) + " is frozen");
}

void Timeline::draw(const ProcessContinued& fact) {
  const auto open = open_process_.find(fact.node);
  if (open == open_process_.end() || !processes_[open->second].is_frozen) return;
  change_process(fact.node, true, false);
  note(Moment::Class::kProcess, fact.node, names_.node(fact.node) + " resumes");
}

void Timeline::end_leadership() {
  if (!leaders_.empty()) leaders_.back().span.to = std::min(leaders_.back().span.to, now_);
}

void Timeline::draw(const Leads& fact) {
  end_leadership();
  leaders_.push_back(LeaderSpan{fact.node, fact.term, {now_, kNever}});
  note(Moment::Class::kLeader, fact.node,
       names_.node(fact.node) + " is the leader in term " + std::to_string(fact.term));
}

// ---- VMs ----------------------------------------------------------------------------------------

void Timeline::draw(const VmRow& fact) {
  const pb::Vm& vm = *fact.vm;
  vms_.insert(vm.name());
  const Epoch epoch{vm.epoch().recovery(), vm.epoch().counter()};
  const auto open = open_owner_.find(vm.name());
  if (open != open_owner_.end()) {
    OwnerSpan& former = owners_[open->second];
    if (epoch <= former.epoch) return;
    former.span.to = now_;
  }
  open_owner_[vm.name()] = owners_.size();
  owners_.push_back(OwnerSpan{vm.name(), vm.owner(), epoch, {now_, kNever}});
}

void Timeline::draw(const Executes& fact) {
  vms_.insert(fact.vm);
  const std::pair key(fact.vm, fact.node);
  const auto open = open_execution_.find(key);
  if (open != open_execution_.end() && executions_[open->second].span.to >= now_) {
    executions_[open->second].span.to = fact.until;
    return;
  }
  open_execution_[key] = executions_.size();
  executions_.push_back(ExecutionSpan{fact.vm, fact.node, {now_, fact.until}});
}

void Timeline::end_execution(const std::string& vm, NodeId node) {
  const auto open = open_execution_.extract(std::pair(vm, node));
  if (open.empty()) return;
  Span& span = executions_[open.mapped()].span;
  span.to = std::min(span.to, now_);
}

void Timeline::draw(const Stops& fact) {
  end_execution(fact.vm, fact.node);
}

// ---- Events and migrations ----------------------------------------------------------------------

void Timeline::draw(const EventApplied& fact) {
  const pb::EventRecord& event = *fact.event;
  if (event.number() <= last_event_) return;
  last_event_ = event.number();
  learn_names(event, names_);
  const std::string vm = vm_of(event);
  const bool is_setting = is_event(event.kind(), "property");
  note(is_setting ? Moment::Class::kClient : Moment::Class::kEvent, event.node(),
       sentence_of(event, names_.node(event.node())), vm);
  moments_.back().event = event.number();
  if (is_event(event.kind(), "vm-deleted")) {
    const auto open = open_owner_.extract(vm);
    if (!open.empty()) owners_[open.mapped()].span.to = now_;
  }
  if (!is_event(event.kind(), "migration-state")) return;
  const TaskId job = event_field(event, "job_id").number();
  if (job != 0) migration_state_changed(vm, job, event_field(event, "to").named().value());
}

void Timeline::migration_state_changed(const std::string& vm, TaskId job, std::uint32_t to) {
  const auto open = open_phase_.extract(vm);
  if (!open.empty()) {
    phases_[open.mapped()].span.to = now_;
    phases_[open.mapped()].next = to;
  }
  if (to >= kMigrationStateCount || !is_under_way(static_cast<MigrationState>(to))) return;
  open_phase_[vm] = phases_.size();
  phases_.push_back(PhaseSpan{vm, job, to, to, {now_, kNever}});
}

void Timeline::draw(const TaskRow& fact) {
  if (!fact.task->has_job()) return;
  migrations_[fact.task->id()] = Ends{fact.task->job().source(), fact.task->job().target()};
}

void Timeline::draw(const RoundEnded& fact) {
  rounds_.emplace_back(now_, fact);
  const char* decision = fact.is_decided                               ? "waits for the switchover"
                         : fact.decision == PrecopyDecision::kContinue ? "continues"
                         : fact.decision == PrecopyDecision::kSwitchForced ? "forces the switchover"
                         : fact.decision == PrecopyDecision::kFail         ? "is aborted"
                         : fact.decision == PrecopyDecision::kPostCopy ? "continues in post-copy"
                                                                       : "switches over";
  note(Moment::Class::kRound, fact.node,
       "round " + std::to_string(fact.round + 1) + " of job " + std::to_string(fact.job) +
           " sent " + show_size(fact.bytes_sent) + ", " + show_size(fact.dirty_bytes) +
           " dirty: " + decision,
       fact.vm);
}

void Timeline::draw(const ImageVerified& fact) {
  note(Moment::Class::kRound, fact.node,
       "the memory after job " + std::to_string(fact.job) +
           (fact.match ? " is intact" : " is NOT intact"),
       fact.vm);
}

// ---- Messages and faults ------------------------------------------------------------------------

void Timeline::draw(const Sent& fact) {
  under_way_[fact.id] = messages_.size();
  messages_.push_back(Message{fact, {now_, kNever}});
}

void Timeline::draw(const Received& fact) {
  const auto found = under_way_.extract(fact.id);
  if (!found.empty()) messages_[found.mapped()].span.to = now_;
}

void Timeline::draw(const FaultInjected& fact) {
  faults_.push_back(FaultSpan{fact.id, fact.text, fact.nodes, {now_, kNever}});
  note(Moment::Class::kFault, fact.nodes.empty() ? kNoNode : fact.nodes.front(), fact.text);
}

void Timeline::draw(const FaultHealed& fact) {
  for (FaultSpan& fault : faults_) {
    if (fault.id != fact.id || fault.span.to != kNever) continue;
    fault.span.to = now_;
    if (fault.span.from == now_) continue;  // it struck at once
    note(Moment::Class::kFault, fault.nodes.empty() ? kNoNode : fault.nodes.front(),
         "over: " + fault.text);
  }
}

// ---- Clients and judgements ---------------------------------------------------------------------

void Timeline::draw(const WriteAcknowledged& fact) {
  note(Moment::Class::kClient, kNoNode, fact.name + " is '" + fact.value + "', acknowledged");
}

void Timeline::draw(const Expectation& fact) {
  // The periodic checks of invariants have no text. The list of invariants counts them.
  if (!fact.held || fact.text.empty()) return;
  note(Moment::Class::kClient, kNoNode, fact.rule + " holds: " + fact.text);
}

void Timeline::draw(const Violated& fact) {
  note(Moment::Class::kViolation, kNoNode, fact.rule + ": " + fact.text);
}

}  // namespace failsim::history
