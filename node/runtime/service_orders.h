// How a supervisor controls the Cluster service inside a node process.
//
// The supervisor writes the desired state to a file in the node's directory, and sends a signal.
// The node writes the state that it has reached to another file. Both describe states rather than
// steps, so nothing is lost if the node is frozen, is still starting, or cannot be reached over
// HTTP.
#pragma once

#include <csignal>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "node/power/computer_status.h"
#include "node/power/votes.h"

namespace failsim::node {

// A process ignores this signal until it listens for it.
inline constexpr int kOrdersSignal = SIGURG;

struct ServiceOrders {
  enum class Want : std::uint8_t { kRun, kStop, kCrash };

  std::uint32_t boot = 0;  // This is the first instance of the process that is meant.
  std::uint32_t instance = 0;
  Want want = Want::kRun;
  bool forces_quorum = false;
  bool prevents_quorum = false;
  bool prepares_shutdown = false;
  bool drains = false;
};

struct ServiceReport {
  bool operator==(const ServiceReport&) const = default;

  std::uint32_t instance = 0;  // The node has obeyed the orders for this instance.
  bool is_running = false;
  bool is_prepared = false;
  // The supervisor has no cluster database, so the nodes tell it these settings.
  Duration reboot_time = 0;
  std::pair<std::uint64_t, std::uint64_t> settings_as_of = {};  // a recovery epoch and an event
  Votes votes = {};
};

// These take the node's directory. Reading returns nothing if the file is missing or unreadable.
std::optional<Error> write_service_orders(const std::string& directory,
                                          const ServiceOrders& orders);
std::optional<ServiceOrders> read_service_orders(const std::string& directory);
std::optional<Error> write_service_report(const std::string& directory,
                                          const ServiceReport& report);
std::optional<ServiceReport> read_service_report(const std::string& directory);

// Returns nothing if the node has no supervisor.
std::optional<Computers> read_published_computers(const std::string& directory);

}  // namespace failsim::node
