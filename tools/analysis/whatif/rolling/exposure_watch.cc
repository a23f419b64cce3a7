#include "tools/analysis/whatif/rolling/exposure_watch.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace failsim::whatif {

std::size_t moments_per_trial(const ClusterState& state) {
  constexpr std::size_t kMostGroupsTriedAlways = 100;
  const std::size_t groups = state.vms().size() + state.groups_without_vm().size();
  constexpr std::size_t kEffort = kMostGroupsTriedAlways * kMostGroupsTriedAlways;
  return std::max<std::size_t>(1, (groups * groups + kEffort - 1) / kEffort);
}

ExposureWatch::ExposureWatch(const DryRun& at_rest, const Names& names, std::vector<CaseKind> kinds)
    : names_(names),
      kinds_(std::move(kinds)),
      began_at_(at_rest.now()),
      stride_(moments_per_trial(at_rest.state())),
      at_rest_(not_survived_at(at_rest)),
      latest_(at_rest_),
      tried_at_(began_at_),
      tried_index_(at_rest.applied()) {}

void ExposureWatch::observe(const DryRun& moment, std::size_t patch, bool must_try) {
  if (!must_try && skipped_ + 1 < stride_) {
    ++skipped_;
    return;
  }
  Failures passed = latest_;
  if (moment.applied() != tried_index_) latest_ = not_survived_at(moment);
  // The skipped moments get the worse result of their two neighbours.
  for (const auto& [key, found] : skipped_ == 0 ? Failures() : latest_) {
    const auto rank = [this, &of = key](const Exposure& one) {
      return std::tuple(!one.has_quorum, is_new(of, one), one.down.size());
    };
    Exposure& known = passed.try_emplace(key, found).first->second;
    if (rank(found) > rank(known)) known = found;
  }
  if (moment.now() > tried_at_) {
    for (auto& [key, found] : passed) extend(key, std::move(found), moment.now());
  }
  tried_at_ = moment.now();
  tried_index_ = moment.applied();
  skipped_ = 0;
  patch_ = patch;
}

ExposureWatch::Failures ExposureWatch::not_survived_at(DryRun moment) const {
  moment.include_balancer(false);
  const Forecast cluster(std::move(moment), names_);
  Failures failures;
  for (Outcome& outcome : cluster.outcomes_now(cases_of(cluster.state(), names_, kinds_))) {
    // A VM that is performing its stop action goes down whatever fails.
    std::erase_if(outcome.groups, [&cluster](const GroupOutcome& one) {
      return one.kind != GroupOutcome::Kind::kDown ||
             cluster.state().group(one.group)->stopped_with_host();
    });
    if (outcome.is_survived()) continue;
    failures[{outcome.of.kind, outcome.of.of}] = {
        .failure = outcome.of, .has_quorum = outcome.has_quorum, .down = std::move(outcome.groups)};
  }
  return failures;
}

bool ExposureWatch::is_new(const Key& key, const Exposure& found) const {
  const auto before = at_rest_.find(key);
  if (before == at_rest_.end()) return true;
  if (!before->second.has_quorum) return false;
  return !found.has_quorum || !std::ranges::includes(before->second.down, found.down, {},
                                                     &GroupOutcome::group, &GroupOutcome::group);
}

void ExposureWatch::extend(const Key& key, Exposure found, Time until) {
  found.patch = patch_;
  found.start = tried_at_ - began_at_;
  found.end = until - began_at_;
  found.is_new = is_new(key, found);
  Exposure* last = newest_.contains(key) ? &exposures_[newest_.at(key)] : nullptr;
  const auto kind_of = [](const Exposure& one) {
    return std::tuple(one.patch, one.has_quorum, one.is_new);
  };
  if (last == nullptr || last->end != found.start || kind_of(*last) != kind_of(found)) {
    newest_[key] = exposures_.size();
    return exposures_.push_back(std::move(found));
  }
  last->end = found.end;
  if (found.down.size() > last->down.size()) last->down = std::move(found.down);
}

}  // namespace failsim::whatif
