#include "node/model/hyperv/program.h"

#include <utility>

#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

const ProgramStatus& program_status(const Object& vm) {
  return vm.snapshot->computers->programs.at(vm.group->vm_id());
}

const ProgramRun& program_run(const Object& run) {
  return program_status(run).runs.at(static_cast<std::size_t>(run.part));
}

constexpr Property kProgramRunProperties[] = {
    {{.json = "start_time"},
     kTime,
     "When the program started.",
     [](const Object& run) -> Value { return program_run(run).start_ns; }},
    {{.json = "end_time"},
     or_null(kTime),
     "When the program ended; null until then, or if nobody recorded that.",
     [](const Object& run) {
       return program_run(run).end_ns == 0 ? Value() : program_run(run).end_ns;
     }},
    {{.json = "exit_code"},
     or_null(kSint32),
     "The exit code. A signal counts as 128 plus its number.",
     [](const Object& run) {
       return program_run(run).end_ns == 0 ? Value() : program_run(run).exit_code;
     }},
    {{.json = "ending"},
     kText,
     "Why the program ended: none, exited, shutdown, reboot, turned-off, deleted, stopped, "
     "cluster-stopped or keeper-killed.",
     [](const Object& run) -> Value {
       return ProgramRun::kEndingNames.at(static_cast<std::size_t>(program_run(run).ending));
     }},
    {{.json = "outcome"},
     kText,
     "The same in words.",
     [](const Object& run) -> Value { return program_run(run).outcome(); }},
};
constexpr Class kProgramRun = {.schema = "ProgramRun",
                               .help = "One start of a guest program, and its end.",
                               .properties = kProgramRunProperties};

Value program_runs(const Object& vm) {
  std::vector<Value> runs;
  for (Object run = vm; run.part < std::ssize(program_status(vm).runs); ++run.part)
    runs.push_back(embed(kProgramRun, run));
  return runs;
}

constexpr Property kGuestProgramProperties[] = {
    {{.json = "name"},
     kText,
     "The name of the executable file.",
     [](const Object& vm) -> Value { return program_status(vm).name; }},
    {{.json = "address"},
     kText,
     "The loopback address of the VM.",
     [](const Object& vm) -> Value { return program_status(vm).address; }},
    {{.json = "state"},
     kText,
     "One of waiting (for the next boot), running, paused and ended.",
     [](const Object& vm) -> Value {
       return ProgramStatus::kStateNames.at(static_cast<std::size_t>(program_status(vm).state));
     }},
    {{.json = "starts"},
     kUint64,
     "How often the program has been started since `guest run`.",
     [](const Object& vm) -> Value { return program_status(vm).starts; }},
    {{.json = "pauses"},
     kUint64,
     "How often the program has been stopped with its guest.",
     [](const Object& vm) -> Value { return program_status(vm).pauses; }},
    {{.json = "runs"},
     many(embedded(kProgramRun)),
     "The latest starts and ends, oldest first.",
     program_runs},
};

}  // namespace

const Class kGuestProgram = {.schema = "GuestProgram",
                             .help = "The program that `failsim guest run` has put into a VM.",
                             .properties = kGuestProgramProperties};

bool has_program(const Snapshot& snapshot, const pb::Vm& vm) {
  ComputerView* const view = snapshot.computers.get();
  if (view == nullptr) return false;
  if (view->load_programs) {
    for (const ProgramStatus& status : std::exchange(view->load_programs, nullptr)())
      view->programs[status.vm_id] = status;
  }
  return view->programs.contains(vm.vm_id());
}

Value program_of_vm(const Object& vm) {
  return has_program(*vm.snapshot, *vm.group) ? embed(kGuestProgram, vm) : Value();
}

}  // namespace failsim::model
