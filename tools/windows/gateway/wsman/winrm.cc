// One thread runs the connections and the logins. Each request has a thread of its own, because
// it waits: for the cluster, or for the output of a command.
#include "tools/windows/gateway/wsman/winrm.h"

#include <csignal>
#include <functional>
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
#include "tools/backend/gateway.h"
#include "tools/windows/gateway/coverage.h"
#include "tools/windows/gateway/shell/task_scheduler.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/listeners.h"
#include "tools/windows/gateway/wsman/login.h"
#include "tools/windows/gateway/wsman/objects.h"
#include "tools/windows/gateway/wsman/shells.h"

namespace failsim::remote {
namespace {

constexpr const char* kSoapType = "application/soap+xml;charset=UTF-8";
constexpr std::string_view kConfiguration = "http://schemas.microsoft.com/wbem/wsman/1/config";
constexpr std::chrono::milliseconds kWhileFrozen{100};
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

// Clients read the limits from it.
std::string configuration() {
  return around("cfg:Config xmlns:cfg=\"" + std::string(kConfiguration) + "\"",
                leaf("cfg:MaxEnvelopeSizekb", std::to_string(kLongestXmlBytes / 1024)));
}

// MS-WSMV 3.1.4.1.23: with this header, Identify needs no login.
std::optional<node::HttpResponse> anonymous_identity(const node::HttpRequest& request) {
  if (!is_same_word(request.identify, "unauthenticated")) return std::nullopt;
  const Result<Element> envelope = parse_xml(request.body);
  if (!envelope || !envelope.value()["Body"].has("Identify")) return std::nullopt;
  return node::HttpResponse{200, answer_to({}, identity()), kSoapType};
}

class Winrm {
 public:
  Winrm(boost::asio::io_context& io, const cli::ClusterDirectory& directory,
        std::vector<Account> accounts, const Result<Sandbox>& sandbox)
      : io_(io), name_(directory.names().node(1)), accounts_(std::move(accounts)) {
    for (const Account& account : accounts_) {
      hosts_.try_emplace(account.role, directory, account, sandbox);
    }
  }

  void keep_warm() { hosts_.at(accounts_.front().role).keep_warm(); }

  void handle(const Address& at, const node::HttpRequest& request, const node::Respond& respond) {
    if (at.node.is_gone()) return respond(node::no_response());
    if (!is_same_word(request.target.substr(0, request.target.find('?')), "/wsman")) {
      return respond({404, "WS-Management is at /wsman.\n", "text/plain"});
    }
    if (request.method != "POST") return respond({405, "", "text/plain", "POST"});
    if (auto response = anonymous_identity(request)) return respond(std::move(*response));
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
    // Some clients report the status only if the answer does not claim to be SOAP.
    if (verdict.account == nullptr) return answer({401, "", "text/plain"});
    if (!message) return answer({400, "", "text/plain"});
    if (message->empty()) return answer({200, "", kSoapType});  // it has only logged in
    const Role role = verdict.account->role;
    if (running_[role] >= kMostRequestsAtOnce) {
      return answer(soap_fault(
          {}, {Fault::kQuotaLimit, "Too many requests are in progress. Try again."}, at.node));
    }
    std::thread([this, answer, role, at, xml = *message] {
      boost::asio::post(io_, [this, answer, role, response = serve_at(at, hosts_.at(role), xml)] {
        --running_[role];
        answer(response);
      });
    }).detach();
    ++running_[role];
  }

 private:
  node::HttpResponse serve_at(const Address& at, Hosts& hosts, const std::string& xml) {
    Request request;
    Computer computer = at.node;
    node::HttpResponse response;
    try {
      if (at.is_of_cluster) {
        const std::optional<Computer> owner = owner_of_cluster_group(hosts.directory());
        if (!owner) return node::no_response();
        computer = *owner;
      }
      while (computer.process && cli::is_stopped(*computer.process)) {
        cli::ClusterClock(hosts.directory(), computer.process->is_simulated)
            .pause_observer(kWhileFrozen);
      }
      if (computer.is_gone()) return node::no_response();
      request = parse_request(xml);
      response = {200, answer_to(request, body_for(hosts, request, computer)), kSoapType};
    } catch (const Fault& fault) {
      response = soap_fault(request, fault, computer);
    } catch (const cli::Failure& failure) {
      response = soap_fault(request, fault_of(failure.error), computer);
    } catch (const std::exception& exception) {
      const Error error = cli::unexpected(exception.what()).error;
      node::log(node::Level::kError, error.message);
      response = soap_fault(request, fault_of(error), computer);
    }
    return computer.is_gone() ? node::no_response() : response;
  }

  node::HttpResponse soap_fault(const Request& request, const Fault& fault,
                                const Computer& computer) const {
    return {500, fault_to(request, fault, computer.process ? computer.name : name_), kSoapType};
  }

  std::string body_for(Hosts& hosts, const Request& request, const Computer& computer) {
    if (!request.not_understood.empty()) {
      note_asked(hosts.directory(), {{"parameter", "header " + request.not_understood, false}});
      throw Fault{Fault::kNotUnderstood, "The header " + request.not_understood + " is not known."};
    }
    if (request.body.has("Identify")) return identity();
    const std::string& user = hosts.account().user;
    if (auto body = enumerations_.serve(user, request)) return std::move(*body);
    const bool enumerates = request.asks(kEnumeration, "Enumerate");
    if (Shells::is_shell(request.resource)) {
      if (!enumerates) return shells_.serve(hosts, request, computer);
      return enumerations_.begin(user, request, shells_.list(user, request, computer));
    }
    if (is_same_word(request.resource, kConfiguration) && request.asks(kTransfer, "Get")) {
      return configuration();
    }
    if (begins_with_word(request.resource, "http://schemas.microsoft.com/powershell/")) {
      note_asked(hosts.directory(), {{"resource", request.resource, false}});
      throw Fault{Fault::kNotFound, "The only session configuration is Microsoft.PowerShell."};
    }
    Access access(hosts.directory(), hosts.account(), computer.name);
    if (!enumerates) return serve_object(access, request);
    return enumerations_.begin(user, request, list_objects(access, request));
  }

  boost::asio::io_context& io_;
  const std::string name_;  // in faults at the gateway's own address
  const std::vector<Account> accounts_;
  std::map<Role, Hosts> hosts_;
  Shells shells_;
  Enumerations enumerations_;
  std::map<Role, std::size_t> running_;  // used only by the connections' thread
};

node::HttpServerConfig server_config(const cli::ClusterDirectory& directory) {
  node::HttpServerConfig config;
  config.secret = directory.secret();
  config.admits = [](std::string_view, std::string_view) { return true; };  // Login decides
  config.limits.body_bytes = kLongestXmlBytes + 1024;                       // and its seal
  config.limits.request_time = kIdleConnection;
  config.accepts_any_host = true;  // Every request needs a login, and no browser has one.
  if (const auto cluster = directory.description())
    cli::make_cluster_certificate(directory, *cluster);
  auto tls = node::open_certificate(directory.path().string());
  if (!tls) cli::fail(tls.error());
  config.tls = tls.take();
  return config;
}

bool is_wildcard(const node::Endpoint& at) {
  return boost::asio::ip::make_address(at.address).is_unspecified();
}

json::object told_of(const cli::ClusterDirectory& directory, const std::vector<Account>& accounts,
                     const node::Endpoint& at, bool is_encrypted) {
  const std::string host =
      is_wildcard(at) ? boost::asio::ip::host_name() + ":" + std::to_string(at.port) : at.text();
  json::array all;
  for (const Account& one : accounts) {
    all.push_back(
        {{"user", one.user}, {"password", one.password}, {"role", std::string(name(one.role))}});
  }
  json::object told = {{"endpoint", (is_encrypted ? "https://" : "http://") + host + "/wsman"},
                       {"user", accounts.front().user},
                       {"password", accounts.front().password},
                       {"accounts", all}};
  told["certificate"] = directory.certificate_file().string();
  return told;
}

}  // namespace

void serve_winrm(const cli::ClusterDirectory& directory, const node::Endpoint& at,
                 std::uint64_t sandbox_memory) {
  const std::vector<Account> accounts = accounts_of(directory);
  prepare_ntlm(directory.names().node(1));
  Result<Sandbox> sandbox = Sandbox::prepare(directory, accounts, sandbox_memory);
  if (sandbox) {
    if (const auto error = sandbox.value().try_start(accounts.front())) sandbox = *error;
  }
  if (!sandbox) {
    node::log(node::Level::kWarning, sandbox.error().message + " " + sandbox.error().next);
  }

  boost::asio::io_context io;
  Winrm winrm(io, directory, accounts, sandbox);
  const node::HttpServerConfig common = server_config(directory);
  node::HttpServerConfig config = common;
  config.address = at.address;
  config.port = at.port;
  if (cli::is_on_loopback(at)) config.tls = nullptr;
  std::optional<Listeners> listeners;
  config.server_at = [&](const std::string& address) { return listeners->server_at(address); };
  const auto server = node::HttpServer::open(
      io, config,
      [&](const auto& request, const auto& respond) { winrm.handle({}, request, respond); });
  if (!server) {
    cli::fail(server.error().code, server.error().message,
              "Choose another port: failsim up --winrm PORT, where 0 is any free one.");
  }
  listeners.emplace(io, directory, common,
                    is_wildcard(at) ? std::optional(server.value()->port()) : std::nullopt,
                    std::bind_front(&Winrm::handle, &winrm));
  boost::asio::signal_set signals(io, SIGTERM, SIGINT);
  signals.async_wait([&](const boost::system::error_code&, int) { io.stop(); });

  json::object told =
      told_of(directory, accounts, {at.address, server.value()->port()}, config.tls != nullptr);
  if (!sandbox) told["no_scripts"] = sandbox.error().message + " " + sandbox.error().next;
  cli::replace_file(directory.winrm_file(), json::serialize(told) + "\n");
  if (sandbox) open_task_scheduler(directory, sandbox.value(), true);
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
