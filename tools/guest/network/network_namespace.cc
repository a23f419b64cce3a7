#include "tools/guest/network/network_namespace.h"

#include <csignal>
#include <sstream>

#include <linux/if_tun.h>
#include <linux/nsfs.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "node/base/system_calls.h"
#include "tools/base/files.h"
#include "tools/guest/channel.h"
#include "tools/guest/kernel.h"

namespace failsim::cli::guest {
namespace {

void enter_owner_of(int network) {
  const FileDescriptor owner(must(::ioctl(network, NS_GET_USERNS), "Finding a user namespace"));
  // EINVAL means that the process is there already.
  if (::setns(owner.get(), CLONE_NEWUSER) != 0 && errno != EINVAL)
    must(-1, "Entering the user namespace of the cluster's VMs");
}

void enter(NetworkNamespace::Kind kind, int other) {
  if (kind == NetworkNamespace::Kind::kExisting) return enter_network(other);
  if (kind == NetworkNamespace::Kind::kFirst) return create_namespace(CLONE_NEWNET);
  enter_owner_of(other);
  must(::unshare(CLONE_NEWNET), "Creating a network namespace");
}

// A request is "open FLAGS PATH" or "socket DOMAIN TYPE PROTOCOL". The reply has the errno.
// A second message follows when this process has closed its copy, which would keep a port bound.
void serve(int channel) {
  while (const std::optional<ChannelMessage> request = receive_message(channel)) {
    std::istringstream words(request->text);
    std::string verb;
    std::string path;
    int numbers[3] = {};
    words >> verb >> numbers[0];
    verb == "open" ? words >> path : words >> numbers[1] >> numbers[2];
    FileDescriptor made(verb == "open" ? ::open(path.c_str(), numbers[0])
                                       : ::socket(numbers[0], numbers[1], numbers[2]));
    send_message(channel, std::to_string(errno), made.get());
    made = FileDescriptor();
    send_message(channel, "closed");
  }
}

}  // namespace

void enter_network(int network) {
  enter_owner_of(network);
  must(::setns(network, CLONE_NEWNET), "Entering a network namespace");
}

NetworkNamespace::NetworkNamespace(Kind kind, int other) {
  FileDescriptor theirs;
  std::tie(channel_, theirs) = channel_pair();
  child_ = must(::fork(), "Starting a process");
  if (child_ == 0) {
    try {
      ::setsid();
      enter(kind, other);
      for_each_descriptor(0, [&theirs](int file) {
        if (file != theirs.get()) ::close(file);
      });
      send_message(theirs.get(), "ready");
      serve(theirs.get());
    } catch (const Failure& failure) {
      send_message(theirs.get(), failure.error.message);
    }
    ::_exit(0);
  }
  theirs = FileDescriptor();
  const std::string reply = receive_message(channel_.get()).value_or(ChannelMessage()).text;
  if (reply == "ready") return;
  ::waitpid(child_, nullptr, 0);
  fail(Code::kNoSystemResources, reply.empty() ? "A process of the VM was killed." : reply, "");
}

NetworkNamespace::~NetworkNamespace() {
  ::shutdown(channel_.get(), SHUT_RDWR);
  ::waitpid(child_, nullptr, 0);
}

FileDescriptor NetworkNamespace::ask(const std::string& request, const std::string& what) const {
  send_message(channel_.get(), request);
  std::optional<ChannelMessage> reply = receive_message(channel_.get());
  receive_message(channel_.get());
  if (reply && reply->file.get() >= 0) return std::move(reply->file);
  errno = reply ? std::stoi(reply->text) : ESRCH;
  fail_errno(what + " failed", "");
}

FileDescriptor NetworkNamespace::open(const std::string& path, int flags) const {
  return ask("open " + std::to_string(flags) + " " + path, "Opening " + path);
}

FileDescriptor NetworkNamespace::descriptor() const {
  return open("/proc/self/ns/net", O_RDONLY);
}

FileDescriptor NetworkNamespace::socket(int domain, int type, int protocol) const {
  return ask("socket " + std::to_string(domain) + " " + std::to_string(type) + " " +
                 std::to_string(protocol),
             "Opening a socket in the VM");
}

Netlink NetworkNamespace::netlink() const {
  return Netlink(socket(AF_NETLINK, SOCK_RAW, NETLINK_ROUTE));
}

NetworkNamespace::Tun NetworkNamespace::add_tun(const std::string& pattern) const {
  FileDescriptor file = open("/dev/net/tun", O_RDWR);
  ifreq request = {};
  pattern.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_flags = IFF_TUN | IFF_NO_PI;
  must(::ioctl(file.get(), TUNSETIFF, &request), "Creating a TUN device");
  const Netlink devices = netlink();
  const int device = devices.device_named(request.ifr_name);
  devices.bring_up(device, kLargestPacket);
  return {std::move(file), device};
}

void NetworkNamespace::set(const std::string& name, const std::string& value) const {
  const FileDescriptor setting = open("/proc/sys/net/" + name, O_WRONLY);
  must(::write(setting.get(), value.data(), value.size()), "Setting " + name);
}

// The fifth column of proc_net_tcp begins with that number.
std::uint64_t NetworkNamespace::unacknowledged_bytes() const {
  std::uint64_t sum = 0;
  for (const char* table : {"/net/tcp", "/net/tcp6"}) {
    std::istringstream lines(read_file("/proc/" + std::to_string(child_) + table).value_or(""));
    for (std::string line, word; std::getline(lines, line);) {
      std::uint64_t bytes = 0;
      std::istringstream(line) >> word >> word >> word >> word >> std::hex >> bytes;
      sum += bytes;
    }
  }
  return sum;
}

}  // namespace failsim::cli::guest
