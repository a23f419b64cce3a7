// The writes and reads that clients have sent to a Member and that have no answer yet.
//
// Each one is answered exactly once. If the Member takes too long, the answer is the reason: no
// quorum, an election or a silent leader. Real and simulated nodes both use this class, so that
// their clients get the same errors after the same time.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/member.h"
#include "node/loop/answers.h"

namespace failsim::node {

// Returns the error of a node whose Cluster service is stopped. Its code sends clients to other
// nodes.
Error service_stopped(const std::string& node);

class PendingRequests {
 public:
  using CallAfter = std::function<void(Duration, std::function<void()>)>;

  // `now` returns the Member's time.
  PendingRequests(const Member& member, std::function<Time()> now, CallAfter call_after)
      : member_(&member), now_(std::move(now)), call_after_(std::move(call_after)) {}

  // These return the token of the request.
  std::uint64_t add_write(std::function<void(pb::Reply)> answer);
  std::uint64_t add_read(std::function<void(Code)> answer);

  // These ignore a request that has been answered.
  void answer_write(std::uint64_t token, pb::Reply reply) { writes_.give(token, std::move(reply)); }
  void answer_read(std::uint64_t token, Code code) { reads_.give(token, code); }
  void fail(std::uint64_t token, const Error& error);
  // The service has stopped, so these and all later requests fail.
  void close() { is_closed_ = true; }
  void reopen(const Member& member) {
    member_ = &member;
    is_closed_ = false;
  }

 private:
  std::uint64_t begin_wait();
  void end_long_waits();
  std::optional<Error> waited_too_long(Time asked_at) const;

  const Member* member_;
  const std::function<Time()> now_;
  const CallAfter call_after_;
  std::uint64_t last_token_ = 0;
  bool is_closed_ = false;
  Answers<pb::Reply> writes_;
  Answers<Code> reads_;
  std::vector<std::pair<std::uint64_t, Time>>
      asked_at_;  // Answered tokens stay until the next check.
};

}  // namespace failsim::node
