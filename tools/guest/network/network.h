// The network of a VM, for as long as its keeper runs. README.md explains the design.
//
// While the VM runs and no fault concerns its host, its packets stay in the kernel. Otherwise, they
// pass through this class, which holds, drops or delays them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/steady_timer.hpp>

#include "tools/guest/network/stack.h"

namespace failsim::cli::guest {

// So much waits in each direction while a VM is stopped.
inline constexpr std::uint64_t kMostHeldBytes = 4 * kMebibyte;

struct NetworkState {
  Place place = {};
  Flow flow = Flow::kSilent;
  bool is_connected = true;  // The VM's adapter works.
};

class Network {
 public:
  // A fault keeps the packets of one VM from another.
  struct Cut {
    std::uint64_t fault = 0;
    Address from = 0;
    Address to = 0;
  };

  // `say` gets whole sentences for the user.
  Network(boost::asio::io_context& io, std::unique_ptr<Router> router,
          PacketSwitch::FaultsOf faults_of, std::function<void(const std::string&)> say);

  const Router& router() const { return *router_; }
  // Replaces the stack, and returns the namespace for the program. The VM is silent until the next
  // call of follow(). The process must have no other thread. Throws a Failure.
  int boot();
  // The present stack never sends or answers again. Call it before the program is killed.
  void crash();
  // Call it whenever the state or a fault may have changed.
  void follow(const NetworkState& state);
  // Takes a call on a socket, and returns the answer for trapped_calls.h.
  std::optional<int> take(const CallNotice& call) { return stack_->ports().take(call); }

  // Returns 0 once all that the program has sent has arrived.
  std::uint64_t unsent();
  // Returns what separates this VM from the others now, in both directions.
  std::vector<Cut> cuts() const;

 private:
  struct Held {
    std::vector<std::string> packets;
    std::uint64_t bytes = 0;

    void add(std::string_view packet);
  };

  void read_from_vm();
  void take_from_vm(std::string_view packet);
  void take_for_vm(std::string_view packet);
  void release_due_packets();

  boost::asio::io_context& io_;
  const std::unique_ptr<Router> router_;
  const std::function<void(const std::string&)> say_;
  const Readable diverted_;
  PacketSwitch switch_;
  boost::asio::steady_timer timer_;
  NetworkState state_;
  std::optional<Stack> stack_;
  bool has_crashed_ = false;
  Held from_vm_;
  Held for_vm_;
};

}  // namespace failsim::cli::guest
