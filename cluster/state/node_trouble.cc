#include "cluster/state/node_trouble.h"

#include <algorithm>
#include <iterator>
#include <string_view>

namespace failsim {
namespace {

constexpr Duration kDeparturesCountFor = 3600 * kSecond;
constexpr std::uint32_t kUntilCleared = 0xFFFFFFFF;

}  // namespace

std::string node_status_text(std::uint32_t bits) {
  constexpr std::string_view kNames[] = {"Isolated", "Quarantined", "Drain In Progress",
                                         "Drain Completed", "Drain Failed"};
  std::string text;
  for (std::size_t bit = 0; bit < std::size(kNames); ++bit) {
    if ((bits >> bit & 1) == 0) continue;
    text += (text.empty() ? "" : ", ") + std::string(kNames[bit]);
  }
  return text.empty() ? "Normal" : text;
}

bool is_quarantined(const pb::Node& node, Duration policy_now) {
  return policy_now < node.quarantined_until_ns();
}

bool note_departure(const ClusterState& state, pb::Node& node) {
  const Duration now = state.policy_time();
  auto& departures = *node.mutable_departures_ns();
  departures.Add(now);
  const auto is_old = [now](Duration at) { return at + kDeparturesCountFor <= now; };
  departures.erase(std::remove_if(departures.begin(), departures.end(), is_old), departures.end());

  const std::uint32_t threshold = state.cluster_dword("QuarantineThreshold");
  const auto kept_out =
      std::count_if(state.nodes().begin(), state.nodes().end(),
                    [now](const auto& entry) { return is_quarantined(*entry.second, now); });
  const auto most = std::max<std::size_t>(1, state.nodes().size() / 4);
  const bool is_enough =
      threshold != 0 && static_cast<std::uint32_t>(departures.size()) >= threshold;
  if (!is_enough || static_cast<std::size_t>(kept_out) >= most) return false;
  const std::uint32_t seconds = state.cluster_dword("QuarantineDuration");
  node.set_quarantined_until_ns(seconds == kUntilCleared ? kNever : now + seconds * kSecond);
  departures.Clear();
  return true;
}

}  // namespace failsim
