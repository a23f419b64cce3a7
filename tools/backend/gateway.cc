#include "tools/backend/gateway.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

#include "cluster/base/subnet.h"
#include "node/guard/certificate.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kListenLook{10};
constexpr std::chrono::seconds kListenLimit{60};
constexpr std::size_t kLinesOfLog = 3;

// Of "http://127.0.0.1:5985/wsman"; 0 if it names none.
std::uint16_t port_in_url(const std::string& url) {
  std::uint16_t port = 0;
  std::from_chars(url.data() + (url.rfind(':') + 1), url.data() + url.size(), port);
  return port;
}

}  // namespace

std::string cluster_host_name(const ClusterDescription& description) {
  const auto is_allowed = [](unsigned char one) { return std::isalnum(one) != 0 || one == '-'; };
  return std::ranges::all_of(description.name, is_allowed) ? description.name : "cluster";
}

void make_cluster_certificate(const ClusterDirectory& directory,
                              const ClusterDescription& description) {
  std::set<std::string> names = {"DNS:*." + std::string(kDomain),
                                 "IP:" + cluster_address(description)};
  // The wildcard does not match a name with a dot or an underscore.
  const auto add_host = [&names](const std::string& name) {
    names.insert({"DNS:" + name, "DNS:" + name + "." + std::string(kDomain)});
  };
  add_host(cluster_host_name(description));
  for (NodeId node = 1; node <= kMaximumNodes; ++node) {
    names.insert("IP:" + description.node_address(node));
    if (node <= description.nodes) add_host(description.names.node(node));
  }
  if (const auto error = node::make_certificate(directory.path(), names)) fail(*error);
}

std::optional<node::Endpoint> parse_gateway_endpoint(const std::string& text) {
  const std::string loopback = "127.0.0.1";
  if (text.empty()) return node::Endpoint{loopback, kWinrmPort};
  const bool is_port = text.find_first_not_of("0123456789") == std::string::npos;
  const std::string whole = is_port ? loopback + ":" + text : text;
  if (auto endpoint = node::parse_endpoint(whole, kWinrmPort)) return endpoint;
  if (!whole.ends_with(":0")) return std::nullopt;
  auto endpoint = node::parse_endpoint(whole.substr(0, whole.size() - 1) + "1");
  if (endpoint) endpoint->port = 0;
  return endpoint;
}

bool is_on_loopback(const node::Endpoint& endpoint) {
  return endpoint.address.starts_with("127.") || endpoint.address == "::1";
}

Gateway::Gateway(ClusterDirectory directory, node::Endpoint at, std::uint64_t sandbox_memory,
                 Children& children)
    : directory_(std::move(directory)),
      at_(std::move(at)),
      sandbox_memory_(sandbox_memory),
      children_(children) {}

const Child& Gateway::start() {
  remove_file(directory_.winrm_file());
  std::error_code absent;
  const std::uintmax_t size = fs::file_size(directory_.winrm_log(), absent);
  log_begin_ = absent ? 0 : size;
  const Child& child = children_.start_gateway(at_, sandbox_memory_);
  starting_since_ = child.started;
  return child;
}

bool Gateway::ended(const Child& child) {
  access_.reset();
  starting_since_.reset();
  const bool keeps_ending = revival_.ended(child.started, Clock::now());
  remove_file(directory_.winrm_file());  // if it was killed
  return keeps_ending;
}

const Child* Gateway::restart_when_due() {
  const Child* child = nullptr;
  revival_.start_when_due(Clock::now(), [&] { child = &start(); });
  return child;
}

bool Gateway::has_begun_to_listen() {
  if (!starting_since_) return false;
  access_ = parse_object(read_own_file(directory_.winrm_file()).value_or(""));
  if (!access_) return false;
  starting_since_.reset();
  // Its clients find the next process where this one is.
  if (at_.port == 0) at_.port = port_in_url(text_in(*access_, "endpoint"));
  return true;
}

std::optional<Gateway::Clock::time_point> Gateway::next_look() const {
  return starting_since_ ? Clock::now() + kListenLook : revival_.due();
}

bool Gateway::is_overdue() const {
  return starting_since_ && Clock::now() - *starting_since_ > kListenLimit;
}

Error Gateway::not_started(const std::string& what) const {
  const std::string log = read_file(directory_.winrm_log()).value_or("");
  std::istringstream written(log.substr(std::min<std::size_t>(log_begin_, log.size())));
  std::vector<std::string> lines;
  for (std::string line; std::getline(written, line);) {
    if (!line.empty()) lines.push_back(line);
  }
  std::string last;
  for (std::size_t i = lines.size() - std::min(lines.size(), kLinesOfLog); i < lines.size(); ++i) {
    last += " " + lines[i] + (lines[i].ends_with('.') ? "" : ".");
  }
  return {Code::kNodeNotAvailable,
          "The gateway for WinRM at " + at_.text() + " " + what + (last.empty() ? "." : ":" + last),
          "Its log is " + directory_.winrm_log().string() +
              ". To use any free port, run: failsim up --winrm 0"};
}

}  // namespace failsim::cli
