// Serves the dashboard for a simulation or recording that runs in this process, and paces the run
// against the wall clock.
//
// It creates a temporary directory that looks like that of a one-node cluster, so that the command
// line can connect to it for explanations and new login links.
#pragma once

#include <boost/asio/signal_set.hpp>

#include "node/page/dashboard.h"
#include "tools/analysis/watch/read_only_node.h"
#include "tools/analysis/watch/watch.h"
#include "tools/backend/command_runner.h"

namespace failsim::watch {

class PlaybackServer {
 public:
  // `may_seek` is true if the run can jump to any point in time.
  PlaybackServer(node::DashboardBackend& backend, bool may_seek, const Announce& announce);

  // Serves pending requests, and waits briefly for more if the run, now at `reached`, has nothing
  // to do. Returns the time that the run should advance to. Time does not advance until the
  // dashboard has been opened.
  Time serve(Time reached);
  bool is_closed() const { return is_closed_; }
  // Returns true if serve() should be called now, even though the run is behind.
  bool is_overdue() const;
  // Returns the seek position requested since the last call, if any.
  std::optional<Time> take_seek() { return std::exchange(seek_, std::nullopt); }
  void go_to(Time time) { due_ = time; }
  void pause() { speed_percent_ = 0; }

  // The row "stage" of the stream.
  boost::json::object describe(const char* world, bool may_act, Time at,
                               const std::string& note) const;
  ReadOnlyNode& node() { return node_; }
  node::Feed& feed() { return dashboard_.feed(); }
  cli::CommandRunner& commands() { return commands_; }

 private:
  using Clock = std::chrono::steady_clock;
  struct Temporary : cli::ClusterDirectory {
    Temporary();
    Temporary(const Temporary&) = delete;
    ~Temporary();
  };

  std::string listen();
  void create_ticket(const node::HttpRequest& request, const node::Respond& respond);
  void set_playback(const node::HttpRequest& request, const node::Respond& respond);

  const bool may_seek_;
  boost::asio::io_context io_{1};
  boost::asio::signal_set signals_{io_, SIGINT, SIGTERM, SIGHUP};
  const Temporary directory_;
  ReadOnlyNode node_{io_};
  node::Api api_{node_};
  node::Dashboard dashboard_;
  cli::CommandRunner commands_;
  std::unique_ptr<node::HttpServer> server_;
  bool is_closed_ = false;
  bool was_opened_ = false;
  std::uint64_t speed_percent_ = 100;
  std::optional<Time> seek_;
  Time due_ = 0;
  Clock::time_point served_at_ = Clock::now();
};

}  // namespace failsim::watch
