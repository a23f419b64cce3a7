#include "tools/windows/gateway/wsman/listeners.h"

#include "node/base/log.h"
#include "tools/backend/gateway.h"
#include "tools/base/errors.h"

namespace failsim::remote {
namespace {

constexpr std::chrono::milliseconds kBetweenLooksAtNodes{100};

}  // namespace

Listeners::Listeners(boost::asio::io_context& io, cli::ClusterDirectory directory,
                     node::HttpServerConfig config, std::optional<std::uint16_t> wildcard_port,
                     Handler handler)
    : io_(io),
      directory_(std::move(directory)),
      config_(std::move(config)),
      wildcard_port_(wildcard_port),
      handler_(std::move(handler)),
      timer_(io) {
  follow_nodes();
}

std::optional<node::HttpServer*> Listeners::server_at(const std::string& address) const {
  if (!wildcard_port_) return std::nullopt;
  const auto found = listeners_.find({address, *wildcard_port_});
  if (found != listeners_.end()) return found->second.server.get();
  const auto description = directory_.description();
  if (description && address.starts_with(description->subnet + ".")) return nullptr;
  return std::nullopt;
}

void Listeners::follow_nodes() {
  const std::map<std::string, Address> wanted = wanted_addresses();
  for (auto one = listeners_.begin(); one != listeners_.end();) {
    const auto found = wanted.find(one->first.first);
    if (found != wanted.end() && found->second.node == one->second.node) {
      ++one;
      continue;
    }
    one = listeners_.erase(one);
  }
  for (const auto& [host, address] : wanted) {
    for (const std::uint16_t port :
         {cli::kWinrmPort, cli::kWinrmTlsPort, wildcard_port_.value_or(cli::kWinrmTlsPort)}) {
      if (!listeners_.contains({host, port})) open({host, port}, address);
    }
  }
  timer_.expires_after(kBetweenLooksAtNodes);
  timer_.async_wait([this](const boost::system::error_code& canceled) {
    if (!canceled) follow_nodes();
  });
}

std::map<std::string, Address> Listeners::wanted_addresses() const {
  const auto description = directory_.description();
  const auto processes = directory_.processes();
  std::map<std::string, Address> wanted;
  if (!description || !processes) return wanted;
  for (NodeId node = 1; node <= description->nodes; ++node) {
    const auto process = cli::process_among(directory_, *processes, node_name(node));
    if (!process) continue;
    wanted[description->node_address(node)].node = {description->names.node(node), process};
    wanted[cli::cluster_address(*description)].is_of_cluster = true;
  }
  return wanted;
}

// If the port is in use, the next look tries it again.
void Listeners::open(const Place& place, const Address& address) {
  node::HttpServerConfig config = config_;
  std::tie(config.address, config.port) = place;
  if (config.port == cli::kWinrmPort) config.tls = nullptr;
  config.listens = config.port != wildcard_port_;
  auto server = node::HttpServer::open(
      io_, config, [this, address](const node::HttpRequest& request, const node::Respond& respond) {
        handler_(address, request, respond);
      });
  if (server) {
    listeners_[place] = {address.node, server.take()};
  } else if (reported_.insert(server.error().message).second) {
    node::log(node::Level::kWarning, server.error().message);
  }
}

}  // namespace failsim::remote
