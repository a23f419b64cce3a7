// The pacing, the window and the timeout of a migration's data connection.
//
// This is the only model of how memory crosses a link. Modelled VMs on real processes and the
// simulation step it as acknowledgements arrive. Forecasts and `whatif` acknowledge each part at
// once (migration_timeline.h). The sender of real pages does not use it, and is its witness.
//
// The caller asks next() what to do until the answer is to wait. It asks again at that time, or
// earlier if an acknowledgement arrives or the rate changes. The model guarantees:
//  * A part leaves the source only after the time that it takes at the rate of the moment.
//  * The source stops when kWindowTime's worth of bytes is unacknowledged.
//  * Only acknowledged bytes are progress, and only they end a round of pre-copy.
#pragma once

#include <cstdint>

#include "cluster/base/time.h"
#include "cluster/migration/dirty_memory.h"
#include "cluster/migration/precopy_policy.h"

namespace failsim {

inline constexpr Duration kPartTime = 20 * kMillisecond;
inline constexpr Duration kWindowTime = 250 * kMillisecond;
// After pre-copy has converged, the source waits this long for Move before each further round.
inline constexpr Duration kCatchUpInterval = 20 * kMillisecond;

class TransferModel {
 public:
  enum class Action : std::uint8_t {
    kWait,      // until `until`
    kSend,      // `bytes`, which are the last that were taken from the memory
    kEndRound,  // `round` says what it measured
    kStandBy,   // The caller allows no part, and everything that was sent is acknowledged.
    kTimeOut,   // The target has acknowledged nothing for kStreamSilenceLimit.
  };
  struct Step {
    Action action = Action::kWait;
    Time until = kNever;
    std::uint64_t bytes = 0;
    RoundEnd round = {};
  };
  // The last round ends without an acknowledgement, because the handover follows its bytes on the
  // same connection.
  enum class Round : std::uint8_t { kPreCopy, kLast };

  // The rate is not 0. It also applies to the rest of the part that is on the link.
  void set_rate(std::uint64_t bytes_per_second, Time now);
  // This may cut the previous round short. A part that is on the link is still sent.
  void begin_round(Round round, DirtyMemory& memory, Time now);
  void acknowledge(std::uint64_t bytes, Time now);
  // The guest's writes until `now` must be in `memory`. With a `largest_part` of 0, the transfer
  // comes to rest. The time at rest is not part of the round's duration.
  Step next(Time now, DirtyMemory& memory, std::uint64_t largest_part);

  // Returns the size of a part that takes kPartTime.
  std::uint64_t usual_part() const;
  // Returns a size with which the first round skips no percentage, as a breakpoint requires.
  std::uint64_t fine_part() const;
  std::uint64_t first_round_bytes() const { return first_round_bytes_; }
  std::uint64_t sent_bytes() const { return sent_bytes_; }
  std::uint64_t acknowledged_bytes() const { return acknowledged_bytes_; }
  std::uint64_t unacknowledged_bytes() const { return sent_bytes_ - acknowledged_bytes_; }
  std::uint64_t unsent_bytes(const DirtyMemory& memory) const {
    return memory.dirty_bytes() + part_bytes_;
  }

 private:
  Step send_part(Time now);
  Step end_round(Time now, const DirtyMemory& memory) const;

  std::uint64_t rate_ = 0;
  std::uint64_t first_round_bytes_ = 0;
  std::uint64_t sent_bytes_ = 0;
  std::uint64_t acknowledged_bytes_ = 0;
  Time acknowledged_at_ = 0;  // or when the oldest unacknowledged part was sent, if that is later

  std::uint64_t part_bytes_ = 0;  // on the link
  Time part_ends_at_ = kNever;    // kNever once the link has been idle

  Round round_ = Round::kPreCopy;
  Time round_began_at_ = 0;
  std::uint64_t sent_before_round_ = 0;
  bool has_taken_all_ = false;
  Time resting_since_ = kNever;
  Duration rested_ = 0;
};

}  // namespace failsim
