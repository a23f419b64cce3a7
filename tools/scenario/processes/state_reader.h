// Keeps a copy of the replicated state of a running cluster, and transfers the rows only when they
// have changed.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "node/model/model.h"
#include "tools/backend/client/client.h"

namespace failsim::cli {

class StateReader {
 public:
  StateReader(const ClusterDirectory& directory, const ClusterDescription& description);

  // Returns false if the node cannot serve a read now.
  bool read_from(NodeId node);
  // The state is null until a read has succeeded.
  const std::shared_ptr<const ClusterState>& state() const { return state_; }
  const model::LiveReports& live() const { return live_; }

 private:
  Client::Milliseconds time_limit() const;
  void take(const pb::RowBatch& batch);

  Client client_;
  std::string hash_;
  std::shared_ptr<const ClusterState> state_;
  model::LiveReports live_;
};

}  // namespace failsim::cli
