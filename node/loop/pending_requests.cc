#include "node/loop/pending_requests.h"

#include <string>

namespace failsim::node {
namespace {

// A client waits this long for a leader, and for the leader's answer.
constexpr Duration kLeaderLimit = 3 * kSecond;
constexpr Duration kAnswerLimit = 10 * kSecond;
constexpr Duration kLimitCheck = 50 * kMillisecond;

}  // namespace

Error service_stopped(const std::string& node) {
  return {Code::kNoQuorum, "The Cluster service is not running on " + node + ".",
          "Start it with: failsim node start " + node};
}

std::uint64_t PendingRequests::add_write(std::function<void(pb::Reply)> answer) {
  writes_.await(begin_wait(), std::move(answer));
  return last_token_;
}

std::uint64_t PendingRequests::add_read(std::function<void(Code)> answer) {
  reads_.await(begin_wait(), std::move(answer));
  return last_token_;
}

void PendingRequests::fail(std::uint64_t token, const Error& error) {
  pb::Reply reply;
  reply.set_code(static_cast<std::uint32_t>(error.code));
  reply.set_message(error.message);
  reply.set_next(error.next);
  writes_.give(token, std::move(reply));
  reads_.give(token, error.code);
}

std::uint64_t PendingRequests::begin_wait() {
  if (asked_at_.empty()) call_after_(kLimitCheck, [this] { end_long_waits(); });
  asked_at_.emplace_back(++last_token_, now_());
  return last_token_;
}

// The answers come last, because a client may send its next request at once.
void PendingRequests::end_long_waits() {
  std::vector<std::pair<std::uint64_t, Error>> ended;
  std::erase_if(asked_at_, [&](const auto& asked) {
    const auto& [token, at] = asked;
    if (!writes_.awaits(token) && !reads_.awaits(token)) return true;
    const auto error = waited_too_long(at);
    if (error) ended.emplace_back(token, *error);
    return error.has_value();
  });
  if (!asked_at_.empty()) call_after_(kLimitCheck, [this] { end_long_waits(); });
  for (const auto& [token, error] : ended) fail(token, error);
}

std::optional<Error> PendingRequests::waited_too_long(Time asked_at) const {
  const Time now = now_();
  const std::string self = member_->state().names().node(member_->self());
  if (is_closed_) return service_stopped(self);
  if (now - asked_at >= kLeaderLimit && !member_->has_quorum(now)) {
    return Error{Code::kNoQuorum,
                 self +
                     " is not in contact with a majority of the cluster's nodes; whether the "
                     "request was performed is not known.",
                 "Start more nodes, then repeat it with the same Request-Id."};
  }
  if (now - asked_at >= kLeaderLimit && member_->leader() == kNoNode) {
    return Error{Code::kNotReady,
                 "The cluster is electing a leader; whether the request was performed is not "
                 "known.",
                 "Repeat it with the same Request-Id."};
  }
  if (now - asked_at < kAnswerLimit) return std::nullopt;
  return Error{Code::kTimeout,
               "The leader " + member_->state().names().node(member_->leader()) +
                   " did not answer " + self +
                   " in time; whether the request was performed is not known.",
               "Repeat it with the same Request-Id."};
}

}  // namespace failsim::node
