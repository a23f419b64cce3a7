// The interface of the classes that perform one fault in one run, and what they share.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/faults/cases.h"
#include "tools/analysis/sweep/faults/recorder.h"
#include "tools/analysis/sweep/run_clock.h"
#include "tools/backend/client/client.h"

namespace failsim::cli::sweep {

// The sweep heals its faults itself, so it injects them for the longest possible time.
inline constexpr std::chrono::hours kInjectedFor{24};

struct FaultContext {
  // An alarm can ring after the context is gone, so it shares the ownership of the lock.
  struct Lock {
    std::mutex mutex;
    bool has_program_ended = false;
  };

  Client client;   // Its time limit is short, because the program's request may be held meanwhile.
  Client patient;  // It waits for the cluster before and after the program.
  RunClock& clock;
  const Options& options;
  Run& run;
  std::function<void()> interrupt;
  RequestRecorder recorder{run};
  std::shared_ptr<Lock> lock = std::make_shared<Lock>();
};

// While the program runs, the methods and the alarms are called under the context's lock.
class ActiveFault {
 public:
  // This says what becomes of a request or its response.
  struct Reply {
    json::object message = {};  // See node/api/interception.h. An empty one changes nothing.
    std::chrono::milliseconds delay{0};
  };

  ActiveFault(FaultContext& context, Step step) : context_(context), step_(std::move(step)) {}
  virtual ~ActiveFault() = default;

  const Step& step() const { return step_; }
  bool has_hit() const { return performed_.has_value(); }
  // Returns the value of --for, or the kind's default.
  std::chrono::milliseconds length() const;
  // Returns the length of a delay that outlasts the program's usual wait, even a fixed sleep.
  std::chrono::milliseconds outlasting_length() const;

  // Returns true if the fault is planned for this request.
  virtual bool strikes(const Request& request) const;
  // It is called for the first attempt of such a request, or before the program for its start.
  virtual Reply before_serving(const Request& /*request*/) { return {}; }
  // It is called for each further attempt under the same Request-Id.
  virtual Reply before_serving_again(const Request& /*request*/) { return {}; }
  // It is called for each attempt of such a request until the fault has hit.
  virtual Reply before_responding(const Request& /*request*/) { return {}; }
  virtual void before_other_action(const Request& /*request*/) {}
  // The program has ended, and no alarm rings any more. This heals what is not meant to last.
  virtual void finish() {}
  // All faults have been finished. This waits for the consequences.
  virtual void settle() {}

 protected:
  // Injects one of the cluster's faults, and returns its ID.
  std::uint64_t inject(const std::string& line);
  // Counts a fault that a failpoint has injected as part of this one.
  void adopt(std::uint64_t id);
  void heal(std::uint64_t id) const;
  // Heals all that was injected or adopted, and records the end of the fault.
  void heal_all();
  // Records in the run that the fault has hit. It began with its first injection, or else now.
  void hit(std::vector<std::string> nodes = {});
  // Returns the record of a fault that has hit.
  PerformedFault& record() const { return context_.run.faults[performed_.value()]; }
  // Records that the fault has lasted for its whole length (judge/deadlines.h).
  void expire() const { record().expired_ns = context_.clock.now().count(); }
  void note(const std::string& text) const;
  void after(std::chrono::nanoseconds delay, std::function<void()> callback) const;
  // Calls `is_done` whenever the cluster may have changed, until it returns true.
  void watch(const std::function<bool()>& is_done) const;
  bool has_fired(std::uint64_t failpoint) const;
  const ClusterDirectory& directory() const { return context_.client.directory(); }

  FaultContext& context_;

 private:
  std::function<void()> under_lock(std::function<void()> callback) const;

  const Step step_;
  std::optional<std::int64_t> from_ns_;
  std::vector<std::uint64_t> ids_;
  std::optional<std::size_t> performed_;  // This is the index in Run::faults.
};

// Calls `ask`, and returns false if the cluster has no quorum to answer it.
bool is_served(const std::function<void()>& ask);
// Returns true if work such as a drain or a move is in progress. That needs quorum.
bool has_open_task(Client& client);
// Does nothing if the fault has ended.
void heal_cluster_fault(Client& client, std::uint64_t id);
// Returns when the computer has ended its boot or shutdown, or is stuck in it. If it is on, it then
// also answers.
void wait_until_booted(Client& client, const std::string& node);

template <typename Fault>
std::unique_ptr<ActiveFault> make_fault(FaultContext& context, const Step& step) {
  return std::make_unique<Fault>(context, step);
}

// The table of kinds names these factories.
// They are in request_faults.cc.
extern const MakeFault kRefuseRequest, kKeepRefusing, kFailRead, kLoseAnswer, kDelayAnswer,
    kWithholdAnswer, kInterruptProgram, kNoteSecondCopy;
// They are in work_faults.cc.
extern const MakeFault kFailMigrations, kCancelFirstMigration, kSlowMigrations, kStallMigrations,
    kSlowRepairs;
// They are in node_faults.cc.
extern const MakeFault kKillBefore, kKillSilently, kKillDuring, kKillAfter, kKillQuorum,
    kBeginWithDeadNode, kBeginWithoutWitness, kDelayBoot, kDelayService, kPreventReturn;
// They are in monitor_faults.cc.
extern const MakeFault kBeginWithFailedRoles, kBeginWithOfflineVolumes, kBeginWithNetworkDown;
// They are in capacity_faults.cc.
extern const MakeFault kBeginWithPausedNode, kBeginWithLittleMemory;

}  // namespace failsim::cli::sweep
