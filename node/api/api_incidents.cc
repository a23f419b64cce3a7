// The routes that explain incidents and migrations. They need no quorum.
#include <utility>

#include <boost/json/serialize.hpp>

#include "node/api/api.h"
#include "node/base/past_time.h"
#include "node/incident/evidence_json.h"
#include "node/incident/render.h"

namespace failsim::node {
namespace {

// A node that has just lost its leader answers from its own copy after this time.
constexpr Duration kConfirmationLimit = kSecond;

incident::Evidence own_evidence(const NodeService& node, bool is_current) {
  incident::Evidence evidence{
      .state = {},
      .condition =
          node.has_quorum() ? incident::Condition::kRunning : incident::Condition::kNoQuorum,
      .now_ns = std::max(node.wall_time(), node.state().cluster().wall_ns()),
      .may_be_stale = !is_current,
      .view = diagnosis::NodeView{node.self(), node.quorum(), node.has_quorum(), is_current}};
  Computers computers = node.computers();
  for (const auto& [id, row] : node.state().nodes()) {
    evidence.local_events[id] = node.local_events(id);
    if (id != node.self() && !computers[id].service) evidence.dead_nodes.push_back(id);
  }
  return evidence;
}

}  // namespace

void Api::answer_from_evidence(
    const CallPtr& call, const std::function<HttpResponse(const incident::Evidence&)>& write) {
  const auto serve = [this, call, write, is_served = std::make_shared<bool>(false)](Code read) {
    if (std::exchange(*is_served, true)) return;
    answer_aside(call, [write, own = own_evidence(node_, read == Code::kOk),
                        add_actions = node_.action_reader()](const ClusterState& state) {
      incident::Evidence evidence = own;
      evidence.state = state;
      add_actions(evidence);
      return write(evidence);
    });
  };
  if (!node_.has_quorum()) return serve(Code::kNoQuorum);
  node_.read(serve);
  node_.call_after_real_time(kConfirmationLimit, std::bind_front(serve, Code::kTimeout));
}

void Api::get_incidents(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const std::string since = arguments.text("since", "1970-01-01");
  if (!accepts(call, arguments)) return;
  answer_from_evidence(call, [since](const incident::Evidence& evidence) {
    const Result<std::int64_t> time = parse_past_time(since, present_of(evidence));
    if (!time) return response_of(time.error());
    return HttpResponse{200, boost::json::serialize(to_json(account_of(evidence, time.value())))};
  });
}

void Api::explain_migration(const CallPtr& call) {
  answer_from_evidence(call, [which = call->names[0]](const incident::Evidence& evidence) {
    const Result<incident::MigrationAccount> account = migration_account_of(evidence, which);
    if (!account) return response_of(account.error());
    return HttpResponse{200, boost::json::serialize(to_json(account.value()))};
  });
}

void Api::get_incident_evidence(const CallPtr& call) {
  answer_from_evidence(call, [](const incident::Evidence& evidence) {
    return HttpResponse{200, encode_evidence(evidence)};
  });
}

}  // namespace failsim::node
