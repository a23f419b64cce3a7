// Implements GET /v1/stream (docs/reference/http.md). Each client receives a snapshot of the
// cluster, then its changes and events in order.
//
// Little is queued for a slow client. The feed remembers the number of its last event and resumes
// from the events that the cluster keeps anyway. Clients that keep up share each message.
#pragma once

#include <chrono>
#include <list>
#include <memory>
#include <optional>

#include "node/http/outlet.h"
#include "node/page/stream_view.h"

namespace failsim::node {

class Feed {
 public:
  Feed(NodeService& node, DashboardBackend& backend)
      : node_(node), backend_(backend), survey_(node), view_(node, backend, survey_) {}

  // Adds a client. It receives the events after `since`, or by default those after its snapshot.
  // With `accepts_partial`, it gets a small snapshot at once, and the other rows follow as changes.
  void add(std::shared_ptr<Outlet> outlet, std::optional<std::uint64_t> since,
           bool accepts_partial = false);
  std::size_t readers() const { return readers_.size(); }
  // Disconnects all clients, so that they fetch a new snapshot. Used when the history that they
  // received is no longer valid, as after a forced quorum.
  void close_all();

 private:
  using Clock = std::chrono::steady_clock;
  struct Reader {
    std::shared_ptr<Outlet> outlet;
    std::optional<std::uint64_t> told;  // the number of its last event
    bool accepts_partial = false;
    bool has_begun = false;
    bool has_snapshot = false;  // with all of its changes
  };
  struct Round;

  void tell_later();
  void tell_all();
  void expire_view();
  void look();
  void tell(Reader& reader, Round& round);
  void tell_pieces(Outlet& outlet, Round& round);
  void tell_events(Outlet& outlet, std::uint64_t& told, Round& round);
  Body message(const std::string& type, const std::string& members,
               std::optional<std::size_t> pending = std::nullopt) const;

  NodeService& node_;
  DashboardBackend& backend_;
  GuestSurvey survey_;
  StreamView view_;
  std::list<Reader> readers_;  // a timer runs while there is one
  LiveByVm live_;
  std::uint64_t last_event_ = 0;
  std::uint64_t recovery_epoch_ = 0;
  Clock::time_point look_at_;
  Clock::time_point heartbeat_at_;
};

}  // namespace failsim::node
