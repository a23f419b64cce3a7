#include "node/api/interception.h"

#include <memory>
#include <optional>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "cluster/base/unicode.h"
#include "node/api/governing_route.h"
#include "node/api/service.h"
#include "node/http/error_json.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

// With the longest target and with every byte escaped, a message still fits its limit.
constexpr std::size_t kInterceptedBodyBytes = std::size_t{16} << 10;

// The connection to the sweep for one request.
class SweepConnection : public std::enable_shared_from_this<SweepConnection> {
 public:
  using Decided = std::function<void(std::optional<HttpResponse> replacement)>;

  SweepConnection(boost::asio::io_context& io, int socket) : socket_(io, socket) {}

  // The path goes through a descriptor, because the directory's own may be too long for an address.
  bool connect(const FileDescriptor& directory) {
    sockaddr_un address = {};
    address.sun_family = AF_UNIX;
    const std::string path =
        "/proc/self/fd/" + std::to_string(directory.get()) + "/" + kInterceptionSocket;
    path.copy(address.sun_path, sizeof address.sun_path - 1);
    return ::connect(socket_.native_handle(), reinterpret_cast<sockaddr*>(&address),
                     sizeof address) == 0;
  }

  void ask(const boost::json::object& message, Decided decided) {
    const std::string text = boost::json::serialize(message);
    if (::send(socket_.native_handle(), text.data(), text.size(), MSG_NOSIGNAL) < 0) {
      return decided(std::nullopt);
    }
    socket_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                       [self = shared_from_this(), decided = std::move(decided)](
                           const boost::system::error_code&) { decided(self->read_reply()); });
  }

 private:
  std::optional<HttpResponse> read_reply() {
    std::string text(kLongestSweepReply, '\0');
    const ssize_t got = ::recv(socket_.native_handle(), text.data(), text.size(), 0);
    if (got <= 0) return std::nullopt;
    text.resize(static_cast<std::size_t>(got));
    const boost::json::object reply = boost::json::parse(text).as_object();
    if (reply.contains("close")) return no_response();
    if (!reply.contains("status")) return std::nullopt;
    return HttpResponse{reply.at("status").to_number<unsigned>(),
                        std::string(reply.at("body").as_string().c_str())};
  }

  boost::asio::posix::stream_descriptor socket_;
};

std::uint64_t newest_event_number(const NodeService& node) {
  const auto& events = node.state().events();
  return events.empty() ? 0 : events.rbegin()->first;
}

std::string intercepted_part(std::string_view text) {
  return std::string(cut_to_bytes(text, kInterceptedBodyBytes));
}

boost::json::object arrival_message(const HttpRequest& request, const HttpRoute& route,
                                    const NodeService& node) {
  const ClusterNames& names = node.state().names();
  return {{"node", names.node(node.self())},
          {"leader", node.leader() == kNoNode ? "" : names.node(node.leader())},
          {"operation", std::string(route.operation)},
          {"is_change", route.effect != RouteEffect::kReads},
          {"is_machine_command", false},
          {"method", request.method},
          {"target", request.target},
          {"body", intercepted_part(request.body)},
          {"agent", request.user_agent},
          {"origin", request.origin},
          {"id", request.request_id}};
}

boost::json::object response_message(const HttpResponse& response, const HttpOutcome& outcome,
                                     const NodeService& /*node*/) {
  if (response.status < 400 && outcome.refusal && outcome.task == 0) {
    return {{"status", http_status(outcome.refusal->code)},
            {"body", intercepted_part(error_body(*outcome.refusal))}};
  }
  return {{"status", response.status},
          {"task", outcome.task},
          {"body", response.status < 400 ? "" : intercepted_part(response.body.text())}};
}

class InterceptingHandler : public std::enable_shared_from_this<InterceptingHandler> {
 public:
  InterceptingHandler(HttpHandler serve, boost::asio::io_context& io, FileDescriptor directory,
                      FindNode find_node, TakeTurn take_turn)
      : serve_(std::move(serve)),
        io_(io),
        directory_(std::move(directory)),
        find_node_(std::move(find_node)),
        take_turn_(std::move(take_turn)) {}

  void handle(const HttpRequest& request, Respond respond) {
    const HttpRoute* const route = governing_route(request.method, request.target, request.body);
    const bool is_shown =
        route != nullptr && route->role() && request.user_agent != kSweepUserAgent;
    const int socket =
        is_shown ? ::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0) : -1;
    const auto sweep = socket < 0 ? nullptr : std::make_shared<SweepConnection>(io_, socket);
    if (sweep == nullptr || !sweep->connect(directory_)) return serve_(request, std::move(respond));
    ask(sweep, std::bind_front(arrival_message, request, std::cref(*route)),
        [self = shared_from_this(), sweep, request,
         respond](const std::optional<HttpResponse>& replacement) {
          if (replacement) return respond(*replacement);
          HttpRequest observed = request;
          observed.outcome = std::make_shared<HttpOutcome>();
          self->serve_(observed, std::bind_front(&InterceptingHandler::show_response, self, sweep,
                                                 observed.outcome, respond));
        });
  }

 private:
  void show_response(const std::shared_ptr<SweepConnection>& sweep,
                     const std::shared_ptr<HttpOutcome>& outcome, const Respond& respond,
                     const HttpResponse& made) const {
    ask(sweep, std::bind_front(response_message, made, *outcome),
        [respond, made](const std::optional<HttpResponse>& replacement) {
          respond(replacement.value_or(made));
        });
  }

  // A node that ends before the sweep has replied gives its client no response.
  void ask(const std::shared_ptr<SweepConnection>& sweep,
           const std::function<boost::json::object(const NodeService&)>& describe,
           const SweepConnection::Decided& decided) const {
    take_turn_(
        [find_node = find_node_, sweep, describe, decided](const std::function<void()>& end_turn) {
          const auto finish = [=](const std::optional<HttpResponse>& replacement) {
            end_turn();
            decided(find_node() == nullptr ? no_response() : replacement);
          };
          const NodeService* const node = find_node();
          if (node == nullptr) return finish(std::nullopt);
          boost::json::object message = describe(*node);
          message["last_event"] = newest_event_number(*node);
          message["time_ns"] = node->wall_time();
          sweep->ask(message, finish);
        });
  }

  const HttpHandler serve_;
  boost::asio::io_context& io_;
  const FileDescriptor directory_;
  const FindNode find_node_;
  const TakeTurn take_turn_;
};

}  // namespace

Result<HttpHandler> with_interception(HttpHandler serve, boost::asio::io_context& io,
                                      const std::string& cluster_directory, FindNode find_node,
                                      TakeTurn take_turn) {
  Result<FileDescriptor> directory = open_file(cluster_directory, O_PATH | O_DIRECTORY);
  if (!directory) return directory.error();
  if (!take_turn) take_turn = [](const ActInTurn& act) { act([] {}); };
  return HttpHandler(std::bind_front(
      &InterceptingHandler::handle,
      std::make_shared<InterceptingHandler>(std::move(serve), io, directory.take(),
                                            std::move(find_node), std::move(take_turn))));
}

}  // namespace failsim::node
