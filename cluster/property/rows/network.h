// The properties of cluster networks, sorted by name.
#pragma once

#include "cluster/property/row_makers.h"

namespace failsim::property_rows {

constexpr PropertySpec kNetworkRows[] = {
    in_force(number(
        kNetwork, "AutoMetric", kRW, 0, 1, 1, "switch",
        "If 1, the `Metric` follows from the `Role`. Setting `Metric` sets this property to 0.",
        kNetworkPage)),
    in_force(text(kNetwork, "Description", Format::kSz, kRW, kTextLength,
                  "A free-form description of the network.", kNetworkPage)),
    in_force(number(kNetwork, "Metric", kRW, 1, kMax, 70'384, "rank",
                    "Cluster traffic takes the reachable network with the lowest metric. By "
                    "default, networks for the cluster only come first.",
                    kNetworkPage)),
    in_force(number(kNetwork, "Role", kRW, 0, 3, 3, "code",
                    "The use of the network: 0 none, 1 cluster only, 3 cluster and client. A "
                    "network with the role 0 carries neither heartbeats nor live migrations.",
                    kNetworkPage)),
};

}  // namespace failsim::property_rows
