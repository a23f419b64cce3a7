// Applies the requests for the hard disk drives and DVD drives of VMs.
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

struct HardwareEdit;

std::optional<Error> add_drive(const Change& change, HardwareEdit& edit,
                               const pb::Request::AddDrive& request);
std::optional<Error> set_drive(const Change& change, HardwareEdit& edit,
                               const pb::Request::SetDrive& request);
std::optional<Error> remove_drive(const Change& change, HardwareEdit& edit,
                                  const pb::Request::RemoveDrive& request);

}  // namespace failsim
