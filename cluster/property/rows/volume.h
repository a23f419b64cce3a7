// The properties of Cluster Shared Volumes, sorted by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr PropertySpec kVolumeRows[] = {
    disk_layout(kVolume),
    in_force(number(kVolume, "MaintenanceMode", kRW, 0, 1, 0, "switch",
                    "If 1, the volume is Unavailable, so that its disk can be repaired.",
                    "Suspend-ClusterResource (FailoverClusters)")),
    text(kVolume, "OwnerNode", Format::kSz, kRO, kNameLength, "The coordinator node of the volume.",
         "Get-ClusterSharedVolume (FailoverClusters)"),
    of_life(kVolume, "PauseTime", 0, kMax, 500, "ms",
            "How long the volume stays Paused after it changes its coordinator node or comes back "
            "online."),
    of_life(kVolume, "RedirectedAccess", 0, 1, 0, "switch",
            "If 1, all nodes redirect their I/O through the coordinator node. Redirected I/O runs "
            "at half of the volume's `Speed`.",
            "Suspend-ClusterResource (FailoverClusters)"),
    in_force(number(kVolume, "Resiliency", kRW, 0, 5, 0, "code",
                    "How Storage Spaces Direct protects the volume: 0 Automatic (a mirror "
                    "with up to three copies), 1 Simple, 2 TwoWayMirror, 3 ThreeWayMirror, "
                    "4 SingleParity, 5 DualParity.",
                    "New-Volume (Storage)")),
    of_life(kVolume, "Size", 0, kMax, 0, "MB",
            "The capacity of the volume, which stores disks, undo disks and saved states. The "
            "value 0 means no limit."),
    of_life(kVolume, "Speed", 0, kMax, 0, "MB/s",
            "The read and write throughput for each VM; 0 makes I/O instantaneous."),
    number(kVolume, "State", kRO, 0, 4, 2, "code",
           "The state of the volume: 0 Unavailable, 1 Paused, 2 Active, 3 ActiveRedirected, 4 "
           "ActiveVolumeRedirected.",
           "CLUSTER_SHARED_VOLUME_STATE (clusapi.h)"),
    in_force(text(kVolume, "UnreachableFrom", Format::kMultiSz, kRW, kTextLength,
                  "The nodes that have lost their direct connection to the volume's disk.", kOwn)),
};

}  // namespace failsim::property_rows
