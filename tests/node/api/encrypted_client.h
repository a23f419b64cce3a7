// A client on another machine: it has the cluster's certificate, and asks by TLS.
#pragma once

#include <string>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>

#include "node/base/address.h"

namespace failsim::node {

// All that is answered to these bytes until the connection ends, or why there is no connection.
inline std::string ask_encrypted(const Endpoint& to, const std::string& certificate_file,
                                 const std::string& request) {
  namespace asio = boost::asio;
  boost::system::error_code error;
  asio::io_context io;
  asio::ssl::context context(asio::ssl::context::tls_client);
  context.load_verify_file(certificate_file, error);
  if (error) return "no certificate: " + error.message();
  asio::ssl::stream<asio::ip::tcp::socket> stream(io, context);
  stream.set_verify_mode(asio::ssl::verify_peer);
  stream.set_verify_callback(asio::ssl::host_name_verification("localhost"));
  stream.next_layer().connect({asio::ip::make_address(to.address), to.port}, error);
  if (!error) stream.handshake(asio::ssl::stream_base::client, error);
  if (error) return "no connection: " + error.message();
  asio::write(stream, asio::buffer(request), error);
  std::string answer;
  asio::read(stream, asio::dynamic_buffer(answer), error);
  return answer;
}

}  // namespace failsim::node
