#include "tools/backend/processes/fault_commands.h"

#include <utility>

#include "tools/backend/client/fault_rows.h"
#include "tools/base/errors.h"

namespace failsim::cli {

FaultCommands::FaultCommands(const SupervisorOptions& options, ProcessFaults::Outside outside)
    : teller_(options), kept_(options.directory, outside.process, teller_) {
  Result<std::unique_ptr<FailpointBoard>> board = FailpointBoard::create(options.directory.path().string());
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
  const std::uint64_t id = number_in(command, "id"_opt);
  if (verb == "fault-id") return {{"id", faults_->next_id()}};
  if (verb == "fault-packets") {
    const fault::Kind* const kind = fault::find_kind(text_in(command, "kind"));
    return {{"performed", kind != nullptr && faults_->performs_on_packets(*kind)}};
  }
  if (verb == "fault-list" || verb == "fault-heal") {
    const bool heals = verb == "fault-heal";
    const auto only = id == 0 ? std::nullopt : std::optional(id);
    // The files come first, because healing can start a node, which reads them.
    const json::array of_nodes = fault_rows(heals ? kept_.heal(only) : kept_.list(), {});
    json::array rows = heals ? faults_->heal(only) : faults_->list();
    rows.insert(rows.end(), of_nodes.begin(), of_nodes.end());
    return {{"faults", std::move(rows)}};
  }
  const std::string line = text_in(command, "order");
  const auto node = static_cast<NodeId>(number_in(command, "node"_opt));
  if (node == kNoNode) return faults_->inject(id, line, text_in(command, "by"));
  const Result<fault::Order> order = fault::parse_order(line);
  if (!order) fail(order.error());
  kept_.inject(id, {node, order.value()}, text_in(command, "by"));
  return {};
}

}  // namespace failsim::cli
