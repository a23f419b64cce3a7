#include "tools/backend/keeper_signals.h"

#include "node/journal/program_files.h"

namespace failsim::cli {

std::optional<ProcessMark> keeper_in(const fs::path& folder) {
  const std::optional<json::object> noted =
      parse_object(read_file(folder / kKeeperFile).value_or(""));
  if (!noted || !is_alive(mark_from_json(*noted))) return std::nullopt;
  return mark_from_json(*noted);
}

void tell_keepers(const ClusterDirectory& directory, KeeperNews news) {
  std::error_code absent;
  for (fs::directory_iterator entry(directory.path() / node::kProgramsFolder, absent), end;
       entry != end; entry.increment(absent)) {
    if (!entry->is_directory(absent)) continue;
    if (const std::optional<ProcessMark> keeper = keeper_in(entry->path())) {
      send_signal(*keeper, signal_for(news));
    } else if (news == KeeperNews::kRestore) {
      remove_file(entry->path() / node::kProgramStatusFile);
    }
  }
}

}  // namespace failsim::cli
