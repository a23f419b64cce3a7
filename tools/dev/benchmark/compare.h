// Compares two results of `tools/bench --output json` and reports which differences exceed noise.
//
// If a peer system was measured alternately with failsim, the ratios to the peer are compared,
// because machine speed drifts. A difference exceeds noise if it is 5 % or more and the runs of the
// two results do not overlap. That happens by chance in 1 of 10 rows with three runs each, and in 1
// of 126 with five.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/dev/benchmark/report.h"

namespace failsim::bench {

struct Difference {
  enum class Verdict { kWithinNoise, kHigher, kLower, kTooFewRuns };

  Row after;
  bool is_of_ratios = false;
  double value_before = 0;
  double value_after = 0;
  Verdict verdict = Verdict::kTooFewRuns;
};

// Parses the output of to_json(). Throws a cli::Failure that names `file` for anything else.
std::vector<Row> rows_in(std::string_view text, const std::string& file);
// Compares the rows that both results have, in the order of `after`.
std::vector<Difference> compare(const std::vector<Row>& before, const std::vector<Row>& after);

std::string to_json(const std::vector<Difference>& differences);
std::string to_table(const std::vector<Difference>& differences);

}  // namespace failsim::bench
