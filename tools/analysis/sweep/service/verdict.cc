#include "tools/analysis/sweep/service/verdict.h"

#include <algorithm>
#include <unordered_map>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/incident/phrases.h"

namespace failsim::cli::sweep {

Audit audit_of(const Acknowledgements& acknowledged, std::string_view printed) {
  std::unordered_map<std::string_view, std::int64_t> found;
  for (const std::string& write : acknowledged.writes) found.emplace(write, 0);
  while (!printed.empty()) {
    const std::string_view line = printed.substr(0, printed.find('\n'));
    if (const auto write = found.find(write_in(line)); write != found.end()) ++write->second;
    printed.remove_prefix(std::min(printed.size(), line.size() + 1));
  }
  Audit audit;
  std::unordered_map<std::string_view, std::int64_t> seen;
  for (std::size_t index = 0; index < acknowledged.writes.size(); ++index) {
    const std::string& write = acknowledged.writes[index];
    const std::int64_t copies = found.at(write);
    if (copies != 0 && ++seen[write] > copies) audit.repeated = as_one_line(shortened(write));
    if (copies != 0) continue;
    audit.lost_ns.push_back(acknowledged.times_ns[index]);
    if (audit.examples.size() < Audit::kMostExamples)
      audit.examples.push_back(as_one_line(shortened(write)));
  }
  return audit;
}

Duration longest_gap(const ServiceRun& run) {
  const std::vector<std::int64_t>& times = run.acknowledged_ns;
  Duration longest = times.empty() ? 0 : run.stopped_ns - times.back();
  for (std::size_t index = 1; index < times.size(); ++index)
    longest = std::max(longest, times[index] - times[index - 1]);
  return std::max<Duration>(longest, 0);
}

std::string subject_of(const ServiceRun& run) {
  return run.vms.size() == 1 ? run.vms.front().name : "the service";
}

std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t end = text.size(); end > 3; end -= 3) text.insert(end - 3, ",");
  return text;
}

Judgement judge_service(const Run& run, const std::vector<std::string>& allowed) {
  const ServiceRun& seen = *run.service;
  Judgement judgement;
  std::vector<Problem>& problems = judgement.problems;
  if (seen.audit && !seen.audit->lost_ns.empty()) {
    problems.push_back({"lost writes", subject_of(seen) + " lost " +
                                           with_commas(seen.audit->lost_ns.size()) + " of " +
                                           with_commas(seen.acknowledged_ns.size()) +
                                           " acknowledged writes"});
  }
  if (!seen.failure.empty()) problems.push_back({"no recovery", seen.failure});
  if (const Duration gap = longest_gap(seen); gap > seen.max_unavailable.value_or(kNever)) {
    problems.push_back({"unavailable", subject_of(seen) + " took no write for " +
                                           incident::span_text(gap) + ", which is more than " +
                                           incident::span_text(*seen.max_unavailable)});
  }

  const auto doubt = [&judgement](const char* check, const std::string& text) {
    if (!judgement.doubt && !text.empty()) judgement.doubt = {check, text};
  };
  doubt("error", seen.doubt);
  if (!seen.has_struck && !problems.empty())
    doubt("error", "even without a fault, " + problems.front().text);
  allow(allowed, problems, judgement.allowed);
  if (!problems.empty()) {
    judgement.outcome = Outcome::kHarm;
    return judgement;
  }
  doubt("missed", run.missed_fault);
  if (seen.audit && !seen.audit->repeated.empty()) {
    doubt("repeated line", "the workload printed \"" + seen.audit->repeated +
                               "\" more than once, so a later write can hide a lost one");
  }
  for (const ServiceVm& vm : seen.vms) doubt("spared", vm.doubt);
  return judgement;
}

}  // namespace failsim::cli::sweep
