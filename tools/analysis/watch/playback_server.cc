#include "tools/analysis/watch/playback_server.h"

#include <cstdlib>
#include <iostream>

#include <boost/json/serialize.hpp>
#include <unistd.h>

#include "cluster/base/units.h"
#include "tools/backend/birth.h"
#include "tools/base/errors.h"

namespace failsim::watch {
namespace {

constexpr std::chrono::milliseconds kFrame{20};
constexpr std::uint64_t kFastestPercent = 100'000;

cli::fs::path new_directory() {
  std::string path = cli::fs::temp_directory_path() / "failsim-ui-XXXXXX";
  if (::mkdtemp(path.data()) == nullptr) {
    cli::fail_errno("Creating " + path + " failed", "Set TMPDIR to a directory you may write to.");
  }
  return path;
}

}  // namespace

PlaybackServer::Temporary::Temporary() : ClusterDirectory(new_directory()) {}

PlaybackServer::Temporary::~Temporary() {
  std::error_code failure;
  cli::fs::remove_all(path(), failure);
  if (failure)
    std::cerr << "failsim: " << path() << " could not be removed: " << failure.message() << '\n';
}

PlaybackServer::PlaybackServer(node::DashboardBackend& backend, bool may_seek,
                               const Announce& announce)
    : may_seek_(may_seek),
      dashboard_(api_, node_, backend, directory_.secret()),
      commands_(directory_, std::bind_front(&ReadOnlyNode::call_after, &node_)) {
  api_.delegate("setPlayback", std::bind_front(&PlaybackServer::set_playback, this));
  api_.delegate("createTickets", std::bind_front(&PlaybackServer::create_ticket, this));
  signals_.async_wait([this](const auto&, int) { is_closed_ = true; });
  announce(node::link_to(listen(), cli::kApiPort, dashboard_.own_ticket()), directory_.path());
}

// Returns the address.
std::string PlaybackServer::listen() {
  cli::ClusterDescription description{"shown", "", 1};
  description.subnet = cli::free_subnet(directory_, description);
  directory_.write_description(description);
  const cli::ProcessMark self = cli::mark_of(::getpid()).value();
  directory_.write_processes({self, {{node_name(1), self}}, {{1, node::running_computer(0)}}});
  node::HttpServerConfig config;
  config.address = description.node_address(1);
  config.port = cli::kApiPort;
  config.token = cli::random_hex(32);
  cli::replace_file(directory_.token_file(), config.token + "\n");
  config.secret = directory_.secret();
  config.admits = std::bind_front(&node::Dashboard::admits, &dashboard_);
  auto server =
      node::HttpServer::open(io_, config, std::bind_front(&node::Dashboard::handle, &dashboard_));
  if (!server) cli::fail(server.error());
  server_ = server.take();
  return config.address;
}

Time PlaybackServer::serve(Time reached) {
  api_.state_changed();
  io_.poll();
  if (reached >= due_) io_.run_until(served_at_ + kFrame);
  was_opened_ = was_opened_ || feed().readers() > 0;
  const auto now = Clock::now();
  const std::chrono::nanoseconds passed = now - std::exchange(served_at_, now);
  // What a run was too slow for is not made up for.
  due_ = std::min(due_, reached);
  if (was_opened_) due_ += passed.count() / 100 * static_cast<Duration>(speed_percent_);
  return due_;
}

bool PlaybackServer::is_overdue() const {
  return Clock::now() > served_at_ + 3 * kFrame;
}

boost::json::object PlaybackServer::describe(const char* world, bool may_act, Time at,
                                             const std::string& note) const {
  return {{"world", world},
          {"may_ask", may_act},
          {"may_break", may_act},
          {"note", note},
          {"speed_percent", speed_percent_},
          {"at_ms", at / kMillisecond}};
}

// Names the only node of the temporary directory, whatever the nodes of the run are called.
void PlaybackServer::create_ticket(const node::HttpRequest& request, const node::Respond& respond) {
  const auto error = node::Arguments::of_body(request.body).finish();
  if (error) return respond(node::response_of(*error));
  boost::json::array tickets;
  tickets.push_back(
      boost::json::object{{"node", node_name(1)}, {"ticket", dashboard_.own_ticket()}});
  respond({200, boost::json::serialize(tickets)});
}

void PlaybackServer::set_playback(const node::HttpRequest& request, const node::Respond& respond) {
  auto arguments = node::Arguments::of_body(request.body);
  const auto speed_percent = arguments.number("speed_percent", speed_percent_, kFastestPercent);
  const auto at_ms = arguments.number("at_ms", 0, kMaximumDuration / kMillisecond);
  const bool seeks = arguments.has("at_ms");
  if (seeks && !may_seek_) arguments.refuse("Seeking is possible only in a recording.");
  if (const auto error = arguments.finish()) return respond(node::response_of(*error));
  speed_percent_ = speed_percent;
  if (seeks) seek_ = static_cast<Time>(at_ms) * kMillisecond;
  respond({200, "{}"});
}

}  // namespace failsim::watch
