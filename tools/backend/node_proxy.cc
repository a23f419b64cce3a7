#include "tools/backend/node_proxy.h"

#include <algorithm>
#include <memory>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <fcntl.h>

#include "node/base/timer.h"
#include "node/page/dashboard.h"
#include "tools/backend/client/http.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/client/node_process.h"
#include "tools/base/errors.h"

namespace failsim::cli {

class NodeProxy::Call : public std::enable_shared_from_this<Call> {
 public:
  Call(NodeProxy& proxy, node::HttpRequest request, node::Respond respond)
      : proxy_(proxy), request_(std::move(request)), respond_(std::move(respond)) {
    if (request_.request_id.empty() && request_.method != "GET")
      request_.request_id = random_hex(8) + ":1";
  }

  void choose_node() {
    untried_ = proxy_.directory_.nodes();
    std::ranges::rotate(untried_, std::ranges::lower_bound(untried_, proxy_.preferred_));
    std::ranges::reverse(untried_);
    without_quorum_ = kNoNode;
    probe_next();
  }

 private:
  static constexpr std::chrono::seconds kProbeLimit{3};
  static constexpr std::chrono::hours kResponseLimit{24};  // A request can wait for a long task.
  static constexpr Duration kRetryPause = 50 * kMillisecond;
  static constexpr int kMostRetries = 200;

  HttpRequest addressed(NodeId node, const node::HttpRequest& request,
                        std::chrono::milliseconds limit) const {
    const bool is_in_lockstep = clock_ != nullptr;
    return {request.method, proxy_.description_.node_address(node),
            kApiPort,       request.target,
            proxy_.secret_, request.request_id,
            request.body,   limit,
            is_in_lockstep, is_in_lockstep};
  }

  // `verb` decides whether virtual time skips for the sake of this wait.
  void call_after(Duration delay, lockstep::Verb verb, std::function<void()> callback) const {
    if (clock_ == nullptr) return node::call_after(proxy_.io_, delay, std::move(callback));
    using Socket = boost::asio::posix::stream_descriptor;
    const auto connection = std::make_shared<LockstepConnection>(proxy_.directory_);
    connection->send({.value = clock_->steady_ns + delay, .verb = verb});
    const auto socket =
        std::make_shared<Socket>(proxy_.io_, ::fcntl(connection->descriptor(), F_DUPFD_CLOEXEC, 0));
    socket->async_wait(Socket::wait_read, [connection, socket, callback = std::move(callback)](
                                              const boost::system::error_code&) {
      if (connection->receive()) callback();  // Otherwise, a reset has ended the run.
    });
  }

  void probe_next() {
    while (!untried_.empty() && !is_responsive(proxy_.directory_, untried_.back()))
      untried_.pop_back();
    if (untried_.empty()) return without_quorum_ != kNoNode ? send(without_quorum_) : give_up();
    begin_exchange(proxy_.io_,
                   addressed(untried_.back(), {"GET", "/v1/health", "", ""}, kProbeLimit),
                   std::bind_front(&Call::probed, shared_from_this()));
  }

  void probed(const HttpAnswer& health) {
    const NodeId node = untried_.back();
    untried_.pop_back();
    const auto body = health.status == 200 ? parse_object(health.body) : std::nullopt;
    if (body && body->at("quorum").as_bool()) return send(proxy_.preferred_ = node);
    if (body && without_quorum_ == kNoNode) without_quorum_ = node;
    probe_next();
  }

  void send(NodeId node) {
    cancel_ = begin_exchange(proxy_.io_, addressed(node, request_, kResponseLimit),
                             std::bind_front(&Call::answered, shared_from_this()));
    watch(node, retries_);
  }

  // Ends an attempt whose client has gone, or whose node has been frozen.
  void watch(NodeId node, int attempt) {
    call_after(kSecond, lockstep::Verb::kDeadline, [weak = weak_from_this(), node, attempt] {
      const std::shared_ptr<Call> call = weak.lock();
      if (call == nullptr || call->retries_ != attempt) return;
      if (call->request_.asker->is_gone || !is_responsive(call->proxy_.directory_, node))
        return call->cancel_();
      call->watch(node, attempt);
    });
  }

  static bool is_election(const HttpAnswer& answer) {
    if (answer.status != http_status(Code::kNotReady)) return false;
    const std::optional<json::object> body = parse_object(answer.body);
    return body && error_from_json(body->at("error").as_object()).code == Code::kNotReady;
  }

  void answered(HttpAnswer answer) {
    const bool is_answered = answer.transport == Transport::kAnswered;
    may_be_done_ = may_be_done_ || (!is_answered && answer.transport != Transport::kRefused &&
                                    request_.method != "GET");
    if ((!is_answered || is_election(answer)) && ++retries_ < kMostRetries &&
        !request_.asker->is_gone) {
      return call_after(kRetryPause, lockstep::Verb::kSleep,
                        std::bind_front(&Call::choose_node, shared_from_this()));
    }
    if (!is_answered || (may_be_done_ && answer.status == http_status(Code::kNoQuorum)))
      return give_up();
    respond_({answer.status, std::move(answer.body), answer.content_type, answer.allow});
  }

  void give_up() const {
    if (!may_be_done_) {
      return respond_(node::response_of({Code::kNoQuorum, "No node of the cluster responds.",
                                         "Heal the faults with DELETE /v1/faults, or start a node "
                                         "with POST /v1/nodes/{node}/start."}));
    }
    respond_(node::response_of({Code::kTimeout,
                                "A node accepted the request but did not respond, so it is not "
                                "known whether the request was performed.",
                                "Repeat it with the Request-Id " + request_.request_id +
                                    "; the cluster performs it only once."}));
  }

  NodeProxy& proxy_;
  const std::shared_ptr<const lockstep::Page> clock_ = lockstep_page(proxy_.directory_);
  node::HttpRequest request_;
  const node::Respond respond_;
  std::vector<NodeId> untried_;  // The last one is next.
  NodeId without_quorum_ = kNoNode;
  std::function<void()> cancel_;
  int retries_ = 0;
  bool may_be_done_ = false;
};

void NodeProxy::pass_on(const node::HttpRequest& request, const node::Respond& respond) {
  std::make_shared<Call>(*this, request, respond)->choose_node();
}

}  // namespace failsim::cli
