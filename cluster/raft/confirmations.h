// Requests for proof of leadership, answered together by quorum rounds.
//
// Requests that arrive while a round is under way wait for the next one: only a message sent after
// a request can prove anything about the time after it.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace failsim::raft {

class Confirmations {
 public:
  // One that is not urgent begins no round, and goes with the next that begins.
  void add(std::uint64_t nonce, bool is_urgent) {
    waiting_.push_back(nonce);
    is_urgent_ |= is_urgent;
  }
  // All that wait are urgent now; whether that is new.
  bool hurry() { return !waiting_.empty() && !std::exchange(is_urgent_, true); }

  bool is_in_round() const { return !in_round_.empty(); }
  bool wants_round() const { return in_round_.empty() && is_urgent_; }

  // Everything waiting is proven once a quorum has echoed `round` or a later one.
  void begin(std::uint64_t round) {
    in_round_ = std::exchange(waiting_, {});
    is_urgent_ = false;
    round_ = round;
  }

  std::uint64_t round() const { return round_; }
  // A quorum has echoed it.
  std::vector<std::uint64_t> take_proven() { return std::exchange(in_round_, {}); }

  // Every nonce not answered yet.
  std::vector<std::uint64_t> take_all() {
    std::vector<std::uint64_t> all = std::exchange(in_round_, {});
    all.insert(all.end(), waiting_.begin(), waiting_.end());
    waiting_.clear();
    is_urgent_ = false;
    return all;
  }

 private:
  std::vector<std::uint64_t> waiting_;
  std::vector<std::uint64_t> in_round_;
  std::uint64_t round_ = 0;
  bool is_urgent_ = false;  // one of those that wait
};

}  // namespace failsim::raft
