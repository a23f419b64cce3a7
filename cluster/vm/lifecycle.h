// What the methods of a virtual machine do: the state diagram as one table.
//
// docs/reference/vm-states.md is printed from it. Source: "Virtual Machine State Diagram" (Virtual Server
// 2005) and the pages of IVMVirtualMachine. Save is the odd one: its last announcement is TurnedOff
// while the State property then reads Saved, hence Plan::final_state beside the events.
//
// How to perform a Plan: enter the steps in order. Entering a step announces its events in order
// and makes `want` the wanted guest; the next step is entered once the guest reports `wait`. When
// the last step has been entered the property takes `final_state`. A plan is named by (method,
// from), so a replica stores those two and the number of the step. A step that `takes` time is
// entered like any other, but its guest is kept as `want_meanwhile` says until that time is over.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/vm/vm_state.h"

namespace failsim {

enum class VmMethod : std::uint8_t {
  kStartUp,
  kSave,
  kReset,
  kPause,
  kResume,
  kTurnOff,
  kShutdown,
  kForceShutdown,
  kMergeUndoDisks,
  kDiscardUndoDisks,
  kDiscardSavedState,
  // No client asks for these.
  kRestart,    // the guest does, from within
  kCutShort,   // what is left to do of an operation that was given up in the middle
  kSavePaused  // The cluster takes a paused VM offline. A client cannot save a paused VM.
};
inline constexpr std::size_t kVmMethodCount = 14;

constexpr bool is_asked_for(VmMethod method) {
  return method < VmMethod::kRestart;
}
constexpr bool shuts_down(VmMethod method) {
  return method == VmMethod::kShutdown || method == VmMethod::kForceShutdown;
}

// What the guest has to be before the next step is entered.
enum class GuestCondition : std::uint8_t {
  kNone,     // nothing to wait for: the last step
  kRunning,  // executing
  kFrozen,   // in memory, not executing
  kAbsent,   // no guest process
  kSaved     // its memory is completely and durably written
};

// What the owner of the VM keeps its guest at while a step is current. Numbered as pb::GuestWant.
enum class GuestWant : std::uint8_t {
  kAbsent = 0,
  kRunning = 1,
  kFrozen = 2,
  kSaving = 3,       // stop it and write its state to the shared volume
  kShuttingDown = 4  // let it end its work, and then itself
};

// The work in a step that takes time.
enum class Work : std::uint8_t { kNone, kBoot, kRestore, kSave, kShutdown, kMerge };

GuestWant want_meanwhile(Work work);
// Hyper-V lets nobody take a shutdown back.
constexpr bool may_be_canceled(Work work) {
  return work != Work::kNone && work != Work::kShutdown;
}

struct Step {
  std::span<const VmState> events;  // announced in this order on entry; may be empty
  GuestWant want = GuestWant::kAbsent;
  GuestCondition wait = GuestCondition::kNone;
  Work takes = Work::kNone;
};

struct Plan {
  VmMethod method = VmMethod::kStartUp;
  VmState from = VmState::kInvalid;         // the State property before
  VmState final_state = VmState::kInvalid;  // the State property after
  std::span<const Step> steps;              // at least one; only the last waits for kNone
};

// Every plan there is, in the order of the methods. Lives as long as the program.
std::span<const Plan> plans();

// The plan of `method` for a VM whose State property is `state`; never null.
// Errors, each saying what was refused, where, why and what to do next:
//   kVmNotRunning  the VM is TurnedOff or Saved and the method needs a guest
//   kVmRunning     the VM runs, and the method is not for one that does
//   kVmNoSavedState  DiscardSavedState of a VM that is TurnedOff
//   kVmPaused      StartUp, Save or Pause of a paused VM
//   kInvalidState  the VM is between two settled states, or in none
Result<const Plan*> plan_of(VmMethod method, VmState state, std::string_view vm_name);

// The documented name of the method, for example "TurnOff".
std::string_view name(VmMethod method);

// The verb of the command line, for example "turn-off".
std::string_view verb(VmMethod method);
// Of those that clients ask for.
std::optional<VmMethod> vm_method_of_verb(std::string_view verb);
std::optional<VmMethod> vm_method_of(std::uint32_t number);

std::string_view name(Work work);

}  // namespace failsim
