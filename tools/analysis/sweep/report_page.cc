// The HTML pages of a sweep: the matrix of requests and faults, and a page for each run. They
// contain no script, and every text in them is escaped.
#include <map>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/base/markup.h"
#include "node/base/time_text.h"
#include "tools/analysis/sweep/cases.h"
#include "tools/analysis/sweep/report.h"
#include "tools/analysis/watch/event_line.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::string_view kSweepStyle = R"(
:root { color-scheme: light dark; --soft: #566070; --line: #d8dde4; --link: #1d5aa6; }
.pass { --mark: #1a6b3c; --wash: #e4f4ea; }
.fail, .fault, .error { --mark: #a3201a; --wash: #fde0dc; }
.inconclusive { --mark: #755100; --wash: #fdf1cf; }
@media (prefers-color-scheme: dark) {
  :root { --soft: #a5adb8; --line: #3a4048; --link: #8ab8f5; }
  .pass { --mark: #84d6a6; --wash: #1b3326; }
  .fail, .fault, .error { --mark: #ffa59c; --wash: #45211f; }
  .inconclusive { --mark: #ecc565; --wash: #3d3314; }
}
body { font: 15px/1.45 system-ui, sans-serif; max-width: 78rem; margin: 2rem auto; padding: 0 1rem; }
h1 { font-size: 1.5rem; overflow-wrap: anywhere; } h2 { font-size: 1.15rem; margin-top: 2rem; }
a { color: var(--link); } code, pre { font-size: 13px; overflow-wrap: anywhere; white-space: pre-wrap; }
section { border-left: 4px solid var(--mark); padding: .1rem .8rem; margin: .8rem 0; }
section p { margin: .3rem 0; } section b { color: var(--mark); }
table { border-collapse: collapse; } th, td { border: 1px solid var(--line); padding: .25rem .5rem; }
thead th { font-size: .8rem; color: var(--soft); } tbody th { text-align: left; font-weight: 400; }
td { text-align: center; background: var(--wash); } td a { color: var(--mark); font-weight: 600; }
pre span { display: block; padding-left: 2rem; text-indent: -2rem; }
pre .read, pre .event { color: var(--soft); } pre .change { font-weight: 700; }
pre .fault, pre .error { color: var(--mark); } pre .fault { background: var(--wash); font-weight: 700; }
)";

std::string html_text(const std::string& text) {
  return as_markup(as_lines(text));
}

std::string element(const std::string& name, const std::string& style, const std::string& content) {
  return "<" + name + (style.empty() ? "" : " class=\"" + html_text(style) + "\"") + ">" + content +
         "</" + name + ">";
}

std::string html_document(const std::string& title, const std::string& body) {
  return "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">"
         "<meta name=\"viewport\" content=\"width=device-width\">" +
         element("title", "", html_text(title)) + element("style", "", std::string(kSweepStyle)) +
         element("main", "", element("h1", "", html_text(title)) + body) + "</html>\n";
}

// Links are relative, so that the directory of the runs can be moved or published.
std::string link_to(const json::object& row, const fs::path& folder, const std::string& text) {
  std::string url;
  for (const fs::path& part : fs::path(text_in(row, "page")).lexically_relative(folder)) {
    url += (url.empty() ? "" : "/") + percent_encoded(part.string());
  }
  return "<a href=\"" + url + "\">" + html_text(text) + "</a>";
}

std::string verdict_section(const json::object& row, const std::string& more) {
  std::string body;
  for (const json::value& problem : array_in(row, "problems"))
    body += element("p", "", element("b", "", html_text(plain(problem))));
  if (body.empty()) body = element("p", "", "<b>The run passed.</b>");
  if (row.contains("when")) {
    body += element("p", "", html_text(text_in(row, "when")));
    body +=
        element("p", "", "To repeat it: " + element("code", "", html_text(text_in(row, "replay"))));
  }
  return element("section", text_in(row, "verdict"), body + more);
}

std::string timeline_of(const Run& run) {
  constexpr std::size_t kClockBegins = 11;  // in 2024-02-29T23:59:59.007Z
  constexpr std::size_t kClockLength = 12;
  std::string lines;
  auto event = run.events.begin();
  const auto add_events = [&](std::uint64_t last) {
    for (; event != run.events.end() && number_in(*event, "number") <= last; ++event) {
      lines += element("span", "event", html_text(event_line(*event)));
    }
  };
  for (const Entry& entry : run.timeline) {
    add_events(entry.last_event);
    const std::string clock = node::rfc3339_utc(entry.time_ns).substr(kClockBegins, kClockLength);
    const std::string repeats =
        entry.repeats == 1 ? "" : " (" + std::to_string(entry.repeats) + " times)";
    const std::string mark = entry.kind == "fault"   ? "FAULT "
                             : entry.kind == "error" ? "<     "
                                                     : ">     ";
    lines += element(
        "span", entry.kind,
        html_text(std::string(mark).append(clock).append("  ").append(entry.text).append(repeats)));
  }
  add_events(UINT64_MAX);
  return element("pre", "", lines);
}

std::string matrix_table(const json::object& result, const fs::path& folder) {
  std::map<std::string, const json::object*> runs;
  for (const json::value& run : array_in(result, "runs"))
    runs[text_in(run.as_object(), "case")] = &run.as_object();
  std::string head = element("th", "", "request");
  for (const SweepFault& fault : sweep_faults()) head += element("th", "", std::string(fault.name));
  std::string rows;
  std::size_t number = 0;
  for (const json::value& change : array_in(object_in(result, "baseline"), "changes")) {
    std::string cells =
        element("th", "",
                std::to_string(++number) + ". " + html_text(text_in(change.as_object(), "title")));
    for (const SweepFault& fault : sweep_faults()) {
      const auto run =
          runs.find(text_in(change.as_object(), "name") + ":" + std::string(fault.name));
      const std::string verdict = run == runs.end() ? "" : text_in(*run->second, "verdict");
      cells +=
          element("td", verdict, verdict.empty() ? "" : link_to(*run->second, folder, verdict));
    }
    rows += element("tr", "", cells) + "\n";
  }
  return element("table", "",
                 element("thead", "", element("tr", "", head)) + element("tbody", "", rows)) +
         "<p>An empty cell was not run: the fault does not apply there, or the case was left "
         "out.</p>";
}

}  // namespace

std::string run_page(const json::object& row, const std::vector<const Run*>& runs) {
  std::string body = "<p><a href=\"report.html\">All runs</a></p>" + verdict_section(row, "");
  for (const Run* run : runs) {
    const ProgramEnd& end = run->program;
    const std::string which = run == runs.front() ? "" : " of the second run";
    body += element("h2", "", "Output" + which);
    body += element(
        "p", "",
        "The command " + (end.exit ? "exited with " + std::to_string(*end.exit) : "was killed") +
            " after " + show_duration_ms(static_cast<std::uint64_t>(end.duration.count())) + ".");
    body += element("pre", "", html_text(printable(end.output)));
    body += element("h2", "", "Timeline" + which);
    body +=
        "<p>Requests begin with &gt;, errors with &lt;, and the cluster's events with their "
        "number. Times are UTC.</p>";
    body += timeline_of(*run);
  }
  return html_document(text_in(row, "case"), body);
}

std::string matrix_page(const json::object& result, const fs::path& folder) {
  std::string body = element("p", "", element("code", "", html_text(text_in(result, "command"))));
  body += element("p", "",
                  link_to(object_in(result, "baseline"), folder, baseline_sentence(result)) + " " +
                      html_text(runs_sentence(result)));
  for (const std::vector<const json::object*>& group : groups_of(result)) {
    std::string links;
    for (const json::object* run : group)
      links += (links.empty() ? "" : ", ") + link_to(*run, folder, text_in(*run, "case"));
    body += verdict_section(*group.front(), element("p", "", "Runs with this cause: " + links));
  }
  body += "<h2>Requests and faults</h2>" + matrix_table(result, folder);
  std::string pairs;
  for (const json::value& value : array_in(result, "runs")) {
    const json::object& run = value.as_object();
    if (text_in(run, "case").find('+') == std::string::npos) continue;
    pairs += element(
        "tr", "",
        element("th", "", html_text(text_in(run, "when"))) +
            element("td", text_in(run, "verdict"), link_to(run, folder, text_in(run, "verdict"))));
  }
  if (!pairs.empty()) body += "<h2>Pairs of faults</h2>" + element("table", "", pairs);
  return html_document("Fault sweep", body);
}

}  // namespace failsim::cli::sweep
