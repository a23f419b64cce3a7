// The supervisor's handle on the WinRM gateway, a child process that is restarted when it exits.
//
// The gateway signals that it is listening by writing winrm.json, and removes the file when it
// exits.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "cluster/base/units.h"
#include "node/base/address.h"
#include "tools/backend/children.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/restart_backoff.h"

namespace failsim::cli {

inline constexpr std::uint16_t kWinrmPort = 5985;
inline constexpr std::uint16_t kWinrmTlsPort = 5986;
// This is enough for a script with eight background jobs.
inline constexpr std::uint64_t kDefaultSandboxMemory = 2 * kGibibyte;

// Returns the address of the resource Cluster IP Address.
inline std::string cluster_address(const ClusterDescription& description) {
  return description.subnet + ".250";
}

// Returns the name of the cluster, or "cluster" if that is not a valid host name.
std::string cluster_host_name(const ClusterDescription& description);

// Generates the TLS certificate, unless the cluster has one. It names this machine, the cluster and
// its nodes. A node that is added later is covered only by its address and a wildcard.
void make_cluster_certificate(const ClusterDirectory& directory,
                              const ClusterDescription& description);

// Parses "", "PORT", "ADDRESS" or "ADDRESS:PORT"; port 0 means any free port. Returns nothing if
// the text is invalid.
std::optional<node::Endpoint> parse_gateway_endpoint(const std::string& text);
bool is_on_loopback(const node::Endpoint& endpoint);

class Gateway {
 public:
  using Clock = RestartBackoff::Clock;

  // `children` must outlive the gateway; it reaps the gateway's process.
  Gateway(ClusterDirectory directory, node::Endpoint at, std::uint64_t sandbox_memory,
          Children& children);

  const Child& start();
  // Called when the process was reaped. Returns true once, when a crash loop is detected.
  bool ended(const Child& child);
  // Restarts the process if a restart is due, and returns the new child.
  const Child* restart_when_due();
  // Returns true if the gateway has started listening since the last call.
  bool has_begun_to_listen();
  // Returns when restart_when_due() or has_begun_to_listen() should be called next.
  std::optional<Clock::time_point> next_look() const;

  // Where the gateway listens, with the port that it has chosen.
  const node::Endpoint& endpoint() const { return at_; }
  // The content of winrm.json, or nothing while the gateway is not listening.
  const std::optional<json::object>& access() const { return access_; }
  // Returns true if the process is running and should be listening by now.
  bool is_overdue() const;
  // Returns an error that says the gateway did `what` instead of listening, with the end of its
  // log.
  Error not_started(const std::string& what) const;

 private:
  const ClusterDirectory directory_;
  node::Endpoint at_;
  const std::uint64_t sandbox_memory_;
  Children& children_;
  RestartBackoff revival_;
  std::optional<Clock::time_point> starting_since_;
  std::uintmax_t log_begin_ = 0;  // of what its newest process has written
  std::optional<json::object> access_;
};

}  // namespace failsim::cli
