// What guests did, as the node processes and the shared volume wrote it down, told to a witness.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/migration/handover.h"
#include "storage/proto/observation.pb.h"
#include "tools/check/checker.h"

namespace failsim::cli {

class RecordedGuests {
 public:
  explicit RecordedGuests(history::Checker& checker) : checker_(checker) {}

  // Of a node process. Times in it are on the clock of the run.
  void happened(const handover::Process& boot, const pb::Observation& observation);
  // Told once more, later: when its last quantum began, a guest that stopped had a lease or not.
  void ran_last(const handover::Process& boot, const std::string& vm, Time at);
  void volume_wrote(const pb::Observation::VolumeWrote& wrote);
  // The lease of the process lasts until then.
  void lease_lasts(const handover::Process& process, Time until);
  // A later Cluster service of the same boot takes over the guests. The hypervisor keeps writing its
  // observations under the name of the boot.
  void service_restarted(const handover::Process& service, Incarnation boot);
  bool has_service_stopped(const handover::Process& service) const;
  // The computer has ended.
  void ended(const handover::Process& process);

  // What the process holds now.
  invariants::Holdings holdings(const handover::Process& process) const;

 private:
  struct Guest {
    std::uint64_t boot_id = 0;
    bool is_held_by_transfer = false;
  };
  struct Execution {
    Epoch epoch;
    bool is_unleased = false;
  };
  struct Site {  // of a process
    bool has_service_stopped = false;
    Time lease_until = 0;
    std::map<std::string, Execution> executing;
    std::map<std::string, Guest> guests;
    std::set<std::pair<std::string, TaskId>> transfers;
  };
  struct Journal {
    Epoch epoch;
    std::uint64_t counter = 0;
    handover::Process writer;
  };

  handover::Process service_of(const handover::Process& boot) const;
  void record(const std::string& vm, const Epoch& epoch, std::uint64_t counter,
              const handover::Process& writer);

  history::Checker& checker_;
  std::map<handover::Process, Site> sites_;
  std::map<handover::Process, handover::Process> services_;  // the latest one of each boot
  std::map<std::string, Journal> journals_;
};

}  // namespace failsim::cli
