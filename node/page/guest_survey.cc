#include "node/page/guest_survey.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace failsim::node {
namespace {

constexpr std::chrono::microseconds kShortestSurveyInterval = std::chrono::milliseconds(500);
constexpr std::chrono::microseconds kSurveyIntervalPerVm{500};
constexpr std::chrono::milliseconds kLongestSurveyWait{300};

}  // namespace

void GuestSurvey::ask_if_due(const std::function<void()>& on_answer) {
  const auto& vms = node_.state().vms();
  const auto interval =
      std::max(kShortestSurveyInterval, kSurveyIntervalPerVm * static_cast<int>(vms.size()));
  const Clock::time_point now = Clock::now();
  if (now < asked_at_ + interval) return;
  if (now > asked_at_ + 4 * interval) answered_ = {};  // The stream had no client meanwhile.

  const auto round = std::make_shared<Round>();
  round->asked_at = asked_at_ = now;
  std::vector<std::string> names;
  for (const auto& [name, vm] : vms) {
    names.push_back(name);
    round->vms[name] = vm.shared();
  }
  node_.live_all(names, [this, round, on_answer](LiveByVm reports) {
    if (round->asked_at < answered_.asked_at) return;
    round->reports = std::move(reports);
    answered_ = std::move(*round);
    on_answer();
  });
}

bool GuestSurvey::is_awaited() const {
  return answered_.asked_at != asked_at_ && Clock::now() < asked_at_ + kLongestSurveyWait;
}

LiveByVm GuestSurvey::reports() const {
  LiveByVm current;
  for (const auto& [name, vm] : answered_.vms) {
    const auto report = answered_.reports.find(name);
    if (node_.state().vm(name) != vm.get()) continue;
    if (report == answered_.reports.end() && !node_.reports_guests()) continue;
    current.emplace_hint(current.end(), name,
                         report == answered_.reports.end() ? std::nullopt : report->second);
  }
  return current;
}

}  // namespace failsim::node
