// The wording and the tables that the outputs of `failsim whatif --rolling` share.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/rolling/night_answer.h"

namespace failsim::whatif {

// Returns "drain", "reboot", "failback" or "repair".
std::string_view name(NightPhase::Kind kind);
// Returns a time of the night, such as "1:05:30".
std::string clock_of(Duration time);

// The overlapping new exposures of one patch, either all with or all without quorum.
struct RiskWindow {
  Duration start = 0;
  Duration end = 0;
  std::vector<const Exposure*> exposures;
};
std::vector<RiskWindow> risk_windows_of(const Night& night);
// Returns how long at least one new exposure lasts.
Duration time_at_risk(const Night& night);

// Returns a sentence that begins with PASS or FAIL.
std::string sentence_of(const NightAnswer& answer);
// Returns the total time, the interruptions and the time at risk.
std::vector<Tally> tallies_of(const Night& night);
// Returns the sentences that follow the tallies.
std::vector<std::string> remarks_on(const NightAnswer& answer);

struct NightTable {
  std::string title;
  Cells headings;
  std::vector<Cells> rows;
};
// Returns the tables that have rows.
std::vector<NightTable> tables_of(const Night& night);
std::string description_of(const RiskWindow& window);
std::string description_of(const Interruption& interruption);

}  // namespace failsim::whatif
