// The wording that the text, JSON and HTML outputs of `failsim whatif` share.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/prediction.h"

namespace failsim::whatif {

using Cells = std::vector<std::string>;

// Rounds a time to seconds, or to minutes from two hours on. Returns "-" for 0.
std::string about(Duration time);

// Ordered from best to worst.
enum class Verdict : std::uint8_t { kFine, kCrowded, kStuck, kDown, kNoQuorum };
Verdict verdict_of(const Outcome& outcome);
bool is_worse(const Outcome* one, const Outcome* other);
// "fine", "crowded", "stuck", "down", "no-quorum".
std::string_view name(Verdict verdict);
// "restarts", "moves", "stays-off", "down", "stuck".
std::string_view name(GroupOutcome::Kind kind);

// "3 nodes with 768 GiB, 12 VMs that use 400 GiB, a file share witness".
std::string summary_of(const Prediction& prediction);
// "One node is lost".
std::string_view question_of(CaseKind kind);
// One after the other, as they were typed.
std::string changes_of(const std::vector<std::string>& changes);
// "HV01 and HV02 are lost".
std::string title_of(const Case& one);
// "2 down: memory".
std::string result_of(const Outcome& outcome);

// How the cases of one kind end.
struct Tally {
  std::string question;
  std::string answer;  // "some VMs stay down in 1 of 3 cases"
  Verdict worst = Verdict::kFine;
};
std::vector<Tally> tallies_of(const Prediction& prediction);

// Returns "settings", "memory" or "host".
std::string_view name(Means means);
// Returns the line that introduces a choice after the first one.
std::string_view heading_of(const Choice& alternative);
// Returns the sentences that qualify every verdict of the prediction.
std::vector<std::string> caveats_of(const Prediction& prediction);

// Each of these returns one sentence. That of advice is followed by its remedies, if it has any.
std::string sentence_of(const Requirement& requirement);
std::string sentence_of(const Scope& scope, const Advice& advice);
std::string sentence_of(const Scope& scope, const Headroom& headroom);
// Returns what the remedies do not achieve.
std::vector<std::string> limits_of(const Advice& advice);

inline const Cells kOutcomeHeadings = {"If",    "Votes left",   "Moved",
                                       "Takes", "Spare memory", "Then"};
Cells cells_of(const Outcome& outcome);
inline const Cells kGroupHeadings = {"Group", "Fate", "From", "To", "After", "Why"};
Cells cells_of(const GroupOutcome& affected, const Names& names);

// Returns true if the outcomes differ in a way that users notice. Spare memory is ignored.
bool differ(const Outcome& one, const Outcome& other);
// The table of the cases whose outcomes differ, one row for each case.
inline const Cells kDifferenceHeadings = {"If", "As it is", "With the change", "Difference"};
std::vector<Cells> differences_of(const Prediction& before, const Prediction& after);

}  // namespace failsim::whatif
