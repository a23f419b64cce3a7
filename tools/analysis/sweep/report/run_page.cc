// The page of one run has its outcome, its timeline, its output, and the account of its outages.
#include <algorithm>

#include "tools/analysis/sweep/program/program.h"
#include "tools/analysis/sweep/report/html.h"
#include "tools/analysis/sweep/report/pages.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/run_view.h"
#include "tools/analysis/sweep/run_account.h"
#include "tools/analysis/sweep/service/service_report.h"

namespace failsim::cli::sweep::html {
namespace {

constexpr const char* kLinkToMatrix = "<p><a href=\"report.html\">All runs</a></p>";

// A row has the whole lines that began at one time.
std::string output_rows(const ProgramEnd& end, std::size_t from, std::int64_t began_ns) {
  constexpr std::size_t kMostRows = 500;
  const std::string& output = end.output;
  const std::vector<OutputMark>& marks = end.output_marks;
  const std::size_t least = marks.size() <= kMostRows ? 0 : (output.size() - from) / kMostRows;
  std::string rows;
  while (from < output.size()) {
    const auto next = std::ranges::upper_bound(marks, from, {}, &OutputMark::offset);
    const std::size_t last = next == marks.end() ? output.size() : next->offset - 1;
    const std::size_t to = std::min(output.find('\n', std::max(last, from + least)), output.size());
    const std::string time = next == marks.begin() ? "" : offset_text(next[-1].time_ns - began_ns);
    const std::string lines = text_element("pre", "", printable(output.substr(from, to - from)));
    rows += element("tr", "", element("td", "", time) + element("td", "", lines)) + "\n";
    from = to + 1;
  }
  return rows;
}

std::string output_section(const std::string& heading, const ProgramEnd& end,
                           std::int64_t began_ns) {
  const std::size_t from = end.output.size() - std::min(end.output.size(), kOutputBytesShown);
  std::string sentences =
      "After " + wording::time_text(static_cast<std::uint64_t>(end.duration.count())) +
      ", the program " +
      (end.exit ? "exited with " + std::to_string(*end.exit) : ending_text(end)) + ".";
  if (end.output.empty()) sentences += " It printed nothing.";
  if (from != 0) {
    sentences +=
        " Only the end of its output is shown. A baseline, a replay and a single run write all of "
        "it to a text file beside this page.";
  }
  const std::string rows = output_rows(end, from, began_ns);
  return element("h2", "", heading) + text_element("p", "", sentences) +
         (rows.empty() ? "" : element("div", "panel", element("table", "log", rows)));
}

std::string log_sections(const ServiceRun& run) {
  std::string sections;
  for (const auto& [heading, log] : logs_in(run)) {
    const std::string end =
        printable(log.substr(log.size() - std::min(log.size(), kOutputBytesShown)));
    sections += text_element("h2", "", heading) +
                text_element("pre", "panel", end.empty() ? "It is empty." : end);
  }
  return sections;
}

std::string incident_markup(const RunView& view, const incident::Incident& one) {
  const auto offset = [&view](std::int64_t time) {
    return offset_text(view.history->plain_time(time) - view.run.began_ns);
  };
  std::string steps;
  for (const incident::Step& step : one.steps) {
    steps += element("tr", "",
                     element("td", "", offset(step.time_ns)) + text_element("td", "", step.text));
  }
  std::string summary;
  for (const std::string& sentence : one.summary) summary += sentence + " ";
  const bool is_outage = one.impact >= incident::Incident::Impact::kOutage;
  return element(
      "section", is_outage ? "card outage" : "card",
      disclosure(offset(one.start_ns) + " " + one.cause.text,
                 element("table", "log", steps) + text_element("p", "", summary), is_outage));
}

std::string account_markup(const RunView& view, const incident::Account& account) {
  constexpr std::size_t kIncidentsShown = 20;
  std::vector<const incident::Incident*> shown;
  shown.reserve(account.incidents.size());
  for (const incident::Incident& one : account.incidents) shown.push_back(&one);
  std::string headline = account.headline();
  if (shown.size() > kIncidentsShown) {
    headline += " Only the " + std::to_string(kIncidentsShown) + " most serious entries are shown.";
    std::ranges::stable_sort(shown, std::greater(), &incident::Incident::impact);
    shown.resize(kIncidentsShown);
    std::ranges::stable_sort(shown, {}, &incident::Incident::start_ns);
  }
  std::string body = text_element("p", "", headline);
  for (const incident::Incident* one : shown) body += incident_markup(view, *one);
  for (const std::string& note : account.notes) body += text_element("p", "small", note);
  return body;
}

std::string account_section(const RunView& view, const std::string& which) {
  if (!view.history) return "";
  const std::string heading = element("h2", "", "Outages and their causes" + which);
  const std::optional<incident::Account> before = account_before_healing(view.run);
  if (!before) return heading + account_markup(view, view.account);
  return heading + account_markup(view, *before) + element("h2", "", "After the program") +
         account_markup(view, account_after_healing(view.run, *before));
}

std::string timeline_caveats(const Run& run) {
  std::uint64_t recorded = 0;
  for (const Entry& entry : run.timeline) {
    if (entry.kind == "read" || entry.kind == "change") recorded += entry.repeats;
  }
  std::string text = run.healed_faults.empty() ? "" : healing_sentence(run) + " ";
  if (recorded < run.requests) {
    text += "This page shows only " + std::to_string(recorded) + " of the " +
            std::to_string(run.requests) + " requests. The later reads are left out first.";
  }
  return text.empty() ? "" : text_element("p", "", text);
}

std::string run_sections(const std::vector<const Run*>& runs, const SourceLines& sources,
                         const json::value& blamed) {
  std::string body;
  for (const Run* run : runs) {
    const RunView view(*run, sources);
    const std::string which = run == runs.front() ? "" : " in the second run";
    body += element("h2", "", "Timeline" + which) + chart_markup(chart_of(view, blamed));
    body += element(
        "p", "small",
        std::string("Long waits are drawn shorter. ") +
            (run->service
                 ? "Acknowledged writes are blue, lost ones are red, and outages are striped. "
                 : "Changes are blue, reads are grey, errors are red, and outages are striped. The "
                   "program ended at the dashed line. ") +
            "Point at a bar for details.");
    body += timeline_caveats(*run);
    body += run->service ? log_sections(*run->service)
                         : output_section("Output" + which, run->program, run->began_ns);
    if (run->other_copy)
      body += output_section("Output of the second copy", *run->other_copy, run->began_ns);
    body += account_section(view, which);
    body += element("h2", "", "Requests and events" + which) + log_markup(view);
  }
  return body;
}

std::string outcome_card(const json::object& row) {
  constexpr std::size_t kProblemsOpen = 5;
  const json::array& problems = row.at("problems").as_array();
  std::vector<wording::Detail> details = wording::details_of(row);
  if (row.at("prompt") != "") details.push_back({"prompt", text_at(row, "prompt")});
  std::vector<wording::Detail> more;
  for (std::size_t i = 1; i < problems.size(); ++i)
    more.push_back({"also", wording::brief_problem(problems[i])});
  for (const json::value& left : row.at("unfinished").as_array())
    more.push_back({"unfinished", text_at(left, "text")});
  return card(
      wording::look_of(row).name, wording::outcome_text(row),
      problems.empty() ? "The run passed." : wording::first_problem(row),
      (row.contains(kServiceField)
           ? text_element("p", "",
                          service_sentence(row) + " " + text_at(row.at(kServiceField), "times"))
           : "") +
          detail_list(details) +
          (more.size() <= kProblemsOpen
               ? detail_list(more)
               : disclosure(std::to_string(more.size()) + " more problems", detail_list(more))));
}

}  // namespace

std::string run_page(const json::object& row, const std::vector<const Run*>& runs,
                     const SourceLines& sources, bool has_matrix) {
  const std::string title = text_at(row, has_matrix ? "case" : "command");
  return document(title, (has_matrix ? kLinkToMatrix : "") + text_element("h1", "", title) +
                             outcome_card(row) +
                             (has_matrix ? "" : note_cards(wording::environment_notes(row))) +
                             run_sections(runs, sources, row.at("origin")));
}

std::string baseline_page(const std::string& error, const json::array& warnings,
                          const std::vector<const Run*>& runs, const SourceLines& sources) {
  const std::string verdict = error.empty() ? card("done", "passed", "This run had no fault.", "")
                                            : card("error", "no baseline", error, "");
  const json::value blamed = warnings.empty() ? json::value() : warnings.front().at("origin");
  return document("Baseline", kLinkToMatrix + element("h1", "", "Baseline") + verdict +
                                  warning_cards(warnings) + run_sections(runs, sources, blamed));
}

}  // namespace failsim::cli::sweep::html
