// The view of the cluster that Feed sends to stream clients: four tables whose rows are cached as
// JSON, so that only changed rows are rendered and sent.
#pragma once

#include <map>
#include <set>
#include <string>

#include "node/api/service.h"
#include "node/page/backend.h"

namespace failsim::node {

std::uint64_t last_event_of(const ClusterState& state);

class StreamView {
 public:
  StreamView(NodeService& node, DashboardBackend& backend) : node_(node), backend_(backend) {}

  // Updates the rows from the node. To avoid blocking the event loop, it may defer some VMs to the
  // next call.
  void refresh(const LiveByVm& live);
  // Like refresh(), but updates only the rows that new events may have changed.
  void follow_events(const LiveByVm& live);
  bool is_whole() const { return stale_vms_.empty(); }

  // These return members of a JSON object, each preceded by a comma: all rows, or the rows changed
  // since the last call.
  std::string rows() const;
  std::string take_changes();

 private:
  struct Table {
    void put(const std::string& key, const boost::json::value& row);
    void erase(const std::string& key);
    void replace(const boost::json::object& all);

    using Rows = std::map<std::string, std::string>;
    Rows rows;
    Rows changed;
  };

  void refresh_cluster();
  void refresh_migrations(const LiveByVm& live);
  void refresh_vms();

  NodeService& node_;
  DashboardBackend& backend_;
  std::map<std::string, Table> tables_;
  std::map<std::string, RowPtr<pb::Vm>> seen_vms_;
  std::map<TaskId, RowPtr<pb::Task>> seen_jobs_;
  std::set<std::string> stale_vms_;
  std::uint64_t seen_event_ = 0;
};

}  // namespace failsim::node
