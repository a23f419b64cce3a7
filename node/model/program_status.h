// What has become of the user's own program in a VM (`failsim guest run`).
//
// The program's keeper writes this, and the object model and the account of incidents read it. It
// is not replicated, and it has no arguments of the command, which may be secrets.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace failsim {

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
  std::string outcome() const {
    constexpr std::array kOutcomes = {"has not ended",
                                      "exited with code ",
                                      "ended because the guest shut down",
                                      "was killed because the guest booted again",
                                      "was killed because the VM was turned off",
                                      "was killed because the VM was deleted",
                                      "was stopped by an operator",
                                      "ended with the cluster",
                                      "was killed together with `failsim guest run`"};
    return kOutcomes.at(static_cast<std::size_t>(ending)) +
           (ending == Ending::kExited ? std::to_string(exit_code) : "");
  }

  std::int64_t start_ns = 0;
  std::int64_t end_ns = 0;
  Ending ending = Ending::kNone;
  int exit_code = 0;  // A signal counts as 128 plus its number.
};

struct ProgramStatus {
  enum class State : std::uint8_t { kWaiting, kRunning, kPaused, kEnded };
  static constexpr std::array kStateNames = {"waiting", "running", "paused", "ended"};
  static constexpr std::size_t kRunsKept = 16;

  std::string vm_id;
  std::string vm;
  std::string name;  // This is the name of the executable file.
  std::string address;
  State state = State::kWaiting;
  std::uint64_t starts = 0;
  std::uint64_t pauses = 0;
  std::vector<ProgramRun> runs = {};  // The oldest comes first.
};

}  // namespace failsim
