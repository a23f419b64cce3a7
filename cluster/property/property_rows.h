// Joins the properties in rows/ into one table, sorted by kind of object and then by name. This
// file is private to property_table.cc. docs/reference/properties.md is generated from the table.
#pragma once

#include "cluster/base/joined.h"
#include "cluster/property/rows/cluster.h"
#include "cluster/property/rows/configuration.h"
#include "cluster/property/rows/group.h"
#include "cluster/property/rows/network.h"
#include "cluster/property/rows/node.h"
#include "cluster/property/rows/resource.h"
#include "cluster/property/rows/vm.h"
#include "cluster/property/rows/volume.h"

namespace failsim::property_rows {

constexpr auto kProperties = joined(kVmRows, kGroupRows, kResourceRows, kNodeRows, kClusterRows,
                                    kVolumeRows, kNetworkRows, kConfigurationRows);

}  // namespace failsim::property_rows
