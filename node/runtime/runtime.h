// A node process, which is a computer: the event loop around one Member, which is its Cluster
// service. The service can be stopped and started again (service_control.h).
//
// One thread runs everything except what has a thread of its own: the storage writer and the
// hypervisor, which post their results. Events gather in a queue; a turn of the loop steps the
// member through them and performs the effects as cluster/effects.h demands, with the durable parts
// of one turn handed to the writer together.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "cluster/base/ids.h"
#include "node/base/address.h"
#include "node/guard/certificate.h"
#include "node/guard/secret.h"
#include "storage/failpoint_board.h"
#include "storage/store.h"

namespace failsim::node {

inline constexpr std::uint16_t kPeerPort = 3343;  // TCP links and UDP heartbeats
inline constexpr std::uint16_t kDataPort = 6600;
inline constexpr std::uint16_t kApiPort = 7080;

inline constexpr int kExitDone = 0;
inline constexpr int kExitRefused = 1;
inline constexpr int kExitStorageFailed = 74;

class Switchboard;  // node/faults/switchboard.h

struct RuntimeConfig {
  std::string directory;
  std::string token;   // of the HTTP interface
  Secret secret;       // of the cluster
  std::string subnet;  // see node/base/address.h
  std::string volume_address;
  std::uint16_t volume_port = 0;
  std::optional<Endpoint> outside = {};  // where the interface is served to other machines, too
  std::shared_ptr<boost::asio::ssl::context> tls = nullptr;  // with it
  int api_socket = -1;  // listens for the HTTP interface already; -1 = it is opened
  Incarnation incarnation = 0;
  bool prevents_quorum = false;
  bool starts_service = true;
  // Records another start of the service in the store, so that the store can be recovered again.
  std::function<std::optional<Error>(std::uint32_t instance)> count_start = nullptr;
  // The node starts an election at once. This is safe only if no earlier process of the cluster
  // runs.
  bool campaigns = false;
  // Once the node has loaded its state and listens, its process stops until it receives SIGCONT.
  bool waits_for_others = false;
  bool is_intercepted = false;           // see node/api/interception.h
  std::uint64_t record_limit_bytes = 0;  // of the recording of this start; 0 = it is not recorded
  Switchboard* faults = nullptr;         // outlives the node; null: no fault can be injected
  FailpointBoard* failpoints = nullptr;  // likewise, and there if and only if `faults` is
};

// From now on a request to leave (SIGTERM, SIGINT) waits until run_node() listens to it: a node
// that is asked while it still opens its store leaves like any other, with exit code 0.
void defer_leaving();

// Runs the node until it is asked to leave (SIGTERM, SIGINT) or its disk fails; gives the exit code
// of the process. An error means that it did not start, and why. `store` is recovered already.
Result<int> run_node(const RuntimeConfig& config, Store& store, const Recovered& recovered);

}  // namespace failsim::node
