// The states of a computer and of its Cluster service. The backend keeps them, so they are known
// without quorum, and while no node runs.
//
//   computer:  Off -> Booting -> On -> ShuttingDown -> Off    (a kill: any state -> Off)
//   service:   Stopped -> Joining -> Running -> Stopped       (only while the node's process runs)
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include <boost/json/value.hpp>

#include "cluster/base/ids.h"
#include "cluster/proto/state.pb.h"

namespace failsim::node {

enum class ComputerState : std::uint8_t { kOff, kBooting, kOn, kShuttingDown };
inline constexpr std::string_view kComputerStates[] = {"Off", "Booting", "On", "ShuttingDown"};
inline constexpr std::string_view kServiceStates[] = {"Stopped", "Joining", "Running"};

struct ComputerStatus {
  // Returns true if the node's process runs, so that WinRM answers.
  bool is_on() const {
    return state == ComputerState::kOn || state == ComputerState::kShuttingDown;
  }
  // Returns true if the shutdown may be far off, so that no command should wait for it.
  bool is_shutdown_pending() const { return is_shutdown_scheduled || is_shutdown_postponed; }
  std::string_view state_name() const { return kComputerStates[static_cast<int>(state)]; }
  // `row` is the node's row in the cluster database, or null.
  std::string_view service_state_name(const pb::Node* row) const;
  bool operator==(const ComputerStatus&) const = default;

  ComputerState state = ComputerState::kOff;
  std::optional<std::uint32_t> service = {};  // This is the instance of the service, if it runs.
  bool answers_ping = false;
  bool is_shutdown_scheduled = false;
  bool is_changing = false;    // A boot, a shutdown or a start of the service has not finished.
  bool is_stuck = false;       // A fault or the quorum keeps that change from finishing.
  std::int64_t booted_ns = 0;  // This is the Unix time at which the process started, or 0.
  bool is_shutdown_postponed = false;  // The shutdown is due, but the quorum needs the node.
};

// A computer without an entry is off.
using Computers = std::map<NodeId, ComputerStatus>;

// Returns the status of a computer that is on and runs this instance of the service.
ComputerStatus running_computer(std::uint32_t service);

// The supervisor publishes this form in its file processes.json. Reading throws on any other.
boost::json::value computers_as_json(const Computers& computers);
Computers computers_from_json(const boost::json::value& rows);

}  // namespace failsim::node
