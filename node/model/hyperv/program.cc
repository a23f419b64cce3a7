#include "node/model/hyperv/program.h"

#include <algorithm>

#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::model {
namespace {

const ProgramStatus& program_status(const Object& vm) {
  return *std::ranges::find(programs_in(*vm.snapshot), vm.group->vm_id(), &ProgramStatus::vm_id);
}

const ProgramRun& program_run(const Object& run) {
  return program_status(run).runs.at(static_cast<std::size_t>(run.part));
}

Value lost_paths(const Object& run) {
  std::vector<Value> paths;
  for (const LostFile& file : program_run(run).loss.value_or(DiskLoss()).files)
    paths.emplace_back(file.path);
  return paths;
}

Value loss_in_words(const Object& run) {
  if (!program_run(run).loss) return {};
  std::string text;
  for (const std::string& sentence : program_run(run).loss->sentences())
    text += (text.empty() ? "" : " ") + sentence;
  return text;
}

constexpr Property kProgramRunProperties[] = {
    {{.json = "start_time"},
     kTime,
     "When the program started.",
     [](const Object& run) -> Value { return program_run(run).start_ns; }},
    {{.json = "end_time"},
     or_null(kTime),
     "When the program ended; null until then, or if nobody recorded that.",
     [](const Object& run) { return null_if_zero(program_run(run).end_ns); }},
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
    {{.json = "lost_bytes"},
     or_null(kUint64),
     "How many unsynced bytes the crash has lost; null unless the run ended with a crash of its "
     "disk.",
     [](const Object& run) {
       return program_run(run).loss ? program_run(run).loss->bytes : Value();
     }},
    {{.json = "lost_files"}, many(kText), "The files with the largest losses.", lost_paths},
    {{.json = "loss"}, or_null(kText), "What the crash has lost, in words.", loss_in_words},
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
    {{.json = "is_ready"},
     kFlag,
     "True if the program runs, and has passed its latest healthcheck or has none.",
     [](const Object& vm) -> Value { return program_status(vm).is_ready(); }},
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
  return std::ranges::count(programs_in(snapshot), vm.vm_id(), &ProgramStatus::vm_id) != 0;
}

Value program_of_vm(const Object& vm) {
  return has_program(*vm.snapshot, *vm.group) ? embed(kGuestProgram, vm) : Value();
}

}  // namespace failsim::model
