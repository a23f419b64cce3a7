// A stream socket between two nodes that is given up at a moment's notice.
//
// No call blocks but in poll(), and each poll also waits for the signal of the transfer: an abort
// ends any call at once, however long the peer is silent or the socket is full.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <sys/uio.h>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "node/hypervisor/fault_seam.h"
#include "storage/posix_file.h"

namespace failsim::node {

// Wakes the one thread that waits for it. What it is woken for lies elsewhere, as a state: a
// wake-up may come for nothing and several may come as one.
class Signal {
 public:
  Signal();
  // False if the process had no descriptor left for it: nobody is woken by it.
  bool valid() const { return event_.valid(); }
  void wake();
  void abort();
  bool aborted() const { return aborted_.load(std::memory_order_acquire); }
  const std::atomic<bool>& abort_flag() const { return aborted_; }
  int fd() const { return event_.get(); }
  void drain();
  // Until woken, or this time. May return early.
  void wait(Time until);

 private:
  FileDescriptor event_;
  std::atomic<bool> aborted_ = false;
};

class SplicePipe;

enum class Io { kDone, kAborted, kClosed, kTimedOut };

class Channel {
 public:
  // `signal` must outlive the channel. Without `faults`, which is usual, nothing is ever broken.
  Channel(FileDescriptor socket, Signal& signal, std::unique_ptr<DataFaults> faults = nullptr);
  ~Channel();

  // Opens the socket of a channel that was created without one. `local` and `peer` are addresses.
  Io connect(const std::string& local, const std::string& peer, std::uint16_t port, Duration limit);

  // Sends or receives all of the pieces. The time limit is on silence: on the wait for the next
  // byte, not on the whole. The pieces are overwritten.
  // Pieces that lie within `spliced` may be passed to the kernel by reference. The peer then sees
  // any change that is made to them before it has read them.
  Io send(iovec* pieces, std::size_t count, Duration silence_limit,
          std::span<const std::byte> spliced = {});
  Io send(std::span<const std::byte> bytes, Duration silence_limit);
  Io receive(iovec* pieces, std::size_t count, Duration silence_limit);
  // For what is small: reads ahead if more is there, so that a header, its runs and the seals
  // before it take one call together.
  Io receive(void* data, std::size_t bytes, Duration silence_limit);
  // Receives a short answer that is known in advance. Any other bytes give kClosed and stay
  // available to last_words().
  Io expect(std::span<const std::byte> answer, Duration silence_limit);

  // Waits until something can be received, which `readable` says, the time, or a wake-up.
  Io await_input(Time until, bool& readable);
  // Waits until the time or a wake-up; kClosed if the peer has gone.
  Io pause(Time until);

  // What the peer had said before it closed and nobody has read, at most so many bytes.
  std::vector<std::byte> last_words(std::size_t bytes_max);

  // The socket, for another channel: what was read ahead of what was asked for is lost.
  FileDescriptor release() { return std::move(socket_); }

  // Why the last call was kClosed, for people.
  const std::string& reason() const { return reason_; }

 private:
  Io wait_for(short events, Duration silence_limit);
  // Waits for the events, the time or a wake-up. Returns true if the socket has an event.
  bool poll_once(short events, Time until);
  // Sends some of the pieces, and returns what sendmsg() would return.
  ssize_t send_some(iovec* pieces, std::size_t count, std::span<const std::byte> spliced);
  // Reads until `needed` bytes of the pieces are filled, and what else is there into the rest.
  Io receive_at_least(iovec* pieces, std::size_t count, std::size_t needed, Duration silence_limit,
                      std::size_t& received);
  std::size_t take_ahead(void* to, std::size_t bytes);
  Io wait_for_passage(iovec* pieces, std::size_t count, Duration silence_limit);
  bool is_broken() const { return faults_ != nullptr && faults_->is_broken(); }
  // With faults, a wait is cut into slices, in each of which they are looked at.
  Time look_up_at(Time until) const;
  Io closed(const std::string& why);

  FileDescriptor socket_;
  Signal& signal_;
  const std::unique_ptr<DataFaults> faults_;
  std::unique_ptr<SplicePipe> pipe_;  // created on first use
  std::string reason_;
  // Received, but not asked for yet: [ahead_at_, ahead_end_).
  std::array<std::byte, 4096> ahead_;
  std::size_t ahead_at_ = 0;
  std::size_t ahead_end_ = 0;
};

// A listening socket, or why not.
Result<FileDescriptor> listen_on(const std::string& address, std::uint16_t port);
// Prepares a connected or connecting socket for bulk data.
void tune_for_bulk(int socket);

}  // namespace failsim::node
