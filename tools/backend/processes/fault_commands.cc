#include "tools/backend/processes/fault_commands.h"

#include <utility>

#include "tools/base/errors.h"

namespace failsim::cli {

FaultCommands::FaultCommands(const ClusterDirectory& directory,
                             const ClusterDescription& description, const node::Secret& secret,
                             ProcessFaults::Outside outside)
    : teller_(directory, description, secret), pending_heals_(directory, description, secret) {
  Result<std::unique_ptr<FailpointBoard>> board = FailpointBoard::create(directory.path().string());
  if (!board) fail(board.error());
  board_ = board.take();
  outside.board = board_.get();
  outside.note = [this, note = std::move(outside.note)](const json::object& what) {
    note(what);
    if (text_in(what, "what") != kTurned) teller_.tell(what);
  };
  faults_.emplace(std::move(outside));
}

json::object FaultCommands::obey(const std::string& verb, const json::object& command) {
  const std::uint64_t id = number_in(command, "id");
  if (verb == "fault-id") return {{"id", faults_->next_id()}};
  if (verb == "fault-packets") {
    const fault::Kind* const kind = fault::find_kind(text_in(command, "kind"));
    return {{"performed", kind != nullptr && faults_->performs_on_packets(*kind)}};
  }
  if (verb == "fault-list") return {{"faults", faults_->list()}};
  if (verb == "fault-heal") {
    json::array healed = faults_->heal(id == 0 ? std::nullopt : std::optional(id));
    if (id != 0) pending_heals_.heal_on_frozen_nodes(id);
    return {{"faults", std::move(healed)}};
  }
  return faults_->inject(id, text_in(command, "order"), text_in(command, "by"));
}

}  // namespace failsim::cli
