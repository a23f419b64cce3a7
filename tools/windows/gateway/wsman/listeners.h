// Listens for WinRM at the address of each running node and at the cluster's address: on port 5985,
// and with TLS on port 5986. Only the thread of the io_context may use it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "node/http/server.h"
#include "tools/windows/gateway/computer.h"

namespace failsim::remote {

// The address at which a request has arrived.
struct Address {
  bool is_of_cluster = false;
  Computer node = {};  // It has no process at the cluster's address and at the gateway's own.
};

class Listeners {
 public:
  using Handler =
      std::function<void(const Address&, const node::HttpRequest&, const node::Respond&)>;

  // Opens the first listeners. `config` has everything but the address and the port. If the
  // gateway listens on the wildcard address, `wildcard_port` is its port. No other socket can be
  // bound to that port, so the gateway has to pass connections on to server_at().
  Listeners(boost::asio::io_context& io, cli::ClusterDirectory directory,
            node::HttpServerConfig config, std::optional<std::uint16_t> wildcard_port,
            Handler handler);

  // Returns nothing for an address outside the cluster's subnet, and null if no computer is running
  // at the address.
  std::optional<node::HttpServer*> server_at(const std::string& address) const;

 private:
  struct Listener {
    Computer node;
    std::unique_ptr<node::HttpServer> server;
  };
  using Place = std::pair<std::string, std::uint16_t>;

  void follow_nodes();
  std::map<std::string, Address> wanted_addresses() const;
  void open(const Place& place, const Address& address);

  boost::asio::io_context& io_;
  const cli::ClusterDirectory directory_;
  const node::HttpServerConfig config_;
  const std::optional<std::uint16_t> wildcard_port_;
  const Handler handler_;
  boost::asio::steady_timer timer_;
  std::map<Place, Listener> listeners_;
  std::set<std::string> reported_;  // errors that are in the log
};

}  // namespace failsim::remote
