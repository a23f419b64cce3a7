// The view of the cluster that Feed sends to stream clients: tables whose rows are cached as
// JSON, so that only changed rows are rendered and sent.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/api/service.h"
#include "node/page/backend.h"
#include "node/page/guest_survey.h"

namespace failsim::node {

std::uint64_t last_event_of(const ClusterState& state);

class StreamView {
 public:
  StreamView(NodeService& node, DashboardBackend& backend, const GuestSurvey& survey)
      : node_(node), backend_(backend), survey_(survey) {}

  // Updates the rows from the node. To avoid blocking the event loop, it may defer some VMs and
  // groups to the next call.
  void refresh(const LiveByVm& live);
  // Like refresh(), but updates only the rows that new events may have changed.
  void follow_events(const LiveByVm& live);
  // Makes the next refresh() diagnose the cluster, however recent the last diagnosis is.
  void expire_problems() { diagnose_at_ = {}; }
  // Returns the number of VMs and groups whose rows were deferred.
  std::size_t pending() const { return stale_groups_.size(); }
  // Returns the total size of the rows.
  std::size_t bytes() const;

  // These return members of a JSON object, each preceded by a comma: all rows, or the rows changed
  // since the last call.
  std::string rows() const;
  std::string take_changes();

  struct Piece {
    std::string members;
    std::size_t pending = 0;  // like pending(), but it also counts the rows of later pieces
  };
  // Splits rows() into pieces. The first piece names every table.
  std::vector<Piece> pieces() const;

 private:
  struct Table {
    void put(const std::string& key, const boost::json::value& row);
    void erase(const std::string& key);
    void replace(const boost::json::object& all);

    using Rows = std::map<std::string, std::string>;
    Rows rows;
    Rows changed;
    std::size_t bytes = 0;  // the size of `rows`
  };

  void refresh_problems();
  void refresh_cluster();
  void refresh_migrations(const LiveByVm& live);
  void refresh_groups();
  void note_events();

  NodeService& node_;
  DashboardBackend& backend_;
  const GuestSurvey& survey_;
  std::map<std::string, Table> tables_;
  boost::json::array problem_summary_;
  std::chrono::steady_clock::time_point diagnose_at_;
  std::map<std::string, RowPtr<pb::Vm>> seen_vms_;
  std::map<std::string, RowPtr<pb::Vm>> seen_groups_without_vm_;
  std::map<std::string, RowPtr<pb::Resource>> seen_resources_;
  std::map<TaskId, RowPtr<pb::Task>> seen_jobs_;
  std::set<std::string> stale_groups_;  // a name stands for a group and for its VM
  std::uint64_t seen_event_ = 0;
  std::pair<NodeId, std::uint64_t> seen_standing_;  // the node without a role lease; cold starts
};

}  // namespace failsim::node
