// One thread runs the connections and the logins. Each request has a thread of its own, because
// it waits: for the cluster, or for the output of a command.
#include "tools/remote/wsman/winrm.h"

#include <csignal>
#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/host_name.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/json/serialize.hpp>

#include "node/base/log.h"
#include "node/guard/certificate.h"
#include "node/http/server.h"
#include "tools/remote/coverage.h"
#include "tools/remote/text.h"
#include "tools/remote/wsman/login.h"
#include "tools/remote/wsman/objects.h"
#include "tools/remote/wsman/shells.h"

namespace failsim::remote {
namespace {

constexpr const char* kSoapType = "application/soap+xml;charset=UTF-8";
constexpr std::size_t kMostRequestsAtOnce = 128;  // for each account
// As long as Windows keeps a connection: a login by NTLM ends with it.
constexpr std::chrono::minutes kIdleConnection{2};

std::string identity() {
  return around(
      "wsmid:IdentifyResponse "
      "xmlns:wsmid=\"http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd\"",
      leaf("wsmid:ProtocolVersion", "http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd") +
          leaf("wsmid:ProductVendor", "failsim") +
          leaf("wsmid:ProductVersion", "OS: 10.0.0 SP: 0.0 Stack: 3.0"));
}

node::HttpResponse soap_fault(const Request& request, const Fault& fault) {
  return {500, fault_to(request, fault), kSoapType};
}

class Winrm {
 public:
  Winrm(boost::asio::io_context& io, const cli::ClusterDirectory& directory,
        std::vector<Account> accounts, const Result<Sandbox>& sandbox)
      : io_(io), accounts_(std::move(accounts)) {
    for (const Account& account : accounts_) {
      hosts_.try_emplace(account.role, directory, account, sandbox);
    }
  }

  void keep_warm() { hosts_.at(accounts_.front().role).keep_warm(); }

  void handle(const node::HttpRequest& request, const node::Respond& respond) {
    if (!is_same_word(request.target.substr(0, request.target.find('?')), "/wsman")) {
      return respond({404, "WS-Management is at /wsman.\n", "text/plain"});
    }
    if (request.method != "POST") return respond({405, "", "text/plain", "POST"});
    if (!request.connection->has_value()) *request.connection = std::make_shared<Login>();
    const auto login = std::any_cast<std::shared_ptr<Login>>(*request.connection);
    const Login::Verdict verdict = login->check(accounts_, request.authorization);
    const bool is_sealed = begins_with_word(request.content_type, "multipart/encrypted");
    const auto message = is_sealed ? login->unseal(request.body) : request.body;
    const auto answer = [=](node::HttpResponse response) {
      response.challenges = verdict.challenges;
      if (is_sealed && !response.body.text().empty()) {
        response.body = login->seal(response.body.text());
        response.content_type = kSealedType;
      }
      respond(std::move(response));
    };
    if (verdict.account == nullptr) return answer({401, "", kSoapType});
    if (!message) return answer({400, "", kSoapType});
    if (message->empty()) return answer({200, "", kSoapType});  // it has only logged in
    const Role role = verdict.account->role;
    if (running_[role] >= kMostRequestsAtOnce) {
      return answer(
          soap_fault({}, {Fault::kQuotaLimit, "Too many requests are in progress. Try again."}));
    }
    std::thread([this, answer, role, xml = *message] {
      boost::asio::post(io_, [this, answer, role, response = serve(hosts_.at(role), xml)] {
        --running_[role];
        answer(response);
      });
    }).detach();
    ++running_[role];
  }

 private:
  node::HttpResponse serve(Hosts& hosts, const std::string& xml) {
    Request request;
    try {
      request = parse_request(xml);
      return {200, answer_to(request, body_for(hosts, request)), kSoapType};
    } catch (const Fault& fault) {
      return soap_fault(request, fault);
    } catch (const cli::Failure& failure) {
      return soap_fault(request, fault_of(failure.error));
    } catch (const std::exception& exception) {
      const Error error = cli::unexpected(exception.what()).error;
      node::log(node::Level::kError, error.message);
      return soap_fault(request, fault_of(error));
    }
  }

  std::string body_for(Hosts& hosts, const Request& request) {
    if (!request.not_understood.empty()) {
      note_asked(hosts.directory(), {{"parameter", "header " + request.not_understood, false}});
      throw Fault{Fault::kNotUnderstood, "The header " + request.not_understood + " is not known."};
    }
    if (request.body.has("Identify")) return identity();
    if (is_same_word(request.resource, std::string(kShell) + "/cmd")) {
      return shells_.serve(hosts, request);
    }
    if (begins_with_word(request.resource, "http://schemas.microsoft.com/powershell/")) {
      note_asked(hosts.directory(), {{"resource", request.resource, false}});
      throw Fault{
          Fault::kNotFound,
          "PowerShell's own remoting is served over SSH only. Use SSH, or the WinRM cmd shell."};
    }
    Access access(hosts.directory(), hosts.account());
    return objects_.serve(access, request);
  }

  boost::asio::io_context& io_;
  const std::vector<Account> accounts_;
  std::map<Role, Hosts> hosts_;
  Shells shells_;
  Objects objects_;
  std::map<Role, std::size_t> running_;  // used only by the connections' thread
};

node::HttpServerConfig server_config(const cli::ClusterDirectory& directory,
                                     const node::Endpoint& at) {
  node::HttpServerConfig config;
  config.address = at.address;
  config.port = at.port;
  config.secret = directory.secret();
  config.admits = [](std::string_view, std::string_view) { return true; };  // Login decides
  config.limits.body_bytes = kLongestXmlBytes + 1024;                       // and its seal
  config.limits.request_time = kIdleConnection;
  if (!boost::asio::ip::make_address(at.address).is_loopback()) {
    auto tls = node::open_certificate(directory.path().string());
    if (!tls) cli::fail(tls.error());
    config.tls = tls.take();
  }
  return config;
}

json::object told_of(const cli::ClusterDirectory& directory, const std::vector<Account>& accounts,
                     const node::Endpoint& at, bool is_encrypted) {
  const bool is_everywhere = boost::asio::ip::make_address(at.address).is_unspecified();
  const std::string host =
      is_everywhere ? boost::asio::ip::host_name() + ":" + std::to_string(at.port) : at.text();
  json::array all;
  for (const Account& one : accounts) {
    all.push_back(
        {{"user", one.user}, {"password", one.password}, {"role", std::string(name(one.role))}});
  }
  json::object told = {{"endpoint", (is_encrypted ? "https://" : "http://") + host + "/wsman"},
                       {"user", accounts.front().user},
                       {"password", accounts.front().password},
                       {"accounts", all}};
  if (is_encrypted) told["certificate"] = directory.certificate_file().string();
  return told;
}

}  // namespace

void serve_winrm(const cli::ClusterDirectory& directory, const node::Endpoint& at) {
  const std::vector<Account> accounts = accounts_of(directory);
  prepare_ntlm(directory, accounts);
  const Result<Sandbox> sandbox = Sandbox::prepare(directory, accounts);
  if (!sandbox) {
    node::log(node::Level::kWarning, sandbox.error().message + " " + sandbox.error().next);
  }

  boost::asio::io_context io;
  Winrm winrm(io, directory, accounts, sandbox);
  const node::HttpServerConfig config = server_config(directory, at);
  const auto server = node::HttpServer::open(
      io, config,
      [&](const auto& request, const auto& respond) { winrm.handle(request, respond); });
  if (!server) {
    cli::fail(server.error().code, server.error().message,
              "Choose another port: failsim up --winrm PORT, where 0 is any free one.");
  }
  boost::asio::signal_set signals(io, SIGTERM, SIGINT);
  signals.async_wait([&](const boost::system::error_code&, int) { io.stop(); });

  json::object told =
      told_of(directory, accounts, {at.address, server.value()->port()}, config.tls != nullptr);
  if (!sandbox) told["no_scripts"] = sandbox.error().message + " " + sandbox.error().next;
  cli::replace_file(directory.winrm_file(), json::serialize(told) + "\n");
  if (sandbox) winrm.keep_warm();
  // Threads use what lives here, and may wait for minutes: it is never taken apart.
  int status = 0;
  try {
    io.run();
    cli::remove_file(directory.winrm_file());
  } catch (const cli::Failure& failure) {
    node::log(node::Level::kError, failure.error.message);
    status = kExitFailed;
  }
  std::_Exit(status);
}

}  // namespace failsim::remote
