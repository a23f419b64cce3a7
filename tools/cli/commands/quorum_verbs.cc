// The commands `quorum show`, `quorum set`, `quorum table` and `explain quorum`.
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/request_call.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/cli/verb.h"
#include "tools/control/members.h"
#include "tools/scenario/virtual/survival.h"

namespace failsim::cli {
namespace {

int show_quorum(Context& context, const Arguments&) {
  const json::object quorum = quorum_of(context.client());
  if (context.json()) {
    context.output().data(quorum);
    return 0;
  }
  context.output().line(sum_of_votes(quorum));
  std::vector<Row> rows;
  for (const json::object& seat : quorum_members_in(quorum)) {
    const bool is_present = flag_in(seat, "is_present");
    const bool has_more_to_lose = is_present && flag_in(quorum, "quorum");
    rows.push_back({text_in(seat, "name"), plain_in(seat, "weight"), plain_in(seat, "votes"),
                    is_present ? "yes" : "no",
                    !has_more_to_lose            ? "-"
                    : flag_in(seat, "is_needed") ? "quorum is lost"
                                                 : "quorum is kept"});
  }
  context.output().table({"NAME", "WEIGHT", "VOTES", "PRESENT", "IF IT FAILS NOW"}, rows);
  if (flag_in(quorum, "quorum") && number_in(quorum, "copies") == 1) {
    context.output().line("Changes acknowledged now may have only 1 copy.");
  }
  return 0;
}

int set_quorum(Context& context, const Arguments& arguments) {
  SupervisedCluster cluster(context.client());
  control::change_members(cluster, request_typed(context, "quorum set", arguments)).get();
  const NodeId last = cluster.quorum().seats.back().id;
  if (is_witness(last) && cluster.process(last)) control::wait_until_counted(cluster, last).get();
  return show_quorum(context, arguments);
}

std::string not_running(const std::string& member) {
  return "Not running: " + member + ". Start it: failsim node start " + member;
}

// The members that are not there, and what to do about them.
void tell_missing(Context& context, const json::object& quorum) {
  std::string silent;
  for (const json::object& seat : quorum_members_in(quorum)) {
    if (flag_in(seat, "is_present")) continue;
    const std::string name = text_in(seat, "name");
    if (runs_service(context.directory(), id_of_member(seat))) {
      silent += (silent.empty() ? "" : ", ") + name;
    } else {
      context.output().line(not_running(name));
    }
  }
  if (silent.empty()) return;
  context.output().line(
      "Running but unreachable: " + silent +
      ". 'failsim fault list' shows the active faults, and 'failsim fault heal --all' heals them.");
}

void tell_weak_spots(Context& context, const json::object& quorum) {
  if (flag_in(quorum, "is_forced")) {
    context.output().line(
        "Quorum was forced. The other nodes discard their copies of the cluster database and "
        "rejoin automatically; start them with --prevent-quorum if they might not reach this "
        "partition.");
  }
  const std::uint64_t votes = number_in(quorum, "votes");
  const bool could_tie = votes % 2 == 0 || (votes == 1 && array_in(quorum, "nodes").size() == 2);
  if (could_tie && is_null_in(quorum, "witness")) {
    context.output().line(
        "Exactly half of the votes is not a quorum. A witness breaks the tie: failsim quorum set "
        "--witness share");
  }
  if (!flag_in(quorum, "is_dynamic") && number_in(quorum, "votes_present") < votes) {
    context.output().line(
        "Nodes that are Down keep their votes. To remove those votes automatically: failsim "
        "property set cluster DynamicQuorum 1");
  }
}

void tell_way_out(Context& context, const json::object& quorum) {
  const std::string node = text_in(quorum, "seen_by");
  const json::object& lacks = object_in(quorum, "lacks");
  if (flag_in(quorum, "is_prevented")) {
    return context.output().line(
        node +
        " was started with --prevent-quorum, so it only joins a running cluster. To let it form a "
        "cluster, stop it and start it without that option.");
  }
  if (!lacks.empty()) {
    context.output().line(node +
                          " has an outdated cluster database, so the witness refuses to vote for "
                          "it: Raft log entry " +
                          plain_in(lacks, "index") + " of term " + plain_in(lacks, "term") +
                          " was committed without this node.");
  } else if (number_in(quorum, "votes_present") >= number_in(quorum, "votes_needed")) {
    return context.output().line("An election takes a second or two. Try again.");
  }
  context.output().line(
      "If the other nodes are permanently lost, and you accept losing changes that only they have: "
      "failsim node start " +
      node + " --force-quorum");
}

int explain_quorum(Context& context, const Arguments&) {
  const json::object quorum = quorum_of(context.client());
  if (context.json()) {
    context.output().data(quorum);
    return 0;
  }
  context.output().line(sum_of_votes(quorum));
  tell_missing(context, quorum);
  (flag_in(quorum, "quorum") ? tell_weak_spots : tell_way_out)(context, quorum);
  return 0;
}

std::string survival_text(const scenario::Survived& survived) {
  if (survived.times == 0) return "no";
  if (survived.times == survived.of) return "yes";
  return std::to_string(survived.times) + " of " + std::to_string(survived.of);
}

int show_survival(Context& context, const Arguments& arguments) {
  const auto as_json = [](const scenario::Survived& one) {
    return json::object{{"survived", one.times}, {"runs", one.of}};
  };
  json::array data;
  std::vector<Row> rows;
  for (const scenario::Survival& row : scenario::survival_table(!arguments.flag("--fixed-votes"))) {
    data.push_back(json::object{{"nodes", row.nodes},
                                {"witness", row.has_witness},
                                {"one", as_json(row.one)},
                                {"then_another", as_json(row.then_another)},
                                {"two_at_once", as_json(row.two_at_once)}});
    rows.push_back({std::to_string(row.nodes) + (row.has_witness ? " and a witness" : ""),
                    survival_text(row.one), survival_text(row.then_another),
                    survival_text(row.two_at_once)});
  }
  if (context.json()) {
    context.output().data(data);
  } else {
    context.output().table({"NODES", "ONE FAILS", "THEN ANOTHER", "TWO AT ONCE"}, rows);
  }
  return 0;
}

}  // namespace

std::vector<Verb> quorum_verbs() {
  return {
      {"explain quorum",
       "Show whether the cluster has quorum, and how to regain lost quorum",
       {},
       "  failsim explain quorum\n",
       explain_quorum},
      {"quorum",
       "Show and configure quorum: votes and the witness",
       {},
       "  failsim quorum show\n",
       nullptr},
      {"quorum show",
       "Show each node's vote, and whether the cluster would keep quorum if that node failed",
       {},
       "  failsim quorum show\n",
       show_quorum},
      {"quorum set", "Configure the witness, which breaks ties between the nodes",
       arguments_of("quorum set", {}), "  failsim quorum set --witness share\n", set_quorum},
      {"quorum table",
       "Simulate node failures in small clusters and show which failures each cluster survives",
       {flag("--fixed-votes", "Simulate with DynamicQuorum turned off")},
       "  failsim quorum table\n",
       show_survival},
  };
}

}  // namespace failsim::cli
