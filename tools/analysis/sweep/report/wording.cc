#include "tools/analysis/sweep/report/wording.h"

#include <algorithm>
#include <map>
#include <set>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/units.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/judgement.h"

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

}  // namespace

const Look& look_of(const json::object& run) {
  const auto has = [&run](JsonKey list, const char* check) {
    return std::ranges::any_of(
        array_in(run, list), [check](const json::value& one) { return one.at("check") == check; });
  };
  std::string name = text_at(run, run.at("outcome").is_null() ? "verdict" : "outcome");
  if (name == name_of(Outcome::kDone) &&
      (has("unfinished", kFailedChange) || has("warnings"_opt, kDisplayedErrors)))
    name = "doubtful";
  return kLooks.at(
      static_cast<std::size_t>(std::ranges::find(kLooks, name, &Look::name) - kLooks.begin()));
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

std::string headline(const json::object& run) {
  return verdict_label(run) + "  " + plain(run.at("problems").at(0));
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

std::vector<Detail> details_of(const json::object& run) {
  std::vector<Detail> details;
  if (run.at("when") != "") details.push_back({"", text_at(run, "when")});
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
  return details;
}

std::string baseline_sentence(const json::object& result) {
  const json::value& baseline = result.at("baseline");
  const bool has_passed = baseline.at("passed").as_bool();
  if (!has_passed && ending_of(result) != Ending::kBaselineFailed) return "Baseline: not finished.";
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
  if (const auto mocked = texts_at(result, "mocked"); !mocked.empty())
    notes.push_back("These were mocked: " + boost::join(mocked, ", ") + ".");
  if (result.at("interpreter") != "")
    notes.push_back(text_at(result, "interpreter") +
                    " ran the script, not Windows PowerShell 5.1.");
  return notes;
}

std::vector<std::string> notes_of(const json::object& result) {
  std::map<const Caution*, Tally> cautions;
  Tally unfinished;
  Tally prompts;
  Tally not_simulated;
  Tally printed_alarms;
  std::size_t inexact = 0;
  const json::array& runs = result.at("runs").as_array();
  const json::value* const signal = std::ranges::find_if(runs, [](const json::value& run) {
    const json::value* const exit = run.as_object().if_contains("exit");
    return exit != nullptr && !exit->is_null() && *exit != 0;
  });
  for (const json::value& run : runs) {
    if (!run.at("outcome").is_null() && !run.at("exact_time").as_bool()) ++inexact;
    std::string missing;
    for (const json::value& what : run.at("not_simulated").as_array()) {
      if (std::ranges::count(run.at("missing_commands").as_array(), what) == 0)
        missing += (missing.empty() ? "" : ", ") + plain(what);
    }
    if (!missing.empty()) not_simulated.add(missing, missing + " in " + text_at(run, "case") + ".");
    if (run.at("verdict") != "pass") continue;
    if (run.at("alarm_only_printed").as_bool() && signal != runs.end()) {
      printed_alarms.add("", text_at(run, "case") + ". It exits with " + plain(signal->at("exit")) +
                                 " in " + text_at(*signal, "case") +
                                 ", so its callers may rely on that.");
    }
    const json::array& left = run.at("unfinished").as_array();
    std::set<const Caution*> warned;
    for (const json::value& one : left) {
      const Caution* caution = std::ranges::find(kCautions, text_at(one, "check"), &Caution::check);
      if (caution == kCautions.end() || !warned.insert(caution).second) continue;
      const std::string place = place_text(one.at("origin"));
      const std::string name = text_at(run, "case");
      const std::string group = place.empty() ? name.substr(name.rfind(':') + 1) : place;
      std::string example = place.empty() ? "" : place + ": ";
      example.append(text_at(one, "text")).append(" in ").append(name).append(".");
      cautions[caution].add(caution->is_split ? group : "", example);
    }
    if (warned.empty() && !left.empty())
      unfinished.add(text_at(left.front(), "check"), text_at(left.front(), "text") + ".");
    if (run.at("prompt") != "") prompts.add("", "\"" + text_at(run, "prompt") + "\"");
  }
  std::vector<std::string> notes;
  for (const auto& [caution, tally] : cautions)
    tally.describe(" passed, but " + std::string(caution->clause), notes);
  printed_alarms.describe(" passed, but the monitor only printed the fault, and exited with 0",
                          notes);
  not_simulated.describe(" used what failsim does not simulate", notes);
  for (std::string& warning : notes) warning.insert(0, kWarningLabel);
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
