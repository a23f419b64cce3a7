// Records the requests of one run, and performs the faults of its case when their requests arrive.
//
// Nodes are killed with the fault `kill`. Faults during a live migration are failpoints, so they
// hit at the same step in every run. All methods are thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "tools/analysis/sweep/cases.h"
#include "tools/analysis/sweep/interceptor.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

class RunFaults {
 public:
  // `duration` is how long a node stays dead and how long a slow answer takes. `run` must outlive
  // this object, and belongs to it until finish() has returned.
  RunFaults(const Client& client, const Case& faults, std::chrono::milliseconds duration, Run& run);

  // Follows one request from its arrival to its response.
  void intercept(const Interception& interception);
  // Notices failpoints that have hit, and restarts the nodes that are due. Call it often.
  void tick();
  // Heals all faults, and returns when the killed nodes have processes again.
  void finish();

 private:
  using Clock = std::chrono::steady_clock;

  struct Planned {
    Step step;
    bool has_begun = false;
    bool has_hit = false;
    bool has_fired = false;       // The failpoint has acted, but its victim may still be exiting.
    std::uint64_t failpoint = 0;  // the ID of its fault, while it is armed
  };
  struct Outage {
    std::vector<std::string> nodes;
    Clock::time_point until;
  };

  void record(Request& request);
  void note(const std::string& kind, const std::string& text);
  Planned* planned_for(const Request& request);
  void hit(Planned& planned);
  json::object before_serving(Planned& planned, const Request& request);
  json::object before_responding(Planned& planned, const Request& request);
  std::vector<std::string> voters_to_kill(const std::string& spared);
  void kill(Planned& planned, const std::vector<std::string>& nodes);
  void arm(Planned& planned, const std::string& point, const std::string& terms);
  void follow_failpoints();
  void heal(std::uint64_t fault) const;
  void end_outages(Clock::time_point due);

  const std::chrono::milliseconds duration_;
  std::mutex mutex_;
  Client client_;
  Run& run_;
  std::vector<Planned> planned_;
  std::map<std::string, std::string> names_by_id_;  // The key is the Request-Id of a change.
  std::map<std::string, std::size_t> occurrences_;
  std::uint64_t last_event_ = 0;
  std::map<std::uint64_t, Outage> outages_;  // The key is the ID of the fault.
};

}  // namespace failsim::cli::sweep
