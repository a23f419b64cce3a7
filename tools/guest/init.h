// The processes that a keeper forks to start a program: they build the VM's computer around it.
//
//   keeper -> builder   enters new namespaces, mounts the disk, forks init, and exits
//             init      is process 1 of the VM: sets up its root, starts the program, reaps orphans
//
// The keeper must have no other thread when it forks, and must be a subreaper, so that init becomes
// its child.
#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "cluster/base/time.h"
#include "tools/backend/program/process_tree.h"

namespace failsim::cli::guest {

enum class Isolation : std::uint8_t {
  kNone,
  kProcesses,  // The program has a PID namespace, so that none of its processes can be left behind.
  kMachine,    // It also has a disk and a clock.
};

struct BootPlan {
  Isolation isolation = Isolation::kMachine;
  std::vector<std::string> command = {};  // If it is empty, init only sets up the computer.
  std::string healthcheck = {};           // This is a line for sh, or empty.
  bool restarts = false;                  // A failure of the program does not end the computer.
  Environment environment = {};
  std::filesystem::path directory = {};  // This is the program's working directory.
  std::vector<std::filesystem::path> shares = {};
  std::uint8_t vm_number = 0;
  Duration uptime = 0;
  std::array<int, 3> streams = {-1, -1, -1};  // With -1, the program inherits the keeper's.
  int terminal = -1;
  int network = -1;  // This namespace is needed for kMachine, and optional otherwise.
  int lock = -1;     // Init keeps this descriptor until the last process has ended.
};

// The builder and init send these on the channel.
namespace boot_message {
inline constexpr char kInit[] = "i";        // The ID of the process follows.
inline constexpr char kDisk[] = "d";        // It carries /dev/fuse. Init then needs the server.
inline constexpr char kOwnDisk[] = "o";     // It is like kDisk, in a namespace with only one user.
inline constexpr char kTraps[] = "t";       // It carries the program's listener (trapped_calls.h).
inline constexpr char kCheckTraps[] = "u";  // It carries that of a healthcheck.
inline constexpr char kStarted[] = "s";     // The program has been forked.
inline constexpr char kFailed[] = "f";      // The reason follows. It can replace any other message.
inline constexpr char kChecked[] = "h";     // The healthcheck's exit code and its output follow.
inline constexpr char kExited[] = "x";  // The program's exit code follows. Init awaits kRestart.
// The keeper sends these.
inline constexpr char kShutdown[] = "q";  // It is about to signal the program.
inline constexpr char kCheck[] = "c";
inline constexpr char kEndCheck[] = "e";
inline constexpr char kRestart[] = "r";
}  // namespace boot_message

// This is the builder.
[[noreturn]] void build_computer(const BootPlan& plan, int channel);

}  // namespace failsim::cli::guest
