// The gateway for clients of WinRM, as the supervisor has it: a child that is no node.
//
// It says that it listens by writing winrm.json, and removes that when it ends.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "node/address.h"
#include "tools/client/directory.h"
#include "tools/launcher/children.h"
#include "tools/launcher/revival.h"

namespace failsim::cli {

inline constexpr std::uint16_t kWinrmPort = 5985;

// Of "", "PORT", "ADDRESS" or "ADDRESS:PORT"; port 0 is any free one. Nothing if it is none of
// them.
std::optional<node::Endpoint> parse_gateway_endpoint(const std::string& text);
bool is_on_loopback(const node::Endpoint& endpoint);

class Gateway {
 public:
  using Clock = Revival::Clock;

  // The children outlive it, and reap its process.
  Gateway(ClusterDirectory directory, node::Endpoint at, Children& children);

  const Child& start();
  // Its process was reaped. True once, when it turns out to keep ending.
  bool ended(const Child& child);
  // The child, if it was time to start it again.
  const Child* restart_when_due();
  // Whether it has begun to listen since this was asked last.
  bool has_begun_to_listen();
  // When one of the two above is to be asked.
  std::optional<Clock::time_point> next_look() const;

  // What winrm.json holds; nothing while it does not listen.
  const std::optional<json::object>& access() const { return access_; }
  // It runs, and should listen by now.
  bool is_overdue() const;
  // That it did `what` instead of listening, with the end of its log.
  Error not_started(const std::string& what) const;

 private:
  const ClusterDirectory directory_;
  node::Endpoint at_;
  Children& children_;
  Revival revival_;
  std::optional<Clock::time_point> starting_since_;
  std::uintmax_t log_begin_ = 0;  // of what its newest process has written
  std::optional<json::object> access_;
};

}  // namespace failsim::cli
