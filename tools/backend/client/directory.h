// The directory of a cluster: what lies where, and who runs.
//
//   cluster.json     what ClusterDescription holds: written last when a cluster is created
//   bootstrap.json   what every store was formatted with
//   secret           by which the programs of the cluster recognise each other
//   token            for other clients of the nodes' HTTP interface
//   certificate.pem  of the nodes, for clients on other machines; certificate-key.pem with it
//   endpoints.json   there while the cluster is ready: addresses, ports and process ids
//   processes.json   there while a supervisor runs: every process by id and start time
//   lock             held by the supervisor as long as it lives
//   control.sock     where the supervisor takes commands
//   winrm.json       there while the gateway for WinRM listens: endpoint, user, password
//   strict           there while the cluster refuses loudly what remote clients miss
//   coverage.json    what remote clients have asked for; remote/ is their disk
//   observed-*.fsobs what the supervisor noted, if the cluster is recorded; the same in volume/
//   actions/         the journal of faults and actions (node/journal/action_journal.h)
//   programs/        the programs in VMs (node/journal/program_files.h)
//   evidence.json    the last state of a virtual cluster, for `failsim explain`
//   node-K/          store, node.log, run.json and recordings (*.fsrec, *.fsobs) of a node
//   share-witness/   the same of a witness, as disk-witness/
//   volume/          the shared volume
//   snapshots/       a folder for each snapshot (tools/backend/snapshot_files.h)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/names.h"
#include "node/base/address.h"
#include "node/guard/secret.h"
#include "node/power/computer_status.h"
#include "tools/base/files.h"
#include "tools/base/json.h"
#include "tools/base/process.h"

namespace failsim::cli {

inline constexpr std::uint16_t kPeerPort = 3343;
inline constexpr std::uint16_t kMigrationPort = 6600;
inline constexpr std::uint16_t kApiPort = 7080;
inline constexpr std::uint16_t kVolumePort = 3260;
inline constexpr std::uint32_t kMaximumNodes = kLastNode;
inline constexpr std::uint64_t kDefaultNodeMemory = std::uint64_t{4} << 30;

struct ClusterDescription {
  std::string name;
  std::string subnet;       // "127.X.Y"
  std::uint32_t nodes = 0;  // the highest number; ClusterDirectory::nodes() has those there are
  std::uint64_t node_memory_bytes = 0;
  std::uint64_t record_limit_bytes = 0;  // of a recording; 0 = the nodes are not recorded
  std::uint64_t place = 0;  // ClusterDirectory::place() when it was started last; 0 = not noted
  ClusterNames names = {};
  bool is_virtual = false;  // The supervisor simulates the nodes, and the directory keeps nothing.

  std::string node_address(std::uint32_t node) const;
  std::string volume_address() const { return subnet + ".254"; }
  std::string control_address() const { return subnet + node::kControlHost; }
};

// Nothing but letters, digits, '.', '_' and '-', beginning with a letter or digit, at most 64
// bytes; otherwise a usage error. `what` is "snapshot" or "cluster".
void check_name(const std::string& what, const std::string& name);

// A child of the supervisor: "node-K" or "volume".
struct RunningChild {
  std::string name;
  ProcessMark process;
  std::uint32_t instance = 0;  // A node had this instance when it booted.
  bool is_frozen = false;      // This is set only for a simulated node.
};

struct RunningProcesses {
  ProcessMark supervisor;
  std::vector<RunningChild> children;
  node::Computers computers = {};
  // The supervisor has another wire format than this program. Only its processes are known then.
  bool has_other_format = false;

  const RunningChild* find(const std::string& name) const;
};

class ClusterDirectory {
 public:
  explicit ClusterDirectory(fs::path path) : path_(std::move(path)) {}

  const fs::path& path() const { return path_; }
  // Another one for each directory: a copy is not the original, whatever its files say.
  std::uint64_t place() const;
  // Returns true if place() has returned `noted`, here or on the other side of a VM's disk.
  bool has_place(std::uint64_t noted) const;
  // A place is an inode number, of which the disk of a VM preserves only this many low bits.
  static constexpr int kPlaceBits = 40;
  fs::path cluster_file() const { return path_ / "cluster.json"; }
  fs::path bootstrap_file() const { return path_ / "bootstrap.json"; }
  fs::path token_file() const { return path_ / "token"; }
  fs::path secret_file() const { return path_ / "secret"; }
  fs::path certificate_file() const { return path_ / "certificate.pem"; }
  fs::path certificate_key_file() const { return path_ / "certificate-key.pem"; }
  fs::path endpoints_file() const { return path_ / "endpoints.json"; }
  fs::path processes_file() const { return path_ / "processes.json"; }
  fs::path backup_file() const { return path_ / "being-restored"; }
  // See tools/backend/initial_state.h for these two.
  fs::path initial_state_file() const { return path_ / "initial-state"; }
  fs::path reserved_instances_file() const { return path_ / "reserved-instances"; }
  fs::path lock_file() const { return path_ / "lock"; }
  fs::path supervisor_log() const { return path_ / "supervisor.log"; }
  fs::path winrm_file() const { return path_ / "winrm.json"; }
  fs::path winrm_log() const { return path_ / "winrm.log"; }
  fs::path strict_file() const { return path_ / "strict"; }
  fs::path coverage_file() const { return path_ / "coverage.json"; }
  fs::path remote() const { return path_ / "remote"; }
  fs::path volume() const { return path_ / "volume"; }
  fs::path volume_log() const { return volume() / "volume.log"; }
  fs::path node(std::uint32_t node) const { return path_ / node_name(node); }
  fs::path node_log(std::uint32_t number) const { return node(number) / "node.log"; }

  // Nothing if there is no cluster; a damaged file, or the directory of another user, is a Failure.
  std::optional<ClusterDescription> description() const;
  void write_description(const ClusterDescription& description) const;

  // As they are this moment: with those that were added, without those that were evicted.
  std::vector<NodeId> nodes() const;
  // With the witness.
  std::vector<NodeId> members() const;
  // Returns the names as they are now. The cluster database has the authoritative copy.
  ClusterNames names() const;
  // Accepts every name that ClusterNames does.
  std::optional<NodeId> member_named(const std::string& name) const;
  // Returns the name of the supervisor's child for a member or for "volume".
  std::string child_name(const std::string& name) const;
  bool is_evicted(NodeId member) const;
  // Returns how many evicted nodes had this ID before the node whose database is in its directory.
  std::uint32_t generation(NodeId node) const;
  void set_generation(NodeId node, std::uint32_t generation) const;
  void set_evicted(NodeId member, bool is_evicted) const;

  // What was noted here last; nothing if no supervisor runs or ended without clearing up.
  std::optional<RunningProcesses> processes() const;
  void write_processes(const RunningProcesses& processes) const;
  // The same, if the supervisor is alive.
  std::optional<RunningProcesses> supervised() const;
  // Returns true if the cluster runs where this process cannot see its processes.
  bool runs_in_other_namespace() const;
  // Throws a Failure if the cluster is running under a release with other formats. Such a cluster
  // can only be stopped, so a Client and every other command to the supervisor call this first.
  void require_same_formats() const;

  std::string token() const;
  node::Secret secret() const;

 private:
  void refuse_others() const;
  json::object read_leniently() const;

  fs::path path_;
};

// What endpoints.json holds, from the processes that are alive.
json::object endpoints_of(const ClusterDirectory& directory, const ClusterDescription& description,
                          const RunningProcesses& processes);

}  // namespace failsim::cli
