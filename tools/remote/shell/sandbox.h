// Where the scripts of remote clients run: bubblewrap, with namespaces of their own for users,
// processes, mounts and the network. They see the system's libraries, PowerShell, our modules and
// the disk of their account. Their only way to the cluster is the channel that they inherit.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "cluster/error.h"
#include "storage/posix_file.h"
#include "tools/remote/accounts.h"

namespace failsim::remote {

// A running sandbox. It ends with this object, or with the thread that has started it.
class Confined {
 public:
  Confined(pid_t pid, FileDescriptor information);
  ~Confined();
  Confined(const Confined&) = delete;
  Confined& operator=(const Confined&) = delete;

  // What it has too much of, memory or processes, in a sentence.
  std::optional<std::string> excess();
  // When it has closed its channel: the status that it ends with.
  int exit_status();

 private:
  pid_t pid_;                   // of bubblewrap; 0 when it is reaped
  FileDescriptor information_;  // where bubblewrap names the first process inside
  cli::fs::path root_;          // of its files, once that is known
};

class Sandbox {
 public:
  // Standard input, output and error, and the channel.
  using Descriptors = std::array<int, 4>;

  // Finds the programs, and gives each account a disk in memory that only this process and its
  // children see. To be called before there are threads. The error says what to install.
  static Result<Sandbox> prepare(const cli::ClusterDirectory& directory,
                                 const std::vector<Account>& accounts);

  // Runs pwsh with these arguments; a Failure if it cannot.
  std::unique_ptr<Confined> start(const Account& account, const std::vector<std::string>& arguments,
                                  const Descriptors& descriptors) const;

 private:
  cli::fs::path folder_;              // of the disks
  std::vector<std::string> command_;  // bubblewrap, with what is the same for all
};

}  // namespace failsim::remote
