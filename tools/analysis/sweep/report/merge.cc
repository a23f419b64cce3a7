#include "tools/analysis/sweep/report/merge.h"

#include <algorithm>
#include <set>
#include <utility>

#include <boost/algorithm/string/replace.hpp>
#include <boost/json/parse.hpp>

#include "tools/analysis/sweep/judge/judgement.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"

namespace failsim::cli::sweep {
namespace {

// These are the fields that a report reads, with their types. The prefix '?' marks a field that may
// be null.
constexpr const char* kResultSchema = R"({
  "sweep": 0, "command": "", "shard": 0, "shards": 0, "not_run": 0, "backend": "", "ended": "",
  "error": "", "real_ms": 0, "kinds": [""], "mocked": [""], "interpreter": "",
  "baseline": {
    "requests": 0, "duration_ms": 0, "page": "", "changes": [{"name": "", "title": ""}],
    "passed": false, "monitor": false, "last_lines": [""], "missing_commands": [""],
    "allowed": [""], "acknowledged": 0,
    "actions": [{"name": "", "title": "", "?origin": ORIGIN}]},
  "warnings": [{"text": "", "allow": "", "?origin": ORIGIN}],
  "runs": [{
    "case": "", "when": "", "operation": "", "replay": "", "page": "", "verdict": "",
    "problems": [""], "?check": "", "duration_ms": 0, "?outcome": "", "at": "",
    "title": "", "blamed": "", "blamed_title": "", "prompt": "", "exact_time": false,
    "allow": "", "allowed": [""], "made_changes": 0, "needless_changes": 0, "missing_commands": [""],
    "unfinished": [{"check": "", "text": "", "?origin": ORIGIN}],
    "?origin": ORIGIN, "?fault_origin": ORIGIN}]})";
constexpr const char* kServiceSchema = R"({
  "acknowledged": 0, "?lost": 0, "longest_gap_ms": 0, "outage_ms": 0, "restarts": 0, "blackout_ms": 0,
  "details": [""], "end_of_log": [""], "times": "", "repetitions": 0, "repeated": 0})";
constexpr const char* kOriginSchema = R"({"script": "", "line": 0, "cmdlet": "", "source": ""})";

const json::value& result_schema() {
  static const json::value schema =
      json::parse(boost::replace_all_copy(std::string(kResultSchema), "ORIGIN", kOriginSchema));
  return schema;
}

bool fits_schema(const json::value& value, const json::value& schema) {
  constexpr std::int64_t kLargestNumber = std::int64_t{1} << 40;
  if (value.kind() != schema.kind()) return false;
  if (value.is_int64()) return value.get_int64() >= 0 && value.get_int64() <= kLargestNumber;
  if (value.is_array()) {
    return std::ranges::all_of(value.get_array(), [&](const json::value& item) {
      return fits_schema(item, schema.at(0));
    });
  }
  if (!value.is_object()) return true;
  return std::ranges::all_of(schema.get_object(), [&](const json::key_value_pair& wanted) {
    const bool may_be_null = wanted.key().starts_with('?');
    const json::value* field =
        value.get_object().if_contains(wanted.key().substr(may_be_null ? 1 : 0));
    return field != nullptr &&
           ((may_be_null && field->is_null()) || fits_schema(*field, wanted.value()));
  });
}

bool is_valid_row(const json::value& run) {
  const json::value& verdict = run.at("verdict");
  const json::value* const evidence = run.as_object().if_contains("evidence");
  if (evidence != nullptr && !evidence->is_string()) return false;
  const json::value* const service = run.as_object().if_contains("service");
  if (service != nullptr && !fits_schema(*service, json::parse(kServiceSchema))) return false;
  if (!run.at("outcome").is_null() &&
      std::ranges::count(kOutcomeNames, text_at(run, "outcome")) == 0)
    return false;
  return verdict == "pass" || ((verdict == "fail" || verdict == "inconclusive") &&
                               !run.at("problems").as_array().empty());
}

json::object read_shard(const std::string& file) {
  const std::optional<std::string> text = read_file(file);
  if (!text) fail(Code::kNotFound, "There is no file " + file + ".", "");
  json::value value = parse_json(*text).value_or(json::value());
  if (!fits_schema(value, result_schema()) || value.at("sweep") != kResultFormat ||
      value.at("shard") == 0 || number_at(value, "shard") > number_at(value, "shards") ||
      std::ranges::count(kEndingNames, text_at(value, "ended")) == 0 ||
      !std::ranges::all_of(value.at("runs").as_array(), is_valid_row)) {
    fail(Code::kInvalidData, file + " is not the result of a fault sweep by this release.",
         "Give a file that `failsim fault sweep --output json` has printed.");
  }
  return std::move(value.as_object());
}

bool has_valid_baseline(const json::object& result) {
  return result.at("baseline").at("passed").as_bool();
}

bool are_of_one_sweep(const json::object& one, const json::object& other) {
  for (const char* key : {"command", "shards", "backend", "kinds", "mocked"}) {
    if (one.at(key) != other.at(key)) return false;
  }
  // The order of concurrent requests can differ between shards.
  const auto changes_of = [](const json::object& result) {
    std::multiset<std::string> names;
    for (const json::value& change : result.at("baseline").at("changes").as_array())
      names.insert(text_at(change, "name"));
    return names;
  };
  return !has_valid_baseline(one) || !has_valid_baseline(other) ||
         changes_of(one) == changes_of(other);
}

void add_shard(json::object& merged, const json::object& shard) {
  for (const json::value& run : shard.at("runs").as_array())
    merged.at("runs").as_array().push_back(run);
  for (const char* key : {"not_run", "real_ms"})
    merged[key] = number_at(merged, key) + number_at(shard, key);
  if (!has_valid_baseline(merged)) {
    for (const char* key : {"baseline", "warnings"}) merged[key] = shard.at(key);
  }
  if (ending_of(shard) > ending_of(merged)) {
    for (const char* key : {"ended", "error"}) merged[key] = shard.at(key);
  }
}

}  // namespace

json::object merge_results(const std::vector<std::string>& files) {
  json::object merged = read_shard(files.front());
  std::set<std::uint64_t> shards = {number_at(merged, "shard")};
  for (auto file = files.begin() + 1; file != files.end(); ++file) {
    const json::object shard = read_shard(*file);
    if (!are_of_one_sweep(merged, shard)) {
      fail(Code::kInvalidData,
           *file + " and " + files.front() + " are results of different sweeps.",
           "Give every shard the same command and options.");
    }
    if (!shards.insert(number_at(shard, "shard")).second) {
      fail(Code::kInvalidData, *file + " repeats shard " + plain(shard.at("shard")) + ".",
           "Give each shard once.");
    }
    add_shard(merged, shard);
  }
  merged["missing_shards"] = number_at(merged, "shards") - shards.size();
  merged.erase("shard");
  add_totals(merged);
  return merged;
}

}  // namespace failsim::cli::sweep
