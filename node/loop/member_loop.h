// The Member of this process in its loop: steps it through what happened and performs what it
// wants, exactly as cluster/effects.h says.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "cluster/effects.h"
#include "cluster/member.h"
#include "node/loop/boottime_timer.h"
#include "node/loop/outbox.h"
#include "node/loop/pending_requests.h"
#include "node/loop/recorder.h"
#include "node/loop/release_queue.h"
#include "node/loop/step_points.h"
#include "node/loop/storage_writer.h"
#include "storage/store.h"

namespace failsim::node {

class MemberLoop {
 public:
  // The world around the member; everything is called on the loop's thread.
  struct Outside {
    std::function<void(const pb::PeerMessage&)> send;
    std::function<void(Time)> set_lease;
    std::function<void(const PauseRules&)> set_pause_rules;
    std::function<void(const TransferOrder&)> transfer;
    std::function<void(const GuestOrder&)> guest;
    std::function<void()> probe_storage;
    std::function<void()> state_changed;  // after a turn that applied something
    // Once: the member takes no part any more.
    std::function<void(const std::string& reason)> member_failed;
    std::function<void(Duration, std::function<void()>)> call_after;
    std::function<Duration()> timer_lateness;  // of a fault; empty: timers fire in time
    StepPoints* points = nullptr;              // of faults, outlives the loop; usually none
  };

  // The recorder has recorded how the member begins: with these arguments.
  MemberLoop(boost::asio::io_context& io, const MemberConfig& config, const Recovered& recovered,
             Time now, Store& store, Recorder& recorder, Outside outside);

  // The event is stepped through in the next turn, after those posted before it. From another
  // thread only through the io_context.
  void post(Event event);

  // Makes the member start an election now, by stepping through the rest of its election timeout.
  // The member's start time must be at least two election timeouts ago. Call it before the first
  // turn.
  void campaign();

  // Answer exactly once and after a bounded time; see NodeService.
  void ask(pb::Request request, std::function<void(pb::Reply)> answer);
  void read(std::function<void(Code)> answer);

  // The member takes no further step, as if its process had died. Batches that were handed to the
  // disk are still written. Handlers that refer to this object may be pending for another second.
  void halt();
  bool is_halted() const { return is_halted_; }
  bool is_writing() const { return written_ != submitted_; }

  const Member& member() const { return member_; }
  // How often the member's state has changed.
  std::uint64_t changes() const { return changes_; }
  // Nothing is left to be stepped through, written or said.
  bool is_idle() const {
    return events_.empty() && releases_.empty() && gathered_sequence_ == 0 &&
           written_ == submitted_;
  }

 private:
  void schedule();
  void turn();
  void step(const Event& event, Time now);
  void tell_failure(const Event& event);
  bool passes_receive_points(Event& event);
  void perform(Effects& effects);
  void send(pb::PeerMessage message);
  void send_outbox();
  void gather(Effects& effects);
  void submit_gathered();
  void release();
  void say(After& item);
  void arm_timer();
  bool is_overloaded() const { return writer_.is_full(); }

  boost::asio::io_context& io_;
  Outside outside_;
  Recorder& recorder_;
  Member member_;
  BoottimeTimer timer_;
  std::deque<Event> events_;
  bool is_turn_due_ = false;
  bool is_halted_ = false;
  bool has_applied_ = false;  // in this turn
  std::uint64_t changes_ = 0;
  bool is_failure_told_ = false;
  Effects effects_;
  Outbox outbox_;
  DurableBatch gathered_;  // of this turn; rows alone wait a moment for more
  std::uint64_t gathered_sequence_ = 0;
  Time gathered_until_ = kNever;
  std::uint64_t synced_sequence_ = 0;  // of the last batch that needs a sync
  std::uint64_t submitted_ = 0;
  std::uint64_t written_ = 0;
  ReleaseQueue releases_;
  std::uint64_t releases_added_ = 0;  // items so far; for points
  std::uint64_t releases_said_ = 0;
  PendingRequests pending_;
  StorageWriter writer_;  // last: its thread ends before anything it calls is gone
};

}  // namespace failsim::node
