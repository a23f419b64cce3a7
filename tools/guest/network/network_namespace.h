// Opens sockets, devices and settings in another network namespace.
//
// An ordinary user's process cannot enter one and come back, so a child waits there and passes the
// descriptors. The caller may use them with all rights, because it owns the user namespace.
#pragma once

#include <cstdint>
#include <string>

#include <sys/types.h>

#include "storage/posix_file.h"
#include "tools/guest/network/netlink.h"

namespace failsim::cli::guest {

// Moves this process into the namespace, and into the user namespace that owns it.
void enter_network(int network);

// The process must have no other thread when it creates one. Every method throws a Failure.
class NetworkNamespace {
 public:
  enum class Kind : std::uint8_t {
    kFirst,     // It is a new one, with a new user namespace if that is needed.
    kBeside,    // It is a new one, with the owner of `other`.
    kExisting,  // It is `other`.
  };
  struct Tun {
    FileDescriptor file;
    int device = 0;
  };

  explicit NetworkNamespace(Kind kind, int other = -1);
  ~NetworkNamespace();
  NetworkNamespace(const NetworkNamespace&) = delete;
  NetworkNamespace& operator=(const NetworkNamespace&) = delete;

  FileDescriptor descriptor() const;
  FileDescriptor socket(int domain, int type, int protocol = 0) const;
  Netlink netlink() const;
  // `pattern` is a name that may contain "%d". The device exists while its descriptor is open.
  Tun add_tun(const std::string& pattern) const;
  // `name` is a path below /proc/sys/net/.
  void set(const std::string& name, const std::string& value) const;
  // Returns the bytes that its TCP sockets have to send, or have sent without an acknowledgement.
  std::uint64_t unacknowledged_bytes() const;

 private:
  FileDescriptor open(const std::string& path, int flags) const;
  FileDescriptor ask(const std::string& request, const std::string& what) const;

  FileDescriptor channel_;
  pid_t child_ = 0;
};

}  // namespace failsim::cli::guest
