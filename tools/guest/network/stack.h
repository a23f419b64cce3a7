// The network stack of one start of a VM's program: a namespace, and its ways in and out.
//
//   eth0    a cable to the router, which carries the packets for other VMs while all is well
//   tun0    carries them otherwise, and always those for this machine and beyond
//
// Its end is that of the guest's kernel: peers get no packet, and clients on this machine a reset.
#pragma once

#include "tools/guest/network/router.h"
#include "tools/guest/network/way_out.h"

namespace failsim::cli::guest {

class Stack {
 public:
  struct Outside {
    std::function<void()> read;  // It has to read tun().
    Ports::Outside ports;
  };

  // The process must have no other thread. Throws a Failure.
  Stack(boost::asio::io_context& io, Router& router, const Outside& outside);

  int space() const { return descriptor_.get(); }
  // Reading it yields packets from the VM, and writing it passes one to the VM.
  int tun() const { return tun_->get(); }
  // The packets for other VMs go either straight to the router, or to the TUN device.
  void divert(bool is_diverted);
  // This concerns only this machine and beyond.
  void set_flow(Flow flow);
  // Returns 0 once all that the program has sent has left the VM.
  std::uint64_t unsent() const;

  Ports& ports() { return ports_; }
  WayOut& way_out() { return *way_out_; }

 private:
  const Router& router_;
  const NetworkNamespace space_;
  const FileDescriptor descriptor_;
  const Netlink netlink_;
  std::optional<Readable> tun_;
  int tun_device_ = 0;
  int cable_ = 0;
  int routed_to_ = 0;
  Relays relays_;
  Ports ports_;
  std::optional<WayOut> way_out_;
};

}  // namespace failsim::cli::guest
