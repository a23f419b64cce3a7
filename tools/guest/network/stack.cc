#include "tools/guest/network/stack.h"

namespace failsim::cli::guest {
namespace {

// The VM takes every packet that arrives, whatever its address is.
constexpr std::uint8_t kArrivals = 1;
constexpr Address kLoopbackNetwork = kLocalhost - 1;

}  // namespace

Stack::Stack(boost::asio::io_context& io, Router& router, const Outside& outside)
    : router_(router),
      space_(NetworkNamespace::Kind::kBeside, router.space()),
      descriptor_(space_.descriptor()),
      netlink_(space_.netlink()),
      ports_(io, space_, relays_, router.own_address(), outside.ports) {
  allow_loopback_addresses(space_);
  space_.set("ipv4/tcp_fwmark_accept", "1");
  space_.set("ipv4/fwmark_reflect", "1");
  space_.set("ipv4/ip_unprivileged_port_start", "0");
  const std::string group = std::to_string(::getegid());
  space_.set("ipv4/ping_group_range", group + " " + group);

  const Address own = router.own_address();
  router.connect(space(), "eth0");
  cable_ = netlink_.device_named("eth0");
  netlink_.add_address(cable_, own);
  netlink_.bring_up(cable_, kEthernetMtu);
  NetworkNamespace::Tun tun = space_.add_tun("tun0");
  tun_device_ = tun.device;
  tun_.emplace(io, std::move(tun.file), outside.read);

  netlink_.set_rules(kArrivals);
  netlink_.set_route({.table = kArrivals});
  netlink_.set_route({.to = own, .prefix = 32, .source = own});
  netlink_.set_route({kLoopbackNetwork, 8, tun_device_, kLocalhost});
  netlink_.set_route({0, 0, tun_device_, own});
  // The program can bind to any address that the local table has.
  for (const Address subnet : router.subnets())
    netlink_.set_route({subnet, 24, tun_device_, own, RT_TABLE_LOCAL});
  divert(true);
  way_out_.emplace(io, space_, relays_, ports_, outside.ports.deliver);
}

// The TUN device has no offloads, so the kernel cuts a stream into the packets that a link loses.
void Stack::divert(bool is_diverted) {
  const int device = is_diverted ? tun_device_ : cable_;
  if (std::exchange(routed_to_, device) == device) return;
  for (const Address subnet : router_.subnets())
    netlink_.set_route({subnet, 24, device, router_.own_address(), RT_TABLE_MAIN, kEthernetMtu});
}

void Stack::set_flow(Flow flow) {
  if (flow == relays_.flow()) return;
  relays_.set_flow(flow);
  ports_.follow_flow();
}

std::uint64_t Stack::unsent() const {
  return space_.unacknowledged_bytes() + relays_.sending() + (way_out_->is_connecting() ? 1 : 0);
}

}  // namespace failsim::cli::guest
