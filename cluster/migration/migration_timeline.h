// Plays live migrations to their ends without a cluster: through their phases and deadlines, with
// the pre-copy policy and the TransferModel that real migrations use. Migrations that overlap share
// their nodes' links.
//
// `migrate --dry-run` and `whatif` take all their figures from here. A copy continues by itself.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "cluster/base/ids.h"
#include "cluster/migration/bandwidth.h"
#include "cluster/migration/deadlines.h"
#include "cluster/migration/dirty_pieces.h"
#include "cluster/migration/precopy_policy.h"
#include "cluster/migration/transfer_model.h"

namespace failsim {

// What the messages and Raft log entries of a migration take on one machine, outside the blackout
// and inside it. A part of the first lies between the end of pre-copy and the guest's pause.
inline constexpr Duration kCoordinationTime = 15 * kMillisecond;
inline constexpr Duration kHandoverTime = 5 * kMillisecond;

// Everything that decides the course of one migration.
struct MigrationPlan {
  DirtyHabit guest;
  std::uint64_t memory_bytes = 0;  // what the first round sends
  LinkLimits link;                 // At least one of them, or the bandwidth limit, is not 0.
  PrecopySettings settings = {};
  PhaseTimes times = {};
  NodeId source = kNoNode;
  NodeId target = kNoNode;
};

struct MigrationForecast {
  // How pre-copy ends: kSwitch if it converges, and kContinue if a deadline comes first.
  PrecopyDecision ends_with = PrecopyDecision::kContinue;
  std::uint32_t rounds = 0;
  std::uint64_t sent_bytes = 0;
  Duration total = 0;
  Duration downtime = 0;  // A migration that fails in Move has paused its guest, too.
  std::uint32_t throttle_percent = 0;
  // These two are empty, or clauses without a full stop.
  std::string not_converging;
  std::string failure;

  bool succeeds() const { return failure.empty(); }
};

class MigrationTimeline {
 public:
  struct Ended {
    TaskId job = 0;
    Time at = 0;
    MigrationForecast forecast;
  };

  // The migration's Setup begins at `start`, or at once if the timeline has passed that time.
  void add(TaskId job, const MigrationPlan& plan, Time start);
  void remove(TaskId job);
  // Plays until the next migration ends, and returns it. Returns nothing if none ends by `limit`.
  std::optional<Ended> run_until(Time limit);

  bool empty() const { return migrations_.empty(); }
  // Returns the number of migrations of which the node is the source or the target.
  std::uint32_t migrations_of(NodeId node) const;

 private:
  enum class Stage : std::uint8_t {
    kSetup,
    kPreCopy,
    kAwaitingMove,
    kLastPages,
    kHandover,
    kPostCopy,
    kEnded
  };

  struct Migration {
    Migration(const MigrationPlan& planned, Time start);

    bool uses_link() const { return stage != Stage::kSetup && stage != Stage::kEnded; }
    Time due_at() const { return deadline == 0 ? next_at : std::min(next_at, deadline); }
    void step(Time now);
    void transfer(Time now);
    void end_round(const RoundEnd& round, Time now);
    void enter(Stage next, Time now);
    void time_out(Time now);

    MigrationPlan plan;
    Time started_at;
    DirtyPieces memory;
    PrecopyPolicy policy;
    TransferModel model;
    Stage stage = Stage::kSetup;
    Time next_at = 0;
    Time deadline = 0;  // 0 if there is none
    std::uint64_t rate = 0;
    Time executed_until = 0;
    Time paused_at = 0;
    MigrationForecast forecast;
  };

  void share_links();

  std::map<TaskId, Migration> migrations_;
  Time now_ = 0;
};

}  // namespace failsim
