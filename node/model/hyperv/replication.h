// The primary side of Hyper-V Replica. Only the settings and the state are stored: no data is sent,
// and the replica server has no VM.
#pragma once

#include "node/model/hyperv/hardware.h"

namespace failsim::model {

bool is_replicated(const Object& hardware);
Value replication_health(const Object& hardware);

inline constexpr std::string_view kReplicationHealthNames[] = {"NotApplicable", "Normal", "Warning",
                                                               "Critical"};
inline constexpr Enum kReplicationHealths{"VMReplicationHealthState", Kind::kUint16, kRange<0, 3>,
                                          word_from<0, kReplicationHealthNames>};
inline constexpr std::string_view kReplicationModeNames[] = {"None", "Primary"};
inline constexpr Enum kReplicationModes{"VMReplicationMode", Kind::kUint16, kRange<0, 1>,
                                        word_from<0, kReplicationModeNames>};

// Both the VM and its replication have these properties.
inline constexpr Property kReplicationHealth = {
    {.json = "replication_health", .cmdlet = "ReplicationHealth"},
    one_of(kReplicationHealths),
    "It follows from the `ReplicationState`.",
    replication_health};
inline constexpr Property kReplicationMode = {
    {.json = "replication_mode", .cmdlet = "ReplicationMode"},
    one_of(kReplicationModes),
    "Primary unless the `ReplicationState` is Disabled.",
    [](const Object& hardware) -> Value { return is_replicated(hardware) ? 1 : 0; }};

}  // namespace failsim::model
