// The source of a simulated live migration. It carries out the stages of a TransferOrder by
// stepping the TransferModel (cluster/migration/transfer_model.h) as its timers fire and the
// Receiver's acknowledgements arrive.
//
// A guest with pages sends the write count of each. For a modelled VM, only sizes travel.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "cluster/effects.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/migration/sending_time.h"
#include "cluster/migration/transfer_model.h"
#include "cluster/vm/task_result.h"
#include "tools/backend/simulation/guest.h"
#include "tools/backend/simulation/host.h"
#include "tools/backend/simulation/post_copy.h"

namespace failsim::sim {

class Sender {
 public:
  Sender(Host& host, const TransferOrder& order);
  ~Sender();

  void order(const TransferOrder& order);
  bool is(TaskId job, std::uint64_t attempt) const {
    return order_.job == job && order_.attempt == attempt;
  }
  TaskId job() const { return order_.job; }
  std::uint32_t rounds() const { return policy_.rounds(); }
  std::uint64_t bytes_sent() const { return model_.sent_bytes(); }
  // Returns null except in post-copy, after the release.
  PageServer* server() { return server_ ? &*server_ : nullptr; }
  // Fills in the fields that describe the transfer.
  void describe(pb::PeerMessage::LiveReply& reply) const;

 private:
  // Returns a function that takes `step` on the source's host, unless this attempt is over by then.
  std::function<void()> guarded(std::function<void(Sender&)> step) const;
  std::function<void()> when_broken() const;

  void connect();
  void begin_round();
  void advance();
  void wake_at(Time time);
  std::uint64_t largest_part() const;
  void send_part(std::uint64_t bytes);
  void stand_by();
  void end_round(const RoundEnd& end);
  void pause();
  void send_rest();
  void send_release();

  fault::Breakpoint position() const;
  std::uint64_t rate() const;
  // Returns null if the guest of this migration is no longer here.
  Guest* guest() const;
  // Fails the transfer and returns false if its connection or its guest is gone.
  bool check_connection_and_guest();

  void lose_connection();
  void fail(const std::string& why, VMTaskResult result = VMTaskResult::kUnexpectedError);
  void report_failure(VMTaskResult result, const std::string& message);
  void report(pb::TransferStatus status);
  TransferReport current_report() const;
  pb::MigrationStatistics statistics() const;

  Host& host_;
  pb::Reason::Code failed_for_ = pb::Reason::OTHER;
  TransferOrder order_;
  TransferModel model_;
  PrecopyPolicy policy_;
  PrecopyDecision decision_ = PrecopyDecision::kContinue;
  std::optional<PageServer> server_;

  std::uint64_t connection_ = 0;  // A transfer does not continue on another connection.
  bool is_in_round_ = false;
  bool is_finishing_ = false;
  Time wakes_at_ = kNever;
  Time started_at_ = 0;

  pb::TransferStatus status_ = pb::TRANSFER_IDLE;
  Time reported_at_ = 0;
  std::uint32_t reported_percent_ = 0;
  SendingTime sending_;
};

}  // namespace failsim::sim
