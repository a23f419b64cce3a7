#include "tools/guest/network/netlink.h"

#include <cerrno>

#include <arpa/inet.h>
#include <linux/fib_rules.h>
#include <linux/veth.h>
#include <net/if.h>
#include <sys/ioctl.h>

#include "tools/guest/kernel.h"

namespace failsim::cli::guest {
namespace {

constexpr int kCreate = NLM_F_CREATE | NLM_F_EXCL;

template <typename Plain>
std::string bytes_of(const Plain& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

std::string attribute(std::uint16_t type, std::string value) {
  const rtattr header = {static_cast<std::uint16_t>(RTA_LENGTH(value.size())), type};
  value.resize(RTA_ALIGN(value.size()));
  return bytes_of(header) + value;
}

std::string attribute(std::uint16_t type, std::uint32_t number) {
  return attribute(type, bytes_of(number));
}

std::string cable_end(const std::string& name) {
  const std::string hardware_address("\2\0\0\0\0\1", 6);
  return bytes_of(ifinfomsg{}) + attribute(IFLA_IFNAME, name + '\0') +
         attribute(IFLA_ADDRESS, hardware_address);
}

std::string rule_for(std::uint8_t table, std::uint32_t priority) {
  fib_rule_hdr rule = {};
  rule.family = AF_INET;
  rule.table = table;
  rule.action = FR_ACT_TO_TBL;
  return bytes_of(rule) + attribute(FRA_PRIORITY, priority);
}

}  // namespace

void Netlink::ask(std::uint16_t type, int flags, const std::string& body, const char* what) const {
  const nlmsghdr header = {static_cast<std::uint32_t>(sizeof header + body.size()), type,
                           static_cast<std::uint16_t>(NLM_F_REQUEST | NLM_F_ACK | flags), 0, 0};
  const std::string request = bytes_of(header) + body;
  must(::send(socket_.get(), request.data(), request.size(), 0), what);
  struct {
    nlmsghdr header;
    int error;
  } reply = {};
  must(::recv(socket_.get(), &reply, sizeof reply, 0), what);
  errno = -reply.error;
  must(reply.error, what);
}

int Netlink::device_named(const std::string& name) const {
  ifreq request = {};
  name.copy(request.ifr_name, IFNAMSIZ - 1);
  must(::ioctl(socket_.get(), SIOCGIFINDEX, &request), "Finding the device " + name);
  return request.ifr_ifindex;
}

void Netlink::add_cable(const std::string& name, const std::string& other_name,
                        int other_namespace) const {
  const std::string other =
      cable_end(other_name) + attribute(IFLA_NET_NS_FD, bytes_of(other_namespace));
  const std::string kind = attribute(IFLA_INFO_KIND, "veth") +
                           attribute(IFLA_INFO_DATA, attribute(VETH_INFO_PEER, other));
  ask(RTM_NEWLINK, kCreate, cable_end(name) + attribute(IFLA_LINKINFO, kind),
      "Creating a veth device");
}

// A TUN device drops what does not fit into its queue, and TCP sends thousands of packets at once.
void Netlink::bring_up(int device, std::uint32_t mtu) const {
  constexpr std::uint32_t kQueuedPackets = 4096;
  ifinfomsg link = {};
  link.ifi_index = device;
  link.ifi_flags = link.ifi_change = IFF_UP | (device == kLoopbackDevice ? 0 : IFF_NOARP);
  ask(RTM_NEWLINK, 0,
      bytes_of(link) + attribute(IFLA_MTU, mtu) + attribute(IFLA_TXQLEN, kQueuedPackets),
      "Bringing up a device");
}

void Netlink::add_address(int device, Address address) const {
  const ifaddrmsg message = {AF_INET, 32, 0, RT_SCOPE_HOST, static_cast<std::uint32_t>(device)};
  ask(RTM_NEWADDR, kCreate, bytes_of(message) + attribute(IFA_LOCAL, htonl(address)),
      "Adding an address");
}

void Netlink::set_route(const Route& route) const {
  const bool is_local = route.device == kLoopbackDevice;
  rtmsg message = {};
  message.rtm_family = AF_INET;
  message.rtm_dst_len = route.prefix;
  message.rtm_table = route.table;
  message.rtm_protocol = RTPROT_STATIC;
  message.rtm_scope = is_local ? RT_SCOPE_HOST : RT_SCOPE_LINK;
  message.rtm_type = is_local ? RTN_LOCAL : RTN_UNICAST;
  std::string body = bytes_of(message) + attribute(RTA_DST, htonl(route.to)) +
                     attribute(RTA_OIF, bytes_of(route.device));
  if (route.source != 0) body += attribute(RTA_PREFSRC, htonl(route.source));
  if (route.mtu != 0) body += attribute(RTA_METRICS, attribute(RTAX_MTU, route.mtu));
  ask(RTM_NEWROUTE, NLM_F_CREATE | NLM_F_REPLACE, body, "Setting a route");
}

void Netlink::set_rules(std::uint8_t table) const {
  const std::string own_packets = attribute(FRA_IIFNAME, std::string("lo", 3)) +
                                  attribute(FRA_FWMARK, 0U) + attribute(FRA_FWMASK, ~0U);
  ask(RTM_NEWRULE, kCreate, rule_for(RT_TABLE_MAIN, 1) + own_packets, "Adding a routing rule");
  ask(RTM_NEWRULE, kCreate, rule_for(table, 2), "Adding a routing rule");
  ask(RTM_DELRULE, 0, rule_for(RT_TABLE_LOCAL, 0), "Removing a routing rule");
}

}  // namespace failsim::cli::guest
