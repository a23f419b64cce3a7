// The HTTP interface beyond the loopback: encrypted, by a certificate that the cluster makes.
#include <filesystem>
#include <thread>

#include <boost/asio/executor_work_guard.hpp>
#include <gtest/gtest.h>

#include "node/guard/certificate.h"
#include "node/http/server.h"
#include "tests/node/api/encrypted_client.h"
#include "tests/temporary_directory.h"

namespace failsim::node {
namespace {

class Encrypted : public testing::Test {
 protected:
  Encrypted() {
    config_.address = "127.86.6.1";
    config_.token = "secret";
  }
  ~Encrypted() override {
    io_.stop();
    if (loop_.joinable()) loop_.join();
  }

  void start() {
    ASSERT_EQ(make_certificate(directory_.path()), std::nullopt);
    auto tls = open_certificate(directory_.path());
    ASSERT_TRUE(tls.ok()) << tls.error().message;
    config_.tls = tls.take();
    auto opened =
        HttpServer::open(io_, config_, [](const HttpRequest& request, const Respond& respond) {
          respond({200, "you asked for " + request.target});
        });
    ASSERT_TRUE(opened.ok()) << opened.error().message;
    server_ = opened.take();
    loop_ = std::thread([this] { io_.run(); });
  }
  std::string ask(const std::string& headers) {
    return ask_encrypted({config_.address, server_->port()}, directory_ / "certificate.pem",
                         "GET /v1/x HTTP/1.1\r\nConnection: close\r\n" + headers + "\r\n");
  }

  TemporaryDirectory directory_;
  HttpServerConfig config_;
  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_{
      io_.get_executor()};
  std::unique_ptr<HttpServer> server_;
  std::thread loop_;
};

TEST_F(Encrypted, WhoHasTheTokenIsAnsweredByAnyNameOfTheMachine) {
  start();
  const std::string answer = ask("Host: lab.example\r\nAuthorization: Bearer secret\r\n");
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 200 OK")) << answer;
  EXPECT_TRUE(answer.ends_with("you asked for /v1/x")) << answer;
}

TEST_F(Encrypted, WhoHasNotIsRefused) {
  start();
  EXPECT_TRUE(ask("Host: lab.example\r\n").starts_with("HTTP/1.1 401 "));
}

TEST_F(Encrypted, OnlyAPageOfThisVeryAddressMayAsk) {
  start();
  const std::string host = "Host: lab.example\r\nAuthorization: Bearer secret\r\n";
  EXPECT_TRUE(ask(host + "Origin: https://lab.example\r\n").starts_with("HTTP/1.1 200 "));
  EXPECT_TRUE(ask(host + "Origin: http://lab.example\r\n").starts_with("HTTP/1.1 403 "));
}

TEST_F(Encrypted, PlainWordsAreNotHeard) {
  start();
  boost::asio::ip::tcp::socket socket(io_);
  socket.connect({boost::asio::ip::make_address(config_.address), server_->port()});
  const std::string words = "GET / HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer secret\r\n\r\n";
  boost::asio::write(socket, boost::asio::buffer(words));
  std::string answer;
  boost::system::error_code end;
  boost::asio::read(socket, boost::asio::dynamic_buffer(answer), end);
  EXPECT_EQ(answer.find("HTTP"), std::string::npos);
}

TEST_F(Encrypted, NothingElseListensBeyondTheLoopback) {
  config_.address = "0.0.0.0";
  const auto opened = HttpServer::open(io_, config_, [](const HttpRequest&, const Respond&) {});
  ASSERT_FALSE(opened.ok());
  EXPECT_NE(opened.error().message.find("encrypted"), std::string::npos);
}

TEST_F(Encrypted, ACertificateIsMadeOnceAndForItsOwnerAlone) {
  ASSERT_EQ(make_certificate(directory_.path()), std::nullopt);
  const auto changed = std::filesystem::last_write_time(directory_ / "certificate.pem");
  ASSERT_EQ(make_certificate(directory_.path()), std::nullopt);
  EXPECT_EQ(std::filesystem::last_write_time(directory_ / "certificate.pem"), changed);
  const auto mode = std::filesystem::status(directory_ / "certificate-key.pem").permissions();
  EXPECT_EQ(mode & std::filesystem::perms(077), std::filesystem::perms::none);
}

}  // namespace
}  // namespace failsim::node
