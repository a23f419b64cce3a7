// The table of a run's requests, faults and events.
#include <algorithm>
#include <map>
#include <tuple>

#include "cluster/base/unicode.h"
#include "cluster/event/sentence.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/report/html.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/run_view.h"
#include "tools/analysis/sweep/run_account.h"

namespace failsim::cli::sweep::html {
namespace {

class RunLog {
 public:
  explicit RunLog(const RunView& view) : view_(view) {
    if (view.history) {
      events_ = incident::between(view.history->events(),
                                  view.history->event_time(view.run.began_ns), kNever);
    }
  }

  std::string markup() {
    constexpr std::size_t kReadsShown = 1000;
    std::size_t reads = 0;
    for (const Entry& entry : view_.entries) {
      if (entry.kind == "read" && ++reads > kReadsShown) continue;
      add_events_until(entry.time_ns, entry.last_event);
      add_entry(entry);
    }
    add_events_until(view_.run.ended_ns, 0);
    add_row("", view_.run.ended_ns, "", "<b>The program ended.</b>");
    add_events_until(kNever, 0);
    return element("div", "panel", element("table", "log", rows_)) +
           (reads <= kReadsShown
                ? ""
                : element("p", "small",
                          "Only the first " + std::to_string(kReadsShown) + " reads are listed."));
  }

 private:
  std::string offset(std::int64_t time) const { return offset_text(time - view_.run.began_ns); }
  std::int64_t time_of(const incident::Record* event) const {
    return view_.history->plain_time(event->wall_time_ns());
  }

  void add_row(std::string_view style, std::int64_t time, const std::string& place,
               const std::string& content) {
    rows_ += element("tr", style,
                     element("td", "", offset(time)) +
                         element("td", place.empty() ? "" : "place", place) +
                         element("td", "", content)) +
             "\n";
  }

  void add_entry(const Entry& entry) {
    constexpr std::size_t kColumns = 240;
    const json::value origin = view_.sources.describe(entry.origin);
    const std::string place = origin.is_null()
                                  ? ""
                                  : element("span", "", escaped(wording::place_text(origin)),
                                            attribute("title", text_at(origin, "source")));
    std::string content = entry.kind == "fault"   ? "<b>Fault:</b> "
                          : entry.kind == "error" ? "<b>Error</b> "
                                                  : "";
    content += text_element(content.empty() ? "code" : "span", "",
                            cut_to_columns(as_one_line(entry.text), kColumns));
    if (entry.repeats > 1) {
      content += " (" + std::to_string(entry.repeats) +
                 (entry.kind == "read" ? " reads until " : " times until ") +
                 offset(entry.last_ns) + ")";
    }
    add_row(entry.kind, entry.time_ns, place, content);
  }

  std::string sentence(const incident::Record* event) const {
    return failsim::sentence_of(*event, view_.history->state().names().node(event->node()));
  }

  // The events of nodes get a row each. Those of roles share a row, because a drain has hundreds.
  void add_events_until(std::int64_t time, std::uint64_t number) {
    std::size_t shared = 0;
    while (shared < events_.size() &&
           (time_of(events_[shared]) < time || events_[shared]->number() <= number)) {
      if (!events_[shared++]->object().starts_with("node/")) continue;
      add_event_row(shared - 1);
      add_event_row(1);
      shared = 0;
    }
    add_event_row(shared);
  }

  void add_event_row(std::size_t count) {
    constexpr std::size_t kEventsInRow = 40;
    constexpr std::size_t kEventsListed = 600;
    if (count == 0) return;
    const auto events = events_.first(count);
    events_ = events_.subspan(count);
    const std::int64_t time = time_of(events.front());
    if (count == 1) return add_row("event", time, "", escaped(sentence(events.front())));
    const std::size_t shown = std::min({count, kEventsInRow, kEventsListed - listed_});
    listed_ += shown;
    std::string list;
    for (const incident::Record* event : events.first(shown))
      list += text_element("p", "", offset(time_of(event)) + " " + sentence(event));
    if (shown < count) list += element("p", "", std::to_string(count - shown) + " more");
    const std::string summary =
        sentence(events.front()) + " (and " + incident::counted(count - 1, "more event") + ")";
    add_row("event", time, "", shown == 0 ? escaped(summary) : disclosure(summary, list));
  }

  const RunView& view_;
  std::span<const incident::Record* const> events_;  // These have no row yet.
  std::size_t listed_ = 0;
  std::string rows_;
};

}  // namespace

std::vector<Entry> collapsed(const std::vector<Entry>& timeline) {
  using Text = std::string_view;
  std::vector<Entry> entries;
  std::map<std::tuple<std::uint64_t, Text, Text, Text>, std::size_t> places;
  for (const Entry& entry : timeline) {
    const bool is_by_line = entry.kind == "read" && entry.origin.line != 0;
    const std::tuple key(entry.origin.line, Text(entry.origin.script), Text(entry.kind),
                         is_by_line ? Text() : Text(entry.text));
    if ((entry.kind == "change" && !places.contains(key)) || entry.kind == "fault") places.clear();
    const auto [place, is_new] = places.try_emplace(key, entries.size());
    if (is_new) entries.push_back(entry);
    Entry& first = entries[place->second];
    if (!is_new) first.repeats += entry.repeats;
    first.text = entry.text;  // The first read of a cmdlet often only finds the cluster.
    first.last_ns = std::max({first.last_ns, entry.time_ns, entry.last_ns});
  }
  return entries;
}

RunView::RunView(const Run& shown, const SourceLines& lines)
    : run(shown), sources(lines), entries(collapsed(shown.timeline)) {
  if (!run.evidence) return;
  history.emplace(run.evidence->state);
  account = account_of_run(run);
}

std::string log_markup(const RunView& view) {
  return RunLog(view).markup();
}

}  // namespace failsim::cli::sweep::html
