#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/text_lines.h"
#include "tools/check/wording.h"

namespace failsim::whatif {
namespace {

constexpr std::size_t kMostPairLines = 10;
constexpr std::size_t kMostReasonLines = 12;
constexpr std::size_t kMostDifferenceLines = 40;
constexpr std::size_t kMostAdviceLines = 40;

// Only the worst pairs are listed, because 64 nodes have 2,016 of them.
std::string case_lines(const Prediction& prediction, const cli::Screen& screen) {
  std::vector<const Outcome*> pairs;
  for (const Outcome& one : prediction.outcomes) {
    if (is_numerous(one.of.kind)) pairs.push_back(&one);
  }
  std::stable_sort(pairs.begin(), pairs.end(), is_worse);
  const std::size_t left_out = pairs.size() - std::min(pairs.size(), kMostPairLines);
  pairs.resize(pairs.size() - left_out);
  std::vector<Cells> rows;
  for (const Outcome& one : prediction.outcomes) {
    const bool is_shown = std::find(pairs.begin(), pairs.end(), &one) != pairs.end();
    if (is_shown || !is_numerous(one.of.kind)) rows.push_back(cells_of(one));
  }
  return text_table(kOutcomeHeadings, rows, screen) +
         (left_out == 0 ? ""
                        : "... and " + history::counted(left_out, "more pair") + ", none worse\n");
}

// What goes wrong with one node comes before what goes wrong with two.
std::string reason_lines(const Prediction& prediction) {
  std::vector<Cells> rows;
  std::size_t all = 0;
  for (const bool of_pairs : {false, true}) {
    for (const Outcome& one : prediction.outcomes) {
      if (is_numerous(one.of.kind) != of_pairs) continue;
      for (const GroupOutcome& affected :
           (one.after_balancing ? *one.after_balancing : one).groups) {
        if (affected.rule.empty()) continue;
        ++all;
        if (all > kMostReasonLines) continue;
        rows.push_back({title_of(one.of) + (one.after_balancing ? " after load balancing" : ""),
                        affected.group, cells_of(affected, prediction.names).back()});
      }
    }
  }
  if (rows.empty()) return "";
  const std::string more = "... and " + std::to_string(all - rows.size()) +
                           " more: --lose and --drain show one case in full\n";
  return text_table({"If", "Group", "Why"}, rows, {}) + (all > rows.size() ? more : "");
}

std::string one_case(const Prediction& prediction, const cli::Screen& screen) {
  if (prediction.outcomes.empty()) return "\nThere is no such case.\n";
  const Outcome& outcome = prediction.outcomes.front();
  std::vector<Cells> rows;
  rows.reserve(outcome.groups.size());
  for (const GroupOutcome& affected : outcome.groups)
    rows.push_back(cells_of(affected, prediction.names));
  return text_table(kOutcomeHeadings, {cells_of(outcome)}, screen) +
         (rows.empty() ? "" : text_table(kGroupHeadings, rows, {})) +
         (outcome.after_balancing ? reason_lines(prediction) : "");
}

// `option` stands before each change.
std::string choice_lines(const Choice& choice, const char* option) {
  std::vector<Cells> rows;
  std::size_t width = 0;
  for (const Remedy& remedy : choice.remedies) {
    rows.push_back({as_one_line(remedy.sentence), as_one_line(shell_word(remedy.change))});
    width = std::max(width, columns_of(rows.back().front()));
  }
  const std::string more = cut_rows(rows, kMostAdviceLines, "more change");
  std::string text;
  for (const Cells& row : rows)
    text += "  " + cli::padded(row.front(), width) + "  " + option + row.back() + "\n";
  return more.empty() ? text : text + more + "--output json and --page list them all.\n";
}

// Scripts apply every `--change` that is printed, so only the first choice has that word.
std::string advice_lines(const Scope& scope, const Advice& advice) {
  std::string text = "\n" + sentence_of(scope, advice) + "\n";
  for (const Choice& choice : advice.choices) {
    const bool is_first = &choice == &advice.choices.front();
    if (!is_first) text.append(heading_of(choice)).append("\n");
    text += choice_lines(choice, is_first ? "--change " : "");
  }
  for (const std::string& limit : limits_of(advice)) text += limit + "\n";
  return text;
}

// These lines follow the verdict directly.
std::string conclusions(const Answer& answer) {
  std::string text;
  for (const std::string& caveat : caveats_of(answer.latest()))
    text += (text.empty() ? "\n" : "") + as_one_line(caveat) + "\n";
  text += warning_lines(answer.warnings);
  if (answer.requirement) text += "\n" + sentence_of(*answer.requirement) + "\n";
  const bool is_met = answer.requirement && answer.requirement->failed.empty();
  if (answer.advice && !is_met) text += advice_lines(answer.advice->first, answer.advice->second);
  if (answer.headroom) {
    text += "\n" + sentence_of(answer.headroom->first, answer.headroom->second) + "\n";
  }
  return text;
}

std::string comparison(const Answer& answer, const Prediction& changed, const cli::Screen& screen) {
  const std::string changes = changes_of(answer.changes);
  if (changed.outcomes.size() == 1 && answer.as_it_is.outcomes.size() <= 1) {
    return "\nAs it is:\n" + one_case(answer.as_it_is, screen) + "\nWith " + changes + ":\n" +
           one_case(changed, screen) + conclusions(answer);
  }
  std::string text = "\nAs it is:\n" + tally_lines(tallies_of(answer.as_it_is)) + "\nWith " +
                     changes + ":\n" + tally_lines(tallies_of(changed)) + conclusions(answer);
  std::vector<Cells> rows = differences_of(answer.as_it_is, changed);
  if (rows.empty()) return text + "\nThe change makes no difference in any case.\n";
  const std::string more = cut_rows(rows, kMostDifferenceLines, "more case");
  return text + text_table(kDifferenceHeadings, rows, {}) + more;
}

std::string verdict_lines(const Answer& answer, const cli::Screen& screen) {
  const Prediction& prediction = answer.as_it_is;
  const std::string head =
      prediction.state.cluster().name() + ": " + summary_of(prediction) + ".\n";
  if (answer.changed) return head + comparison(answer, *answer.changed, screen);
  if (prediction.outcomes.size() == 1)
    return head + one_case(prediction, screen) + conclusions(answer);
  return head + "\n" + tally_lines(tallies_of(prediction)) + conclusions(answer) +
         case_lines(prediction, screen) + reason_lines(prediction);
}

}  // namespace

std::string as_text(const Answer& answer, const cli::Screen& screen) {
  return verdict_lines(answer, screen) + assumption_lines(answer.assumptions);
}

}  // namespace failsim::whatif
