// The sandbox in which the scripts of remote clients run: bubblewrap, with private user, PID, mount
// and network namespaces. Scripts see the system's libraries, PowerShell, failsim's modules and
// their account's disk. They can reach the cluster only through the inherited channel.
#pragma once

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "cluster/base/error.h"
#include "cluster/base/units.h"
#include "storage/posix_file.h"
#include "tools/windows/gateway/accounts.h"
#include "tools/windows/gateway/computer.h"

namespace failsim::remote {

// These limit the disk of an account.
inline constexpr std::uint64_t kDiskBytes = 256 * kMebibyte;
inline constexpr std::uint64_t kDiskFiles = 20000;

// A running sandbox. It ends with this object, or with the thread that has started it.
class SandboxProcess {
 public:
  SandboxProcess(pid_t pid, FileDescriptor information, std::uint64_t memory_limit);
  ~SandboxProcess();
  SandboxProcess(const SandboxProcess&) = delete;
  SandboxProcess& operator=(const SandboxProcess&) = delete;

  // Returns a message if the sandbox exceeds its memory or process limit.
  std::optional<std::string> excess();
  // Returns the exit status. A process that is still running after `limit` counts as failed.
  int exit_status(std::chrono::milliseconds limit = std::chrono::seconds(1));

 private:
  pid_t pid_;                   // of bubblewrap; 0 when it is reaped
  FileDescriptor information_;  // where bubblewrap names the first process inside
  cli::fs::path root_;          // of its files, once that is known
  const std::uint64_t memory_limit_;
};

class Sandbox {
 public:
  // Standard input, output and error, and the channel.
  using Descriptors = std::array<int, 4>;

  // Finds the programs, and gives each account a disk in memory that only this process and its
  // children see. To be called before there are threads. The error says what to install.
  // `memory_limit` applies to one PowerShell process with its children.
  static Result<Sandbox> prepare(const cli::ClusterDirectory& directory,
                                 const std::vector<Account>& accounts, std::uint64_t memory_limit);

  // This applies to the processes that start afterwards.
  void set_variable(const std::string& name, const std::string& value);
  cli::fs::path disk_of(const Account& account) const { return folder_ / account.user / "disk"; }

  // Starts PowerShell once. If that fails, the error gives the reason and says what to do.
  std::optional<Error> try_start(const Account& account) const;

  // Runs pwsh with these arguments; a Failure if it cannot.
  std::unique_ptr<SandboxProcess> start(const Account& account, const Computer& computer,
                                        const std::vector<std::string>& arguments,
                                        const Descriptors& descriptors) const;

 private:
  cli::fs::path folder_;              // of the disks
  std::vector<std::string> command_;  // bubblewrap, with what is the same for all
  std::uint64_t memory_limit_ = 0;
};

}  // namespace failsim::remote
