// StatusInformation of a group: what is going on with it beside its state (clusapi.h).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace failsim {

inline constexpr std::uint32_t kLockedMode = 0x1;
inline constexpr std::uint32_t kPreempted = 0x2;
inline constexpr std::uint32_t kWaitingInQueueForMove = 0x4;
inline constexpr std::uint32_t kPhysicalResourcesLacking = 0x8;
inline constexpr std::uint32_t kWaitingToStart = 0x10;
inline constexpr std::uint32_t kEmbeddedFailure = 0x20;
inline constexpr std::uint32_t kOfflineForAntiAffinity = 0x40;
inline constexpr std::uint32_t kNetworkFailure = 0x80;
inline constexpr std::uint32_t kUnmonitored = 0x100;

// StatusInformation of a resource: what of that concerns it, by the numbers that it has there.
inline std::uint32_t resource_bits(std::uint32_t of_group) {
  constexpr std::pair<std::uint32_t, std::uint32_t> kBits[] = {{kLockedMode, 0x1},
                                                               {kPhysicalResourcesLacking, 0x8},
                                                               {kNetworkFailure, 0x20},
                                                               {kUnmonitored, 0x40}};
  std::uint32_t bits = 0;
  for (const auto& [group, resource] : kBits) bits |= (of_group & group) != 0 ? resource : 0;
  return bits;
}

// "LOCKED_MODE, PREEMPTED"; "Normal" if no bit is set.
inline std::string status_text(std::uint64_t bits) {
  constexpr std::pair<std::uint32_t, std::string_view> kNames[] = {
      {kLockedMode, "LOCKED_MODE"},
      {kPreempted, "PREEMPTED"},
      {kWaitingInQueueForMove, "WAITING_IN_QUEUE_FOR_MOVE"},
      {kPhysicalResourcesLacking, "PHYSICAL_RESOURCES_LACKING"},
      {kWaitingToStart, "WAITING_TO_START"},
      {kEmbeddedFailure, "EMBEDDED_FAILURE"},
      {kOfflineForAntiAffinity, "OFFLINE_DUE_TO_ANTIAFFINITY_CONFLICT"},
      {kNetworkFailure, "NETWORK_FAILURE"},
      {kUnmonitored, "UNMONITORED"}};
  std::string text;
  for (const auto& [bit, name] : kNames) {
    if ((bits & bit) == 0) continue;
    text += (text.empty() ? "" : ", ") + std::string(name);
  }
  return text.empty() ? "Normal" : text;
}

}  // namespace failsim
