#include "tools/failsim/vm_page.h"

#include <array>
#include <string_view>

#include "cluster/vm/lifecycle.h"
#include "cluster/vm/task_result.h"
#include "tools/failsim/pages.h"

namespace failsim::cli {
namespace {

constexpr std::string_view kVmPageHead = R"(# States of a VM, and results of its tasks

[The life of a VM](../how-to/vms.md) explains them. This page is printed by `failsim help --markdown vm-states`, from
the tables of `cluster/vm/`; a test compares them, and looks in each scenario for what its row says.

)";

struct Cause {
  std::string_view text;
  std::string_view scenario;
};

// By their numbers.
constexpr std::array<Cause, kVmStateCount> kCausesOfStates = {{
    {"None while the VM exists, as the documents demand; once it is deleted it has no state.",
     "vm-deleted-with-what-depends-on-it"},
    {"It was created, turned off or shut down.", "vm-every-method"},
    {"It was saved. No event says so: the last one of a save is TurnedOff.", "vm-every-method"},
    {"Its guest boots.", "vm-boot-takes-its-time"},
    {"Its saved state is read.", "vm-save-and-restore-canceled"},
    {"It has booted, was restored, or was resumed.", "vm-every-method"},
    {"It was paused.", "vm-every-method"},
    {"Its memory is written to its volume.", "vm-save-and-restore-canceled"},
    {"Its guest shuts down, or is ended.", "vm-shutdown-refused-and-forced"},
    {"Its undo disks are merged.", "vm-undo-disks"},
    {"Its guest is gone, on the way to off or to a new boot.", "vm-every-method"},
}};

constexpr std::array<Cause, kVMTaskResultCount> kCausesOfResults = {{
    {"It was done.", "vm-every-method"},
    {"`task cancel`, or the VM was turned off meanwhile.", "vm-save-and-restore-canceled"},
    {"The owner died in the middle of it.", "vm-owner-dies-at-work"},
    {"The node lacks the memory for a guest that starts or grows.", "guest-memory-grows"},
    {"The volume has no space for a saved state, or became Unavailable under a move of files.",
     "volume-full"},
    {"The saved state is damaged, or for another ConfigurationVersion or ProcessorProfile.",
     "vm-saved-state-of-another-machine"},
    {"The guest has not shut down within ShutdownTimeout.", "guest-hangs"},
    {"MaximumMemory is less than the memory that the VM starts with.", "guest-memory-grows"},
    {"The guest crashed while it booted.", "vm-boot-takes-its-time"},
    {"An application refused the shutdown, or the VM was turned off during it.",
     "vm-shutdown-refused-and-forced"},
}};

std::string link_to(std::string_view scenario) {
  return "[" + std::string(scenario) + "](../../tests/scenarios/" + std::string(scenario) + ")";
}

std::string_view scenario_of(const Plan& plan) {
  switch (plan.method) {
    case VmMethod::kMergeUndoDisks:
    case VmMethod::kDiscardUndoDisks:
      return "vm-undo-disks";
    case VmMethod::kRestart:
      return "guest-restarts-and-shuts-down";
    case VmMethod::kCutShort:
      return plan.from == VmState::kSaved ? "vm-save-and-restore-canceled"
                                          : "vm-boot-takes-its-time";
    default:
      return "vm-every-method";
  }
}

std::string cause_of(const Plan& plan) {
  if (is_asked_for(plan.method)) return in_code("vm " + std::string(verb(plan.method)));
  if (plan.method == VmMethod::kRestart) return in_code("guest restart");
  return plan.from == VmState::kSaved ? "a restore is given up" : "a boot is given up";
}

std::string row_of_plan(const Plan& plan) {
  const auto add = [](std::string& list, std::string_view word) {
    list.append(list.empty() ? "" : ", ").append(word);
  };
  std::string events;
  std::string times;
  for (const Step& step : plan.steps) {
    for (const VmState state : step.events) add(events, name(state));
    if (step.takes == Work::kNone) continue;
    add(times, name(step.takes));
    if (may_be_canceled(step.takes) && is_asked_for(plan.method)) times += "\\*";
  }
  const bool is_cut_short = plan.method == VmMethod::kCutShort;
  return page_row({cause_of(plan), is_cut_short ? "" : name(plan.from), events,
                   name(plan.final_state), times, link_to(scenario_of(plan))});
}

}  // namespace

std::string vm_page() {
  std::string text(kVmPageHead);
  text += "## VMVMState\n\n" + page_head({"number", "state", "cause", "scenario"});
  for (std::uint32_t number = 0; number < kCausesOfStates.size(); ++number) {
    const Cause& cause = kCausesOfStates[number];
    text += page_row({std::to_string(number), name(static_cast<VmState>(number)), cause.text,
                      link_to(cause.scenario)});
  }
  text += "\n## Transitions\n\nWhat has an asterisk can be canceled while it takes its time.\n\n" +
          page_head({"cause", "from", "events, in order", "rests in", "takes time", "scenario"});
  for (const Plan& plan : plans()) text += row_of_plan(plan);
  text += "\n## VMTaskResult\n\n" + page_head({"number", "result", "cause", "scenario"});
  for (std::uint32_t number = 0; number < kCausesOfResults.size(); ++number) {
    const Cause& cause = kCausesOfResults[number];
    text += page_row({std::to_string(number), name(static_cast<VMTaskResult>(number)), cause.text,
                      link_to(cause.scenario)});
  }
  return text;
}

}  // namespace failsim::cli
