#include "tools/backend/client/cluster_view.h"

#include <algorithm>
#include <future>
#include <string>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/base/view_rank.h"
#include "cluster/request/typed.h"
#include "cluster/state/node_trouble.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/output.h"

namespace failsim::cli {
namespace {

// A node that is well answers in milliseconds; one that is cut off answers, too.
constexpr std::chrono::milliseconds kLimit{1'000};

struct View {
  std::uint32_t node = 0;
  bool is_running = false;
  std::optional<json::object> status;  // nothing if it does not answer

  bool has_quorum() const { return status && flag_in(*status, "quorum"); }
  std::string leader() const { return status ? text_in(*status, "leader") : ""; }
  int weight(const ClusterNames& names) const {
    return !status ? 0 : knowledge(node, has_quorum(), names.find_node(leader()));
  }
};

View look(Client& client, std::uint32_t node) {
  const auto process = process_of_node(client.directory(), node_name(node));
  View view{node, runs_service(client.directory(), node), std::nullopt};
  if (!process || !view.is_running || is_stopped(*process)) return view;
  const HttpAnswer answer = client.ask(node, "/v1/status", kLimit);
  if (answer.transport == Transport::kAnswered && answer.status == 200) {
    view.status = parse_object(answer.body);
  }
  return view;
}

std::vector<View> all_views(Client& client) {
  // In lockstep, parallel requests would arrive in a different order in each run.
  const auto policy =
      lockstep_page(client.directory()) ? std::launch::deferred : std::launch::async;
  std::vector<std::future<View>> asked;
  for (const NodeId node : client.directory().nodes()) {
    asked.push_back(std::async(policy, look, std::ref(client), node));
  }
  std::vector<View> views;
  views.reserve(asked.size());
  for (std::future<View>& view : asked) views.push_back(view.get());
  return views;
}

}  // namespace

json::object quorum_of(Client& client) {
  cluster_view(client);  // the client asks the best node from now on
  return client.get("/v1/quorum").as_object();
}

std::vector<json::object> quorum_members_in(const json::object& quorum) {
  std::vector<json::object> seats;
  for (const json::value& node : array_in(quorum, "nodes")) seats.push_back(node.as_object());
  if (!is_null_in(quorum, "witness")) seats.push_back(object_in(quorum, "witness"));
  return seats;
}

NodeId id_of_member(const json::object& member) {
  return static_cast<NodeId>(number_in(member, "id"));
}

bool is_member(const json::object& member, const std::string& typed) {
  return failsim::folded(text_in(member, "name")) == failsim::folded(typed) ||
         id_of_member(member) == request::node_named(typed);
}

std::string sum_of_votes(const json::object& quorum) {
  const std::uint64_t present = number_in(quorum, "votes_present");
  const std::uint64_t needed = number_in(quorum, "votes_needed");
  const std::uint64_t may_fail = number_in(quorum, "may_fail");
  const std::string text = std::to_string(present) + " of " +
                           counted(number_in(quorum, "votes"), "vote") +
                           (present == 1 ? " is" : " are") + " present, and " +
                           std::to_string(needed) + (needed == 1 ? " is" : " are") + " needed: ";
  if (present < needed)
    return text + "there is no quorum, so clustered VMs stop when their nodes' leases end.";
  if (!flag_in(quorum, "quorum")) return text + "but no leader is elected.";
  return text + (may_fail == 0 ? "no voter" : counted(may_fail, "voter")) + " may fail.";
}

bool is_kept_out(const json::object& node) {
  return (enum_value_in(node, "status_information"_opt) & kNodeQuarantined) != 0;
}

std::string displayed_node_state(const json::object& node) {
  if (is_kept_out(node)) return "Quarantined";
  const bool is_isolated = (enum_value_in(node, "status_information"_opt) & kNodeIsolated) != 0;
  return is_isolated ? "Isolated" : plain_in(node, "state");
}

void annotate_nodes(const ClusterDirectory& directory, bool has_quorum, json::value& nodes) {
  add_process_ids(directory, nodes);
  if (!nodes.is_array()) return;
  for (json::value& value : nodes.get_array()) {
    json::object& node = value.as_object();
    if (node.at("service") == "Stopped") {
      node["state"] = enumeration(1, "Down");
    } else if (!has_quorum) {
      node["state"] = json::object{{"value", -1}, {"name", "Unknown"}};
    }
  }
}

json::object cluster_view(Client& client) {
  const std::vector<View> views = all_views(client);
  if (views.empty()) return client.get("/v1/status").as_object();
  const ClusterNames names = client.directory().names();
  const View& best = *std::ranges::max_element(
      views, {}, [&names](const View& view) { return view.weight(names); });
  // What nobody answers is told in the words of every other request.
  if (!best.status) return client.get("/v1/status").as_object();
  client.prefer(best.node);
  json::object status = *best.status;
  annotate_nodes(client.directory(), best.has_quorum(), status["nodes"]);
  json::array disagree;
  json::array silent;
  for (const View& view : views) {
    const std::string name = names.node(view.node);
    if (!view.status) {
      if (view.is_running) silent.push_back(json::value(name));
    } else if (view.has_quorum() != best.has_quorum() || view.leader() != best.leader()) {
      disagree.push_back(json::object{
          {"node", name}, {"quorum", view.has_quorum()}, {"leader", view.status->at("leader")}});
    }
  }
  status["disagree"] = std::move(disagree);
  status["silent"] = std::move(silent);
  const auto volume = process_of_node(client.directory(), "volume");
  status["volume_pid"] = volume ? json::value(volume->pid) : json::value(nullptr);
  return status;
}

}  // namespace failsim::cli
