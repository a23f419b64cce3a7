// Sends memory through a socket without copying it. A Channel uses a SplicePipe for guest pages.
//
// vmsplice() puts references to the pages into a pipe, and splice() moves the references on to the
// socket. The kernel reads the pages only when it transmits them, or on loopback when the peer
// receives them, and never reports that it has done so. The caller must learn that from the peer.
// The pages stay valid for the kernel even if the caller unmaps them.
//
// MSG_ZEROCOPY is no alternative, because it always copies on loopback.
#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include <sys/types.h>
#include <sys/uio.h>

#include "node/hypervisor/channel.h"

namespace failsim::node {

class SplicePipe {
 public:
  SplicePipe();

  // Behaves like sendmsg() on the non-blocking `socket`. After a partial send, the next call must
  // pass the remaining pieces. Blocks SIGPIPE in the calling thread for good, because splice() has
  // no MSG_NOSIGNAL.
  //
  // Returns nothing if splicing is unavailable, for example because the process has no descriptors
  // left or a container forbids vmsplice(). The caller must then copy the pieces.
  std::optional<ssize_t> send(int socket, std::span<const iovec> pieces);

 private:
  std::nullopt_t give_up();

  FileDescriptor read_end_;
  FileDescriptor write_end_;
  std::size_t queued_bytes_ = 0;  // the first bytes of the pieces, which are already in the pipe
};

}  // namespace failsim::node
