#include "tools/analysis/sweep/report/wording.h"

#include <algorithm>
#include <map>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/units.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/service/service_report.h"

namespace failsim::cli::sweep::wording {
namespace {

using incident::counted;

// Counts the runs of each kind, and keeps the text of the first.
class Tally {
 public:
  void add(const std::string& kind, const std::string& text) {
    ++kinds_.try_emplace(kind, 0, text).first->second.first;
  }

  // Adds a sentence for each of the most frequent kinds.
  void describe(const std::string& predicate, std::vector<std::string>& sentences) const {
    constexpr std::size_t kKindsShown = 3;
    std::multimap<std::size_t, std::string, std::greater<>> sorted;
    for (const auto& [kind, runs] : kinds_) sorted.insert(runs);
    std::size_t shown = 0;
    std::size_t others = 0;
    for (const auto& [count, text] : sorted) {
      if (++shown > kKindsShown) {
        others += count;
        continue;
      }
      sentences.push_back(counted(count, "run")
                              .append(predicate)
                              .append(count == 1 ? ": " : ", for example: ")
                              .append(text));
    }
    if (others != 0) sentences.push_back(counted(others, "more run") + predicate + ".");
  }

 private:
  std::map<std::string, std::pair<std::size_t, std::string>> kinds_;
};

bool has_fault_in_headline(const json::object& run) {
  return run.contains(kServiceField) && run.at("verdict") == "fail";
}

}  // namespace

const Look& look_of(const json::object& run) {
  std::string name = text_at(run, run.at("outcome").is_null() ? "verdict" : "outcome");
  if (name == name_of(Outcome::kDone) && run.at("made_changes") == 0 &&
      run.at("needless_changes") == 0 && run.at("allowed").as_array().empty())
    name = "unchanged";
  return kLooks.at(
      static_cast<std::size_t>(std::ranges::find(kLooks, name, &Look::name) - kLooks.begin()));
}

std::string outcome_text(const json::object& run) {
  const Look& look = look_of(run);
  if (look.name != name_of(Outcome::kDone)) return std::string(look.words);
  const std::uint64_t made = number_at(run, "made_changes");
  const std::uint64_t needless = number_at(run, "needless_changes");
  const std::string text = "made " + (made == 0 ? "no change" : counted(made, "change"));
  if (!run.at("allowed").as_array().empty()) return text + ", and passed with --allow";
  if (needless != 0)
    return text + ", and requested " + std::to_string(needless) + " that " +
           (needless == 1 ? "was" : "were") + " not needed";
  return made == 1 ? "made the change that it requested"
                   : "made all " + counted(made, "change") + " that it requested";
}

std::size_t count_of(const json::object& result, const Look& look) {
  return static_cast<std::size_t>(std::ranges::count_if(
      result.at("runs").as_array(),
      [&look](const json::value& run) { return &look_of(run.as_object()) == &look; }));
}

std::string time_text(std::uint64_t milliseconds) {
  constexpr std::uint64_t kLongest = INT64_MAX / 2 / kMillisecond;
  return incident::span_text(static_cast<Duration>(std::min(milliseconds, kLongest)) *
                             kMillisecond);
}

std::string verdict_label(const json::object& run) {
  const json::value& verdict = run.at("verdict");
  return verdict == "pass" ? "pass" : verdict == "fail" ? "FAIL" : "INCONCLUSIVE";
}

std::string first_problem(const json::object& run) {
  return plain(run.at("problems").at(0)) +
         (has_fault_in_headline(run) ? " " + text_at(run, "when") : "");
}

std::string headline(const json::object& run) {
  return verdict_label(run) + "  " + first_problem(run);
}

std::string brief_problem(const json::value& problem) {
  const std::string text = plain(problem);
  return text.substr(0, std::min(text.find(", and the command exited with 0"),
                                 text.find(", and the script exited with 0")));
}

std::string place_text(const json::value& origin) {
  if (origin.is_null()) return "";
  const std::string script = text_at(origin, "script");
  const std::string cmdlet = text_at(origin, "cmdlet");
  return (script.empty() ? "line " : script + ":") + plain(origin.at("line")) +
         (cmdlet.empty() ? "" : " (" + cmdlet + ")");
}

std::vector<Detail> origin_details(const std::string& label, const json::value& origin) {
  if (origin.is_null()) return {};
  const std::string source = text_at(origin, "source");
  json::value place = origin;
  if (source.starts_with(text_at(origin, "cmdlet"))) place.at("cmdlet") = "";
  return {{label, place_text(place), source}};
}

std::vector<Detail> warning_details(const json::value& warning) {
  std::vector<Detail> details = origin_details("look at", warning.at("origin"));
  details.push_back({"to accept it", "", "--allow " + shell_word(text_at(warning, "allow"))});
  return details;
}

std::vector<Detail> details_of(const json::object& run) {
  std::vector<Detail> details;
  if (run.at("when") != "" && !has_fault_in_headline(run))
    details.push_back({"", text_at(run, "when")});
  if (run.contains(kServiceField))
    std::ranges::copy(service_details(run), std::back_inserter(details));
  const auto add_origin = [&](const std::string& label, const json::value& origin) {
    for (const Detail& detail : origin_details(label, origin)) details.push_back(detail);
  };
  if (run.at("fault_origin") != run.at("origin")) add_origin("fault at", run.at("fault_origin"));
  add_origin("look at", run.at("origin"));
  if (run.at("origin").is_null() && run.at("blamed_title") != "" &&
      run.at("blamed_title") != run.at("title"))
    details.push_back({"look at", "", text_at(run, "blamed_title")});
  if (run.at("replay") != "") details.push_back({"again", "", text_at(run, "replay")});
  if (run.contains("evidence")) {
    details.push_back(
        {"why", "", "failsim explain incident " + shell_word(text_at(run, "evidence"))});
  }
  if (run.at("allow") != "")
    details.push_back({"to accept it", "", "--allow " + shell_word(text_at(run, "allow"))});
  return details;
}

std::string baseline_sentence(const json::object& result) {
  const json::value& baseline = result.at("baseline");
  const bool has_passed = baseline.at("passed").as_bool();
  if (!has_passed && ending_of(result) != Ending::kBaselineFailed) return "Baseline: not finished.";
  if (result.contains("has_services")) {
    return "Baseline: " + counted(number_at(baseline, "acknowledged"), "acknowledged write") +
           (has_passed ? "; passed in " : "; failed after ") +
           show_duration_ms(number_at(baseline, "duration_ms")) + ".";
  }
  const std::size_t changes = baseline.at("changes").as_array().size();
  return "Baseline: " + counted(number_at(baseline, "requests"), "request") + ", " +
         std::to_string(changes) + " of them " + (changes == 1 ? "a change" : "changes") +
         (has_passed ? "; passed in " : "; failed after ") +
         show_duration_ms(number_at(baseline, "duration_ms")) + "." +
         (baseline.at("monitor").as_bool() ? " The program only reads, so it is swept as a monitor."
                                           : "");
}

std::string runs_sentence(const json::object& result) {
  std::string text = counted(result.at("runs").as_array().size(), "run") + ": " +
                     plain(result.at("passed")) + " passed, " + plain(result.at("failed")) +
                     " failed";
  if (result.at("inconclusive") != 0)
    text += ", " + plain(result.at("inconclusive")) + " inconclusive";
  return text + ".";
}

std::string not_run_sentence(const json::object& result) {
  const std::uint64_t left = number_at(result, "not_run");
  if (left == 0) return "";
  const std::string cases = counted(left, "case");
  if (ending_of(result) == Ending::kBudget) return "The budget left out " + cases + ".";
  if (ending_of(result) == Ending::kFailFast) return "--fail-fast left out " + cases + ".";
  return cases + (left == 1 ? " was" : " were") + " not run.";
}

std::vector<std::string> environment_notes(const json::object& result) {
  std::vector<std::string> notes;
  if (const auto missing = texts_at(result, "missing_commands"); !missing.empty()) {
    notes.push_back(std::string(kWarningLabel) + "failsim lacks the " +
                    boost::join(missing, ", the ") + ", unless that is a mistake in the script.");
    notes.push_back("To write stand-ins, copy " + text_at(result, "mocks_template") +
                    (result.at("mocked").as_array().empty()
                         ? ", fill it in, and add --mocks FILE to the command."
                         : " into your mocks file, and fill it in."));
  }
  if (const auto allowed = texts_at(result, "allowed"); !allowed.empty()) {
    constexpr std::size_t kShown = 10;
    for (std::size_t i = 0; i < std::min(allowed.size(), kShown); ++i)
      notes.push_back("--allow has accepted this: " + allowed[i] + ".");
    if (allowed.size() > kShown)
      notes.push_back("The JSON result lists all " + std::to_string(allowed.size()) + ".");
  }
  if (!result.contains("baseline")) {
    for (const json::value& note : result.at("warnings").as_array())
      notes.push_back("Note that " + text_at(note, "text"));
  }
  if (const auto mocked = texts_at(result, "mocked"); !mocked.empty())
    notes.push_back("These were mocked: " + boost::join(mocked, ", ") + ".");
  if (result.at("interpreter") != "")
    notes.push_back(text_at(result, "interpreter") +
                    " ran the script, not Windows PowerShell 5.1.");
  return notes;
}

std::vector<std::string> notes_of(const json::object& result) {
  Tally unfinished;
  Tally prompts;
  std::size_t inexact = 0;
  const json::array& runs = result.at("runs").as_array();
  for (const json::value& run : runs) {
    if (!run.at("outcome").is_null() && !run.at("exact_time").as_bool()) ++inexact;
    if (run.at("verdict") != "pass") continue;
    if (const json::array& left = run.at("unfinished").as_array(); !left.empty())
      unfinished.add(text_at(left.front(), "check"), text_at(left.front(), "text") + ".");
    if (run.at("prompt") != "") prompts.add("", "\"" + text_at(run, "prompt") + "\"");
  }
  std::vector<std::string> notes = service_notes(service_runs(result));
  unfinished.describe(" passed, but left work for the operator", notes);
  prompts.describe(" stopped at a prompt that no --answer matches", notes);
  for (const std::string& note : environment_notes(result)) notes.push_back(note);
  if (result.at("backend") != "virtual" || runs.empty()) return notes;
  if (inexact != 0) {
    notes.push_back("In " + counted(inexact, "run") +
                    ", virtual time had to follow real time, so a replay may differ.");
  }
  notes.push_back("The sweep simulated " + time_text(number_at(result, "simulated_ms")) + " in " +
                  time_text(number_at(result, "real_ms")) + ".");
  return notes;
}

}  // namespace failsim::cli::sweep::wording
