// quorum show and explain quorum: who votes, and what to do when votes are missing.
#include "tools/client/cluster_view.h"
#include "tools/client/nodes.h"
#include "tools/failsim/verb.h"

namespace failsim::cli {
namespace {

std::string sum_of(const json::object& quorum) {
  const std::uint64_t may_fail = number_in(quorum, "may_fail");
  std::string text = plain_in(quorum, "votes_present") + " of " +
                     counted(number_in(quorum, "votes"), "vote") + " are present, and " +
                     plain_in(quorum, "votes_needed") + " are needed: ";
  if (!flag_in(quorum, "quorum")) return text + "there is no quorum, and every VM stands still.";
  if (may_fail == 0) return text + "no node may fail.";
  return text + (may_fail == 1 ? "one more node may fail."
                               : std::to_string(may_fail) + " more nodes may fail.");
}

int show_quorum(Context& context, const Arguments&) {
  const json::object quorum = quorum_of(context.client());
  if (context.json()) {
    context.output().data(quorum);
    return 0;
  }
  context.output().line(sum_of(quorum));
  std::vector<Row> rows;
  for (const json::value& one : array_in(quorum, "nodes")) {
    const json::object& node = one.as_object();
    const bool is_present = flag_in(node, "is_present");
    const bool has_more_to_lose = is_present && flag_in(quorum, "quorum");
    rows.push_back({text_in(node, "name"), plain_in(node, "votes"), is_present ? "yes" : "no",
                    !has_more_to_lose            ? "-"
                    : flag_in(node, "is_needed") ? "the quorum is lost"
                                                 : "the cluster goes on"});
  }
  context.output().table({"NODE", "VOTES", "PRESENT", "IF IT FAILS NOW"}, rows);
  return 0;
}

// The nodes that are not there, and what to do about them.
void tell_missing(Context& context, const json::object& quorum) {
  std::string dead;
  std::string silent;
  for (const json::value& one : array_in(quorum, "nodes")) {
    const json::object& node = one.as_object();
    if (flag_in(node, "is_present")) continue;
    const std::string name = text_in(node, "name");
    std::string& list = process_of_node(context.directory(), name) ? silent : dead;
    list += (list.empty() ? "" : ", ") + name;
  }
  if (!dead.empty()) {
    context.output().line("Not running: " + dead + ". 'failsim node start NODE' starts one.");
  }
  if (!silent.empty()) {
    context.output().line("Running, and not heard: " + silent +
                          ". 'failsim fault list' shows what keeps them apart, 'failsim fault "
                          "heal' ends it.");
  }
}

int explain_quorum(Context& context, const Arguments&) {
  const json::object quorum = quorum_of(context.client());
  if (context.json()) {
    context.output().data(quorum);
    return 0;
  }
  context.output().line(sum_of(quorum));
  const std::uint64_t votes = number_in(quorum, "votes");
  if (votes % 2 == 0) {
    context.output().line("More than half of the votes are needed, so " + std::to_string(votes) +
                          " nodes survive no more failures than " + std::to_string(votes - 1) +
                          (votes == 2 ? " node does." : " do."));
  }
  tell_missing(context, quorum);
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
  };
}

}  // namespace failsim::cli
