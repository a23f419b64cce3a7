#include "tools/guest/network/router.h"

#include <csignal>

#include <boost/asio/ip/address_v4.hpp>
#include <sys/mman.h>

#include "tools/backend/keeper_signals.h"
#include "tools/guest/channel.h"
#include "tools/guest/kernel.h"

namespace failsim::cli::guest {
namespace {

constexpr Address kSubnetSize = 256;
constexpr std::size_t kTableBytes = std::size_t{2} * kSubnetSize * sizeof(std::uint64_t);
constexpr Address kNextRange = 64 << 16;
constexpr std::chrono::seconds kKeeperLimit{10};

// A slot has the keeper's process, the networks and the host.
constexpr int kProcessShift = 32;
constexpr int kNetworksShift = 16;

}  // namespace

Address subnet_of_vms(const ClusterDescription& description) {
  return boost::asio::ip::make_address_v4(description.subnet + ".0").to_uint() + kNextRange;
}

Address subnet_of_clients(const ClusterDescription& description) {
  return subnet_of_vms(description) + kNextRange;
}

void allow_loopback_addresses(const NetworkNamespace& space) {
  space.set("ipv4/conf/all/route_localnet", "1");
  space.set("ipv4/conf/all/accept_local", "1");
  space.set("ipv4/conf/all/rp_filter", "0");
  space.set("ipv4/conf/default/rp_filter", "0");
  if (fs::exists("/proc/sys/net/ipv6")) space.set("ipv6/conf/default/disable_ipv6", "1");
  space.netlink().bring_up(kLoopbackDevice, kLargestPacket);
}

std::optional<Router::Shared> Router::find(const ClusterDirectory& directory) {
  bool is_one_silent = false;
  for (const FileDescriptor& call : call_keepers(directory)) {
    if (!has_answered(call, kKeeperLimit)) {
      is_one_silent = true;
      continue;
    }
    ::fcntl(call.get(), F_SETFL, 0);
    std::optional<ChannelMessage> space = receive_message(call.get());
    std::optional<ChannelMessage> table = receive_message(call.get());
    if (table) return Shared{std::move(space->file), std::move(table->file)};
  }
  if (!is_one_silent) return std::nullopt;
  fail(Code::kTimeout, "The process of another `failsim guest run` does not answer.",
       "Continue it if it is stopped, or end its program with `failsim guest stop`.");
}

void Router::share_with(int socket) const {
  send_message(socket, "space", shared_.space.get());
  send_message(socket, "table", shared_.table.get());
}

// The router itself has every address that no program has, and so refuses connections to it.
Router::Router(std::optional<Shared> shared, const ClusterDescription& description, Address own)
    : subnets_{subnet_of_vms(description), subnet_of_clients(description)}, own_(own) {
  using enum NetworkNamespace::Kind;
  const NetworkNamespace space(shared ? kExisting : kFirst, shared ? shared->space.get() : -1);
  if (!shared) {
    allow_loopback_addresses(space);
    space.set("ipv4/ip_forward", "1");
    shared = {space.descriptor(), FileDescriptor(::memfd_create("failsim-places", MFD_CLOEXEC))};
    must(::ftruncate(shared->table.get(), kTableBytes), "Creating shared memory");
  }
  shared_ = *std::move(shared);
  void* const table =
      ::mmap(nullptr, kTableBytes, PROT_READ | PROT_WRITE, MAP_SHARED, shared_.table.get(), 0);
  must(table == MAP_FAILED ? -1 : 0, "Mapping shared memory");
  slots_.reset(static_cast<Slot*>(table), [](Slot* slots) { ::munmap(slots, kTableBytes); });
  netlink_ = space.netlink();
  tun_ = space.add_tun("tun%d");
  divert(true);
}

// The cable of an earlier boot disappears with its namespace, which can take minutes.
void Router::connect(int space, const std::string& name) {
  const std::string own_end = std::to_string(tun_.device) + "-" + std::to_string(++cables_);
  netlink_->add_cable(own_end, name, space);
  cable_ = netlink_->device_named(own_end);
  netlink_->bring_up(cable_, kEthernetMtu);
}

void Router::divert(bool is_diverted) {
  const int device = is_diverted ? tun_.device : cable_;
  if (std::exchange(routed_to_, device) != device)
    netlink_->set_route({.to = own_, .prefix = 32, .device = device, .table = RT_TABLE_LOCAL});
}

Router::Slot* Router::slot_of(Address address) const {
  for (Slot* slots = slots_.get(); const Address subnet : subnets_) {
    if (address - subnet < kSubnetSize) return slots + (address - subnet);
    slots += kSubnetSize;
  }
  return nullptr;
}

void Router::set_place(Place place) {
  *slot_of(own_) = static_cast<std::uint64_t>(::getpid()) << kProcessShift |
                   std::uint64_t{place.networks} << kNetworksShift | place.host;
}

Place Router::place_of(Address address) const {
  const Slot* const slot = slot_of(address);
  const std::uint64_t value = slot == nullptr ? 0 : slot->load();
  return {static_cast<std::uint16_t>(value), static_cast<std::uint16_t>(value >> kNetworksShift)};
}

std::vector<Address> Router::other_vms() const {
  std::vector<Address> others;
  for (Address address = subnets_[0]; address != subnets_[0] + kSubnetSize; ++address) {
    if (address != own_ && place_of(address).host != kNoNode &&
        ::kill(static_cast<pid_t>(*slot_of(address) >> kProcessShift), 0) == 0)
      others.push_back(address);
  }
  return others;
}

}  // namespace failsim::cli::guest
