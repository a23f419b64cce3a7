// Adds the starts, ends and partitions of guest programs to the incidents that caused them.
#include "node/incident/inquiry.h"
#include "node/incident/phrases.h"

namespace failsim::incident {
namespace {

// A program starts when its guest has booted, which the log records a moment after the outage.
constexpr Duration kProgramFollowsWithin = 2 * kSecond;

const Role* role_of_program(const History& history, const ProgramStatus& program,
                            std::int64_t time) {
  for (const Role& role : history.roles()) {
    if (role.row != nullptr && role.row->vm_id() == program.vm_id) return &role;
  }
  return history.role_named(program.vm, time);
}

}  // namespace

Draft& Inquiry::failure_of_program(const ProgramStatus& program, const ProgramRun& run,
                                   const Role& vm) {
  Draft& draft = draft_for(
      {.kind = Cause::Kind::kCluster,
       .text = "The program " + program.name + " in " + vm.name + " " + run.outcome() + ".",
       .object = vm.object()},
      history_.event_time(run.end_ns));
  draft.has_failure = true;
  return draft;
}

Draft* Inquiry::program_failure_before(const Role& vm, std::int64_t time) {
  for (const ProgramStatus& program : evidence_.programs) {
    const ProgramRun* latest = nullptr;
    for (const ProgramRun& run : program.runs) {
      if (history_.event_time(run.start_ns) <= time) latest = &run;
    }
    if (latest != nullptr && latest->has_failed() && history_.event_time(latest->end_ns) <= time &&
        role_of_program(history_, program, time) == &vm) {
      return &failure_of_program(program, *latest, vm);
    }
  }
  return nullptr;
}

// A keeper sees its host die before the cluster does, which dates the outage by the last message.
Draft* Inquiry::interruption_at(const Role& vm, std::int64_t time) {
  Draft* found = nullptr;
  std::int64_t distance = kProgramFollowsWithin;
  for (Draft& draft : drafts_) {
    for (const Interruption& one : draft.incident.affected) {
      const std::int64_t apart =
          std::max({one.start_ns - time, one.end_ns == 0 ? 0 : time - one.end_ns, std::int64_t{0}});
      if (one.name != vm.name || !one.cause || apart > distance) continue;
      if (!one.restarted && !one.is_still_down() && !one.is_left_off) continue;
      found = &draft;
      distance = apart;
    }
  }
  return found;
}

void Inquiry::add_program_steps(const ProgramStatus& program) {
  if (program.runs.empty()) return;
  const Role* const vm =
      role_of_program(history_, program, history_.event_time(program.runs.back().start_ns));
  if (vm == nullptr) return;
  const auto add = [&](std::int64_t plain_time, const std::string& predicate, Draft* draft,
                       bool follows_guest) {
    const std::int64_t time = history_.event_time(plain_time);
    if (follows_guest) draft = interruption_at(*vm, time);
    if (draft == nullptr) {
      draft = &planned(Cause::Kind::kOperator,
                       "The program " + program.name + " ran in " + vm->name + ".", time);
    }
    remark(*draft, time, {"The program # in @ " + predicate + ".", vm->object(), {}, program.name});
    return draft;
  };
  using enum ProgramRun::Ending;
  for (const ProgramRun& run : program.runs) {
    const bool is_first = &run == &program.runs.front() && program.starts == program.runs.size();
    add(run.start_ns, is_first ? "started" : "started again", nullptr, !is_first);
    if (run.end_ns == 0) continue;
    Draft* const draft =
        add(run.end_ns, run.outcome(),
            run.has_failed() ? &failure_of_program(program, run, *vm) : nullptr,
            run.ending == kReboot || run.ending == kShutdown || run.ending == kTurnedOff);
    for (std::string sentence : run.loss ? run.loss->sentences() : std::vector<std::string>())
      draft->incident.summary.push_back(sentence.replace(0, 1, "In " + vm->name + ", t"));
  }
  // The cluster may have refused the report of the failure, as under `up --no-faults`.
  if (program.runs.back().has_failed() && program.state == ProgramStatus::State::kWaiting)
    failure_of_program(program, program.runs.back(), *vm).is_unresolved = true;
}

// VMs that cannot reach the same others share a sentence. After a restart of the cluster, a fault
// can have the number of an earlier one.
void Inquiry::add_cut_offs(const Suspect& suspect) {
  using Names = std::set<std::string>;
  std::map<std::string, std::string> names;
  for (const ProgramStatus& program : evidence_.programs) names[program.address] = program.vm;
  std::map<std::string, Names> unreachable;
  std::int64_t since = kNever;
  for (const ProgramStatus& program : evidence_.programs) {
    for (const CutOff& cut : program.cut_offs) {
      if (std::ranges::count(suspect.cause.faults, cut.fault) == 0 ||
          cut.time_ns < suspect.start - kProgramFollowsWithin ||
          cut.time_ns - kProgramFollowsWithin > suspect.healed || !names.contains(cut.from) ||
          !names.contains(cut.to))
        continue;
      unreachable[names[cut.from]].insert(names[cut.to]);
      since = std::min(since, std::max(cut.time_ns, suspect.start));
    }
  }
  std::map<Names, Names> senders;
  for (const auto& [from, others] : unreachable) senders[others].insert(from);
  for (const auto& [to, from] : senders) {
    const bool is_mutual = senders.contains(from) && senders.at(from) == to;
    if (is_mutual && std::pair(to.size(), to) < std::pair(from.size(), from)) continue;
    const std::string sentence = first_few({from.begin(), from.end()}) +
                                 (!is_mutual         ? " could not send to "
                                  : from.size() == 1 ? " was cut off from "
                                                     : " were cut off from ") +
                                 first_few({to.begin(), to.end()}) + ".";
    Draft& draft = draft_of(suspect);
    draft.has_failure = true;
    remark(draft, history_.event_time(since), {sentence, "cluster"}).step.text = sentence;
  }
}

}  // namespace failsim::incident
