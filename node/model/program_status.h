// What has become of the user's own program in a VM (`failsim guest run`).
//
// The program's keeper writes this, and the object model and the account of incidents read it. It
// is not replicated, and it has no arguments of the command, which may be secrets.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/diagnosis/diagnosis.h"

namespace failsim {

struct LostFile {
  std::string path;
  std::uint64_t bytes = 0;       // The crash has changed or cut off so many.
  std::string name_change = {};  // It is "creation", "renaming" or "removal" if one was undone.
};

// What a crash has done to the disk of a program.
struct DiskLoss {
  static constexpr std::size_t kMostNamed = 20;

  // Returns one sentence for what was lost, and another if something could not be undone.
  std::vector<std::string> sentences() const;

  std::vector<LostFile> files = {};  // The largest loss comes first.
  std::uint64_t file_count = 0;
  std::uint64_t bytes = 0;
  // These files kept unsynced changes. Each entry is a path with a clause that gives the reason.
  std::vector<std::string> kept = {};
  std::uint64_t kept_count = 0;
};

// One start of the program, and its end. The times are Unix times.
struct ProgramRun {
  enum class Ending : std::uint8_t {
    kNone,
    kExited,
    kShutdown,
    kReboot,
    kTurnedOff,
    kDeleted,
    kStopped,
    kClusterStopped,
    kKeeperKilled,  // Nobody has recorded when that was.
  };
  static constexpr std::array kEndingNames = {"none",    "exited",          "shutdown",
                                              "reboot",  "turned-off",      "deleted",
                                              "stopped", "cluster-stopped", "keeper-killed"};

  bool has_failed() const { return ending == Ending::kExited && exit_code != 0; }
  // Returns a predicate whose subject is the program, such as "exited with code 1".
  std::string outcome() const;

  std::int64_t start_ns = 0;
  std::int64_t end_ns = 0;
  Ending ending = Ending::kNone;
  int exit_code = 0;                  // A signal counts as 128 plus its number.
  std::uint64_t crashed_at_sync = 0;  // The fault crash-at-sync has struck before this sync.
  std::optional<DiskLoss> loss = {};  // It is set after a crash, unless the VM had no disk.
};

// From this Unix time on, a fault has kept the packets of one program from another.
struct CutOff {
  std::int64_t time_ns = 0;
  std::uint64_t fault = 0;
  std::string from = {};  // These two are the programs' addresses.
  std::string to = {};
};

struct ProgramStatus {
  enum class State : std::uint8_t { kWaiting, kRunning, kPaused, kEnded };
  static constexpr std::array kStateNames = {"waiting", "running", "paused", "ended"};
  static constexpr std::size_t kRunsKept = 16;
  static constexpr std::size_t kCutOffsKept = 512;

  bool is_ready() const { return state == State::kRunning && is_healthy; }

  std::string vm_id;
  std::string vm;
  std::string name;  // This is the name of the executable file.
  std::string address;
  State state = State::kWaiting;
  std::uint64_t starts = 0;
  std::uint64_t pauses = 0;
  std::vector<ProgramRun> runs = {};  // The oldest comes first.
  std::vector<CutOff> cut_offs = {};  // The oldest comes first.
  bool has_healthcheck = false;
  // The program has passed its latest healthcheck, or needs none. This is kept during a pause.
  bool is_healthy = false;
  std::uint64_t restarts = 0;  // So many of its starts followed a failure, with `--restart`.
  std::uint64_t syncs = 0;     // This counts since the boot, until the keeper was last called.
  bool is_detached = false;
  // This sentence says that a fault was kinder to the program than a real one. It is usually empty.
  std::string doubt = {};
  bool is_abandoned = false;  // Its keeper was killed. The reader of the status finds that out.
};

// Returns what is wrong with these programs, for the diagnosis.
std::vector<diagnosis::ProgramProblem> problems_of(const std::vector<ProgramStatus>& programs);

}  // namespace failsim
