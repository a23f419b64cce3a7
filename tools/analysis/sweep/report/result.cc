#include "tools/analysis/sweep/report/result.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <boost/json/serialize.hpp>

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/check/verdict.h"

namespace failsim::cli::sweep {
namespace {

std::size_t runs_with(const json::object& result, std::string_view key, std::string_view value) {
  return static_cast<std::size_t>(
      std::ranges::count_if(result.at("runs").as_array(), [&](const json::value& run) {
        return run.at(key).is_string() && run.at(key).get_string() == value;
      }));
}

// Returns a larger number for a worse kind of harm. The checks that are not listed come last.
std::ptrdiff_t severity_of(const json::value& check) {
  constexpr std::array<std::string_view, 9> kWorstFirst = {
      "quorum",           "volume", "stopped with VMs", "restarted", "outage",
      "patched with VMs", "off",    "repair",           "majority"};
  const std::string name = plain(check);
  return kWorstFirst.end() - std::ranges::find_if(kWorstFirst, [&name](std::string_view one) {
           return name == one || name == "rerun " + std::string(one);
         });
}

json::object finding_json(const Finding& finding) {
  const json::object& first = *finding.front();
  json::array cases;
  for (const json::object* run : finding) cases.push_back(run->at("case"));
  return {{"verdict", first.at("verdict")}, {"outcome", first.at("outcome")},
          {"check", first.at("check")},     {"problem", first.at("problems").at(0)},
          {"origin", first.at("origin")},   {"cases", std::move(cases)}};
}

}  // namespace

std::vector<std::string> texts_at(const json::object& object, std::string_view key) {
  std::vector<std::string> texts;
  for (const json::value& text : object.at(key).as_array()) texts.emplace_back(text.as_string());
  return texts;
}

Ending ending_of(const json::object& result) {
  return static_cast<Ending>(std::ranges::find(kEndingNames, text_at(result, "ended")) -
                             kEndingNames.begin());
}

std::string finding_key(const json::object& run) {
  json::array key = {run.at("verdict"), run.at("outcome"), run.at("check")};
  const std::string request = text_at(run, "blamed");
  if (const json::value& origin = run.at("origin"); !origin.is_null()) {
    key.insert(key.end(), {origin.at("script"), origin.at("line")});
  } else if (!request.empty()) {
    key.emplace_back(request.substr(0, request.find_first_of("/@")));
  } else if (run.at("verdict") == "fail") {
    key.push_back(run.at("operation"));
  }
  return json::serialize(key);
}

std::vector<Finding> findings_of(const json::object& result) {
  std::vector<Finding> findings;
  std::map<std::string, std::size_t> places;
  for (const json::value& run : result.at("runs").as_array()) {
    if (run.at("verdict") == "pass") continue;
    const auto [place, is_new] = places.emplace(finding_key(run.as_object()), findings.size());
    if (is_new) findings.emplace_back();
    findings[place->second].push_back(&run.as_object());
  }
  std::ranges::stable_sort(findings, std::greater(), [](const Finding& finding) {
    const json::object& run = *finding.front();
    return std::tuple(run.at("verdict") == "fail", run.at("outcome") == "harm",
                      !run.at("outcome").is_null(), severity_of(run.at("check")), finding.size());
  });
  return findings;
}

void add_totals(json::object& result) {
  json::object outcomes;
  for (const std::string_view name : kOutcomeNames)
    outcomes[name] = runs_with(result, "outcome", name);
  json::array findings;
  for (const Finding& finding : findings_of(result)) findings.push_back(finding_json(finding));
  std::uint64_t simulated = 0;
  for (const json::value& run : result.at("runs").as_array())
    simulated += number_at(run, "duration_ms");
  for (const char* key : {"missing_commands", "allowed"}) {
    const std::vector<std::string> usual = texts_at(result.at("baseline").as_object(), key);
    std::set<std::string> all(usual.begin(), usual.end());
    for (const json::value& run : result.at("runs").as_array()) {
      for (const std::string& text : texts_at(run.as_object(), key)) all.insert(text);
    }
    result[key] = json::array(all.begin(), all.end());
  }
  result["passed"] = runs_with(result, "verdict", "pass");
  result["failed"] = runs_with(result, "verdict", "fail");
  result["inconclusive"] = runs_with(result, "verdict", "inconclusive");
  result["outcomes"] = std::move(outcomes);
  result["findings"] = std::move(findings);
  result["simulated_ms"] = simulated;
}

std::vector<std::string> gaps_of(const json::object& result) {
  std::vector<std::string> gaps;
  const Ending ending = ending_of(result);
  if (ending == Ending::kInterrupted) gaps.emplace_back("The sweep was interrupted.");
  if (ending == Ending::kError) gaps.push_back("The sweep stopped: " + text_at(result, "error"));
  if (ending == Ending::kBaselineFailed) gaps.push_back(text_at(result, "error"));
  if (!result.at("warnings").as_array().empty())
    gaps.emplace_back("The baseline is in doubt, so the sweep is inconclusive.");
  const bool is_merged = result.contains("missing_shards");
  if (is_merged && number_at(result, "missing_shards") != 0) {
    gaps.push_back("The results of " +
                   incident::counted(number_at(result, "missing_shards"), "shard") +
                   " are missing.");
  }
  if (!gaps.empty() || !result.at("runs").as_array().empty()) return gaps;
  if (number_at(result, "not_run") != 0) return {"No fault was tried."};
  // One shard among many may have no case. The merged result shows whether any shard had one.
  if (!is_merged && number_at(result, "shards") > 1) return {};
  return {"No fault was tried, because none of the selected kinds applies to the program."};
}

int exit_code_of(const json::object& result) {
  using enum history::Verdict;
  if (number_at(result, "failed") != 0) return static_cast<int>(kSafety);
  const bool is_clear = number_at(result, "inconclusive") == 0 && gaps_of(result).empty();
  return static_cast<int>(is_clear ? kPass : kInconclusive);
}

}  // namespace failsim::cli::sweep
