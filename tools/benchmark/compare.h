// Two results of `tools/bench --output json` side by side: which differences are beyond noise.
//
// Where a peer was measured in turns with us, the ratios to it are compared: machines drift. A
// difference is beyond noise if it is 5 % or more, and every run of one result lies beyond every
// run of the other. Chance does that in one of ten rows of three runs each, and in one of 126 of
// five.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/benchmark/report.h"

namespace failsim::bench {

struct Difference {
  enum class Verdict { kWithinNoise, kHigher, kLower, kTooFewRuns };

  Row after;
  bool is_of_ratios = false;
  double value_before = 0;
  double value_after = 0;
  Verdict verdict = Verdict::kTooFewRuns;
};

// What to_json() wrote; anything else is a cli::Failure that names `file`.
std::vector<Row> rows_in(std::string_view text, const std::string& file);
// Of the rows that both have, in the order of `after`.
std::vector<Difference> compare(const std::vector<Row>& before, const std::vector<Row>& after);

std::string to_json(const std::vector<Difference>& differences);
std::string to_table(const std::vector<Difference>& differences);

}  // namespace failsim::bench
