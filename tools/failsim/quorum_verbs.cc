// quorum show, set and table, and explain quorum: who votes, and what to do when votes are missing.
#include "tools/client/cluster_view.h"
#include "tools/client/nodes.h"
#include "tools/client/request_call.h"
#include "tools/failsim/verb.h"
#include "tools/launcher/members.h"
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
  for (const json::object& seat : seats_in(quorum)) {
    const bool is_present = flag_in(seat, "is_present");
    const bool has_more_to_lose = is_present && flag_in(quorum, "quorum");
    rows.push_back({text_in(seat, "name"), plain_in(seat, "weight"), plain_in(seat, "votes"),
                    is_present ? "yes" : "no",
                    !has_more_to_lose            ? "-"
                    : flag_in(seat, "is_needed") ? "the quorum is lost"
                                                 : "the cluster goes on"});
  }
  context.output().table({"NAME", "WEIGHT", "VOTES", "PRESENT", "IF IT FAILS NOW"}, rows);
  if (flag_in(quorum, "quorum") && number_in(quorum, "copies") == 1) {
    context.output().line("What is acknowledged now may have 1 copy only.");
  }
  return 0;
}

int set_quorum(Context& context, const Arguments& arguments) {
  context.client().write(call_of(request_typed("quorum set", arguments)));
  follow_members(context.client());
  const std::string witness = text_in(object_in(quorum_of(context.client()), "witness"), "name");
  if (process_of_node(context.directory(), witness)) wait_until_counted(context.client(), witness);
  return show_quorum(context, arguments);
}

std::string not_running(const std::string& member) {
  return "Not running: " + member + ". Start it: failsim node start " + member;
}

// The members that are not there, and what to do about them.
void tell_missing(Context& context, const json::object& quorum) {
  std::string silent;
  for (const json::object& seat : seats_in(quorum)) {
    if (flag_in(seat, "is_present")) continue;
    const std::string name = text_in(seat, "name");
    if (process_of_node(context.directory(), name)) {
      silent += (silent.empty() ? "" : ", ") + name;
    } else {
      context.output().line(not_running(name));
    }
  }
  if (silent.empty()) return;
  context.output().line("Running, and not heard: " + silent +
                        ". 'failsim fault list' shows what keeps them apart, 'failsim fault "
                        "heal --all' ends it.");
}

void tell_weak_spots(Context& context, const json::object& quorum) {
  if (flag_in(quorum, "is_forced")) {
    context.output().line(
        "The quorum was forced. The other nodes drop what they have stored and join by themselves; "
        "start them with --prevent-quorum where they may not reach this side.");
  }
  const std::uint64_t votes = number_in(quorum, "votes");
  const bool could_tie = votes % 2 == 0 || (votes == 1 && array_in(quorum, "nodes").size() == 2);
  if (could_tie && is_null_in(quorum, "witness")) {
    context.output().line(
        "Half of the votes are no quorum. A witness breaks the tie: failsim quorum set --witness "
        "share");
  }
  if (!flag_in(quorum, "is_dynamic") && number_in(quorum, "votes_present") < votes) {
    context.output().line(
        "Nodes that are Down keep their votes. To take these away: failsim property set cluster "
        "DynamicQuorum 1");
  }
}

void tell_way_out(Context& context, const json::object& quorum) {
  const std::string node = text_in(quorum, "seen_by");
  const json::object& lacks = object_in(quorum, "lacks");
  if (flag_in(quorum, "is_prevented")) {
    return context.output().line(node +
                                 " was started with --prevent-quorum: it waits for a cluster that "
                                 "runs. To let it form one, stop it and start it as usual.");
  }
  if (!lacks.empty()) {
    context.output().line(node + " has an old database, and the witness refuses it: entry " +
                          plain_in(lacks, "index") + " of term " + plain_in(lacks, "term") +
                          " was written without it.");
  } else if (number_in(quorum, "votes_present") >= number_in(quorum, "votes_needed")) {
    return context.output().line("An election takes a second or two: ask again.");
  }
  context.output().line(
      "If the others are gone for good, and what only they know may be lost: "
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

std::string told_survival(const scenario::Survived& survived) {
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
                    told_survival(row.one), told_survival(row.then_another),
                    told_survival(row.two_at_once)});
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
       "Whether the cluster may act, and what to do if not",
       {},
       "  failsim explain quorum\n",
       explain_quorum},
      {"quorum", "Who votes, and how many nodes may fail", {}, "  failsim quorum show\n", nullptr},
      {"quorum show",
       "Show who votes, and what the loss of each node would do",
       {},
       "  failsim quorum show\n",
       show_quorum},
      {"quorum set", "Choose the witness, which votes where the nodes could tie",
       arguments_of("quorum set", {}), "  failsim quorum set --witness share\n", set_quorum},
      {"quorum table",
       "Kill nodes of small clusters in virtual time, and show what is survived",
       {flag("--fixed-votes", "Without DynamicQuorum")},
       "  failsim quorum table\n",
       show_survival},
  };
}

}  // namespace failsim::cli
