// The first page of a sweep's report. It has the outcomes, the findings, and a mark for each run.
#include <algorithm>
#include <map>
#include <set>

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/faults/kinds.h"
#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/report/html.h"
#include "tools/analysis/sweep/report/pages.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/service/service_report.h"
#include "tools/backend/client/http.h"

namespace failsim::cli::sweep::html {
namespace {

class MatrixPage {
 public:
  MatrixPage(const json::object& result, const fs::path& folder)
      : result_(result), folder_(folder) {
    for (const json::value& action : baseline().at("actions").as_array())
      cells_.try_emplace(text_at(action, "name"));
    for (const json::value& run : result.at("runs").as_array()) {
      if (!run.as_object().contains(kServiceField)) place(run.as_object());
    }
  }

  std::string markup() const {
    return document("Fault sweep", summary() + findings() + matrix() + service_table() +
                                       list("Faults before the start", at_start_) +
                                       list("Failed reads", at_reads_) +
                                       list("Pairs of faults, by their first fault", pairs_) +
                                       list("Other faults", others_));
  }

 private:
  // The marks of each row are sorted by a line of the script, and then by the row's heading.
  using List = std::map<std::pair<std::uint64_t, std::string>, std::string>;

  const json::object& baseline() const { return result_.at("baseline").as_object(); }

  // Links are relative, so that the directory of the runs can be moved or published.
  std::string href(const json::object& row) const {
    std::string url;
    for (const fs::path& part : fs::path(text_at(row, "page")).lexically_relative(folder_))
      url += (url.empty() ? "" : "/") + percent_encoded(part.string());
    return attribute("href", url);
  }

  std::string link(const json::object& row, const std::string& text) const {
    return element("a", "", escaped(text), href(row));
  }

  void place(const json::object& run) {
    const wording::Look& look = wording::look_of(run);
    const std::string name = text_at(run, "case");
    const std::string mark =
        element("a", "mark " + std::string(look.name), look.symbol,
                href(run) + attribute("title", name + ": " + std::string(look.words)));
    const std::string kind = name.substr(name.rfind(':') + 1);
    const json::value& origin = run.at("fault_origin");
    if (const std::size_t plus = name.find('+'); plus != std::string::npos) {
      pairs_[{0, escaped(name.substr(0, plus))}] += mark;
    } else if (run.at("at") == "start") {
      const std::string start = name.substr(0, name.find(':'));
      const std::size_t slash = start.find('/');
      const std::string node = slash == std::string::npos ? "" : start.substr(slash + 1);
      at_start_[{0, escaped(kind)}] += element("span", "named", mark + " " + escaped(node));
    } else if (run.at("at") == "read" && origin.is_null()) {
      at_reads_[{0, escaped(text_at(run, "title"))}] += mark;
    } else if (run.at("at") == "read") {
      const wording::Detail line = wording::origin_details("", origin).front();
      at_reads_[{number_at(origin, "line"),
                 escaped(line.text) + " " + text_element("code", "small", line.code)}] += mark;
    } else if (const auto row = cells_.find(name.substr(0, name.find(':')));
               row != cells_.end() && std::ranges::count(sweep_faults(), kind, &SweepFault::name)) {
      row->second[kind] += mark;
      kinds_.insert(kind);
    } else {
      others_[{0, escaped(name)}] += mark;
    }
  }

  // The tiles are also the legend of the marks.
  std::string outcome_tiles() const {
    if (result_.at("runs").as_array().empty()) return "";
    std::string tiles;
    for (const wording::Look& look : wording::kLooks) {
      const std::size_t count = wording::count_of(result_, look);
      if (count == 0 &&
          (result_.contains("has_services") || std::ranges::count(kOutcomeNames, look.name) == 0))
        continue;
      tiles += element("li", count == 0 ? "none" : look.name,
                       element("b", "", std::to_string(count)) +
                           element("span", "mark " + std::string(look.name), look.symbol) + " " +
                           escaped(look.words));
    }
    return element("ul", "totals", tiles);
  }

  std::string summary() const {
    std::string body = element("h1", "", "Fault sweep");
    body += element("p", "", text_element("code", "", text_at(result_, "command")));
    body += element("p", "",
                    text_element("b", "", wording::runs_sentence(result_)) + " " +
                        escaped(wording::not_run_sentence(result_)) + " " +
                        link(baseline(), wording::baseline_sentence(result_)));
    for (const std::string& gap : gaps_of(result_)) body += card("error", "incomplete", gap, "");
    std::string output;
    for (const json::value& line : baseline().at("last_lines").as_array())
      output += plain(line) + "\n";
    if (!output.empty())
      body += "<h2>The end of the baseline's output</h2>" + text_element("pre", "panel", output);
    body += outcome_tiles();
    return body + note_cards(wording::notes_of(result_)) +
           warning_cards(result_.at("warnings").as_array());
  }

  std::string finding_card(const Finding& finding, bool is_open) const {
    const json::object& first = *finding.front();
    std::vector<wording::Detail> details = wording::details_of(first);
    std::erase_if(details, [](const wording::Detail& detail) { return detail.label == "why"; });
    std::string others;
    for (auto run = finding.begin() + 1; run != finding.end(); ++run) {
      others += element(
          "li", "",
          link(**run, text_at(**run, "case")) + " " + escaped(plain((*run)->at("problems").at(0))));
    }
    std::string links = link(first, "Open this run");
    if (!others.empty()) {
      links += disclosure(incident::counted(finding.size() - 1, "more run") + " with this cause",
                          element("ul", "", others));
    }
    const wording::Look& look = wording::look_of(first);
    const json::value problem(wording::first_problem(first));
    const std::string place = wording::place_text(first.at("origin"));
    const std::string heading = text_element("span", "tag", look.words) + " " +
                                escaped(wording::brief_problem(problem)) + " " +
                                text_element("span", "small",
                                             incident::counted(finding.size(), "run") +
                                                 (place.empty() ? "" : ", " + place));
    return element("details", "card " + std::string(look.name),
                   element("summary", "heading", heading) + detail_list(details) +
                       element("div", "links", links),
                   is_open ? " open" : "");
  }

  std::string findings() const {
    const std::vector<Finding> all = findings_of(result_);
    if (all.empty()) return "";
    std::string body = text_element("h2", "", incident::counted(all.size(), "finding"));
    for (const Finding& finding : all) body += finding_card(finding, &finding == &all.front());
    return body;
  }

  std::string matrix() const {
    if (kinds_.empty()) return "";
    std::map<std::string, std::string> numbers;
    std::size_t number = 0;
    for (const json::value& change : baseline().at("changes").as_array())
      numbers[text_at(change, "name")] = std::to_string(++number) + ". ";
    std::string head = "<th>request</th>";
    for (const std::string& kind : kinds_)
      head += element("th", "", text_element("span", "", kind));
    std::string rows;
    for (const json::value& action : baseline().at("actions").as_array()) {
      const std::string name = text_at(action, "name");
      std::string row =
          element("th", "",
                  escaped(numbers[name] + text_at(action, "title")) + " " +
                      text_element("span", "small", wording::place_text(action.at("origin"))));
      const std::map<std::string, std::string>& marks = cells_.at(name);
      for (const std::string& kind : kinds_)
        row += element("td", "", marks.contains(kind) ? marks.at(kind) : "");
      rows += element("tr", "", row) + "\n";
    }
    return "<h2>Faults at each change</h2>" +
           element("div", "panel",
                   element("table", "matrix",
                           element("thead", "", element("tr", "", head)) +
                               element("tbody", "", rows))) +
           element("p", "small",
                   "Each mark opens a run. An empty cell was not run: the fault does not apply "
                   "there, or the case was left out.");
  }

  std::string service_table() const {
    std::string rows;
    for (const json::object* run : service_runs(result_)) {
      const wording::Look& look = wording::look_of(*run);
      const Row texts = service_row(*run);
      std::string cells = element("th", "",
                                  element("span", "mark " + std::string(look.name), look.symbol) +
                                      " " + link(*run, texts.front()));
      for (auto text = texts.begin() + 1; text != texts.end(); ++text)
        cells += text_element("td", "", *text);
      rows += element("tr", "", cells) + "\n";
    }
    if (rows.empty()) return "";
    std::string head;
    for (const std::string& heading : kServiceHeadings) head += text_element("th", "", heading);
    return "<h2>All cases</h2>" +
           element("div", "panel", element("table", "matrix list", element("tr", "", head) + rows));
  }

  static std::string list(std::string_view heading, const List& marks) {
    if (marks.empty()) return "";
    std::string rows;
    for (const auto& [key, row] : marks)
      rows += element("tr", "", element("th", "", key.second) + element("td", "", row)) + "\n";
    return element("h2", "", heading) +
           element("div", "panel", element("table", "matrix list", rows));
  }

  const json::object& result_;
  const fs::path& folder_;
  // The marks are indexed by the name of an action, and then by the kind of fault.
  std::map<std::string, std::map<std::string, std::string>> cells_;
  std::set<std::string> kinds_;
  List at_start_;
  List at_reads_;
  List pairs_;
  List others_;
};

}  // namespace

std::string matrix_page(const json::object& result, const fs::path& folder) {
  return MatrixPage(result, folder).markup();
}

}  // namespace failsim::cli::sweep::html
