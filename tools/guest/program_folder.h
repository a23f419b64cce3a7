// The files of one VM's program, beside those that the nodes read (node/journal/program_files.h):
//
//   programs/addresses.json     the number of each VM that has been given an address
//   programs/VM_ID/keeper.json  the keeper's process
//   programs/VM_ID/output.log   what a detached program has printed, after output.log.older
//   programs/NUMBER/            the keeper and the lock of a client of `guest exec`
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "node/model/program_status.h"
#include "storage/posix_file.h"
#include "tools/backend/client/client.h"

namespace failsim::cli::guest {

inline constexpr std::uint64_t kMostGuestAddresses = 254;
// The log keeps at least half of this.
inline constexpr std::uint64_t kMostProgramLogBytes = std::uint64_t{8} << 20;

// Throws a Failure unless the VMs of the cluster can have programs.
void require_guest_programs(const ClusterDirectory& directory);
// Throws a Failure if this process runs in a VM, from where a keeper cannot follow the nodes.
void require_own_network(const ClusterDirectory& directory);

class ProgramFolder {
 public:
  // Throws a Failure unless the cluster says that it has this VM.
  static ProgramFolder of_vm(Client& client, const std::string& name);
  // The same, unless a VM of this name has had a program. Such a VM is also found without quorum,
  // in a cluster that has stopped, and after its deletion.
  static ProgramFolder of_program(Client& client, const std::string& name);
  // Returns a free folder for `guest exec`. `lock` becomes its lock.
  static ProgramFolder claim_for_client(const ClusterDirectory& directory, FileDescriptor& lock);

  const std::string& vm_id() const { return vm_id_; }
  const std::string& vm() const { return vm_; }
  std::optional<ProgramStatus> status() const;
  // Returns the VM's loopback address, and assigns it at the first call.
  std::string address(Client& client) const;
  // Returns nothing unless a keeper is alive.
  std::optional<ProcessMark> keeper() const;
  // Returns false if a process of the program is left after the time.
  bool wait_until_free(std::chrono::milliseconds limit) const;
  std::string log() const;

  // Waits for the lock that all programs of the cluster share.
  FileDescriptor lock_all() const;
  // Returns the lock for a new keeper, and empties the log. Throws if the VM has a program.
  FileDescriptor claim() const;
  // Only the holder of the lock calls these.
  void announce_keeper() const;
  void write_status(const ProgramStatus& status) const;
  void append_to_log(std::string_view text) const;

 private:
  ProgramFolder(const ClusterDirectory& directory, std::string vm_id, std::string vm);
  bool is_of_client() const { return vm_.empty(); }

  fs::path path_;
  std::string vm_id_;
  std::string vm_;
};

}  // namespace failsim::cli::guest
