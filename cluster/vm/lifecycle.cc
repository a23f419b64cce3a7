#include "cluster/vm/lifecycle.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <string>

namespace failsim {
namespace {

using enum VmState;

// ---- The table ----------------------------------------------------------------------------------

constexpr VmState kSayTurningOn[] = {kTurningOn};
constexpr VmState kSayTurningOnRestoring[] = {kTurningOn, kRestoring};
constexpr VmState kSayRunning[] = {kRunning};
constexpr VmState kSayPaused[] = {kPaused};
constexpr VmState kSaySaving[] = {kSaving};
constexpr VmState kSayTurningOff[] = {kTurningOff};
constexpr VmState kSayTurningOffDeleteMachine[] = {kTurningOff, kDeleteMachine};
constexpr VmState kSayDeleteMachineTurningOn[] = {kDeleteMachine, kTurningOn};
constexpr VmState kSayDeleteMachineTurnedOff[] = {kDeleteMachine, kTurnedOff};
constexpr VmState kSayTurnedOff[] = {kTurnedOff};
constexpr VmState kSayMergingDrives[] = {kMergingDrives};

constexpr Step kStartFresh[] = {
    {kSayTurningOn, GuestWant::kRunning, GuestCondition::kRunning, Work::kBoot},
    {kSayRunning, GuestWant::kRunning, GuestCondition::kNone},
};
constexpr Step kStartSaved[] = {
    {kSayTurningOnRestoring, GuestWant::kRunning, GuestCondition::kRunning, Work::kRestore},
    {kSayRunning, GuestWant::kRunning, GuestCondition::kNone},
};
constexpr Step kSave[] = {
    {kSaySaving, GuestWant::kSaving, GuestCondition::kSaved, Work::kSave},
    {kSayTurningOffDeleteMachine, GuestWant::kAbsent, GuestCondition::kAbsent},
    {kSayTurnedOff, GuestWant::kAbsent, GuestCondition::kNone},
};
constexpr Step kReset[] = {
    {kSayTurningOff, GuestWant::kAbsent, GuestCondition::kAbsent},
    {kSayDeleteMachineTurningOn, GuestWant::kRunning, GuestCondition::kRunning, Work::kBoot},
    {kSayRunning, GuestWant::kRunning, GuestCondition::kNone},
};
constexpr Step kPause[] = {
    {{}, GuestWant::kFrozen, GuestCondition::kFrozen},
    {kSayPaused, GuestWant::kFrozen, GuestCondition::kNone},
};
constexpr Step kResume[] = {
    {{}, GuestWant::kRunning, GuestCondition::kRunning},
    {kSayRunning, GuestWant::kRunning, GuestCondition::kNone},
};
constexpr Step kTurnOff[] = {
    {kSayTurningOff, GuestWant::kAbsent, GuestCondition::kAbsent},
    {kSayDeleteMachineTurnedOff, GuestWant::kAbsent, GuestCondition::kNone},
};
constexpr Step kShutdown[] = {
    {kSayTurningOff, GuestWant::kShuttingDown, GuestCondition::kAbsent, Work::kShutdown},
    {kSayDeleteMachineTurnedOff, GuestWant::kAbsent, GuestCondition::kNone},
};
constexpr Step kMerge[] = {
    {kSayMergingDrives, GuestWant::kAbsent, GuestCondition::kAbsent, Work::kMerge},
    {kSayTurnedOff, GuestWant::kAbsent, GuestCondition::kNone},
};
constexpr Step kDiscardUndo[] = {{{}, GuestWant::kAbsent, GuestCondition::kNone}};
constexpr Step kDiscardSaved[] = {{kSayTurnedOff, GuestWant::kAbsent, GuestCondition::kNone}};
// The machine stays on.
constexpr Step kRestart[] = {
    {{}, GuestWant::kShuttingDown, GuestCondition::kAbsent, Work::kShutdown},
    {{}, GuestWant::kRunning, GuestCondition::kRunning, Work::kBoot},
    {{}, GuestWant::kRunning, GuestCondition::kNone},
};

constexpr Plan kPlans[] = {
    {VmMethod::kStartUp, kTurnedOff, kRunning, kStartFresh},
    {VmMethod::kStartUp, kSaved, kRunning, kStartSaved},
    {VmMethod::kSave, kRunning, kSaved, kSave},
    {VmMethod::kReset, kRunning, kRunning, kReset},
    {VmMethod::kReset, kPaused, kRunning, kReset},
    {VmMethod::kPause, kRunning, kPaused, kPause},
    {VmMethod::kResume, kPaused, kRunning, kResume},
    {VmMethod::kTurnOff, kRunning, kTurnedOff, kTurnOff},
    {VmMethod::kTurnOff, kPaused, kTurnedOff, kTurnOff},
    {VmMethod::kShutdown, kRunning, kTurnedOff, kShutdown},
    {VmMethod::kForceShutdown, kRunning, kTurnedOff, kShutdown},
    {VmMethod::kMergeUndoDisks, kTurnedOff, kTurnedOff, kMerge},
    {VmMethod::kMergeUndoDisks, kSaved, kSaved, kMerge},
    {VmMethod::kDiscardUndoDisks, kTurnedOff, kTurnedOff, kDiscardUndo},
    {VmMethod::kDiscardSavedState, kSaved, kTurnedOff, kDiscardSaved},
    {VmMethod::kRestart, kRunning, kRunning, kRestart},
    {VmMethod::kCutShort, kTurnedOff, kTurnedOff, kTurnOff},
    {VmMethod::kCutShort, kSaved, kSaved, kTurnOff},
    {VmMethod::kSavePaused, kPaused, kSaved, kSave},
};

struct MethodRow {
  VmMethod method;
  std::string_view name;
  std::string_view verb;
};

constexpr std::array<MethodRow, kVmMethodCount> kMethods = {{
    {VmMethod::kStartUp, "StartUp", "start"},
    {VmMethod::kSave, "Save", "save"},
    {VmMethod::kReset, "Reset", "reset"},
    {VmMethod::kPause, "Pause", "pause"},
    {VmMethod::kResume, "Resume", "resume"},
    {VmMethod::kTurnOff, "TurnOff", "turn-off"},
    {VmMethod::kShutdown, "Shutdown", "shutdown"},
    {VmMethod::kForceShutdown, "ShutdownForce", "force-shutdown"},
    {VmMethod::kMergeUndoDisks, "MergeUndoDisks", "merge-undo-disks"},
    {VmMethod::kDiscardUndoDisks, "DiscardUndoDisks", "discard-undo-disks"},
    {VmMethod::kDiscardSavedState, "DiscardSavedState", "discard-saved-state"},
    {VmMethod::kRestart, "Restart", "restart"},
    {VmMethod::kCutShort, "CutShort", "cut-short"},
    {VmMethod::kSavePaused, "SavePaused", "save-paused"},
}};

const MethodRow& row_of(VmMethod method) {
  const auto index = static_cast<std::size_t>(method);
  assert(index < kMethods.size());
  assert(kMethods[index].method == method);
  return kMethods[index];
}

// ---- Refusals -----------------------------------------------------------------------------------

// "Running or Paused": the states the method is legal in, in the order of the table.
std::string legal_states(VmMethod method) {
  std::string list;
  for (const Plan& plan : kPlans) {
    if (plan.method != method) continue;
    if (!list.empty()) list += " or ";
    list += name(plan.from);
  }
  return list;
}

struct Refusal {
  Code code;
  std::string_view next;
};

bool is_about_files(VmMethod method) {
  return method == VmMethod::kMergeUndoDisks || method == VmMethod::kDiscardUndoDisks ||
         method == VmMethod::kDiscardSavedState;
}

Refusal refusal_about_files(VmState state) {
  if (state == kTurnedOff) return {Code::kVmNoSavedState, "Nothing has to be done."};
  if (state == kSaved)
    return {Code::kInvalidState,
            "Discard the saved state first, because it depends on the undo disks."};
  return {Code::kVmRunning, "Turn it off first."};
}

Refusal refusal_in(VmMethod method, VmState state) {
  if (is_about_files(method) && is_settled(state)) return refusal_about_files(state);
  switch (state) {
    case kTurnedOff:
    case kSaved:
      return {Code::kVmNotRunning, "Start it first."};
    case kRunning:
      return {Code::kVmRunning, "The VM is already running."};
    case kPaused:
      return {Code::kVmPaused, "Resume it first, or turn it off."};
    case kInvalid:
      return {Code::kInvalidState, "See what happened to the VM: failsim explain incident"};
    default:
      return {Code::kInvalidState, "Wait until the current operation has ended, then try again."};
  }
}

}  // namespace

std::span<const Plan> plans() {
  return kPlans;
}

Result<const Plan*> plan_of(VmMethod method, VmState state, std::string_view vm_name) {
  for (const Plan& plan : kPlans) {
    if (plan.method == method && plan.from == state) return &plan;
  }
  const Refusal refusal = refusal_in(method, state);
  std::string message = "Cannot ";
  message += verb(method);
  std::ranges::replace(message, '-', ' ');
  message += is_about_files(method) ? " of VM '" : " VM '";
  message += vm_name;
  message += "': it is ";
  message += name(state);
  message += ", and this is possible only when it is ";
  message += legal_states(method);
  message += ".";
  std::string next(refusal.next);
  if (state == kPaused && method == VmMethod::kPause) next = "Nothing has to be done.";
  return Error{refusal.code, std::move(message), std::move(next)};
}

std::string_view name(VmMethod method) {
  return row_of(method).name;
}

std::string_view verb(VmMethod method) {
  return row_of(method).verb;
}

std::optional<VmMethod> vm_method_of_verb(std::string_view verb) {
  for (const MethodRow& row : kMethods) {
    if (row.verb == verb && is_asked_for(row.method)) return row.method;
  }
  return std::nullopt;
}

std::optional<VmMethod> vm_method_of(std::uint32_t number) {
  if (number >= kMethods.size()) return std::nullopt;
  return static_cast<VmMethod>(number);
}

GuestWant want_meanwhile(Work work) {
  if (work == Work::kBoot || work == Work::kShutdown) return GuestWant::kRunning;
  return work == Work::kMerge ? GuestWant::kAbsent : GuestWant::kFrozen;
}

std::string_view name(Work work) {
  constexpr std::string_view kNames[] = {"", "boot", "restore", "save", "shutdown", "merge"};
  return kNames[static_cast<std::size_t>(work)];
}

}  // namespace failsim
