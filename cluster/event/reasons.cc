#include "cluster/event/reasons.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "cluster/base/units.h"

namespace failsim {
namespace {

constexpr std::pair<std::string_view, std::string_view> kRewordedReasons[] = {
    {kOwnerGone, "its owner node went Down"},
    {kMayRunAgain, "the role was offline and can start again"},
    {kResourceFailedThere, "one of its resources failed too often (RestartThreshold)"},
    {kRestoredFromSnapshot, "the cluster was restored from a snapshot"},
    {kNoOtherNode, "no other node can take it"},
    {kProcessJoined, "it started and joined the cluster"},
    {kNextProcessJoined, "it restarted and joined the cluster"},
    {kProcessDead, "its Cluster service is no longer running"},
    {kHeardAgain, "it is reachable again"},
    {kIsolationExpired, "it did not return within the resiliency period"},
    {kQuorumWasForced, "quorum was forced"},
    {kWitnessReplaced, "it was removed from the quorum configuration"},
    {kOddVoters, "an odd number of voting nodes needs no tiebreaker"},
    {kEvenVoters, "an even number of voting nodes needs a tiebreaker"},
    {kFailedByClient, "a client simulated a failure"},
    {kIsAliveFailed, "it did not pass its IsAlive health check"},
    {kOnlineDeadlock, "it stopped responding while it came online (DeadlockTimeout)"},
    {kResourceStranded, "its owner node went Down, and no other node can take its group"},
    {kVolumeReturns, "it is coming back online"},
};

std::string readable_duration(const std::string& stored) {
  const Result<Duration> duration = parse_duration(stored);
  if (!duration) return stored;
  return show_duration_ms(static_cast<std::uint64_t>(duration.value() / kMillisecond));
}

std::string readable_size(const std::string& stored) {
  const Result<std::uint64_t> size = parse_size(stored);
  return size ? show_size(size.value()) : stored;
}

// Only known words lose their capital letter, because a sentence may begin with a user's name.
std::string as_plain_clause(std::string_view text) {
  constexpr std::string_view kOpenings[] = {"A ", "An ", "It ", "Its ", "No ", "The "};
  if (text.ends_with('.')) text.remove_suffix(1);
  std::string clause(text);
  if (std::ranges::any_of(kOpenings, [&](auto word) { return text.starts_with(word); })) {
    clause[0] = static_cast<char>(clause[0] - 'A' + 'a');
  }
  return clause;
}

// Rewords the reasons that consist of a constant and a name, an amount or another reason.
std::optional<std::string> composed_clause(std::string_view reason) {
  const auto contains = [&](std::string_view part) { return reason.find(part) < reason.size(); };
  const auto before = [&](std::string_view part) {
    return std::string(reason.substr(0, reason.find(part)));
  };
  const auto after = [&](std::string_view part) {
    return std::string(reason.substr(reason.find(part) + part.size()));
  };
  if (reason.starts_with(kSilentFor)) {
    return "it missed its heartbeats for " + readable_duration(after(kSilentFor));
  }
  if (reason.starts_with(kWithoutLeaseFor)) {
    return "it did not renew its lease for " + readable_duration(after(kWithoutLeaseFor));
  }
  if (reason.starts_with(kCutOffFrom)) return "it cannot reach " + after(kCutOffFrom);
  if (reason.ends_with(kWasResumed)) return before(kWasResumed) + " was resumed with failback";
  if (contains(kIsDrainedByForce)) {
    return before(kIsDrainedByForce) + " is being drained by force, so the VM restarts. " +
           after(kIsDrainedByForce);
  }
  if (contains(kNoNodeCanTakeIt)) return after(kNoNodeCanTakeIt);
  if (contains(kNoNodeMayOwnIt) && reason.ends_with(kOfMemoryFree)) {
    const std::string rest = after(kNoNodeMayOwnIt);
    return "no eligible node has " + readable_size(rest.substr(0, rest.rfind(kOfMemoryFree))) +
           " of free memory";
  }
  // A longer reason with this ending is about a drain that may have finished.
  if (reason.ends_with(kIsDrained) && reason.find(' ') == reason.size() - kIsDrained.size()) {
    return before(kIsDrained) + " is being drained";
  }
  return std::nullopt;
}

}  // namespace

std::string reason_clause(std::string_view reason) {
  if (reason.ends_with(kRestartedInPlace)) {
    reason.remove_suffix(kRestartedInPlace.size());
    if (reason == kOwnerGone) return "the node has rejoined the cluster";
  }
  for (const auto& [stored, clause] : kRewordedReasons) {
    if (reason == stored) return std::string(clause);
  }
  return as_plain_clause(composed_clause(reason).value_or(std::string(reason)));
}

}  // namespace failsim
