#include "node/journal/action_journal.h"

#include <chrono>
#include <sstream>

#include <fcntl.h>

#include "node/incident/evidence_json.h"
#include "node/journal/program_files.h"
#include "storage/posix_file.h"

namespace failsim::node {

bool ActionJournal::exists() const {
  std::error_code absent;
  return std::filesystem::is_directory(folder_, absent);
}

std::optional<Error> ActionJournal::maintain() const {
  std::error_code absent;
  const std::uintmax_t bytes = std::filesystem::file_size(newer_half(), absent);
  if (absent) return failsim::create_directory(folder_);
  if (bytes < kHalfBytes) return std::nullopt;
  const bool discards = std::filesystem::exists(older_half(), absent);
  if (auto error = rename_file(newer_half(), older_half())) return error;
  return discards ? append({incident::ActionNote::What::kTruncated}) : std::nullopt;
}

std::optional<Error> ActionJournal::append(incident::ActionNote note) const {
  if (!exists()) return std::nullopt;
  if (note.action.start_ns == 0)
    note.action.start_ns =
        std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  const Result<FileDescriptor> file = open_file(newer_half(), O_WRONLY | O_CREAT | O_APPEND);
  if (!file) return file.error();
  // The line break comes first, so that a torn line does not damage the next note.
  return append_all(file.value(), newer_half(), "\n" + encode_note(note));
}

incident::ActionLog ActionJournal::read() const {
  const incident::ActionNote lost{incident::ActionNote::What::kTruncated};
  incident::ActionLog actions;
  for (const std::filesystem::path& half : {older_half(), newer_half()}) {
    const Result<std::optional<std::string>> text = read_file(half);
    if (!text) actions.add(lost);
    std::istringstream lines(text ? text.value().value_or("") : "");
    for (std::string line; std::getline(lines, line);) {
      if (!line.empty()) actions.add(incident::decode_note(line).value_or(lost));
    }
  }
  return actions;
}

void ActionJournal::add_to(incident::Evidence& evidence) const {
  evidence.programs = read_programs(folder_.parent_path());
  if (is_disk_full(folder_.parent_path()))
    evidence.gaps.emplace_back(
        "The disk of this machine is full, so the latest notes and events may be missing.");
  if (exists()) return read().add_to(evidence);
  evidence.gaps.emplace_back(
      "An older release started this cluster, so faults and kills are known only from the events.");
}

}  // namespace failsim::node
