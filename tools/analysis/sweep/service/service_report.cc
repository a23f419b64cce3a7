#include "tools/analysis/sweep/service/service_report.h"

#include <algorithm>
#include <map>

#include <boost/json/value_from.hpp>

#include "node/incident/phrases.h"
#include "tools/analysis/sweep/run_account.h"
#include "tools/analysis/sweep/service/deployment.h"
#include "tools/analysis/sweep/service/verdict.h"

namespace failsim::cli::sweep {
namespace {

using incident::span_text;

// Without a struck VM, this is the longest outage of any.
Duration outage_in(const Run& run) {
  std::map<std::string, Duration> outages;
  const incident::Account account = account_of_run(run);
  for (const incident::Incident& incident : account.incidents) {
    for (const incident::Interruption& one : incident.affected) {
      if (!one.is_vm || !one.cause || one.start_ns < run.began_ns) continue;
      outages[one.name] += (one.end_ns == 0 ? account.now_ns : one.end_ns) - one.start_ns;
    }
  }
  Duration longest = 0;
  for (const ServiceVm& vm : run.service->vms) {
    if (run.service->struck_vm.empty() || vm.name == run.service->struck_vm)
      longest = std::max(longest, outages[vm.name]);
  }
  return longest;
}

std::string times_in(const Run& run) {
  const ClusterState& state = run.evidence->state;
  const Duration detection = Duration{state.cluster_dword("SameSubnetDelay")} *
                             state.cluster_dword("SameSubnetThreshold") * kMillisecond;
  return "The cluster had the times of the profile " + std::string(state.profile().name) +
         ", and noticed a silent host after " + span_text(detection) + ".";
}

// The fault of a case begins at one moment. Other times count from the start of the services.
std::string loss_sentence(const Run& run) {
  const Audit& audit = *run.service->audit;
  const std::int64_t origin = run.faults.empty() ? run.began_ns : run.faults.front().from_ns;
  const auto time = [origin](std::int64_t at) {
    return span_text(std::abs(at - origin)) + (at < origin ? " before" : " after");
  };
  std::vector<std::string> examples = audit.examples;
  for (std::string& one : examples) one.insert(0, "\"").append("\"");
  const std::string first = time(audit.lost_ns.front());
  const std::string last = time(audit.lost_ns.back());
  return "the lost writes, such as " + incident::first_few(examples) + ", were acknowledged " +
         (first == last ? first : "from " + first + " to " + last) +
         (run.faults.empty() ? " the start" : " the fault began");
}

std::string time_in(const json::value& service, const char* key) {
  return wording::time_text(number_at(service, key));
}

}  // namespace

json::object service_json(const Run& run, Duration blackout) {
  const ServiceRun& seen = *run.service;
  json::array details;
  std::uint64_t restarts = 0;
  for (const ServiceVm& vm : seen.vms) {
    restarts += vm.restarts;
    for (std::string loss : vm.losses) {
      loss.pop_back();
      details.emplace_back(
          loss.replace(0, 1, seen.vms.size() == 1 ? "t" : "in " + vm.name + ", t"));
    }
  }
  if (seen.audit && !seen.audit->lost_ns.empty()) details.emplace_back(loss_sentence(run));
  const std::vector<std::string> log = end_of_log(run.program.output);
  return {{"acknowledged", seen.acknowledged_ns.size()},
          {"lost", seen.audit ? json::value(seen.audit->lost_ns.size()) : json::value()},
          {"examples", json::value_from(seen.audit.value_or(Audit()).examples)},
          {"longest_gap_ms", longest_gap(seen) / kMillisecond},
          {"outage_ms", outage_in(run) / kMillisecond},
          {"restarts", restarts},
          {"blackout_ms", blackout / kMillisecond},
          {"details", std::move(details)},
          {"end_of_log", json::value_from(log)},
          {"times", times_in(run)},
          {"repetitions", 0},
          {"repeated", 0}};
}

std::vector<wording::Detail> service_details(const json::object& row) {
  constexpr std::size_t kLogLinesShown = 6;
  const json::object& service = row.at(kServiceField).as_object();
  std::vector<wording::Detail> details;
  for (const std::string& text : texts_at(service, "details")) details.push_back({"", text});
  const std::vector<std::string> log = texts_at(service, "end_of_log");
  for (std::size_t line = log.size() - std::min(log.size(), kLogLinesShown); line < log.size();
       ++line)
    details.push_back({"log", "", log[line]});
  if (service.at("repetitions") != 0) {
    details.push_back(
        {"repeated", "in " + plain(service.at("repeated")) + " of " +
                         incident::counted(number_at(service, "repetitions"), "more run")});
  }
  return details;
}

std::string service_sentence(const json::object& row) {
  const json::value& service = row.at(kServiceField);
  const json::value& lost = service.at("lost");
  return with_commas(number_at(service, "acknowledged")) + " writes were acknowledged, and " +
         (lost.is_null() ? "they could not be checked"
          : lost == 0    ? "none was lost"
                      : with_commas(number_at(service, "lost")) + (lost == 1 ? " was" : " were") +
                            " lost") +
         ". The client's longest gap was " + time_in(service, "longest_gap_ms") +
         ", and the VM's outage " + time_in(service, "outage_ms") + ".";
}

std::vector<const json::object*> service_runs(const json::object& result) {
  std::vector<const json::object*> rows;
  for (const json::value& run : result.at("runs").as_array()) {
    if (run.as_object().contains(kServiceField)) rows.push_back(&run.as_object());
  }
  std::ranges::stable_sort(rows, {}, [](const json::object* row) {
    const std::string name = text_at(*row, "case");
    return std::tuple(name.substr(0, name.find_first_of("/:")), name.substr(name.rfind(':') + 1),
                      number_at(row->at(kServiceField), "blackout_ms"));
  });
  return rows;
}

Row service_row(const json::object& row) {
  const json::value& service = row.at(kServiceField);
  return {text_at(row, "case"),
          wording::verdict_label(row),
          (service.at("lost").is_null() ? "?" : with_commas(number_at(service, "lost"))) + " of " +
              with_commas(number_at(service, "acknowledged")),
          time_in(service, "longest_gap_ms"),
          time_in(service, "outage_ms"),
          plain(service.at("restarts"))};
}

std::vector<std::string> service_notes(const std::vector<const json::object*>& rows) {
  if (rows.empty()) return {};
  std::map<std::uint64_t, std::string> harmful;
  std::uint64_t longest = 0;
  bool have_all_passed = true;
  for (const json::object* row : rows) {
    const std::uint64_t blackout = number_at(row->at(kServiceField), "blackout_ms");
    if (blackout == 0) continue;
    longest = std::max(longest, blackout);
    have_all_passed = have_all_passed && row->at("verdict") == "pass";
    if (row->at("verdict") == "fail") harmful.emplace(blackout, text_at(*row, "case"));
  }
  std::vector<std::string> notes;
  if (!harmful.empty()) {
    notes.push_back("The shortest blackout that did harm was " +
                    wording::time_text(harmful.begin()->first) + " (" + harmful.begin()->second +
                    ").");
  } else if (longest != 0 && have_all_passed) {
    notes.push_back("No blackout did harm, and the longest was " + wording::time_text(longest) +
                    ".");
  }
  notes.push_back(text_at(rows.front()->at(kServiceField), "times"));
  return notes;
}

std::vector<std::pair<std::string, std::string>> logs_in(const ServiceRun& run) {
  std::vector<std::pair<std::string, std::string>> logs;
  logs.reserve(run.vms.size());
  for (const ServiceVm& vm : run.vms) logs.emplace_back("The log of " + vm.name, vm.log);
  if (!run.workload_errors.empty()) logs.emplace_back("The workload's errors", run.workload_errors);
  if (!run.check_errors.empty())
    logs.emplace_back("The errors of the last check", run.check_errors);
  return logs;
}

// A gap is shown if it is much longer than the usual time between two writes.
html::Lane client_lane(const ServiceRun& run) {
  constexpr std::size_t kMostBars = 200;
  html::Lane lane{"Client", "acknowledged writes"};
  if (run.acknowledged_ns.empty()) return lane;
  const Duration span = run.stopped_ns - run.acknowledged_ns.front();
  const Duration least = std::max(
      {100 * kMillisecond, span / Duration{kMostBars}, 3 * span / std::ssize(run.acknowledged_ns)});
  const auto add = [&](const std::vector<std::int64_t>& times, const char* style,
                       const std::string& noun) {
    for (auto first = times.begin(); first != times.end();) {
      auto last = std::adjacent_find(
          first, times.end(),
          [least](std::int64_t one, std::int64_t next) { return next - one > least; });
      if (last == times.end()) --last;
      lane.bars.push_back({*first, *last, style,
                           incident::counted(static_cast<std::size_t>(last - first + 1), noun)});
      first = last + 1;
    }
  };
  add(run.acknowledged_ns, "change", "write");
  if (run.audit) add(run.audit->lost_ns, "error", "lost write");
  return lane;
}

}  // namespace failsim::cli::sweep
