#include "tools/backend/client/problem_list.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/diagnosis/reasons.h"
#include "tools/base/readable.h"

namespace failsim::cli {
namespace {

using AlikeProblems = std::vector<const json::value*>;

std::string problem_field(const json::value& problem, std::string_view key) {
  return std::string(problem.at(key).as_string());
}

// A reason of a newer release comes first, so that it is never cut off.
std::pair<diagnosis::Severity, int> problem_rank(const json::value& problem) {
  const diagnosis::Reason* reason = diagnosis::find_reason(problem.at("reason").as_string());
  if (reason == nullptr) return {diagnosis::Severity::kCritical, -1};
  return {reason->severity, static_cast<int>(reason->id)};
}

std::string folded_problem_line(const AlikeProblems& problems) {
  constexpr std::size_t kMostNames = 3;
  const json::value& first = *problems.front();
  const std::string details = problem_field(first, "cause") + " " + problem_field(first, "next");
  if (problems.size() == 1) return problem_field(first, "summary") + " " + details;
  std::vector<std::string> names;
  bool has_one_cause = true;
  for (const json::value* problem : problems) {
    names.push_back(problem_field(*problem, "name"));
    has_one_cause = has_one_cause && problem->at("cause") == first.at("cause");
  }
  const std::string code = problem_field(first, "reason");
  const diagnosis::Reason* reason = diagnosis::find_reason(code);
  return (reason != nullptr ? summary_of_many(*reason, names.size()) : code) + ": " +
         first_names(names, kMostNames) + ". " +
         (has_one_cause ? "Each has the same cause. " + details
                        : "For their causes, see: failsim object list problem");
}

}  // namespace

ProblemList::ProblemList(json::array rows) {
  std::multimap<std::pair<diagnosis::Severity, int>, json::value*> sorted;
  for (json::value& row : rows) sorted.emplace(problem_rank(row), &row);
  for (const auto& [rank, row] : sorted) {
    const std::string kind = problem_field(*row, "kind");
    positions_[{kind, problem_field(*row, "name")}].push_back(rows_.size());
    if (kind != "group" && !row->at("group").is_null())
      positions_[{"group", problem_field(*row, "group")}].push_back(rows_.size());
    rows_.push_back(std::move(*row));
  }
}

bool ProblemList::has(const std::string& kind, const std::string& name) const {
  return positions_.contains({kind, name});
}

ProblemList ProblemList::of(const std::string& kind, const std::vector<std::string>& names) const {
  json::array selected;
  for (const std::string& name : names) {
    if (!has(kind, name)) continue;
    for (const std::size_t position : positions_.at({kind, name}))
      selected.push_back(rows_[position]);
  }
  return ProblemList(std::move(selected));
}

std::string ProblemList::with_labels(std::string state, const std::string& kind,
                                     const std::string& name) const {
  // A command may know that a node's process has exited before the cluster does.
  if (!has(kind, name) || state.starts_with("Down")) return state;
  for (const std::size_t position : positions_.at({kind, name})) {
    const std::string label = problem_field(rows_[position], "label");
    if (failsim::folded(state).find(failsim::folded(label)) != std::string::npos) continue;
    state += (state.empty() ? "" : ", ") + label;
  }
  return state;
}

std::string ProblemList::label_or(std::string state, const std::string& kind,
                                  const std::string& name) const {
  return has(kind, name) ? problem_field(rows_[rank_of(kind, name)], "label") : std::move(state);
}

std::size_t ProblemList::rank_of(const std::string& kind, const std::string& name) const {
  return has(kind, name) ? positions_.at({kind, name}).front() : SIZE_MAX;
}

std::vector<std::string> ProblemList::lines(std::size_t lines_per_reason) const {
  std::vector<std::string> lines;
  for (const json::value* row = rows_.begin(); row != rows_.end();) {
    std::vector<AlikeProblems> sets;
    for (const json::value& reason = row->at("reason");
         row != rows_.end() && row->at("reason") == reason; ++row) {
      const auto alike = std::ranges::find_if(sets, [row](const AlikeProblems& set) {
        return set.front()->at("cause") == row->at("cause");
      });
      if (alike != sets.end()) {
        alike->push_back(row);
      } else {
        (sets.size() < lines_per_reason ? sets.emplace_back() : sets.back()).push_back(row);
      }
    }
    for (const AlikeProblems& set : sets) lines.push_back(as_one_line(folded_problem_line(set)));
  }
  return lines;
}

std::string state_counts(const std::string& noun, const std::vector<std::string>& states) {
  std::map<std::string, std::size_t> by_state;
  for (const std::string& state : states) ++by_state[state];
  std::string counts;
  for (const auto& [state, count] : by_state) {
    counts += (counts.empty() ? ": " : ", ") + std::to_string(count) + " " + state;
  }
  return counted(states.size(), noun) + counts;
}

}  // namespace failsim::cli
