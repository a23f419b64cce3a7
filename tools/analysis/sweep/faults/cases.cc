#include "tools/analysis/sweep/faults/cases.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace failsim::cli::sweep {
namespace {

std::vector<Step> steps_in(const Run& run) {
  std::vector<Step> steps;
  for (const Opportunity& at : opportunities_in(run)) {
    for (const SweepFault& fault : sweep_faults()) {
      const std::string node = fault.node == nullptr ? "" : at.*fault.node;
      if (fault.applies(at, node))
        steps.push_back({&fault, at.number, at.request, node, at.vm, at.wait, at.is_in_monitor()});
    }
  }
  return steps;
}

std::string name_of_step(const Step& step) {
  return step.request.name + ":" + std::string(step.fault->name);
}

std::string request_phrase(const Step& step) {
  const Request& request = step.request;
  if (step.number != 0)
    return "request " + std::to_string(step.number) + " (" + request.title + ")";
  if (request.operation == kStartOperation) return "the start";
  return (request.is_read ? "the read " : "") + request.title;
}

// Names are the user's text, so what has been filled in is not searched again.
std::string clause_of(const Step& step) {
  if (!step.clause.empty()) return step.clause;
  const std::map<std::string_view, std::string> values = {
      {"{request}", request_phrase(step)}, {"{node}", step.node}, {"{vm}", step.vm}};
  std::string clause;
  for (std::string_view rest = step.fault->sentence; !rest.empty();) {
    const bool is_field = rest.starts_with('{');
    const std::string_view part = rest.substr(0, is_field ? rest.find('}') + 1 : rest.find('{'));
    clause += is_field ? std::string_view(values.at(part)) : part;
    rest.remove_prefix(part.size());
  }
  return clause;
}

bool has_step_of_kind(const Case& faults, std::string_view kind) {
  return std::ranges::any_of(faults, [kind](const Step& step) { return step.fault->name == kind; });
}

// Concurrent actions can arrive in another order than in the baseline.
std::size_t first_position_after(const Step& step, const Run& run) {
  for (const auto* actions : {&run.changes, &run.power_actions}) {
    const auto found = std::ranges::find(*actions, step.request.name, &Request::name);
    if (found != actions->end()) return found->position + 1;
  }
  return step.request.position;
}

// A retry under the same Request-Id replaces the status of the refused attempt.
bool was_retried(const Request& refused, const Run& run) {
  const std::vector<Request>& actions = refused.is_change ? run.changes : run.power_actions;
  const auto first = std::ranges::find(actions, refused.name, &Request::name);
  return first != actions.end() &&
         (first->status < 400 ||
          std::ranges::count(first, actions.end(), first->line, &Request::line) > 1);
}

// Requests with the same key are the same step of the program, for example in a loop over nodes.
std::string equivalence_key(const Request& request) {
  return request.is_read ? unnumbered_name(request)
                         : request.operation + " " + std::to_string(request.origin.line);
}

json::object step_to_json(const Step& step) {
  const Request& request = step.request;
  return {{"kind", step.fault->name},
          {"number", step.number},
          {"node", step.node},
          {"vm", step.vm},
          {"usual_wait_s", step.usual_wait.count()},
          {"is_for_monitor", step.is_for_monitor},
          {"operation", request.operation},
          {"name", request.name},
          {"title", request.title},
          {"is_power_action", request.is_power_action},
          {"is_read", request.is_read},
          {"position", request.position},
          {"script", request.origin.script},
          {"line", request.origin.line},
          {"cmdlet", request.origin.cmdlet}};
}

Step step_from_json(const json::value& stored) {
  const auto text = [&](const char* key) { return std::string(stored.at(key).as_string()); };
  const auto number = [&](const char* key) { return stored.at(key).to_number<std::uint32_t>(); };
  Request request;
  request.operation = text("operation");
  request.name = text("name");
  request.title = text("title");
  request.is_change = number("number") != 0;
  request.is_power_action = stored.at("is_power_action").as_bool();
  request.is_read = stored.at("is_read").as_bool();
  request.position = number("position");
  request.origin = {text("script"), number("line"), text("cmdlet")};
  return {&sweep_fault_named(text("kind")),
          number("number"),
          std::move(request),
          text("node"),
          text("vm"),
          std::chrono::seconds(number("usual_wait_s")),
          stored.at("is_for_monitor").as_bool()};
}

}  // namespace

std::string name_of(const Case& faults) {
  std::string name;
  for (const Step& step : faults) name += (name.empty() ? "" : "+") + name_of_step(step);
  return name;
}

std::string sentence_of(const Case& faults) {
  std::string sentence;
  for (const Step& step : faults)
    sentence += (sentence.empty() ? "when " : ", and then ") + clause_of(step);
  return sentence;
}

bool is_named(const Step& step, const std::string& typed) {
  const std::string by_number = std::to_string(step.number) + ":" + std::string(step.fault->name);
  return typed == name_of_step(step) || (step.number != 0 && typed == by_number);
}

bool interrupts(const Case& faults) {
  return has_step_of_kind(faults, kInterruptKind);
}

bool runs_twice(const Case& faults) {
  return has_step_of_kind(faults, kTwiceKind);
}

// Both runs have the same changes. Any other request that only one of them sent may not recur.
std::vector<Case> cases_of(const Run& first, const Run& second) {
  std::set<std::string> repeated;
  for (const Step& step : steps_in(second)) repeated.insert(name_of_step(step));
  std::vector<Case> cases;
  for (Step& step : steps_in(first)) {
    if (step.request.is_change || repeated.contains(name_of_step(step)))
      cases.emplace_back().push_back(std::move(step));
  }
  return cases;
}

std::vector<Case> cases_after(const Case& faults, const Run& run) {
  std::vector<Case> cases;
  const Step& last = faults.back();
  if (interrupts(faults) || runs_twice(faults) || last.is_for_monitor ||
      last.fault->is_always_long())
    return cases;
  const std::size_t first_position = first_position_after(last, run);
  const std::int64_t struck_ns = run.faults.empty() ? 0 : run.faults.back().from_ns;
  for (Step& step : steps_in(run)) {
    const Request& request = step.request;
    const bool is_earlier_read =
        request.is_read && (request.time_ns < struck_ns || request.name == last.request.name);
    if (request.operation == kStartOperation || request.position < first_position ||
        is_earlier_read || step.fault->is_always_long())
      continue;
    step.is_for_monitor = false;  // The first fault may have kept the program from any action.
    cases.emplace_back(faults).push_back(std::move(step));
  }
  return cases;
}

std::vector<Case> selected_cases(std::vector<Case> cases, const Options& options) {
  const bool refuses_once = is_selected(sweep_fault_named(std::string(kRefusedKind)), options);
  std::erase_if(cases, [&](const Case& one) {
    const SweepFault& fault = *one.back().fault;
    return !is_selected(fault, options) || (refuses_once && fault.name == kRefusedAgainKind);
  });
  return cases;
}

std::vector<Case> follow_ups(const Case& faults, const Run& run, const std::vector<Case>& all,
                             const Options& options) {
  std::vector<Case> cases;
  const Step& step = faults.front();
  if (!options.only.empty() || faults.size() > 1 || step.fault->name != kRefusedKind ||
      !was_retried(step.request, run))
    return cases;
  std::ranges::copy_if(all, std::back_inserter(cases), [&](const Case& one) {
    const Step& other = one.front();
    return other.fault->name == kRefusedAgainKind && other.request.name == step.request.name &&
           is_selected(*other.fault, options);
  });
  return cases;
}

CaseFamily family_of(const Case& faults) {
  return {equivalence_key(faults.back().request), faults.back().fault};
}

void sort_most_different_first(std::vector<Case>& cases) {
  std::map<CaseFamily, std::size_t> rounds;
  std::map<std::pair<std::size_t, const SweepFault*>, std::size_t> uses_in_round;
  std::map<std::tuple<std::size_t, std::size_t, const SweepFault*>, Case> ranked;
  for (Case& one : cases) {
    const SweepFault* const fault = one.back().fault;
    const std::size_t round = rounds[family_of(one)]++;
    ranked.emplace(std::tuple(round, uses_in_round[{round, fault}]++, fault), std::move(one));
  }
  cases.clear();
  for (auto& [rank, one] : ranked) cases.push_back(std::move(one));
}

json::array case_to_json(const Case& faults) {
  json::array steps;
  for (const Step& step : faults) steps.push_back(step_to_json(step));
  return steps;
}

Case case_from_json(const json::value& stored) {
  Case faults;
  for (const json::value& step : stored.as_array()) faults.push_back(step_from_json(step));
  if (faults.empty()) fail(Code::kInvalidData, "A stored case has no fault.", "");
  return faults;
}

}  // namespace failsim::cli::sweep
