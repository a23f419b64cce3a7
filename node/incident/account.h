// The account of a cluster's incidents: what happened, why, and what is still wrong.
//
// `failsim explain incident` and `explain migration`, the dashboard and the scenario report all
// show it (render.h). It is a pure function of the evidence. docs/internals/outages.md describes
// how causes are found. All times are on the clock of events, which includes `time advance`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/incident/evidence.h"

namespace failsim::incident {

// A setting that decided the length of a wait, with the value that it had at that time.
struct Setting {
  std::string name;
  std::string value;  // It includes the unit, and is empty if it is unknown or differs among VMs.
  bool operator==(const Setting&) const = default;
};

// One line of a timeline. Events that differ only in their object share a step.
struct Step {
  std::int64_t time_ns = 0;
  std::int64_t last_ns = 0;
  std::string text;
  std::vector<Setting> settings = {};
  std::vector<std::string> objects = {};  // Each is written as in "vm/web".
  std::vector<std::uint64_t> events = {};
};

struct Cause {
  // kCluster stands for the cluster's own decisions, such as a failback.
  enum class Kind : std::uint8_t { kFault, kOperator, kCluster, kUnknown };

  Kind kind = Kind::kUnknown;
  std::string text;  // It is a sentence such as "HV02 lost power (fault 3)."
  // There are several if only their combination explains the incident, as for a loss of quorum.
  std::vector<std::uint64_t> faults = {};
  std::string line = {};
  std::string object = {};
  std::string request_id = {};  // An operator's request has this Request-Id, if it is known.
  std::vector<std::string> stopped_nodes = {};  // An operator has stopped or turned off these.
  bool is_quorum_loss = false;                  // The text says that too many votes were lost.
};

// An interval in which a VM, or a role without a VM, did not serve its clients.
struct Interruption {
  std::string name;  // This is the latest name of the VM or the role.
  bool is_vm = true;
  // It is empty for a role that is offline, and for a VM that runs without its network.
  std::optional<pb::Outage::Cause> cause = {};
  std::int64_t start_ns = 0;
  std::int64_t end_ns = 0;  // It is 0 until the interruption ends.
  bool restarted = false;
  bool is_estimate = false;
  bool is_deleted = false;
  std::string from = {};
  std::string to = {};
  TaskId job = 0;
  std::string why_still_down = {};
  bool is_left_off = false;  // The VM did not run when the interruption ended.

  // A VM that the cluster has left off stays down, although it is no longer meant to run.
  bool is_still_down() const { return end_ns == 0 || !why_still_down.empty(); }
  bool is_disconnection() const { return is_vm && !cause; }
};

// Returns the name of its cause, "Offline" or "Disconnected".
std::string kind_of(const Interruption& one);

struct Incident {
  // kPlanned is an operation that worked, such as a drain. kOngoing has not recovered yet.
  enum class Impact : std::uint8_t { kNone, kPlanned, kDegraded, kOutage, kOngoing };

  Cause cause;
  Impact impact = Impact::kNone;
  std::int64_t start_ns = 0;
  std::int64_t end_ns = 0;  // It is 0 while the incident or its fault lasts.
  std::vector<Step> steps = {};
  std::vector<Interruption> affected = {};  // Open ones come first, and then the longest.
  std::vector<TaskId> failed_jobs = {};
  std::vector<std::string> summary = {};
};

struct Account {
  std::string cluster;
  Condition condition = Condition::kRunning;
  std::int64_t now_ns = 0;
  std::int64_t since_ns = 0;
  std::string findings;
  std::string outlook;              // This sentence says what is wrong now. It may be empty.
  bool is_all_clear = false;        // The evidence shows that nothing is wrong now.
  std::vector<Incident> incidents;  // The oldest comes first.
  std::vector<diagnosis::Problem> problems;
  std::vector<std::string> notes;  // These sentences say what the account cannot know.

  std::string headline() const { return outlook.empty() ? findings : findings + " " + outlook; }
};

// Returns the present on the clock of events. `--since 10m` is this time minus 10 minutes.
std::int64_t present_of(const Evidence& evidence);
// Leaves out the incidents that ended before `since_ns`. From `program_since_ns` on, the operator
// is called "the program".
Account account_of(const Evidence& evidence, std::int64_t since_ns = 0,
                   std::int64_t program_since_ns = kNever);
// Returns a sentence for each active fault whose effect the cluster database does not show in full.
std::vector<std::string> faults_beyond_state(const Evidence& evidence);

struct MigrationAccount {
  enum class Outcome : std::uint8_t { kQueued, kRunning, kSucceeded, kFailed, kCanceled };

  TaskId job = 0;
  std::string vm;
  std::string source;
  std::string target;
  Outcome outcome = Outcome::kRunning;
  std::string headline;
  std::int64_t now_ns = 0;
  std::int64_t start_ns = 0;
  std::int64_t end_ns = 0;
  std::vector<Step> steps;
  std::vector<pb::MigrationRound> rounds;
  Duration downtime = 0;
  std::vector<Interruption> affected;
  std::optional<Cause> cause;  // It is set if the migration failed or was canceled.
  std::vector<std::string> summary;
  std::vector<std::string> notes;
};

// `which` is the ID of a job, the name of a VM for its latest migration, or empty for the latest
// migration of the cluster.
Result<MigrationAccount> migration_account_of(const Evidence& evidence, const std::string& which);

}  // namespace failsim::incident
