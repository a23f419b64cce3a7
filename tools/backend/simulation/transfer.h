// The target of a simulated live migration (sender.h is the source).
//
// The Receiver keeps the write counts that it was sent. When the guest resumes, they are compared
// with those in the source's device state, so that a forgotten page is found.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cluster/effects.h"
#include "cluster/migration/precopy.h"
#include "cluster/vm/guest_model.h"
#include "cluster/vm/task_result.h"
#include "tools/backend/simulation/guest.h"
#include "tools/backend/simulation/host.h"
#include "tools/backend/simulation/post_copy.h"

namespace failsim::sim {

// Everything that is not memory, and the source's word that it will not run without a committed
// abort.
struct Release {
  DeviceState device;
  Time started_at = 0;
  Time paused_at = 0;
  Time sent_at = 0;
  pb::MigrationStatistics statistics;  // of the source
  std::vector<pb::MigrationRound> rounds;
  std::optional<Missing> missing;      // post-copy
};

class Receiver {
 public:
  Receiver(Host& host, const TransferOrder& order) : host_(host), order_(order) {}
  ~Receiver();

  void prepare();
  // Of the sender, in order.
  bool accepts() const { return status_ == pb::TRANSFER_READY; }
  // The greeting has no bytes.
  void take_pages(const PageCounts& pages, std::uint64_t bytes);
  void take_following(const PageCounts& pages, std::uint64_t modelled_bytes);
  void take_release(Release release);

  bool is(TaskId job, std::uint64_t attempt) const {
    return order_.job == job && order_.attempt == attempt;
  }
  TaskId job() const { return order_.job; }
  // Everything is here, or everything but the pages that follow.
  bool may_resume() const { return holds_image_; }
  FollowingPages* following() { return following_ ? &*following_ : nullptr; }
  const FollowingPages* following() const { return following_ ? &*following_ : nullptr; }

  // ---- the resume, by the guest's runner ----
  Duration time_before_resume() const;  // a check that has to come first
  const DeviceState& device() const { return release_.device; }
  std::uint64_t hand_over_memory();  // the reservation becomes the guest's
  void resumed();

 private:
  // Takes the step after the delay, unless this attempt is over by then.
  void later(Duration delay, std::function<void(Receiver&)> step);
  void begin_check();
  void verified();
  void note_pages_here();
  void say(pb::TransferStatus status);
  void fail(std::uint32_t task_result, const std::string& why);

  Host& host_;
  const TransferOrder order_;
  pb::TransferStatus status_ = pb::TRANSFER_IDLE;
  std::uint64_t reserved_bytes_ = 0;
  bool holds_image_ = false;
  std::optional<FollowingPages> following_;  // post-copy
  std::vector<std::uint32_t> counts_;
  Release release_;
  pb::MigrationStatistics statistics_;
};

}  // namespace failsim::sim
