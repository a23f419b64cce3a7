#include "tools/guest/network/ports.h"

#include <cstring>
#include <fstream>

#include <boost/asio/ip/udp.hpp>
#include <linux/filter.h>
#include <linux/inet_diag.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>
#include <sys/syscall.h>
#include <sys/uio.h>

namespace failsim::cli::guest {
namespace {

namespace ip = boost::asio::ip;

// Its packets stay inside the VM (Netlink::set_rules).
constexpr int kRelayMark = 1;
constexpr int kClientsPerTurn = 64;

template <typename Value = int>
Value option_of(int socket, int level, int name) {
  Value value = 0;
  socklen_t size = sizeof value;
  ::getsockopt(socket, level, name, &value, &size);
  return value;
}

void set_option(int socket, int level, int name, int value) {
  must(::setsockopt(socket, level, name, &value, sizeof value), "Setting an option of a socket");
}

// Each closed connection would wake the keeper, so the filter drops those.
FileDescriptor watch_closed_sockets(const NetworkNamespace& space) {
  constexpr std::uint32_t kState = NLMSG_HDRLEN + offsetof(inet_diag_msg, idiag_state);
  constexpr std::uint32_t kPeerPort = NLMSG_HDRLEN + offsetof(inet_diag_msg, id.idiag_dport);
  sock_filter filter[] = {{BPF_LD | BPF_B | BPF_ABS, 0, 0, kState},
                          {BPF_JMP | BPF_JEQ | BPF_K, 0, 2, TCP_CLOSE},
                          {BPF_LD | BPF_H | BPF_ABS, 0, 0, kPeerPort},
                          {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, 0},
                          {BPF_RET, 0, 0, UINT16_MAX},
                          {BPF_RET, 0, 0, 0}};
  const sock_fprog program = {std::size(filter), filter};
  FileDescriptor socket = space.socket(AF_NETLINK, SOCK_RAW, NETLINK_SOCK_DIAG);
  must(::setsockopt(socket.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program),
       "Filtering a socket");
  set_option(socket.get(), SOL_SOCKET, SO_RCVBUF, 4 << 20);
  sockaddr_nl groups = {AF_NETLINK, 0, 0, 0};
  for (const int group : {SKNLGRP_INET_TCP_DESTROY, SKNLGRP_INET_UDP_DESTROY,
                          SKNLGRP_INET6_TCP_DESTROY, SKNLGRP_INET6_UDP_DESTROY})
    groups.nl_groups |= 1U << (group - 1);
  must(::bind(socket.get(), reinterpret_cast<sockaddr*>(&groups), sizeof groups),
       "Watching the sockets of the VM");
  return socket;
}

FileDescriptor socket_of(const CallNotice& call) {
  std::ifstream status("/proc/" + std::to_string(call.thread) + "/status");
  pid_t process = 0;
  for (std::string word; status >> word && word != "Tgid:";) {
  }
  status >> process;
  const FileDescriptor handle(static_cast<int>(::syscall(kOpenProcess, process, 0)));
  return FileDescriptor(static_cast<int>(
      handle.get() < 0 ? -1 : ::syscall(kCopyDescriptor, handle.get(), call.call.args[0], 0)));
}

// Returns where the socket takes IPv4 packets. The address 0 stands for all.
std::optional<Endpoint> reachable_at(int socket, const ip::tcp::endpoint& name) {
  if (name.address().is_v4()) return Endpoint{name.address().to_v4().to_uint(), name.port()};
  const ip::address_v6 address = name.address().to_v6();
  if (address.is_v4_mapped())
    return Endpoint{ip::make_address_v4(ip::v4_mapped, address).to_uint(), name.port()};
  if (!address.is_unspecified() || option_of(socket, IPPROTO_IPV6, IPV6_V6ONLY) != 0)
    return std::nullopt;
  return Endpoint{0, name.port()};
}

// Returns the address that `bind` or `connect` was given. A bad one has no valid family.
ip::tcp::endpoint address_in(const CallNotice& call) {
  ip::tcp::endpoint name;
  const std::size_t size = std::min<std::size_t>(call.call.args[2], name.capacity());
  const iovec own = {name.data(), size};
  // NOLINTNEXTLINE(performance-no-int-to-ptr): It is an address in the program.
  const iovec theirs = {reinterpret_cast<void*>(call.call.args[1]), size};
  if (::process_vm_readv(static_cast<pid_t>(call.thread), &own, 1, &theirs, 1, 0) <
      ssize_t{sizeof(sockaddr_in)})
    name.data()->sa_family = AF_MAX;
  return name;
}

// The server then sees a client at 127.0.0.1, which many trust by default. Returns -1 on a failure.
int come_from_localhost(int socket) {
  set_option(socket, SOL_SOCKET, SO_MARK, kRelayMark);
  set_option(socket, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
  const auto source = endpoint_for<ip::tcp>({kLocalhost, 0});
  return ::bind(socket, source.data(), static_cast<socklen_t>(source.size()));
}

ip::tcp::endpoint name_of(int socket) {
  ip::tcp::endpoint name;
  auto size = static_cast<socklen_t>(name.capacity());
  ::getsockname(socket, name.data(), &size);
  return name;
}

}  // namespace

Ports::Ports(boost::asio::io_context& io, const NetworkNamespace& space, Relays& relays,
             Address own, Outside outside)
    : io_(io),
      space_(space),
      relays_(relays),
      own_(own),
      outside_(std::move(outside)),
      closed_sockets_(io, watch_closed_sockets(space), [this] { take_closed_sockets(); }) {}

// ---- The program's calls ------------------------------------------------------------------------

std::optional<int> Ports::take(const CallNotice& call) {
  const FileDescriptor socket = socket_of(call);
  if (socket.get() < 0 && errno == EPERM)
    outside_.say("A socket of the program cannot be seen, so this machine may not reach its port.");
  const int domain = option_of(socket.get(), SOL_SOCKET, SO_DOMAIN);
  if (domain != AF_INET && domain != AF_INET6) return std::nullopt;
  take_closed_sockets();
  const int type = option_of(socket.get(), SOL_SOCKET, SO_TYPE);
  if (call.call.nr == SYS_connect && domain == AF_INET) take_connect(socket.get(), call);
  if (call.call.nr == SYS_listen && type == SOCK_STREAM)
    return take_listen(socket.get(), static_cast<int>(call.call.args[1]));
  const bool is_udp = option_of(socket.get(), SOL_SOCKET, SO_PROTOCOL) == IPPROTO_UDP;
  return call.call.nr == SYS_bind && is_udp ? take_bind(socket.get(), call) : std::nullopt;
}

// A socket without a port gets one when it listens. The call is made here, because the first client
// can be accepted before the program goes on.
std::optional<int> Ports::take_listen(int socket, int backlog) {
  if (name_of(socket).port() == 0 && ::listen(socket, backlog) != 0) return errno;
  const std::optional<Endpoint> at = reachable_at(socket, name_of(socket));
  if (!at) return std::nullopt;
  if (const int error = open(socket, SOCK_STREAM, *at)) return error;
  if (::listen(socket, backlog) != 0) return errno;
  listened_.insert(*at);
  return 0;
}

// If the kernel is to choose the port, it has to do so before the program goes on.
std::optional<int> Ports::take_bind(int socket, const CallNotice& call) {
  const ip::tcp::endpoint name = address_in(call);
  const bool is_any_port = name.port() == 0;
  if (is_any_port && name_of(socket).port() == 0 &&
      ::bind(socket, name.data(), static_cast<socklen_t>(name.size())) != 0)
    return errno;
  const std::optional<Endpoint> at = reachable_at(socket, is_any_port ? name_of(socket) : name);
  const int error = at ? open(socket, SOCK_DGRAM, *at) : 0;
  if (is_any_port) return 0;
  return error == 0 ? std::nullopt : std::optional(error);
}

// A healthcheck reaches its VM as a client on this machine does, unless it has chosen its address.
void Ports::take_connect(int socket, const CallNotice& call) const {
  if (address_in(call).address() == ip::address_v4(own_) && name_of(socket) == ip::tcp::endpoint())
    come_from_localhost(socket);
}

int Ports::open(int socket, int type, Endpoint at) {
  if (at.address != 0 && at.address != own_) return 0;
  std::shared_ptr<Readable> port = ports_[{type, at.port}].lock();
  if (port == nullptr) {
    FileDescriptor outside(::socket(AF_INET, type | SOCK_CLOEXEC, 0));
    if (outside.get() < 0) return errno;
    if (type == SOCK_STREAM) set_option(outside.get(), SOL_SOCKET, SO_REUSEADDR, 1);
    const auto name = endpoint_for<ip::tcp>({own_, at.port});
    if (::bind(outside.get(), name.data(), static_cast<socklen_t>(name.size())) != 0 ||
        (type == SOCK_STREAM && ::listen(outside.get(), SOMAXCONN) != 0)) {
      const int error = errno;
      outside_.say("Port " + std::to_string(at.port) + " cannot be opened at the VM's address on " +
                   "this machine: " + std::strerror(error) + ".");
      return error;
    }
    const int opened = outside.get();
    set_silent(opened, relays_.flow() == Flow::kSilent);
    ports_[{type, at.port}] = port = std::make_shared<Readable>(io_, std::move(outside), [=, this] {
      type == SOCK_STREAM ? accept(opened, at.port) : receive(opened, at.port);
    });
  }
  by_cookie_.emplace(option_of<std::uint64_t>(socket, SOL_SOCKET, SO_COOKIE), std::move(port));
  return 0;
}

// The ports of a VM that has crashed have to stay silent.
void Ports::take_closed_sockets() {
  struct {
    nlmsghdr header;
    inet_diag_msg socket;
  } message = {};
  while (::recv(closed_sockets_.get(), &message, sizeof message, 0) > 0) {
    const auto& halves = message.socket.id.idiag_cookie;
    const std::uint64_t cookie = std::uint64_t{halves[1]} << 32 | halves[0];
    if (by_cookie_.contains(cookie))
      relays_.when_open([this, cookie] { by_cookie_.erase(cookie); });
  }
}

void Ports::follow_flow() {
  for (const auto& [cookie, port] : by_cookie_)
    set_silent(port->get(), relays_.flow() == Flow::kSilent);
}

bool Ports::has_listened_at(Endpoint endpoint) const {
  return listened_.contains(endpoint) || listened_.contains({0, endpoint.port});
}

// ---- Clients ------------------------------------------------------------------------------------

void Ports::accept(int port, std::uint16_t number) {
  for (int count = 0; count < kClientsPerTurn; ++count) {
    const int client = ::accept4(port, nullptr, nullptr, SOCK_CLOEXEC);
    if (client < 0) return;
    Socket outside(io_, ip::tcp::v4(), client);
    try {
      Socket inside(io_, ip::tcp::v4(), space_.socket(AF_INET, SOCK_STREAM).release());
      must(come_from_localhost(inside.native_handle()), "Binding a socket");
      relays_.add(std::move(outside), std::move(inside), Endpoint{own_, number});
    } catch (const Failure& failure) {
      outside_.say("A client was refused. " + failure.error.message);
      reset_connection(outside);
    }
  }
}

void Ports::receive(int port, std::uint16_t number) const {
  std::array<char, kLargestPacket> payload;
  for (int count = 0; count < kClientsPerTurn; ++count) {
    ip::udp::endpoint from;
    auto size = static_cast<socklen_t>(from.capacity());
    const ssize_t bytes = ::recvfrom(port, payload.data(), payload.size(), 0, from.data(), &size);
    if (bytes < 0) return;
    outside_.deliver(datagram_of({payload.data(), static_cast<std::size_t>(bytes)},
                                 {from.address().to_v4().to_uint(), from.port()}, {own_, number}));
  }
}

bool Ports::reply(std::uint16_t port, std::string_view payload, Endpoint to) const {
  const auto found = ports_.find({SOCK_DGRAM, port});
  const std::shared_ptr<Readable> opened = found == ports_.end() ? nullptr : found->second.lock();
  if (opened == nullptr) return false;
  const auto name = endpoint_for<ip::udp>(to);
  ::sendto(opened->get(), payload.data(), payload.size(), 0, name.data(),
           static_cast<socklen_t>(name.size()));
  return true;
}

}  // namespace failsim::cli::guest
