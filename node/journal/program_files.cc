#include "node/journal/program_files.h"

#include <algorithm>

#include <fcntl.h>

#include "node/incident/evidence_json.h"
#include "storage/posix_file.h"

namespace failsim::node {

bool is_program_kept(const std::filesystem::path& folder) {
  const Result<FileDescriptor> file = open_file(folder / kProgramLockFile, O_RDONLY);
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  return file && ::fcntl(file.value().get(), F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

std::optional<ProgramStatus> read_program(const std::filesystem::path& folder) {
  // A keeper writes its last status before it releases the lock.
  const bool was_kept = is_program_kept(folder);
  const Result<std::optional<std::string>> text = read_file(folder / kProgramStatusFile);
  std::optional<ProgramStatus> status =
      text && text.value() ? incident::decode_program(*text.value()) : std::nullopt;
  if (!status || was_kept || is_program_kept(folder)) return status;
  status->is_abandoned = status->state != ProgramStatus::State::kEnded;
  status->state = ProgramStatus::State::kEnded;
  if (!status->runs.empty() && status->runs.back().ending == ProgramRun::Ending::kNone)
    status->runs.back().ending = ProgramRun::Ending::kKeeperKilled;
  return status;
}

std::vector<ProgramStatus> read_programs(const std::filesystem::path& cluster_directory) {
  std::vector<ProgramStatus> programs;
  std::error_code absent;
  for (std::filesystem::directory_iterator entry(cluster_directory / kProgramsFolder, absent);
       entry != std::filesystem::directory_iterator(); entry.increment(absent)) {
    if (std::optional<ProgramStatus> status = read_program(entry->path()))
      programs.push_back(*std::move(status));
  }
  std::ranges::sort(programs, {}, &ProgramStatus::vm);
  return programs;
}

}  // namespace failsim::node
