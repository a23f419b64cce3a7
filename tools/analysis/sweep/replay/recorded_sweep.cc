#include "tools/analysis/sweep/replay/recorded_sweep.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "tools/analysis/sweep/program/answers.h"
#include "tools/analysis/sweep/replay/fingerprint.h"
#include "tools/analysis/sweep/replay/request_log.h"
#include "tools/analysis/sweep/replay/saved_baseline.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/check/report/run_directory.h"

namespace failsim::cli::sweep {
namespace {

constexpr const char* kPreparationFile = "baseline.json";

void write_for_replay(const fs::path& file, const json::object& content) {
  const auto written = history::write_run_file(file, json::serialize(content) + "\n");
  if (!written) fail(written.error());
}

// The output of a monitor may contain any bytes.
json::object read_for_replay(const fs::path& file) {
  json::parse_options options;
  options.allow_invalid_utf8 = true;
  return json::parse(read_file(file).value_or(""), {}, options).as_object();
}

Preparation preparation_in(const json::object& stored) {
  Preparation preparation;
  preparation.baseline = baseline_from_json(stored.at("baseline"));
  preparation.usual = {std::chrono::milliseconds(number_at(stored, "duration_ms")),
                       std::chrono::milliseconds(number_at(stored, "real_ms"))};
  for (const json::value& one : stored.at("cases").as_array())
    preparation.cases.push_back(case_from_json(one));
  preparation.reads_input = stored.at("reads_input").as_bool();
  preparation.shown = stored.at("shown").as_object();
  preparation.start_time_ns = stored.at("start_time_ns").to_number<std::int64_t>();
  return preparation;
}

// A sweep that is still running has no result yet. The report may also have been moved.
std::map<std::string, fs::path> request_logs_in(const fs::path& report) {
  std::map<std::string, fs::path> logs;
  if (!fs::exists(report / "sweep.json")) return logs;
  const json::object result = read_for_replay(report / "sweep.json");
  for (const json::value& run : result.at("runs").as_array())
    logs[text_at(run, "case")] = report / fs::path(text_at(run, "request_log")).filename();
  return logs;
}

}  // namespace

void save_preparation(const fs::path& report, const Preparation& preparation,
                      const json::object& fingerprint, const Options& options) {
  const std::vector<std::string> answers = shown_answers(options);
  json::array cases;
  for (const Case& one : preparation.cases) cases.push_back(case_to_json(one));
  json::object content =
      options.secrets->redacted({{"answers", json::array(answers.begin(), answers.end())},
                                 {"baseline", baseline_to_json(preparation.baseline)},
                                 {"duration_ms", preparation.usual.on_cluster_clock.count()},
                                 {"real_ms", preparation.usual.real.count()},
                                 {"reads_input", preparation.reads_input},
                                 {"cases", std::move(cases)},
                                 {"shown", preparation.shown},
                                 {"start_time_ns", preparation.start_time_ns}});
  content["fingerprint"] = fingerprint;
  write_for_replay(report / kPreparationFile, content);
}

Result<RecordedSweep> load_recorded_sweep(const fs::path& report, const json::object& fingerprint,
                                          const Options& options) {
  const fs::path file = report / kPreparationFile;
  const Error unreadable{Code::kInvalidData, report.string() + " is damaged or unreadable", ""};
  try {
    if (!fs::exists(file)) return Error{Code::kNotFound, file.string() + " does not exist", ""};
    const json::object stored = read_for_replay(file);
    if (const auto change = what_has_changed(stored.at("fingerprint").as_object(), fingerprint))
      return Error{Code::kInvalidState, *change, ""};
    if (!adopt_shown_answers(options, texts_at(stored, "answers")))
      return Error{Code::kInvalidState, "the answers have changed", ""};
    for (const char* key : {"baseline", "cases"}) {
      if (json::serialize(stored.at(key)).find(kRedacted) != std::string::npos)
        return Error{Code::kInvalidState, "a secret was removed from the recorded one", ""};
    }
    // The link runs/latest is about to point to the new report.
    return RecordedSweep{preparation_in(stored), request_logs_in(fs::canonical(report))};
  } catch (const Failure&) {
    return unreadable;
  } catch (const std::exception&) {
    return unreadable;
  }
}

fs::path save_request_log(const fs::path& report, std::size_t number, const json::object& log) {
  fs::path file = report / ("run-" + std::to_string(number) + ".requests.json");
  write_for_replay(file, log);
  return file;
}

json::value compare_with_recorded(const RecordedSweep& recorded, const std::string& name,
                                  const json::object& log) {
  const auto file = recorded.request_logs.find(name);
  if (file == recorded.request_logs.end()) return nullptr;
  try {
    const json::object before = read_for_replay(file->second);
    const std::optional<std::string> difference = first_difference(before, log);
    return json::object{
        {"is_identical", !difference},
        {"with_times", before.at("exact_time") == true && log.at("exact_time") == true},
        {"difference", difference ? json::value(*difference) : json::value()}};
  } catch (const std::exception&) {
    return nullptr;
  }
}

}  // namespace failsim::cli::sweep
