#include "node/model/program_status.h"

#include "cluster/base/units.h"

namespace failsim {
namespace {

std::string listed_with_rest(const std::vector<std::string>& named, std::uint64_t count,
                             const std::string& rest) {
  std::string text;
  for (const std::string& one : named) text += (text.empty() ? "" : "; ") + one;
  if (count > named.size())
    text += "; and " + rest + " " + std::to_string(count - named.size()) + " more files";
  return text;
}

std::string phrase_for(const LostFile& file) {
  const std::string name = "the " + file.name_change + " of " + file.path;
  if (file.bytes == 0) return file.name_change.empty() ? "the truncation of " + file.path : name;
  const std::string bytes = show_size(file.bytes);
  return file.name_change.empty() ? bytes + " of " + file.path : name + ", and " + bytes + " of it";
}

}  // namespace

std::vector<std::string> DiskLoss::sentences() const {
  std::vector<std::string> phrases;
  phrases.reserve(files.size());
  for (const LostFile& file : files) phrases.push_back(phrase_for(file));
  std::vector<std::string> all;
  if (file_count != 0) {
    all.push_back("The crash lost what was never synced: " +
                  listed_with_rest(phrases, file_count, "changes to") +
                  (file_count > 1 ? " (" + show_size(bytes) + " in all)." : "."));
  }
  if (kept_count != 0) {
    all.push_back("The crash could not undo the unsynced changes to " +
                  listed_with_rest(kept, kept_count, "to") + ".");
  }
  if (all.empty()) all.emplace_back("The crash lost nothing on the disk.");
  return all;
}

std::string ProgramRun::outcome() const {
  constexpr std::array kOutcomes = {"has not ended",
                                    "exited with code ",
                                    "ended because the guest shut down",
                                    "was killed because the guest lost its memory",
                                    "was killed because the VM was turned off",
                                    "was killed because the VM was deleted",
                                    "was stopped by an operator",
                                    "ended with the cluster",
                                    "was killed together with `failsim guest run`"};
  if (crashed_at_sync != 0)
    return "crashed with its guest before sync " + std::to_string(crashed_at_sync);
  return kOutcomes.at(static_cast<std::size_t>(ending)) +
         (ending == Ending::kExited ? std::to_string(exit_code) : "");
}

std::vector<diagnosis::ProgramProblem> problems_of(const std::vector<ProgramStatus>& programs) {
  using diagnosis::ReasonId;
  std::vector<diagnosis::ProgramProblem> problems;
  for (const ProgramStatus& program : programs) {
    const auto add = [&](ReasonId reason, const std::string& cause) {
      problems.push_back({program.vm_id, reason, cause});
    };
    const bool has_exited =
        program.is_detached && program.state == ProgramStatus::State::kWaiting &&
        !program.runs.empty() && program.runs.back().ending == ProgramRun::Ending::kExited;
    if (program.is_abandoned)
      add(ReasonId::kVmProgramGone, "The process of `failsim guest run` was killed.");
    if (has_exited)
      add(ReasonId::kVmProgramGone,
          "The program " + program.name + " " + program.runs.back().outcome() + ".");
    if (program.state == ProgramStatus::State::kRunning && !program.is_healthy) {
      const bool has_failed = !program.runs.empty() && program.runs.back().has_failed();
      add(ReasonId::kVmProgramNotReady,
          "The program " + program.name +
              (has_failed ? " " + program.runs.back().outcome() + ", and is started again."
                          : " does not pass its healthcheck."));
    }
    if (!program.doubt.empty()) add(ReasonId::kVmProgramSpared, program.doubt);
  }
  return problems;
}

}  // namespace failsim
