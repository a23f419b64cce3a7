// The JSON of the responses that are not objects of the object model (model_json.h).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "cluster/base/error.h"
#include "cluster/membership/quorum_view.h"
#include "cluster/property/property_table.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/planned_migration.h"
#include "node/transport/admission.h"

namespace failsim::node::render {

// What the answering node knows of itself and of the cluster at this moment.
struct Standing {
  NodeId self = kNoNode;
  std::uint64_t process_id = 0;
  NodeId leader = kNoNode;
  bool has_quorum = false;
  std::string subnet = {};  // see cluster/base/subnet.h
  std::optional<std::size_t> guests = std::nullopt;
};

boost::json::object status(const ClusterState& state, const Standing& standing);
boost::json::object quorum(const ClusterState& state, const QuorumView& view, NodeId self,
                           bool is_led);
boost::json::object transport(const TransportCounters& counters);
// CheckVirtualSystemIsMigratableToHost: every check that fails, and whether it would have to wait.
boost::json::object migration_check(const ClusterState& state, const pb::Vm& vm,
                                    const pb::Request::Migrate& asked);
boost::json::object forecast(const ClusterState& state, const pb::Request::Migrate& asked,
                             const PlannedMigration& planned);
// The result of Msvm_MigrationJob.GetError. It is null if the job has not failed.
boost::json::value job_error(const pb::Task& task);
boost::json::object event(const pb::EventRecord& event, const ClusterState& state);
// Returns the CLUSTER_RESOURCE_STATE_CHANGE_REASON of a move or a failed move, and otherwise null.
boost::json::value state_change_reason(const pb::EventRecord& event);
boost::json::object property(const PropertySpec& spec, const Value& value, const Value& by_default);

}  // namespace failsim::node::render
