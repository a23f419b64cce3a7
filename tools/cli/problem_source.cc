#include "tools/cli/problem_source.h"

#include <set>
#include <utility>

#include "cluster/diagnosis/diagnosis.h"
#include "node/api/model_json.h"
#include "node/model/classes.h"
#include "storage/posix_file.h"
#include "tools/backend/client/nodes.h"

namespace failsim::cli {
namespace {

void append_problem(json::array& rows, diagnosis::Problem problem) {
  rows.push_back(node::json_of(model::problem_object(std::move(problem))));
}

json::array problem_rows(Client& client) {
  try {
    return client.get("/v1/problems").as_array();
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    json::array rows;
    append_problem(rows, {diagnosis::ReasonId::kIncompleteDiagnosis, client.description().name,
                          failure.error.message});
    return rows;
  }
}

}  // namespace

ProblemList read_problems(Client& client) {
  return ProblemList(problem_rows(client));
}

ProblemList read_problems(Client& client, const json::object& view) {
  using diagnosis::ReasonId;
  json::array rows = problem_rows(client);
  std::set<std::string> explained;
  for (const json::value& row : rows) {
    if (row.at("severity") == "critical" || row.at("reason") == "node-joining")
      explained.insert(plain(row.at("object")));
  }
  const auto add_node = [&](ReasonId reason, const json::value& node, std::string cause) {
    if (explained.insert("node/" + plain(node)).second)
      append_problem(rows, {reason, plain(node), std::move(cause)});
  };
  const std::string cluster = plain(view.at("cluster"));
  if (!view.at("quorum").as_bool() && !explained.contains("cluster"))
    append_problem(rows, {ReasonId::kNoQuorum, cluster, "No node is in contact with a leader."});
  for (const json::value& node : view.at("nodes").as_array()) {
    if (plain(node.at("state")) == "Down")
      add_node(ReasonId::kNodeDown, node.at("name"), "Its Cluster service is not running.");
  }
  // The remaining fields are absent if no node answered at the first attempt.
  for (const json::value& node : array_in(view, "silent"_opt))
    add_node(ReasonId::kNodeUnreachable, node, "Its process does not answer this command.");
  for (const json::value& other : array_in(view, "disagree"_opt)) {
    add_node(ReasonId::kNodeCutOff, other.at("node"),
             other.at("quorum").as_bool() ? "It does not follow the same leader as the other nodes."
                                          : "It is not in contact with the quorum.");
  }
  if (const std::string directory = client.directory().path(); is_disk_full(directory)) {
    append_problem(
        rows, {ReasonId::kMachineDiskFull, cluster,
               "The disk of " + directory + " is full, so its processes cannot write, and exit."});
  }
  if (view.contains("volume_pid") && view.at("volume_pid").is_null()) {
    append_problem(
        rows,
        {ReasonId::kVolumeProcessStopped, cluster,
         "The Cluster Shared Volume process is not running: VMs that write to disk wait for it."});
  }
  return ProblemList(std::move(rows));
}

}  // namespace failsim::cli
