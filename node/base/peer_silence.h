// Distinguishes a dead TCP peer from a slow one.
//
// TCP_USER_TIMEOUT is not suitable: it also closes a connection whose peer is alive but does not
// read for a while. The kernel of such a peer still acknowledges probes.
#pragma once

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace failsim::node {

// Returns true after four unanswered retransmissions or probes, which take about 3 s on a fast
// network. TCP itself would keep retrying for about 15 minutes.
inline bool is_peer_gone(int socket) {
  constexpr int kUnanswered = 4;
  tcp_info info = {};
  socklen_t size = sizeof info;
  return ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) == 0 &&
         (info.tcpi_retransmits >= kUnanswered || info.tcpi_probes >= kUnanswered);
}

}  // namespace failsim::node
