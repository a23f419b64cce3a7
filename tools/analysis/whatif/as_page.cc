#include <algorithm>
#include <map>

#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/phrases.h"

namespace failsim::whatif {
namespace {

// With them the page of 64 nodes and 8,000 VMs has a few megabytes.
constexpr std::size_t kMostFateRows = 100;
constexpr std::size_t kMostPairRows = 30;

constexpr std::string_view kPageStyle = R"(
:root { --ink: #1c2430; --soft: #566070; --line: #d8dde4; --paper: #fff; --bar: #4a6fa5; }
.fine { --mark: #1a7340; --wash: #e4f4ea; }
.crowded, .stuck { --mark: #855c00; --wash: #fdf1cf; }
.down { --mark: #b03a12; --wash: #fde3d6; }
.no-quorum { --mark: #8f1230; --wash: #f6c9d2; }
body { font: 15px/1.45 system-ui, sans-serif; color: var(--ink); background: var(--paper);
  max-width: 66rem; margin: 2rem auto; padding: 0 1rem; print-color-adjust: exact; }
h1 { margin-bottom: 0; } h2 { margin: 2.2rem 0 .6rem; font-size: 1.15rem; }
p, th, footer { color: var(--soft); } footer { margin-top: 2.5rem; font-size: .85rem; }
.cards { display: grid; grid-template-columns: repeat(auto-fit, minmax(11.5rem, 1fr)); gap: .7rem; }
.cards div { background: var(--wash); border-top: 4px solid var(--mark); padding: .6rem .8rem; }
.cards b { display: block; color: var(--mark); font-size: 1.05rem; margin-top: .2rem; }
.cards b::first-letter { text-transform: uppercase; }
.note { color: var(--ink); background: var(--wash); padding: .4rem .8rem; margin: .5rem 0; }
.wide { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: .3rem .6rem; border-bottom: 1px solid var(--line); }
th { font-size: .8rem; font-weight: 600; white-space: nowrap; }
td:not(:last-child) { white-space: nowrap; }
tr[class] td:last-child { color: var(--mark); background: var(--wash); font-weight: 600; }
.bar { background: var(--line); min-width: 8rem; } .bar div { height: .7rem; background: var(--bar); }
.pairs { width: auto; margin-bottom: 1rem; } .pairs th { border: 0; padding: .1rem .4rem; }
.pairs td { border: 2px solid var(--paper); text-align: center; padding: .1rem .4rem;
  color: var(--mark); background: var(--wash); font-weight: 600; }
.pairs thead th { writing-mode: vertical-rl; }
details { border-left: 4px solid var(--mark); padding: .2rem .7rem; margin: .35rem 0; }
summary { cursor: pointer; } summary b { color: var(--mark); }
)";

std::string html_of(std::string_view text) {
  std::string html;
  for (const char c : text) {
    const bool is_markup = c == '<' || c == '>' || c == '&' || c == '"';
    html += is_markup ? "&#" + std::to_string(int{c}) + ";" : std::string(1, c);
  }
  return html;
}

std::string element(const std::string& tag, const std::string& html, std::string_view style = "") {
  const std::string of_class = style.empty() ? "" : " class=\"" + std::string(style) + "\"";
  return "<" + tag + of_class + ">" + html + "</" + tag + ">";
}

std::string html_row(const Cells& cells, const std::string& tag, std::string_view style = "") {
  std::string html;
  for (const std::string& cell : cells) html += element(tag, html_of(cell));
  return element("tr", html, style) + "\n";
}

std::string html_table(const Cells& headings, const std::string& rows) {
  return element("div", element("table", element("thead", html_row(headings, "th")) + rows),
                 "wide");
}

std::string cards_of(const Prediction& prediction) {
  std::string html;
  for (const Tally& tally : tallies_of(prediction)) {
    html += element("div", tally.question + element("b", tally.answer), name(tally.worst));
  }
  return element("div", html, "cards");
}

std::vector<NodeId> nodes_by_name(const Names& names) {
  std::vector<NodeId> nodes;
  nodes.reserve(names.nodes.size());
  for (const auto& [id, node] : names.nodes) nodes.push_back(id);
  std::sort(nodes.begin(), nodes.end(), [&names](NodeId one, NodeId other) {
    return is_before(names.nodes.at(one), names.nodes.at(other));
  });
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
                              element("td", element("div", bar, "bar")));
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
        element("td", one->has_quorum ? down : "all", name(verdict_of(*one)));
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
         element("div", element("table", head + rows, "pairs"), "wide");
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
                 element("summary", summary) + html_table(group_headings(), rows) +
                     (more == 0 ? "" : element("p", "And " + std::to_string(more) + " more.")),
                 name(verdict_of(outcome)));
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
    rows += html_row(cells_of(*one), "td", name(verdict_of(*one)));
    if (!one->groups.empty()) details += details_of(*one, prediction.names);
  }
  return html + html_table(outcome_headings(), rows) + details;
}

std::string change_section(const Answer& answer, const Prediction& changed) {
  std::string rows;
  for (const Cells& row : differences_of(answer.as_it_is, changed)) rows += html_row(row, "td");
  return element("h2", "With " + html_of(changes_of(answer.changes))) + cards_of(changed) +
         (rows.empty() ? element("p", "The change makes no difference in any case.")
                       : "<br>" + html_table(difference_headings(), rows));
}

std::string conclusions_html(const Answer& answer) {
  std::string html;
  if (answer.requirement) {
    html += element("p", html_of(sentence_of(*answer.requirement)),
                    answer.requirement->failed.empty() ? "note fine" : "note down");
  }
  if (answer.advice) {
    const auto& [scope, advice] = *answer.advice;
    std::string rows;
    for (const Remedy& one : advice.remedies) rows += html_row({one.sentence, one.change}, "td");
    html += element("h2", "What to do") + element("p", html_of(sentence_of(scope, advice)));
    if (!rows.empty()) html += html_table({"Advice", "As --change"}, rows);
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
  for (const std::string& warning : answer.warnings) {
    body += element("p", "Warning: " + html_of(warning), "note stuck");
  }
  if (answer.changed) body += change_section(answer, *answer.changed);
  body += conclusions_html(answer);
  body += nodes_table(prediction);
  for (const CaseKind kind : all_case_kinds()) body += section_of(prediction, kind);
  body += element("footer",
                  "Generated by failsim whatif with failsim's placement rules. Windows may choose "
                  "another node where several are suitable. Only memory is considered, not "
                  "processors. For a failure, the time is how long it takes until the VMs are "
                  "started. For a drain, it is the memory of the VMs divided by the link speed.");
  return "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
         "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">" +
         element("title", title) + element("style", std::string(kPageStyle)) + "</head>\n" +
         element("body", body) + "</html>\n";
}

}  // namespace failsim::whatif
