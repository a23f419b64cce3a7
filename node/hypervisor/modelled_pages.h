// Sends modelled memory from a real process: that of a modelled VM, or the dynamic memory that any
// VM has grown. A closed form says what the guest has dirtied, and the TransferModel says when each
// part leaves. Only the size of a part is sent, and the target acknowledges it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>

#include "cluster/base/time.h"
#include "cluster/migration/dirty_pieces.h"
#include "cluster/migration/transfer_model.h"
#include "node/hypervisor/source_connections.h"
#include "node/hypervisor/source_memory.h"
#include "node/hypervisor/source_reports.h"

namespace failsim::node {

class ModelledPages final : public SourceMemory {
 public:
  // These are asked again before each step.
  struct Surroundings {
    std::function<Time()> executed_until;  // now, or when the guest paused
    std::function<std::uint64_t()> dirty_rate;
    std::function<std::uint64_t()> link_rate;
    std::function<bool()> ends_early;
    std::function<void()> after_progress;  // It may block.
  };

  // The references must outlive this object, and the connections are open.
  ModelledPages(DirtyPieces memory, SourceConnections& connections, SharedLink& link,
                SourceReports& reports, Surroundings around);

  std::uint64_t dirty_bytes() override;
  bool send_round() override { return send_dirty(true); }
  bool send_rest() override;
  Rest name_rest() override { return {{}, dirty_bytes()}; }
  void catch_up() override;

 private:
  // Returns only when every part is acknowledged, so that no answer is left on the connection.
  bool send_dirty(bool may_end_early);
  Io wait(Time until);

  DirtyPieces memory_;
  SourceConnections& connections_;
  SharedLink& link_;
  SourceReports& reports_;
  const Surroundings around_;
  TransferModel model_;
  bool is_in_round_ = false;                  // A round that ended early is continued.
  std::deque<std::uint64_t> unacknowledged_;  // the sizes of the parts, oldest first
  Time executed_until_;
};

}  // namespace failsim::node
