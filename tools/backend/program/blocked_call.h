// Reads from /proc what a blocked thread is waiting for. The thread may end at any moment.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace failsim::cli {

class BlockedCall {
 public:
  // `thread` is the thread's folder in /proc, and `text` is the content of its file `syscall`.
  BlockedCall(std::string thread, const char* text);

  const std::string& thread() const { return thread_; }
  // Returns -1 unless the thread is blocked in a call.
  long number() const { return number_; }
  std::uint64_t argument(std::size_t index) const { return arguments_.at(index); }

  // Returns the name of the call if it may end at a time of the computer's clock, or else an empty
  // text. A call that failsim does not know may do so. A lockstep::IgnoredTimeout does not count.
  std::string timed_name() const;
  // Returns the descriptor that the call reads, writes, accepts from or connects, or else -1.
  int transferring_descriptor() const;
  // Returns the descriptors that poll or select watches for these events, or all those of epoll.
  std::vector<int> polled_descriptors(short events) const;
  // Returns paths to the files that the call opens, transfers or polls.
  std::vector<std::string> awaited_files() const;

 private:
  template <typename Element>
  std::vector<Element> array_at(std::uint64_t address, std::size_t count) const;
  bool is_ignored_timeout(std::uint64_t address) const;

  std::string thread_;
  long number_ = -1;
  std::array<std::uint64_t, 6> arguments_ = {};
};

}  // namespace failsim::cli
