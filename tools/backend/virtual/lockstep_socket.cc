#include "tools/backend/virtual/lockstep_socket.h"

#include <cerrno>
#include <cstring>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <sys/socket.h>

#include "tools/backend/client/control.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/supervisor.h"
#include "tools/backend/virtual/lockstep_timers.h"

namespace failsim::cli {
namespace {

using ClockSocket = boost::asio::posix::stream_descriptor;

// Returns 0 if it is unknown.
pid_t peer_process(int socket) {
  ucred peer = {};
  socklen_t size = sizeof peer;
  return ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 ? peer.pid : 0;
}

// The sandbox has its own process IDs.
bool is_outside_sandbox(pid_t process) {
  std::error_code gone;
  return fs::equivalent("/proc/self/ns/pid", "/proc/" + std::to_string(process) + "/ns/pid", gone);
}

struct ClockPacket {
  lockstep::Message message;
  sockaddr_storage address = {};
  FileDescriptor file;
};

// Returns the result of recvmsg(). A packet has at most one descriptor, and the kernel closes
// others.
ssize_t receive_clock_packet(int socket, ClockPacket& packet) {
  iovec parts[] = {{&packet.message, sizeof packet.message},
                   {&packet.address, sizeof packet.address}};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
  msghdr header = {nullptr, 0, parts, 2, control, CMSG_LEN(sizeof(int)), 0};
  const ssize_t got = ::recvmsg(socket, &header, MSG_CMSG_CLOEXEC);
  if (const cmsghdr* rights = got < 0 ? nullptr : CMSG_FIRSTHDR(&header)) {
    int file = -1;
    std::memcpy(&file, CMSG_DATA(rights), sizeof file);
    packet.file = FileDescriptor(file);
  }
  return got;
}

class ClockClient : public std::enable_shared_from_this<ClockClient> {
 public:
  ClockClient(ClockSocket socket, std::weak_ptr<Lockstep> lockstep,
              std::shared_ptr<IntervalTimers> timers)
      : socket_(std::move(socket)), lockstep_(std::move(lockstep)), timers_(std::move(timers)) {}

  void read() {
    const std::shared_ptr<Lockstep> clock = lockstep_.lock();
    if (clock == nullptr) return;
    ClockPacket packet;
    const ssize_t got = receive_clock_packet(socket_.native_handle(), packet);
    if (got >= 0 || errno != EAGAIN) {
      release(*clock);
      if (got < static_cast<ssize_t>(sizeof packet.message)) return;
      if (packet.file.get() >= 0) return note_descriptor(clock->programs(), packet);
      if (!perform(*clock, packet.message)) return;
    }
    socket_.async_wait(ClockSocket::wait_read,
                       [self = shared_from_this()](const boost::system::error_code& error) {
                         if (!error) self->read();
                       });
  }

 private:
  using Kind = Lockstep::Kind;

  void release(Lockstep& clock) {
    clock.cancel(std::exchange(wait_, 0));
    clock.end_turn(std::exchange(turn_, Lockstep::kNoTurn));
    if (program_ != 0) clock.programs().remove(std::exchange(program_, 0));
  }

  void note_descriptor(ProgramWatch& programs, const ClockPacket& packet) const {
    using enum lockstep::Verb;
    if (programs.is_failsim(peer_)) return;
    ProgramDescriptors& descriptors = programs.descriptors();
    const lockstep::Message& message = packet.message;
    const int file = packet.file.get();
    if (message.verb == kBound) descriptors.note_bound(file);
    if (message.verb == kSocketTimeout) descriptors.note_socket_timeout(file);
    if (message.verb == kTimerfd)
      descriptors.note_timer(peer_, static_cast<int>(message.data), file, message.value);
    if (message.verb != kConnected) return;
    // Only a connected Unix socket knows the process of its peer.
    if (const pid_t other = peer_process(file); other == 0 || !programs.shares_clock(other))
      descriptors.note_connected(peer_, file, packet.address);
  }

  // Returns false if the message is invalid, which ends the connection.
  bool perform(Lockstep& clock, const lockstep::Message& message) {
    using enum lockstep::Verb;
    const bool is_privileged = message.verb > kCancel || message.is_from_sweep != 0;
    if (message.verb > kWatch || (is_privileged && !is_outside_sandbox(peer_))) return false;
    if (message.verb == kWatch) {
      program_ = static_cast<pid_t>(message.value);
      clock.programs().add(program_, message.watcher);
      reply({clock.now()});
    } else if (message.verb == kGetItimer || message.verb == kSetItimer) {
      const lockstep::Reply before = timers_->setting(clock, peer_);
      if (message.verb == kSetItimer) timers_->set(clock, peer_, message.value, message.interval);
      reply(before);
    } else if (message.verb >= kBound && message.verb <= kTimerfd) {
      return false;
    } else if (message.verb != kCancel) {
      wait_ = clock.add(wait_for(clock, message));
    }
    return true;
  }

  Lockstep::Wait wait_for(Lockstep& clock, const lockstep::Message& message) {
    using enum lockstep::Verb;
    const pid_t process = message.needs_watch != 0 ? peer_ : 0;
    if (message.verb == kSignal) return signal_wait(clock, peer_, message);
    Lockstep::Wait wait{.due = message.value,
                        .end = [this, &clock] { reply({clock.now()}); },
                        .is_from_sweep = message.is_from_sweep != 0,
                        .process = process,
                        .is_urgent = message.verb == kTurn && message.is_from_sweep != 0};
    if (message.ends_at_change != 0) wait.after_change = message.verb == kSleep ? kAfterChange : 0;
    if (message.verb == kDeadline) wait.kind = wait.after_change ? Kind::kAlarm : Kind::kDeadline;
    if (message.verb == kRealTime) wait.kind = Kind::kRealTime;
    if (message.verb == kAlarm) wait.kind = Kind::kAlarm;
    if (message.verb == kSleep && wait.is_from_sweep) wait.turn = clock.turn();
    if (message.verb == kAlarm || message.verb == kTurn) {
      wait.end = [this, &clock] {
        turn_ = clock.begin_turn();
        wait_ = clock.add({});  // Time skips while the turn is suspended.
        reply({clock.now()});
      };
    }
    if (message.verb == kYield && clock.turn() != Lockstep::kNoTurn) {
      wait.kind = Kind::kAlarm;
      wait.end = [this, &clock, turn = clock.suspend_turn()] {
        clock.resume_turn(turn);
        reply({clock.now()});
      };
    }
    if (wait.kind == Kind::kSleep && !wait.is_from_sweep && wait.due > clock.now())
      clock.count_program_wait();
    return wait;
  }

  // If the client has gone, the next read() notices that.
  void reply(const lockstep::Reply& reply) {
    ::send(socket_.native_handle(), &reply, sizeof reply, MSG_NOSIGNAL);
  }

  ClockSocket socket_;
  const std::weak_ptr<Lockstep> lockstep_;
  const std::shared_ptr<IntervalTimers> timers_;
  const pid_t peer_ = peer_process(socket_.native_handle());
  Lockstep::WaitId wait_ = 0;
  Lockstep::TurnId turn_ = Lockstep::kNoTurn;
  pid_t program_ = 0;
};

void accept_clock_clients(BackendHost& host, const std::shared_ptr<ClockSocket>& listener,
                          const std::weak_ptr<Lockstep>& lockstep,
                          const std::shared_ptr<IntervalTimers>& timers) {
  while (true) {
    const int socket =
        ::accept4(listener->native_handle(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (socket < 0) break;
    std::make_shared<ClockClient>(ClockSocket(host.io(), socket), lockstep, timers)->read();
  }
  if (errno == EMFILE || errno == ENFILE) {
    return host.give_up({{Code::kNoSystemResources, "Too many processes are sleeping at once.",
                          "Raise the limit of open files."}});
  }
  listener->async_wait(ClockSocket::wait_read,
                       [&host, listener, lockstep, timers](const boost::system::error_code& error) {
                         if (!error) accept_clock_clients(host, listener, lockstep, timers);
                       });
}

}  // namespace

void serve_lockstep_socket(BackendHost& host, const std::shared_ptr<Lockstep>& lockstep) {
  const int listener =
      listen_in(lockstep_folder(host.options().directory), lockstep::kSocketFile, SOCK_SEQPACKET);
  accept_clock_clients(host, std::make_shared<ClockSocket>(host.io(), listener), lockstep,
                       std::make_shared<IntervalTimers>());
}

}  // namespace failsim::cli
