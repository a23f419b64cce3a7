#include "node/page/control_client.h"

#include <list>
#include <thread>

#include <fcntl.h>
#include <sched.h>
#include <sys/socket.h>

#include "node/base/address.h"
#include "node/http/client.h"
#include "node/page/control_routes.h"
#include "node/page/dashboard.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

// A socket stays in the network namespace of the thread that has opened it.
Result<int> socket_in_network(const std::string& file) {
  std::optional<Error> error;
  int socket = -1;
  std::thread([&] {
    const FileDescriptor network(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
    if (network.get() >= 0 && ::setns(network.get(), CLONE_NEWNET) == 0)
      socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (socket < 0) error = system_error("open a socket in", file);
  }).join();
  if (error) return *error;
  return socket;
}

HttpResponse forwarded_response(HttpAnswer answer) {
  if (answer.transport == Transport::kAnswered)
    return {answer.status, std::move(answer.body), answer.content_type, answer.allow};
  if (answer.transport != Transport::kRefused) {
    return response_of({Code::kOperationAborted,
                        "The supervisor did not finish the request: " + answer.detail + ".",
                        "See: failsim status"});
  }
  return response_of({Code::kConnectionRefused, "The supervisor has stopped.",
                      "Use the command line, or restart the cluster: failsim down && failsim up"});
}

}  // namespace

void ControlClient::forward(const HttpRequest& request, Respond respond) {
  const Result<int> socket = config_.network.empty() ? -1 : socket_in_network(config_.network);
  if (!socket) return respond(response_of(socket.error()));
  const std::string& own = config_.node_address;
  const HttpCall call{.method = request.method,
                      .address = own.substr(0, own.rfind('.')) + kControlHost,
                      .port = config_.port,
                      .target = request.target,
                      .secret = config_.secret,
                      .request_id = request.request_id,
                      .body = request.body,
                      .timeout = std::chrono::years(1),
                      .socket = socket.value()};
  const auto closers = std::make_shared<std::list<std::stop_callback<std::function<void()>>>>();
  const std::function<void()> close = begin_call(
      io_, call,
      [this, end = end_.get_token(), closers, respond = std::move(respond)](HttpAnswer answer) {
        if (end.stop_requested()) return;
        const auto deliver = std::bind_front(respond, forwarded_response(std::move(answer)));
        config_.in_process ? config_.in_process(deliver)() : deliver();
      });
  closers->emplace_back(end_.get_token(), close);
  if (request.asker != nullptr && is_wait_route(*find_route(request.method, request.target)))
    closers->emplace_back(request.asker->departure.get_token(), close);
}

}  // namespace failsim::node
