#include "tools/analysis/sweep/driver/timed_faults.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/trim.hpp>

#include "cluster/base/units.h"
#include "tools/backend/operations/fault_injector.h"

namespace failsim::cli::sweep {
namespace {

template <typename Value>
Value valid_in_fault_option(Result<Value> parsed) {
  if (!parsed) fail_usage("--fault: " + parsed.error().message, parsed.error().next);
  return parsed.take();
}

fault::Order timed_order(const Client& client, const TimedFault& fault) {
  return valid_in_fault_option(fault::parse_order(fault.line, client.directory().names()));
}

// The action of a failpoint names the nodes on which it has fired.
bool is_unreached_failpoint(std::uint64_t id, const incident::Evidence& evidence) {
  return std::ranges::any_of(evidence.actions, [id](const incident::Action& action) {
    return action.fault == id && action.line.starts_with("failpoint ") && action.nodes.empty();
  });
}

}  // namespace

TimedFault parse_timed_fault(const std::string& text) {
  constexpr std::string_view kKey = " at=";
  TimedFault fault{boost::trim_copy(text)};
  std::string& line = fault.line;
  if (const std::size_t key = line.rfind(kKey); key != std::string::npos) {
    const std::string word = line.substr(key, line.find(' ', key + 1) - key);
    fault.delay =
        std::chrono::nanoseconds(valid_in_fault_option(parse_duration(word.substr(kKey.size()))));
    line.erase(key, word.size());
  }
  if (fault::find_kind(line.substr(0, line.find(' '))) == nullptr)
    valid_in_fault_option(fault::parse_order(line));
  return fault;
}

void check_timed_fault(Client& client, const TimedFault& fault) {
  faults_of(client)->check(timed_order(client, fault));
}

TimedFaults::TimedFaults(const Client& client, RunClock& clock,
                         const std::vector<TimedFault>& faults)
    : client_(client.directory(), client.description(), client.limit()), clock_(clock) {
  for (const TimedFault& fault : faults) {
    planned_.push_back({fault});
    if (fault.delay.count() == 0) inject(planned_.back());
  }
  for (Planned& planned : planned_) {
    if (planned.fault.delay.count() != 0)
      planned.alarm = clock_.after(planned.fault.delay, [this, &planned] { inject(planned); });
  }
}

void TimedFaults::inject(Planned& planned) {
  planned.time_ns = clock_.now().count();
  try {
    planned.id = faults_of(client_, "failsim run")->inject(timed_order(client_, planned.fault)).id;
  } catch (const Failure& failure) {
    planned.obstacle = failure.error.message;
  }
}

void TimedFaults::cancel() {
  for (Planned& planned : planned_) {
    if (planned.alarm != 0) clock_.cancel(std::exchange(planned.alarm, 0));
  }
}

void TimedFaults::finish(Run& run) {
  for (const Planned& planned : planned_) {
    if (planned.id == 0) continue;
    const auto later = std::ranges::upper_bound(run.timeline, planned.time_ns, {}, &Entry::time_ns);
    const std::uint64_t last_event =
        later == run.timeline.begin() ? 0 : std::prev(later)->last_event;
    run.timeline.insert(
        later, {planned.time_ns, last_event, "fault", planned.fault.line, 1, {}, planned.time_ns});
    try {
      faults_of(client_)->heal(planned.id);
      run.healed_faults.push_back(planned.fault.line);
    } catch (const Failure& failure) {
      if (failure.exit != kExitNotFound) throw;  // A fault that has expired is not found.
    }
  }
}

void TimedFaults::note_missed(Run& run) const {
  for (const Planned& planned : planned_) {
    if (planned.id != 0 && !is_unreached_failpoint(planned.id, *run.evidence)) continue;
    if (!run.missed_fault.empty()) run.missed_fault += "; ";
    run.missed_fault += "the fault `" + planned.fault.line + "` was " +
                        (planned.id == 0 ? "not injected: " + planned.obstacle : "never triggered");
  }
}

}  // namespace failsim::cli::sweep
