#include "tools/guest/network/network.h"

#include "node/base/boottime.h"

namespace failsim::cli::guest {
namespace {

// The keeper gets its turn after so many packets.
constexpr int kPacketsPerTurn = 256;

void read_packets(int tun, const std::function<void(std::string_view)>& take) {
  std::array<char, kLargestPacket> packet;
  for (int count = 0; count < kPacketsPerTurn; ++count) {
    const ssize_t size = ::read(tun, packet.data(), packet.size());
    if (size <= 0) return;
    take({packet.data(), static_cast<std::size_t>(size)});
  }
}

// A network may lose a packet, so nobody needs the result.
bool write_packet(int tun, std::string_view packet) {
  return ::write(tun, packet.data(), packet.size()) > 0;
}

}  // namespace

void Network::Held::add(std::string_view packet) {
  if (bytes + packet.size() > kMostHeldBytes) return;
  bytes += packet.size();
  packets.emplace_back(packet);
}

Network::Network(boost::asio::io_context& io, std::unique_ptr<Router> router,
                 PacketSwitch::FaultsOf faults_of, std::function<void(const std::string&)> say)
    : io_(io),
      router_(std::move(router)),
      say_(std::move(say)),
      diverted_(
          io, FileDescriptor(::fcntl(router_->tun(), F_DUPFD_CLOEXEC, 0)),
          [this] { read_packets(router_->tun(), std::bind_front(&Network::take_for_vm, this)); }),
      switch_(std::move(faults_of)),
      timer_(io) {}

int Network::boot() {
  crash();
  stack_.emplace(io_, *router_,
                 Stack::Outside{[this] { read_from_vm(); },
                                {std::bind_front(&Network::take_for_vm, this), say_}});
  has_crashed_ = false;
  from_vm_ = {};
  return stack_->space();
}

void Network::crash() {
  has_crashed_ = true;
  follow(state_);
}

// The packets that were diverted just before belong to the former state.
void Network::follow(const NetworkState& state) {
  const Flow flow = has_crashed_ || !stack_ ? Flow::kSilent : state.flow;
  if (flow != state_.flow)
    read_packets(router_->tun(), std::bind_front(&Network::take_for_vm, this));
  if (state.place != state_.place) router_->set_place(state.place);
  state_ = {state.place, flow, state.is_connected};
  const bool is_open = flow == Flow::kOpen && state.is_connected;
  router_->divert(!is_open || state.place.networks == 0);
  if (stack_) {
    stack_->divert(!is_open || switch_.is_needed(state.place));
    stack_->set_flow(state.is_connected ? flow : Flow::kSilent);
  }
  if (flow != Flow::kHeld) {
    for (const std::string& packet : std::exchange(for_vm_, {}).packets) take_for_vm(packet);
  }
  if (flow == Flow::kOpen) {
    for (const std::string& packet : std::exchange(from_vm_, {}).packets) take_from_vm(packet);
  }
  switch_.reschedule();
  release_due_packets();
}

void Network::read_from_vm() {
  read_packets(stack_->tun(), std::bind_front(&Network::take_from_vm, this));
  release_due_packets();
}

// The kernel of a stopped VM goes on here. A real one would send the same when it continues.
void Network::take_from_vm(std::string_view packet) {
  if (state_.flow != Flow::kOpen) return from_vm_.add(packet);
  const std::optional<PacketHeader> header = header_of(packet);
  if (!header) return;
  const Address to = header->to.address;
  try {
    if (router_->is_peer(to)) {
      if (state_.is_connected)
        switch_.send(packet, to, state_.place, router_->place_of(to), node::true_boottime_now());
    } else if (stack_->way_out().stays_inside(*header)) {
      write_packet(stack_->tun(), packet);
    } else if (state_.is_connected) {
      stack_->way_out().send(packet, *header);
    }
  } catch (const Failure& failure) {
    say_("A packet of the program was dropped. " + failure.error.message);
  }
}

void Network::take_for_vm(std::string_view packet) {
  if (state_.flow == Flow::kHeld) return for_vm_.add(packet);
  const std::optional<PacketHeader> header = header_of(packet);
  if (header && state_.flow == Flow::kOpen && state_.is_connected &&
      !switch_.is_cut(router_->place_of(header->from.address), state_.place))
    write_packet(stack_->tun(), packet);
}

void Network::release_due_packets() {
  const Time now = node::true_boottime_now();
  const Time next = switch_.release(
      now, [this](std::string_view packet) { write_packet(router_->tun(), packet); });
  if (next == kNever) return;
  timer_.expires_after(std::chrono::nanoseconds(next - now));
  timer_.async_wait([this](const boost::system::error_code& canceled) {
    if (!canceled) release_due_packets();
  });
}

std::uint64_t Network::unsent() {
  if (!stack_ || has_crashed_) return 0;
  read_from_vm();
  return stack_->unsent() + switch_.queued_bytes();
}

std::vector<Network::Cut> Network::cuts() const {
  std::vector<Cut> cuts;
  for (const Address other : router_->other_vms()) {
    const Place there = router_->place_of(other);
    if (const std::uint64_t fault = switch_.blocking_fault(state_.place, there))
      cuts.push_back({fault, router_->own_address(), other});
    if (const std::uint64_t fault = switch_.blocking_fault(there, state_.place))
      cuts.push_back({fault, other, router_->own_address()});
  }
  return cuts;
}

}  // namespace failsim::cli::guest
