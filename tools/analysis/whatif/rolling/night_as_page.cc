#include <algorithm>
#include <map>

#include "tools/analysis/whatif/html.h"
#include "tools/analysis/whatif/rolling/night_answer.h"
#include "tools/analysis/whatif/rolling/night_phrases.h"

namespace failsim::whatif {
namespace {

constexpr std::string_view kTimelineStyle = R"(
.timeline { --label: 11rem; min-width: 36rem; padding-right: 1.5rem; }
.timeline > b { display: block; margin-top: .6rem; }
.lane > span { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.track > .repair { top: 13px; height: 7px; }
i.failback { border: 1px solid var(--mark); background: var(--soft); }
i.standing { background: var(--down-stripe); }
)";

class Timeline {
 public:
  explicit Timeline(const Night& night) : night_(night) {}
  std::string html() const;

 private:
  std::string percent(Duration time) const {
    return std::to_string(100 * static_cast<double>(time) / static_cast<double>(night_.total)) +
           "%";
  }
  std::string bar(Duration start, Duration end, std::string_view style,
                  const std::string& text) const;
  static std::string lane(const std::string& label, const std::string& bars) {
    return bars.empty()
               ? ""
               : element("div", element("span", html_of(label)) + element("div", bars, "track"),
                         "lane gridded") +
                     "\n";
  }
  Duration tick() const;
  std::string node_lanes() const;
  std::string risk_lanes() const;
  std::string group_lanes() const;

  const Night& night_;
};

std::string Timeline::bar(Duration start, Duration end, std::string_view style,
                          const std::string& text) const {
  return "<i class=\"" + std::string(style) + "\" style=\"left:" + percent(start) +
         ";width:" + percent(end - start) + "\" title=\"" + clock_of(start) + " to " +
         clock_of(end) + ": " + html_of(text) + "\"></i>";
}

Duration Timeline::tick() const {
  constexpr Duration kMostTicks = 10;
  for (const Duration seconds : {1, 5, 15, 30, 60, 120, 300, 600, 900, 1800}) {
    if (night_.total <= kMostTicks * seconds * kSecond) return seconds * kSecond;
  }
  return (night_.total / (kMostTicks * kHour) + 1) * kHour;
}

std::string Timeline::node_lanes() const {
  std::string lanes;
  for (const NodePatch& patch : night_.patches) {
    std::string bars;
    for (const auto& [kind, start, end] : patch.phases) {
      if (end > start) bars += bar(start, end, name(kind), std::string(name(kind)));
    }
    if (night_.failure && &patch == &night_.patches.back())
      bars += bar(patch.end, patch.end, "no-quorum", night_.failure->sentence);
    lanes += lane(patch.node, bars);
  }
  return lanes;
}

std::string Timeline::risk_lanes() const {
  std::string some;
  std::string all;
  for (const RiskWindow& one : risk_windows_of(night_)) {
    const bool has_quorum = one.exposures.front()->has_quorum;
    (has_quorum ? some : all) +=
        bar(one.start, one.end, has_quorum ? "down" : "no-quorum", description_of(one));
  }
  std::string standing;
  for (const Exposure& one : night_.exposures) {
    if (!one.is_new) standing += bar(one.start, one.end, "standing", title_of(one.failure));
  }
  const std::string lanes =
      lane("VMs stay down", some) + lane("Quorum is lost", all) + lane("Existing risks", standing);
  return lanes.empty() ? "" : element("b", "After one more failure") + lanes;
}

std::string Timeline::group_lanes() const {
  constexpr std::size_t kMostLanes = 15;
  std::map<std::string, std::string> bars;
  std::string others;
  for (const Interruption& one : night_.interruptions) {
    const bool has_lane = bars.size() < kMostLanes || bars.contains(one.group);
    (has_lane ? bars[one.group] : others) += bar(one.start, one.end.value_or(night_.total), "down",
                                                 one.group + ", " + description_of(one));
  }
  std::string lanes = bars.empty() ? "" : element("b", "Interrupted");
  for (const auto& [group, html] : bars) lanes += lane(group, html);
  return lanes + lane("Other groups", others);
}

std::string Timeline::html() const {
  if (night_.total < kSecond) return "";
  std::string ticks;
  for (Duration time = 0; time <= night_.total; time += tick())
    ticks += "<span style=\"left:" + percent(time) + "\">" + clock_of(time) + "</span>";
  std::string legend;
  for (const NightPhase& phase : night_.patches.front().phases)
    legend += element("span", element("i", "", name(phase.kind)).append(name(phase.kind)));
  return element("h2", "Timeline") + element("p", legend, "legend") +
         element(
             "div",
             R"(<div class="timeline" style="--tick:)" + percent(tick()) + "\">" +
                 element("div", "<span></span>" + element("div", ticks, "track"), "lane ticks") +
                 node_lanes() + risk_lanes() + group_lanes() + "</div>",
             "panel scrolls");
}

}  // namespace

std::string as_page(const NightAnswer& answer) {
  const Night& night = answer.night;
  const std::string title = "Patch night of cluster " + html_of(night.end_state.cluster().name());
  std::string body =
      element("h1", title) + element("p", html_of(night.summary) + ".") +
      element("p", html_of(sentence_of(answer)), answer.has_passed() ? "note fine" : "note down");
  if (answer.without_changes) {
    body += element("h2", "As it is") + cards_html(tallies_of(*answer.without_changes)) +
            element("h2", "With " + html_of(changes_of(answer.changes)));
  }
  body += cards_html(tallies_of(night));
  for (const std::string& remark : remarks_on(answer)) body += element("p", html_of(remark));
  body += warnings_html(answer.warnings) + Timeline(night).html();
  for (const NightTable& table : tables_of(night)) {
    std::string rows;
    for (const Cells& row : table.rows) rows += html_row(row, "td");
    body += element("h2", table.title) + html_table(table.headings, rows);
  }
  return html_page(title, body + assumptions_html(answer.assumptions), kTimelineStyle);
}

}  // namespace failsim::whatif
