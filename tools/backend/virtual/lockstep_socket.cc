#include "tools/backend/virtual/lockstep_socket.h"

#include <cerrno>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <sys/socket.h>

#include "tools/backend/client/control.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {
namespace {

using ClockSocket = boost::asio::posix::stream_descriptor;

pid_t peer_process(int socket) {
  ucred peer = {};
  socklen_t size = sizeof peer;
  if (::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
    fail_errno("Identifying a client of the clock failed", "");
  return peer.pid;
}

// The sandbox has its own process IDs.
bool is_outside_sandbox(pid_t process) {
  std::error_code gone;
  return fs::equivalent("/proc/self/ns/pid", "/proc/" + std::to_string(process) + "/ns/pid", gone);
}

class ClockClient : public std::enable_shared_from_this<ClockClient> {
 public:
  ClockClient(ClockSocket socket, std::weak_ptr<Lockstep> lockstep)
      : socket_(std::move(socket)), lockstep_(std::move(lockstep)) {}

  void read() {
    const std::shared_ptr<Lockstep> clock = lockstep_.lock();
    if (clock == nullptr) return;
    lockstep::Message message;
    // The analyzer takes std::weak_ptr::lock() for the lock of a mutex.
    // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection)
    const ssize_t got = ::recv(socket_.native_handle(), &message, sizeof message, MSG_TRUNC);
    if (got >= 0 || errno != EAGAIN) {
      release(*clock);
      if (got != sizeof message || !perform(*clock, message)) return;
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

  // Returns false if the message is invalid, which ends the connection.
  bool perform(Lockstep& clock, const lockstep::Message& message) {
    using enum lockstep::Verb;
    const bool is_privileged = message.verb > kCancel || message.is_from_sweep != 0;
    if (message.verb > kWatch || (is_privileged && !is_outside_sandbox(peer_))) return false;
    if (message.verb == kWatch) {
      program_ = static_cast<pid_t>(message.value);
      clock.programs().add(program_, message.watcher);
      reply(clock);
    } else if (message.verb != kCancel) {
      wait_ = clock.add(wait_for(clock, message));
    }
    return true;
  }

  Lockstep::Wait wait_for(Lockstep& clock, const lockstep::Message& message) {
    using enum lockstep::Verb;
    const pid_t process = message.needs_watch != 0 ? peer_ : 0;
    if (message.verb == kRealTime) return {.kind = Kind::kRealTime, .process = process};
    Lockstep::Wait wait{.due = message.value,
                        .end = [this, &clock] { reply(clock); },
                        .is_from_sweep = message.is_from_sweep != 0,
                        .process = process,
                        .is_urgent = message.verb == kTurn && message.is_from_sweep != 0};
    if (message.ends_at_change != 0) wait.after_change = message.verb == kSleep ? kAfterChange : 0;
    if (message.verb == kDeadline) wait.kind = wait.after_change ? Kind::kAlarm : Kind::kDeadline;
    if (message.verb == kAlarm) wait.kind = Kind::kAlarm;
    if (message.verb == kSleep && wait.is_from_sweep) wait.turn = clock.turn();
    if (message.verb == kAlarm || message.verb == kTurn) {
      wait.end = [this, &clock] {
        turn_ = clock.begin_turn();
        wait_ = clock.add({});  // Time skips while the turn is suspended.
        reply(clock);
      };
    }
    if (message.verb == kYield && clock.turn() != Lockstep::kNoTurn) {
      wait.kind = Kind::kAlarm;
      wait.end = [this, &clock, turn = clock.suspend_turn()] {
        clock.resume_turn(turn);
        reply(clock);
      };
    }
    if (wait.kind == Kind::kSleep && !wait.is_from_sweep) clock.count_program_wait();
    return wait;
  }

  // If the client has gone, the next read() notices that.
  void reply(const Lockstep& clock) {
    const lockstep::Reply reply{clock.now()};
    ::send(socket_.native_handle(), &reply, sizeof reply, MSG_NOSIGNAL);
  }

  ClockSocket socket_;
  const std::weak_ptr<Lockstep> lockstep_;
  const pid_t peer_ = peer_process(socket_.native_handle());
  Lockstep::WaitId wait_ = 0;
  Lockstep::TurnId turn_ = Lockstep::kNoTurn;
  pid_t program_ = 0;
};

void accept_clock_clients(BackendHost& host, const std::shared_ptr<ClockSocket>& listener,
                          const std::weak_ptr<Lockstep>& lockstep) {
  while (true) {
    const int socket =
        ::accept4(listener->native_handle(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (socket < 0) break;
    std::make_shared<ClockClient>(ClockSocket(host.io(), socket), lockstep)->read();
  }
  if (errno == EMFILE || errno == ENFILE) {
    return host.give_up({{Code::kNoSystemResources, "Too many processes are sleeping at once.",
                          "Raise the limit of open files."}});
  }
  listener->async_wait(ClockSocket::wait_read,
                       [&host, listener, lockstep](const boost::system::error_code& error) {
                         if (!error) accept_clock_clients(host, listener, lockstep);
                       });
}

}  // namespace

void serve_lockstep_socket(BackendHost& host, const std::shared_ptr<Lockstep>& lockstep) {
  const int listener =
      listen_in(lockstep_folder(host.options().directory), lockstep::kSocketFile, SOCK_SEQPACKET);
  accept_clock_clients(host, std::make_shared<ClockSocket>(host.io(), listener), lockstep);
}

}  // namespace failsim::cli
