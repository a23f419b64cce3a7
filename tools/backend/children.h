// The processes of a cluster as their parent has them: the volume, the nodes and the gateway,
// from their start until they are reaped.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "node/base/address.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/processes/cluster_network.h"
#include "tools/base/process.h"

namespace failsim::cli {

// Stands for the number of a node in the child that is the gateway.
inline constexpr std::uint32_t kGatewayChild = UINT32_MAX;

struct Child {
  std::string name;
  std::uint32_t node = 0;  // 0 = the volume
  pid_t pid = 0;
  ProcessMark mark = {};
  std::uint32_t instance = 0;
  fs::path log = {};
  std::chrono::steady_clock::time_point started = {};
};

// Returns a new instance for a node, which is never 0.
std::uint32_t random_instance();

// These return lines for the log of the supervisor.
std::string start_sentence(const Child& child);
std::string crash_loop_sentence(const Child& child);

// Waits until a child of this process is frozen or has ended. It does not reap the child.
void wait_until_stopped_or_ended(pid_t process);

// Where a node serves other machines, when node-1 does so at `first`.
node::Endpoint outside_of(const node::Endpoint& first, std::uint32_t node);

// Used by one thread: the one that lives as long as the children are to (spawn.h).
class Children {
 public:
  // `faults`: the nodes may be told to inject faults. `outside`: see LaunchOptions.
  Children(ClusterDirectory directory, ClusterDescription description, bool faults,
           std::optional<node::Endpoint> outside);

  // Those started from now on run in the namespaces of the network, which outlives this.
  void move_to(const ClusterNetwork& network) { network_ = &network; }
  // The nodes that are started from now on show their requests to a fault sweep.
  void intercept_requests() { intercepts_ = true; }
  // Whether somebody listens at the volume's address.
  bool does_volume_listen() const;

  // A new process, under a new instance if it is a node. A Failure if it cannot be started.
  const Child& start_volume();
  // If the node `waits`, it stops itself with SIGSTOP when it has opened its files and sockets.
  const Child& start_node(std::uint32_t node, Start how = Start::kAsUsual, bool waits = false);
  // In the network of its parent. It is signalled and waited for with the nodes.
  const Child& start_gateway(const node::Endpoint& at, std::uint64_t sandbox_memory);

  struct Ended {
    Child child;
    int status = 0;  // of waitpid
  };
  // A child that has ended and was not reaped yet; nothing if there is none.
  std::optional<Ended> reap();

  void signal_nodes(int signal) const { send_signal(signal, false); }
  void signal_volume(int signal) const { send_signal(signal, true); }

  // Calls `work` while no node and no volume process runs a single instruction.
  void while_frozen(const std::function<void()>& work) const;

  // Waits until every node has loaded its database or ended, and then lets all of them run. All
  // must have been started with Start::kWithOthers, and the gateway must not run yet.
  void release_together() const;

  bool empty() const { return children_.empty(); }
  bool is_any_node_alive() const { return is_any_alive(false); }
  bool is_volume_alive() const { return is_any_alive(true); }
  // The newest process of "node-K" or "volume" that is not reaped; until then one that was killed
  // may still have its files.
  std::optional<pid_t> process_of(const std::string& name) const;
  // Returns all of them but the gateway.
  std::vector<RunningChild> running() const;

 private:
  const Child& start(Child child, const std::vector<std::string>& command, int listener = -1);
  void send_signal(int signal, bool to_volume) const;
  bool is_any_alive(bool volume) const;

  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const bool faults_;
  const std::optional<node::Endpoint> outside_;
  const fs::path program_;
  bool intercepts_ = false;
  const ClusterNetwork* network_ = nullptr;  // null: they run where their parent runs
  std::vector<Child> children_;              // in the order of their starts
};

}  // namespace failsim::cli
