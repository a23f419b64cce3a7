// Serves the cluster.log of any node. It needs no quorum, and that node may be dead.
#include <boost/json/object.hpp>

#include "cluster/state/object_name.h"
#include "node/api/api.h"
#include "node/api/cluster_log/cluster_log.h"

namespace failsim::node {
namespace {

cluster_log::Options cluster_log_options(Arguments& arguments) {
  constexpr Duration kOneMinute = 60 * kSecond;
  constexpr std::uint64_t kLargestOffset = 840;
  const std::string offset = arguments.text("utc_offset_minutes", "0");
  const bool is_west = offset.starts_with('-');
  const std::optional<std::uint64_t> minutes =
      parse_number(offset.substr(is_west ? 1 : 0), kLargestOffset);
  if (!minutes) arguments.refuse("utc_offset_minutes has to be a number from -840 to 840.");
  const auto span = static_cast<Duration>(arguments.number("minutes", 0, kMost32));
  return {.span = std::min(span, kNever / kOneMinute) * kOneMinute,
          .utc_offset =
              static_cast<Duration>(minutes.value_or(0)) * (is_west ? -kOneMinute : kOneMinute),
          .uses_local_time = arguments.choice("local_time", {"false", "true"}, 0) == 1,
          .has_tables = arguments.choice("tables", {"false", "true"}, 1) == 1};
}

}  // namespace

void Api::get_cluster_log(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const cluster_log::Options options = cluster_log_options(arguments);
  if (!accepts(call, arguments)) return;
  const auto serve = [this, call, options](Code) {
    const pb::Node* node = node_.state().find_node(call->names[0]);
    if (node == nullptr) return refuse(call, no_such_node(call->names[0]));
    answer_aside(call, [options, id = node->id(), local = node_.local_events(node->id()),
                        computers = node_.computers(), view = computer_view(),
                        subnet = node_.subnet(),
                        now = node_.wall_time()](const ClusterState& state) {
      const std::string log =
          cluster_log::text_of({state, nullptr, subnet, id, now, view}, computers, local, options);
      return checked_response(view, boost::json::object{{"text", log}});
    });
  };
  // With quorum, the node first catches up. If that fails, its own copy still serves.
  node_.has_quorum() && node_.leader() != kNoNode ? node_.read(serve) : serve(Code::kNoQuorum);
}

}  // namespace failsim::node
