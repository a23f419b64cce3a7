#include <algorithm>
#include <map>

#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/html.h"
#include "tools/analysis/whatif/phrases.h"

namespace failsim::whatif {
namespace {

// With them the page of 64 nodes and 8,000 VMs has a few megabytes.
constexpr std::size_t kMostFateRows = 100;
constexpr std::size_t kMostPairRows = 30;

// A case that VM load balancing will spoil, or in which groups are down already, has the colour of
// a warning.
std::string_view style_of(const Outcome& outcome) {
  const Verdict least = outcome.already_down != 0 ? Verdict::kStuck : Verdict::kFine;
  return name(outcome.after_balancing ? Verdict::kStuck : std::max(least, verdict_of(outcome)));
}

std::string cards_of(const Prediction& prediction) {
  std::vector<Tally> tallies = tallies_of(prediction);
  for (Tally& tally : tallies) {
    if (prediction.outcomes.front().already_down != 0)
      tally.worst = std::max(tally.worst, Verdict::kStuck);
  }
  return cards_html(tallies);
}

std::vector<NodeId> nodes_by_name(const Names& names) {
  std::vector<NodeId> nodes;
  nodes.reserve(names.nodes.size());
  for (const auto& [id, node] : names.nodes) nodes.push_back(id);
  std::ranges::sort(nodes, is_before, [&names](NodeId id) { return names.nodes.at(id); });
  return nodes;
}

std::string nodes_table(const Prediction& prediction) {
  const ClusterState& state = prediction.state;
  std::string rows;
  for (const NodeId id : nodes_by_name(prediction.names)) {
    const std::uint64_t bytes = state.node(id)->memory_bytes();
    const std::uint64_t used_bytes = bytes - state.memory_free(*state.node(id));
    const std::string& site = prediction.names.sites[state.layout().site_of(id) - 1];
    const std::string called =
        prediction.names.nodes.at(id) + (state.layout().sites > 1 ? " (" + site + ")" : "");
    const std::string bar =
        "<div style=\"width:" + std::to_string(used_bytes * 100 / bytes) + "%\"></div>";
    rows += element("tr", element("td", html_of(called)) +
                              element("td", std::to_string(state.groups_on(id).size())) +
                              element("td", show_size(used_bytes) + " of " + show_size(bytes)) +
                              element("td", element("div", bar, "meter")));
  }
  return element("h2", "The nodes today") +
         html_table({"Node", "Groups", "Memory", "In use"}, rows);
}

std::string pair_grid(const std::vector<const Outcome*>& pairs, const Names& names) {
  std::map<std::pair<NodeId, NodeId>, std::string> cells;
  for (const Outcome* one : pairs) {
    const std::string down = std::to_string(one->down());
    const auto [first, second] = std::pair(one->of.nodes.front(), one->of.nodes.back());
    cells[{first, second}] = cells[{second, first}] =
        element("td", one->has_quorum ? down : "all", style_of(*one));
  }
  const std::vector<NodeId> nodes = nodes_by_name(names);
  Cells headings = {""};
  std::string rows;
  for (const NodeId one : nodes) {
    headings.push_back(names.nodes.at(one));
    std::string row = element("th", html_of(headings.back()));
    for (const NodeId other : nodes) {
      row += cells.try_emplace({one, other}, "<td></td>").first->second;
    }
    rows += element("tr", row) + "\n";
  }
  const std::string head = element("thead", html_row(headings, "th"));
  return element("p", "How many VMs stay down when both nodes are lost.") +
         element("div", element("table", head + rows, "pairs"), "panel scrolls");
}

// What goes wrong comes first.
std::string details_of(const Outcome& outcome, const Names& names) {
  std::vector<GroupOutcome> groups = outcome.groups;
  std::stable_partition(groups.begin(), groups.end(),
                        [](const GroupOutcome& affected) { return !affected.rule.empty(); });
  const std::size_t more = groups.size() - std::min(groups.size(), kMostFateRows);
  groups.resize(groups.size() - more);
  std::string rows;
  for (const GroupOutcome& affected : groups) rows += html_row(cells_of(affected, names), "td");
  const std::string lack = outcome.lacking_bytes == 0 ? ""
                                                      : "; " + show_size(outcome.lacking_bytes) +
                                                            " of VMs do not fit in the free memory";
  const std::string summary =
      html_of(title_of(outcome.of)) + ": " + element("b", html_of(result_of(outcome)) + lack);
  return element("details",
                 element("summary", summary) + html_table(kGroupHeadings, rows) +
                     (more == 0 ? "" : element("p", "And " + std::to_string(more) + " more.")),
                 "card " + std::string(style_of(outcome)));
}

std::string section_of(const Prediction& prediction, CaseKind kind) {
  std::vector<const Outcome*> shown;
  for (const Outcome& one : prediction.outcomes) {
    if (one.of.kind == kind) shown.push_back(&one);
  }
  if (shown.empty()) return "";
  std::string html = element("h2", std::string(question_of(kind)));
  if (kind == CaseKind::kPair && shown.size() > 1) html += pair_grid(shown, prediction.names);
  if (is_numerous(kind) && shown.size() > kMostPairRows) {
    std::stable_sort(shown.begin(), shown.end(), is_worse);
    shown.resize(kMostPairRows);
    html += element("p", "The " + std::to_string(kMostPairRows) + " worst:");
  }
  std::string rows;
  std::string details;
  for (const Outcome* one : shown) {
    rows += html_row(cells_of(*one), "td", style_of(*one));
    if (!one->groups.empty()) details += details_of(*one, prediction.names);
  }
  return html + html_table(kOutcomeHeadings, rows) + details;
}

std::string change_section(const Answer& answer, const Prediction& changed) {
  std::string rows;
  for (const Cells& row : differences_of(answer.as_it_is, changed)) rows += html_row(row, "td");
  return element("h2", "With " + html_of(changes_of(answer.changes))) + cards_of(changed) +
         (rows.empty() ? element("p", "The change makes no difference in any case.")
                       : html_table(kDifferenceHeadings, rows));
}

std::string conclusions_html(const Answer& answer) {
  std::string html;
  if (answer.requirement) {
    html += element("p", html_of(sentence_of(*answer.requirement)),
                    answer.requirement->is_met() ? "note fine" : "note down");
  }
  if (answer.advice) {
    const auto& [scope, advice] = *answer.advice;
    html += element("h2", "What to do") + element("p", html_of(sentence_of(scope, advice)));
    for (const Choice& choice : advice.choices) {
      if (&choice != &advice.choices.front()) html += element("p", html_of(heading_of(choice)));
      std::string rows;
      for (const Remedy& one : choice.remedies) rows += html_row({one.sentence, one.change}, "td");
      html += html_table({"Advice", "As --change"}, rows);
    }
    for (const std::string& limit : limits_of(advice)) html += element("p", html_of(limit));
  }
  if (answer.headroom) {
    html += element("p", html_of(sentence_of(answer.headroom->first, answer.headroom->second)));
  }
  return html;
}

}  // namespace

std::string as_page(const Answer& answer) {
  const Prediction& prediction = answer.as_it_is;
  const std::string title = "What if? Cluster " + html_of(prediction.state.cluster().name());
  std::string body = element("h1", title) + element("p", html_of(summary_of(prediction)) + ".") +
                     cards_of(prediction);
  body += warnings_html(answer.warnings);
  std::string caveats;
  for (const std::string& caveat : caveats_of(answer.latest()))
    caveats += element("p", html_of(caveat));
  if (!caveats.empty()) body += element("div", caveats, "note stuck");
  if (answer.changed) body += change_section(answer, *answer.changed);
  body += conclusions_html(answer);
  body += nodes_table(prediction);
  for (const CaseKind kind : all_case_kinds()) body += section_of(prediction, kind);
  return html_page(title, body + assumptions_html(answer.assumptions));
}

}  // namespace failsim::whatif
