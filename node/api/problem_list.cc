#include "node/api/problem_list.h"

#include <utility>

#include "node/api/model_json.h"
#include "node/model/classes.h"
#include "node/model/computer/computer_view.h"

namespace failsim::node {
namespace {

diagnosis::NodeView own_view(const NodeService& node, bool is_current) {
  return {node.self(), node.quorum(), node.has_quorum(), is_current};
}

bool follows_leader(const NodeService& node) {
  return node.has_quorum() && node.leader() != kNoNode;
}

}  // namespace

void observe_cluster(NodeService& node,
                     const std::function<void(const diagnosis::NodeView&, LiveByVm)>& serve) {
  if (!node.has_quorum() || is_witness(node.self())) return serve(own_view(node, false), {});
  node.read([&node, serve](Code code) {
    if (code != Code::kOk) return serve(own_view(node, false), {});
    node.live_all(model::live_vms(model::LiveData::kAllVms, node.state()),
                  [&node, serve](LiveByVm live) {
                    diagnosis::NodeView view = own_view(node, true);
                    view.has_asked_all_owners = node.reports_guests();
                    serve(view, std::move(live));
                  });
  });
}

boost::json::array problems_json(const NodeService& node, const LiveByVm& live) {
  const diagnosis::NodeView view = own_view(node, follows_leader(node));
  const auto computers = std::make_shared<model::ComputerView>();
  computers->load_programs = node.program_reader();
  const model::Snapshot snapshot{.state = node.state(),
                                 .live = &live,
                                 .clock_ns = node.wall_time(),
                                 .computers = computers,
                                 .view = &view};
  boost::json::array rows;
  for (const model::Object& problem : model::kProblem.list(snapshot))
    rows.push_back(json_of(problem));
  return rows;
}

}  // namespace failsim::node
