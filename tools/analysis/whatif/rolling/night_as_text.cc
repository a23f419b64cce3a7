#include "cluster/base/unicode.h"
#include "tools/analysis/whatif/rolling/night_answer.h"
#include "tools/analysis/whatif/rolling/night_phrases.h"
#include "tools/analysis/whatif/text_lines.h"

namespace failsim::whatif {

std::string as_text(const NightAnswer& answer) {
  constexpr std::size_t kMostRows = 200;
  const Night& night = answer.night;
  std::string text = night.end_state.cluster().name() + ": " + night.summary + ".\n\n" +
                     as_one_line(sentence_of(answer)) + "\n\n";
  if (answer.without_changes) {
    text += "As it is:\n" + tally_lines(tallies_of(*answer.without_changes)) + "\nWith " +
            as_one_line(changes_of(answer.changes)) + ":\n";
  }
  text += tally_lines(tallies_of(night)) + "\n";
  for (const std::string& remark : remarks_on(answer)) text += as_one_line(remark) + "\n";
  text += warning_lines(answer.warnings);
  for (NightTable& table : tables_of(night)) {
    const std::string more = cut_rows(table.rows, kMostRows, "more row");
    // The tables are not cut to the screen, because their last column has the cause.
    text += "\n" + table.title + ":" + text_table(table.headings, table.rows, {});
    if (!more.empty()) text += more + "--output json and --page list them all.\n";
  }
  return text + assumption_lines(answer.assumptions);
}

}  // namespace failsim::whatif
