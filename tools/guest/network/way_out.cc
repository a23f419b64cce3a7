#include "tools/guest/network/way_out.h"

#include <algorithm>

#include <boost/asio/ip/udp.hpp>

namespace failsim::cli::guest {
namespace {

namespace ip = boost::asio::ip;
using Kind = PacketHeader::Kind;

// The relay's listener sees a client at a stand-in address, which tells the destination. RFC 1112
// reserves that range. The listener has a port that no program needs.
constexpr Address kFirstStandIn = 0xf0000000;
constexpr Address kFirstMulticast = 0xe0000000;
constexpr Endpoint kListener = {kLocalhost, 1};
constexpr Endpoint kClosedPort = {kLocalhost + 1, 1};
// By then, the program has given up a connection that it has not completed.
constexpr std::chrono::seconds kHandshakeLimit{130};
constexpr int kArrivalsPerTurn = 64;

int bind_to(int socket, Endpoint endpoint) {
  const auto name = endpoint_for<ip::tcp>(endpoint);
  return ::bind(socket, name.data(), static_cast<socklen_t>(name.size()));
}

FileDescriptor listen_in(const NetworkNamespace& space) {
  FileDescriptor listener = space.socket(AF_INET, SOCK_STREAM);
  must(bind_to(listener.get(), kListener), "Binding a socket in the VM");
  must(::listen(listener.get(), SOMAXCONN), "Listening in the VM");
  return listener;
}

}  // namespace

WayOut::WayOut(boost::asio::io_context& io, const NetworkNamespace& space, Relays& relays,
               const Ports& ports, std::function<void(std::string_view)> deliver)
    : io_(io),
      space_(space),
      relays_(relays),
      ports_(ports),
      deliver_(std::move(deliver)),
      listener_(io, listen_in(space), [this] { accept(); }) {}

// A UDP socket can get its port without a call, but then no other can be bound there.
bool WayOut::stays_inside(const PacketHeader& header) {
  if (!is_loopback(header.to.address)) return false;
  if (header.kind == Kind::kOther) return true;
  if (header.kind == Kind::kSegment) {
    return ports_.has_listened_at(header.to) ||
           (!header.is_syn && !stand_ins_.contains({header.from.address, header.to}));
  }
  if (probe_.get() < 0) probe_ = space_.socket(AF_INET, SOCK_DGRAM);
  if (bind_to(probe_.get(), header.to) != 0) return true;
  probe_ = FileDescriptor();
  return false;
}

void WayOut::send(std::string_view packet, const PacketHeader& header) {
  const std::size_t destination = header.to.address - kFirstStandIn;
  if (header.kind == Kind::kSegment && destination < destinations_.size()) {
    const auto& [client, server] = destinations_[destination];
    return deliver_(readdressed(packet, server, {client, header.to.port}));
  }
  if (header.to.address >= kFirstMulticast) return;
  if (header.kind == Kind::kSegment) send_segment(packet, header);
  if (header.kind == Kind::kDatagram) send_datagram(packet, header);
}

// ---- TCP ----------------------------------------------------------------------------------------

void WayOut::send_segment(std::string_view packet, const PacketHeader& header) {
  const Destination destination(header.from.address, header.to);
  if (!stand_ins_.contains(destination)) {
    if (destinations_.size() == kMostDestinations) return;
    stand_ins_[destination] = kFirstStandIn + static_cast<Address>(destinations_.size());
    destinations_.push_back(destination);
  }
  const Endpoint stand_in = {stand_ins_[destination], header.from.port};
  if (!header.is_syn) return deliver_(readdressed(packet, stand_in, kListener));
  const auto attempt = attempts_.find(stand_in);
  if (attempt == attempts_.end()) return connect(packet, stand_in, header.to);
  boost::system::error_code is_not_connected;
  attempt->second->outside.remote_endpoint(is_not_connected);
  if (!is_not_connected) deliver_(readdressed(packet, stand_in, kListener));
}

// A handler does nothing once its attempt is gone, because this object may be gone, too.
void WayOut::connect(std::string_view packet, Endpoint stand_in, Endpoint server) {
  if (attempts_.size() == kMostRelays) return;
  const std::shared_ptr<Attempt> attempt(
      new Attempt{Socket(io_), boost::asio::steady_timer(io_, kHandshakeLimit)});
  attempts_[stand_in] = attempt;
  attempt->limit.async_wait([this, stand_in, weak = std::weak_ptr(attempt)](const auto& /*error*/) {
    if (!weak.expired()) attempts_.erase(stand_in);
  });
  attempt->outside.async_connect(
      endpoint_for<ip::tcp>(server),
      [this, stand_in, weak = std::weak_ptr(attempt),
       syn = std::string(packet)](const boost::system::error_code& refused) {
        if (weak.expired()) return;
        if (refused) attempts_.erase(stand_in);
        deliver_(readdressed(syn, stand_in, refused ? kClosedPort : kListener));
      });
}

void WayOut::accept() {
  for (int count = 0; count < kArrivalsPerTurn; ++count) {
    ip::tcp::endpoint client;
    auto size = static_cast<socklen_t>(client.capacity());
    const int accepted = ::accept4(listener_.get(), client.data(), &size, SOCK_CLOEXEC);
    if (accepted < 0) return;
    Socket inside(io_, ip::tcp::v4(), accepted);
    const auto attempt = attempts_.extract({client.address().to_v4().to_uint(), client.port()});
    if (attempt) relays_.add(std::move(attempt.mapped()->outside), std::move(inside));
  }
}

// ---- UDP ----------------------------------------------------------------------------------------

// The socket is connected, so that nobody but its peer can reach the VM through it.
void WayOut::send_datagram(std::string_view packet, const PacketHeader& header) {
  const std::string_view payload = packet.substr(header.length);
  if (is_loopback(header.to.address) && ports_.reply(header.from.port, payload, header.to)) return;
  auto peer = std::ranges::find(udp_peers_, std::pair(header.from, header.to), &UdpPeer::ends);
  if (peer == udp_peers_.end()) {
    if (udp_peers_.size() == kMostUdpPeers) udp_peers_.pop_back();
    FileDescriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    const auto name = endpoint_for<ip::udp>(header.to);
    if (::connect(socket.get(), name.data(), static_cast<socklen_t>(name.size())) != 0) return;
    peer = udp_peers_.emplace(udp_peers_.begin());
    peer->ends = {header.from, header.to};
    peer->socket.emplace(io_, std::move(socket), [this, peer] { receive(*peer); });
  }
  udp_peers_.splice(udp_peers_.begin(), udp_peers_, peer);
  peer->last_packet = packet;
  ::send(peer->socket->get(), payload.data(), payload.size(), 0);
}

// The VM has no socket at a port that this machine has refused, so its kernel refuses it, too.
void WayOut::receive(const UdpPeer& peer) const {
  std::array<char, kLargestPacket> payload;
  const auto& [client, server] = peer.ends;
  for (int count = 0; count < kArrivalsPerTurn; ++count) {
    const ssize_t size = ::recv(peer.socket->get(), payload.data(), payload.size(), 0);
    if (size < 0 && errno == ECONNREFUSED && is_loopback(server.address))
      deliver_(peer.last_packet);
    if (size < 0) return;
    deliver_(datagram_of({payload.data(), static_cast<std::size_t>(size)}, server, client));
  }
}

}  // namespace failsim::cli::guest
