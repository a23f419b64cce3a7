// Keeps a VM's network in step with its guest and with the faults, and records what they cut off.
#pragma once

#include <optional>
#include <set>
#include <tuple>

#include "tools/guest/network/network.h"
#include "tools/guest/program_record.h"
#include "tools/guest/vm_feed.h"

namespace failsim::cli::guest {

class Attachment {
 public:
  // With `--signals-only`, there is no router. The references outlive this object.
  Attachment(boost::asio::io_context& io, std::unique_ptr<Router> router, const VmFeed& feed,
             ProgramRecord& record, std::function<void(const std::string&)> say);

  // Returns null with `--signals-only`.
  Network* network() { return network_ ? &*network_ : nullptr; }
  // Call it after each report.
  void follow(Flow flow);
  // The program has ended in order. The network stays open while its last data is on its way.
  void drain();
  bool is_draining() const { return is_draining_; }

 private:
  void check_drain(std::uint64_t unsent_before, Time changed_at);
  void record_cuts();
  void doubt_partition(Place place);

  const VmFeed& feed_;
  ProgramRecord& record_;
  std::optional<Network> network_;
  NetworkState state_;
  boost::asio::steady_timer drain_timer_;
  bool is_draining_ = false;
  std::set<std::tuple<std::uint64_t, Address, Address>> recorded_;
};

}  // namespace failsim::cli::guest
