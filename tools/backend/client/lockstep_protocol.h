// The protocol between a virtual cluster in lockstep and the programs that share its clock
// (tools/backend/virtual/lockstep.h). This header needs no library, so a preloaded one can use it.
//
// The folder kFolder of the cluster's directory contains a Page and a SOCK_SEQPACKET socket. The
// folder and the page outlive a reset, but connections do not. A connection has one wait at a time:
// the client sends a Message, and receives a Reply when the wait is over. Another message replaces
// the wait, and closing the connection cancels it.
//
// A program never says that it is busy, or that it waits for a child, a pipe or a response. The
// backend asks the kernel whether any of its threads can run.
#pragma once

#include <atomic>
#include <cstdint>
#include <ctime>

namespace failsim::lockstep {

inline constexpr char kFolder[] = "clock";
// This environment variable names that folder for the preloaded library.
inline constexpr char kFolderVariable[] = "FAILSIM_CLOCK";
inline constexpr char kPageFile[] = "page";
inline constexpr char kSocketFile[] = "socket";

// Each request of a program takes this long to arrive, so that a polling loop makes progress.
inline constexpr std::int64_t kRequestCostNs = 10'000'000;

// This is a reason for which time has followed real time. Both texts end with a null character.
struct RealTimeCause {
  char program[16];
  char wait[104];
  std::atomic<std::int64_t> followed_ns;  // This is the page's value after its last occurrence.
};

// Only the backend writes the page. It does so before it sends a reply or a response.
struct Page {
  // All times in messages are on this clock, which never goes back.
  std::atomic<std::int64_t> steady_ns;
  // The cluster's Unix time returns to the same value at each reset.
  std::atomic<std::int64_t> unix_ns;
  // This part of `steady_ns` has passed by following real time, which makes a run inexact.
  std::atomic<std::int64_t> followed_ns;
  // This counts the requests and sleeps of programs, so it is constant while a program spins.
  std::atomic<std::int64_t> waits;
  RealTimeCause causes[8];  // These are the most recent ones.
};

// Time follows real time while a thread is blocked in a system call that has a timeout. The
// preloaded library passes this type for the timeouts that do not count.
struct IgnoredTimeout {
  static constexpr std::uint64_t kMark = 0x6661'696c'7369'6d21;

  timespec time = {};
  std::uint64_t mark = kMark;
};

enum class Verb : std::uint8_t {
  kSleep,     // Time skips to `value` when the whole program is blocked.
  kDeadline,  // The reply comes at `value`, but time does not skip for the sake of this wait.
  kRealTime,  // A timer of the kernel expires at `value`. Time follows real time until then.
  kSignal,    // It is like kSleep, but the client's process gets a timer's signal, and no reply.
  // The backend keeps each process's ITIMER_REAL, which outlives the connection and an execve().
  kSetItimer,  // `value` is the delay, or 0. The reply comes at once, with the previous setting.
  kGetItimer,  // The reply comes at once.
  // These messages have a descriptor attached, and no reply. They count until the program has
  // closed its last copy of the descriptor.
  kBound,          // The socket has a local address, which therefore belongs to the program.
  kConnected,      // The socket exchanges data with the address that follows the message.
  kSocketTimeout,  // The socket has SO_RCVTIMEO or SO_SNDTIMEO.
  kTimerfd,        // It is like kRealTime. `data` has the descriptor's number in the client.
  kCancel,         // This only ends the connection's wait or turn. There is no reply.
  // Only failsim itself uses the following verbs.
  kAlarm,  // It is like kDeadline, and the client then has the turn until its next message.
  kTurn,   // It is like kSleep, and the client then has the turn until its next message.
  kYield,  // It is like kSleep, and the current turn is suspended meanwhile.
  kWatch   // The process `value` and its descendants are a program. The reply comes at once.
};

struct Message {
  std::int64_t value = 0;
  Verb verb = Verb::kSleep;
  std::uint8_t ends_at_change = 0;  // If it is 1, a change of the cluster ends the wait early.
  std::uint8_t is_from_sweep = 0;
  // If it is 1, the wait makes time pass only while the client is part of a watched program.
  std::uint8_t needs_watch = 0;
  std::int32_t watcher = 0;   // With kWatch, time also waits for this thread.
  std::int64_t interval = 0;  // This is the period of kSignal and kSetItimer.
  std::int64_t data = 0;      // With kSignal, this is the signal's value.
  std::int64_t signal = 0;
};

struct Reply {
  std::int64_t steady_ns = 0;
  // These describe ITIMER_REAL.
  std::int64_t left_ns = 0;
  std::int64_t interval_ns = 0;
};

}  // namespace failsim::lockstep
