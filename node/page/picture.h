// The cluster as the stream shows it: four tables of rows, each kept as the JSON it is sent as.
#pragma once

#include <map>
#include <set>
#include <string>

#include "node/api/service.h"
#include "node/page/stage.h"

namespace failsim::node {

std::uint64_t last_event_of(const ClusterState& state);

class Picture {
 public:
  Picture(NodeService& node, Stage& stage) : node_(node), stage_(stage) {}

  // Looks at the node. So as not to hold up the loop it may leave VMs for the next time.
  void refresh(const LiveByVm& live);
  // The same, but only at what the new events may have changed.
  void follow_events(const LiveByVm& live);
  bool is_whole() const { return stale_vms_.empty(); }

  // Members of a JSON object, each behind a comma: all rows, or those changed since the last call.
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
  Stage& stage_;
  std::map<std::string, Table> tables_;
  std::map<std::string, RowPtr<pb::Vm>> seen_vms_;
  std::map<TaskId, RowPtr<pb::Task>> seen_jobs_;
  std::set<std::string> stale_vms_;
  std::uint64_t seen_event_ = 0;
};

}  // namespace failsim::node
