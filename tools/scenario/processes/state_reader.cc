#include "tools/scenario/processes/state_reader.h"

#include <utility>

#include <google/protobuf/util/json_util.h>

#include "node/api/state_rows.h"

namespace failsim::cli {
namespace {

constexpr Client::Milliseconds kFirstReadLimit{10'000};

}  // namespace

StateReader::StateReader(const ClusterDirectory& directory, const ClusterDescription& description)
    : client_(directory, description, kFirstReadLimit) {}

// The limit is short so that another node is asked soon, and grows with the size of the state.
Client::Milliseconds StateReader::time_limit() const {
  constexpr Client::Milliseconds kLeast{800};
  return state_ ? kLeast + Client::Milliseconds(state_->vms().size()) : kFirstReadLimit;
}

bool StateReader::read_from(NodeId node) {
  std::string target = "/v1/state";
  if (state_)
    target += "?since=" + std::to_string(state_->cluster().last_event()) + "&known=" + hash_;
  const HttpAnswer answer = client_.ask(node, target, time_limit());
  if (answer.transport != Transport::kAnswered) return false;
  if (answer.status != 200) return false;
  pb::RowBatch batch;
  if (!google::protobuf::util::JsonStringToMessage(answer.body, &batch).ok()) {
    throw unexpected("the state from " + node_name(node) + " cannot be parsed");
  }
  take(batch);
  return true;
}

void StateReader::take(const pb::RowBatch& batch) {
  live_.clear();
  std::vector<RowChange> rows;
  for (const pb::RowBatch::Row& row : batch.rows()) {
    if (row.key() == node::kStateHashKey) {
      hash_ = row.value();
    } else if (!row.key().starts_with(node::kLiveKeyPrefix)) {
      rows.push_back({row.key(), row.value()});
    } else if (!live_[row.key().substr(node::kLiveKeyPrefix.size())].emplace().ParseFromString(
                   row.value())) {
      throw unexpected("the row " + row.key() + " cannot be parsed");
    }
  }
  if (rows.empty()) return;
  ClusterState state = ClusterState::from_rows(rows);
  if (state_) {
    for (const auto& [number, event] : state_->events()) {
      if (number >= state.cluster().first_event() && number <= state.cluster().last_event())
        state.put(*event);
    }
  }
  state_ = std::make_shared<ClusterState>(std::move(state));
}

}  // namespace failsim::cli
