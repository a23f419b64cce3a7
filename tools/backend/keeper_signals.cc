#include "tools/backend/keeper_signals.h"

#include <poll.h>

#include "node/base/abstract_socket.h"
#include "node/journal/program_files.h"

namespace failsim::cli {
namespace {

std::vector<fs::path> program_folders(const ClusterDirectory& directory) {
  std::vector<fs::path> folders;
  std::error_code absent;
  for (fs::directory_iterator entry(directory.path() / node::kProgramsFolder, absent), end;
       entry != end; entry.increment(absent)) {
    if (entry->is_directory(absent)) folders.push_back(entry->path());
  }
  return folders;
}

std::string socket_name_of(const ProcessMark& keeper) {
  return "failsim-keeper-" + std::to_string(keeper.pid) + "-" + std::to_string(keeper.start_ticks);
}

}  // namespace

std::optional<ProcessMark> keeper_in(const fs::path& folder) {
  const std::optional<json::object> noted =
      parse_object(read_file(folder / kKeeperFile).value_or(""));
  if (!noted || !is_alive(mark_from_json(*noted))) return std::nullopt;
  return mark_from_json(*noted);
}

void tell_keepers(const ClusterDirectory& directory, KeeperNews news) {
  for (const fs::path& folder : program_folders(directory)) {
    if (const std::optional<ProcessMark> keeper = keeper_in(folder)) {
      send_signal(*keeper, signal_for(news));
    } else if (news == KeeperNews::kRestore) {
      remove_file(folder / node::kProgramStatusFile);
    }
  }
}

FileDescriptor listen_as_keeper() {
  FileDescriptor socket =
      open_abstract_socket(socket_name_of(mark_of(::getpid()).value_or(ProcessMark())), ::bind);
  if (socket.get() < 0 || ::listen(socket.get(), SOMAXCONN) != 0)
    fail_errno("Listening for the other commands failed", "");
  return socket;
}

std::vector<FileDescriptor> call_keepers(const ClusterDirectory& directory) {
  std::vector<FileDescriptor> calls;
  for (const fs::path& folder : program_folders(directory)) {
    const std::optional<ProcessMark> keeper = keeper_in(folder);
    if (!keeper || keeper->pid == ::getpid()) continue;
    FileDescriptor call = connect_to_process(socket_name_of(*keeper), keeper->pid);
    if (call.get() >= 0) calls.push_back(std::move(call));
  }
  return calls;
}

bool has_answered(const FileDescriptor& call, std::chrono::milliseconds limit) {
  pollfd waiting = {call.get(), POLLIN, 0};
  return ::poll(&waiting, 1, static_cast<int>(limit.count())) > 0;
}

void await_keepers(const ClusterDirectory& directory) {
  for (const FileDescriptor& call : call_keepers(directory))
    has_answered(call, std::chrono::seconds(1));
}

}  // namespace failsim::cli
