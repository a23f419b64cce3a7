// The health of a VM as Hyper-V reports it. WMI, the cmdlets and the metrics share these getters.
//
// Hyper-V knows nothing of the cluster's problems. A VM that is stranded or hung is therefore
// "Operating normally", as it is on Windows.
#pragma once

#include "node/model/model.h"

namespace failsim::model {

bool is_health_critical(const ClusterState& state, const pb::Vm& vm);
Value vm_health_state(const Object& vm);

// These lists have the primary status, followed by the secondary status if there is one.
Value vm_status_codes(const Object& vm);
Value vm_status_names(const Object& vm);
Value vm_status_texts(const Object& vm);

inline constexpr Property kVmHealthState = {
    {.wmi = "HealthState"},
    kUint16,
    "5 OK, or 25 Critical Failure while the VM is paused on storage or has lost its configuration.",
    vm_health_state};
inline constexpr Property kVmOperationalStatus = {
    {.wmi = "OperationalStatus"},
    many(kUint16),
    "2 OK, or 3 Degraded without storage. A second value names an I/O error or an operation.",
    vm_status_codes};
inline constexpr Property kVmStatusDescriptions = {{.wmi = "StatusDescriptions"},
                                                   many(kText),
                                                   "The operational status in words.",
                                                   vm_status_texts};

}  // namespace failsim::model
