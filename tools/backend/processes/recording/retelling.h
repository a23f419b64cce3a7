// A recorded cluster told once more, as the virtual world tells a run of its own: the same witness
// looks at every step of every member, and the same judge hears what it says.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/backend/processes/recording/recorded_cluster.h"
#include "tools/backend/processes/recording/recorded_faults.h"
#include "tools/backend/processes/recording/recorded_guests.h"
#include "tools/backend/processes/recording/recorded_process.h"
#include "tools/check/checker.h"

namespace failsim::cli {

// What somebody else saw of the same run, for example who wrote and read.
struct SeenFact {
  Time at = 0;  // by the kernel's clock
  history::Fact fact;
};

class Retelling {
 public:
  // `cluster` outlives it, and so does `sink`, if any, which gets every fact. `seen` is in order.
  Retelling(const RecordedCluster& cluster, std::vector<SeenFact> seen, history::Sink* sink);

  // What a member knew is gone with its process: `look` is called just before each one ends.
  void before_each_end(std::function<void()> look) { before_end_ = std::move(look); }

  // Tells what happened before this time (the kernel's), as far as it is known, and everything that
  // was seen until then.
  void tell_until(Time until);
  // The cluster was whole and at rest at the end: then nothing may be left over, every replica has
  // the same state and every VM was followed on its way.
  void tell_rest();

  const history::Checker& checker() const { return checker_; }
  const std::deque<RecordedProcess>& processes() const { return processes_; }
  // On the clock of the run, which is 0 at the first thing that was recorded.
  Time now() const { return now_; }

 private:
  struct LastQuantum {  // of a guest that stopped
    Time at = 0;
    const Observed* stopped = nullptr;
  };

  void form();
  Time on_run_clock(Time kernel) const { return kernel - cluster_.began_at; }
  bool tell_next(Time until);
  void tell_seen();
  void tell(const Observed& observed);
  void start(RecordedProcess& process);
  void step(RecordedProcess& process);
  void end_service(RecordedProcess& process, bool computer_is_on);
  void end_service_if_stopped(NodeId node);
  void end_computer(NodeId node);
  void process_ended(const pb::Observation::ProcessEnded& ended);

  const RecordedCluster& cluster_;
  const std::vector<SeenFact> seen_;
  std::function<void()> before_end_;
  Time now_ = 0;
  history::Checker checker_;
  RecordedGuests guests_;
  RecordedFaults faults_;
  RecordedMail mail_;
  RecordedWrites writes_;
  std::deque<RecordedProcess> processes_;  // by the time of their start
  std::map<NodeId, RecordedProcess*> computers_;  // those that are on, with their latest service
  std::vector<LastQuantum> last_quanta_;   // by time
  std::size_t next_start_ = 0;
  std::size_t next_observed_ = 0;
  std::size_t next_quantum_ = 0;
  std::size_t next_seen_ = 0;
  bool is_over_ = false;
};

}  // namespace failsim::cli
