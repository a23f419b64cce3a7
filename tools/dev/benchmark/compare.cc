#include "tools/dev/benchmark/compare.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <boost/json/serialize.hpp>

#include "tools/backend/client/output.h"
#include "tools/base/errors.h"
#include "tools/base/json.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

namespace json = boost::json;
using Verdict = Difference::Verdict;

constexpr std::size_t kFewestRuns = 3;
constexpr double kSmallestDifference = 0.05;

[[noreturn]] void refuse(const std::string& file) {
  cli::fail(Code::kInvalidData, file + " is no result of a bench.",
            "Make one with 'tools/bench --output json > FILE'.");
}

double number_of(const json::value* value, const std::string& file) {
  if (value == nullptr || !value->is_number()) refuse(file);
  return value->to_number<double>();
}

std::vector<double> runs_in(const json::object& row, const char* key, const std::string& file) {
  std::vector<double> runs;
  for (const json::value& run : cli::array_in(row, optional_key(key)))
    runs.push_back(number_of(&run, file));
  return runs;
}

auto identity_of(const Row& row) {
  return std::tuple(row.bench, row.of, row.metric, row.peer ? row.peer->name : "");
}

// Run by run; none unless the peer took turns with us.
std::vector<double> ratios_of(const Row& row) {
  if (!row.peer || row.peer->runs.size() != row.runs.size()) return {};
  std::vector<double> ratios;
  for (std::size_t run = 0; run < row.runs.size(); ++run) {
    if (row.peer->runs[run] == 0) return {};
    ratios.push_back(row.runs[run] / row.peer->runs[run]);
  }
  return ratios;
}

Verdict verdict_of(const std::vector<double>& before, const std::vector<double>& after) {
  if (std::min(before.size(), after.size()) < kFewestRuns) return Verdict::kTooFewRuns;
  if (std::abs(median(after) - median(before)) < kSmallestDifference * std::abs(median(before))) {
    return Verdict::kWithinNoise;
  }
  if (minimum(after) > maximum(before)) return Verdict::kHigher;
  return maximum(after) < minimum(before) ? Verdict::kLower : Verdict::kWithinNoise;
}

Difference difference_of(const Row& before, const Row& after) {
  const std::vector<double> former = ratios_of(before);
  const std::vector<double> later = ratios_of(after);
  if (former.empty() || later.empty()) {
    return {after, false, before.value, after.value, verdict_of(before.runs, after.runs)};
  }
  return {after, true, median(former), median(later), verdict_of(former, later)};
}

std::string text_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::kWithinNoise:
      return "within noise";
    case Verdict::kHigher:
      return "higher";
    case Verdict::kLower:
      return "lower";
    case Verdict::kTooFewRuns:
      break;
  }
  return "too few runs";
}

std::string unit_of(const Difference& one) {
  return one.is_of_ratios && one.after.peer ? "of " + one.after.peer->name : one.after.unit;
}

std::string change_of(const Difference& one) {
  if (one.value_before == 0) return "-";
  const long percent = std::lround((one.value_after / one.value_before - 1) * 100);
  return (percent > 0 ? "+" : "") + std::to_string(percent) + " %";
}

}  // namespace

std::vector<Row> rows_in(std::string_view text, const std::string& file) {
  const std::optional<json::value> all = cli::parse_json(text);
  if (!all || !all->is_array()) refuse(file);
  std::vector<Row> rows;
  for (const json::value& one : all->get_array()) {
    if (!one.is_object()) refuse(file);
    const json::object& object = one.get_object();
    Row row{cli::text_in(object, "bench"_opt),  cli::text_in(object, "case"_opt),
            cli::text_in(object, "metric"_opt), number_of(object.if_contains("value"), file),
            cli::text_in(object, "unit"_opt),   std::nullopt,
            runs_in(object, "runs", file)};
    if (!cli::is_null_in(object, "peer"_opt)) {
      row.peer = {cli::text_in(object, "peer"_opt),
                  number_of(object.if_contains("peer_value"), file),
                  runs_in(object, "peer_runs", file)};
    }
    rows.push_back(std::move(row));
  }
  return rows;
}

std::vector<Difference> compare(const std::vector<Row>& before, const std::vector<Row>& after) {
  std::vector<Difference> differences;
  for (const Row& row : after) {
    const auto former = std::ranges::find(before, identity_of(row), identity_of);
    if (former != before.end()) differences.push_back(difference_of(*former, row));
  }
  return differences;
}

std::string to_json(const std::vector<Difference>& differences) {
  json::array array;
  for (const Difference& one : differences) {
    array.push_back(json::object{{"bench", one.after.bench},
                                 {"case", one.after.of},
                                 {"metric", one.after.metric},
                                 {"unit", unit_of(one)},
                                 {"before", one.value_before},
                                 {"after", one.value_after},
                                 {"verdict", text_of(one.verdict)}});
  }
  return json::serialize(array);
}

std::string to_table(const std::vector<Difference>& differences) {
  std::vector<std::vector<std::string>> lines;
  lines.reserve(differences.size());
  for (const Difference& one : differences) {
    lines.push_back({one.after.bench, one.after.of, one.after.metric, shown(one.value_before),
                     shown(one.value_after), unit_of(one), change_of(one), text_of(one.verdict)});
  }
  return cli::format_table(
      {"BENCH", "CASE", "METRIC", "BEFORE", "AFTER", "UNIT", "CHANGE", "VERDICT"}, lines);
}

}  // namespace failsim::bench
