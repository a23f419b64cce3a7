#include "cluster/diagnosis/diagnosis.h"

#include <algorithm>
#include <utility>

#include "cluster/diagnosis/examination.h"
#include "cluster/event/event_record.h"
#include "cluster/state/vm_files.h"

namespace failsim::diagnosis {
namespace {

Duration time_since_last_entry(const ClusterState& state, const Observed& observed) {
  const std::int64_t last = state.cluster().wall_ns();
  return last == 0 ? 0 : std::max<Duration>(observed.clock_ns - last, 0);
}

}  // namespace

std::string as_sentence(std::string clause) {
  constexpr std::string_view kOpeners[] = {"a ",    "an ", "every ", "it ",  "its ",
                                           "live ", "no ", "none ",  "one ", "the "};
  const auto opens = [&clause](std::string_view word) { return clause.starts_with(word); };
  if (std::ranges::any_of(kOpeners, opens)) clause[0] = static_cast<char>(clause[0] - 'a' + 'A');
  if (!clause.ends_with('.')) clause += '.';
  return clause;
}

std::string few_names(const std::vector<std::string>& names) {
  constexpr std::size_t kMost = 3;
  std::string text;
  for (std::size_t i = 0; i < std::min(kMost, names.size()); ++i)
    text += (i == 0 ? "" : ", ") + names[i];
  if (names.size() > kMost) text += " and " + std::to_string(names.size() - kMost) + " more";
  return text;
}

Examination::Examination(const ClusterState& state, const Observed& observed)
    : state_(state),
      observed_(observed),
      policy_now_(state.policy_time() + time_since_last_entry(state, observed)),
      are_volumes_usable_(are_all_volumes_usable(state)),
      explainer_(state,
                 {state.policy_time(), state.cluster().wall_ns() + state.cluster().passed_ns()}) {
  // In a ring, a node receives heartbeats only from its neighbours.
  if (observed.view == nullptr || state.ring()) return;
  for (const QuorumView::Seat& member : observed.view->votes.seats) {
    if (!member.is_present) unreachable_.insert(member.id);
  }
}

const pb::EventRecord& Examination::last_event(std::string_view kind, const std::string& object) {
  const auto [index, is_new] = last_events_.try_emplace(kind);
  if (is_new) {
    for (const auto& [number, event] : state_.events()) {
      if (event->kind() != kind) continue;
      const std::string& network = event_field(*event, "network").text();
      index->second[event->object() + (network.empty() ? "" : "/" + network)] = event.get();
    }
  }
  const auto found = index->second.find(object);
  return found == index->second.end() ? pb::EventRecord::default_instance() : *found->second;
}

std::optional<planner::Wait> Examination::wait_of(const pb::Vm& group) {
  planner::Plan plan = explainer_.plan_for(group);
  if (plan.waits.empty()) return std::nullopt;
  return std::move(plan.waits.front());
}

std::vector<Problem> Examination::take_problems() {
  std::ranges::stable_sort(problems_, {}, [](const Problem& problem) {
    return std::pair(reason_of(problem.reason).severity, problem.reason);
  });
  return std::move(problems_);
}

std::vector<Problem> diagnose(const ClusterState& state, const Observed& observed) {
  Examination examination(state, observed);
  examination.check_quorum();
  examination.check_witness();
  for (const auto& [id, node] : state.nodes()) examination.check_node(*node);
  for (NetworkId id = 1; id <= state.layout().networks; ++id) examination.check_network(id);
  for (const auto& [key, volume] : state.volumes()) examination.check_volume(*volume);
  examination.check_silent_storage();
  examination.check_capacity();
  for (const auto* groups : {&state.vms(), &state.groups_without_vm(), &state.core_groups()}) {
    for (const auto& [key, group] : *groups) examination.check_group(*group);
  }
  examination.check_anti_affinity();
  return examination.take_problems();
}

}  // namespace failsim::diagnosis
