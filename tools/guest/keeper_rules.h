// Decides what becomes of a VM's program: when it starts, pauses and dies, and whether its disk
// loses anything. docs/reference/guest-programs.md has each case.
//
// The class is pure. The keeper tells it what has happened, calls follow(), and performs the steps.
#pragma once

#include <optional>
#include <vector>

#include "cluster/base/time.h"
#include "node/hypervisor/guest_feed.pb.h"
#include "node/model/program_status.h"
#include "tools/guest/network/flow.h"

namespace failsim::cli::guest {

inline constexpr Duration kStopGrace = 5 * kSecond;

// What the nodes report at one moment.
struct Sight {
  std::optional<pb::GuestActivity> guest = {};  // It is set while a guest makes progress.
  const pb::VmStanding* vm = nullptr;           // It is null unless a living node has reported.
  bool has_lost_memory = false;                 // Every host that had the guest has died.
};

struct KeeperStep {
  enum class Kind : std::uint8_t {
    kStart,
    kPause,
    kResume,
    kTerminate,
    kKill,
    // The cluster may refuse these three, so they are repeated until the VM shows their effect.
    kReportFailure,
    kReportRecovery,
    kCrashGuest,
  };

  Kind kind;
  ProgramRun::Ending ending = ProgramRun::Ending::kNone;  // These two are for kKill.
  bool is_crash = false;

  bool operator==(const KeeperStep&) const = default;
};

class KeeperRules {
 public:
  using Ending = ProgramRun::Ending;

  struct Options {
    bool is_detached = false;
    bool is_signals_only = false;
    bool follows_failed_program = false;  // The VM may still have that program's failure.
  };

  KeeperRules(Time now, Options options)
      : options_(options), began_(now), must_recover_(options.follows_failed_program) {}

  std::vector<KeeperStep> follow(Time now, const Sight& sight);
  // follow() has to be called by then, even if nothing happens.
  Time next_deadline() const { return deadline_; }

  // A second request does not wait for the program.
  void ask_to_stop();
  void note_cluster_end();
  // The cluster is about to stop or to be reset, which is no crash.
  void spare_disk(Time now) { spared_at_ = now; }
  // The nodes start again from a snapshot, so the program's boot is over.
  void note_restore();
  void note_crash_at_sync() { must_crash_guest_ = true; }
  // Returns why the program has ended by itself.
  Ending note_exit(int exit_code);

  // Returns why the keeper has nothing more to do, once that is so.
  std::optional<Ending> result() const { return has_program_ ? std::nullopt : leaves_for_; }
  // Returns true once the program has started, or has to wait for its guest.
  bool has_settled() const { return has_settled_; }
  // This is valid from follow() on, so also before its steps are performed.
  Flow flow() const { return flow_; }
  Duration uptime(Time now) const { return now - booted_at_; }

 private:
  // The failure of the program has yet to be reported, or the cluster has yet to recover from it.
  enum class Alarm : std::uint8_t { kNone, kDue, kRaised };

  void follow_program(Time now, const Sight& sight);
  void follow_booted_guest(Time now, const Sight& sight);
  Flow flow_for(Time now, const Sight& sight);
  void start(Time now, const pb::GuestActivity& guest);
  void ask_to_end(Time now, Ending ending, Duration grace);
  void set_paused(Time now, bool is_paused);
  void kill(Ending ending);
  void forget_program(Ending ending);
  void repeat(Time now, KeeperStep::Kind request, Duration interval);
  bool is_before(Time now, Time time);
  bool is_own_boot(const pb::GuestActivity& guest) const;

  const Options options_;
  const Time began_;
  std::vector<KeeperStep> steps_;
  Time deadline_ = kNever;
  Flow flow_ = Flow::kSilent;
  bool has_seen_vm_ = false;
  bool has_settled_ = false;
  std::optional<Ending> leaves_for_;

  // The program has been started in this boot, and is not started again in it.
  std::optional<pb::GuestActivity> boot_;
  Time booted_at_ = 0;
  Alarm alarm_ = Alarm::kNone;
  bool must_recover_;
  bool must_crash_guest_ = false;
  Time next_request_ = 0;

  // These describe the present run of the program.
  bool has_program_ = false;
  bool has_shut_down_ = false;
  bool has_crashed_ = false;
  Ending asked_to_end_ = Ending::kNone;
  Ending must_kill_ = Ending::kNone;
  std::optional<Time> paused_at_;
  std::optional<Time> terminates_at_;
  Time grace_until_ = 0;  // After SIGTERM, the program runs until then, whatever its guest does.
  std::optional<Time> spared_at_;
};

}  // namespace failsim::cli::guest
