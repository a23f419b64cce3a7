// Applies the requests for a VM's processors, memory, automatic actions and key-value data.
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

struct HardwareEdit;

// Builds the hardware of a VM that is being created. Returns the disk to create with it, if any.
Result<std::optional<pb::Disk>> equip(const Change& change, HardwareEdit& edit,
                                      const pb::Request::FirstHardware& first);
// Changes the startup memory of a VM that is off.
std::optional<Error> set_startup_memory(const ClusterState& state, HardwareEdit& edit,
                                        std::uint64_t bytes);

// Returns the GUID in upper case and without braces, unless a VM has it.
Result<std::string> unused_vm_id(const ClusterState& state, const std::string& typed);

std::optional<Error> set_vm(const Change& change, HardwareEdit& edit,
                            const pb::Request::SetVm& request);
std::optional<Error> set_guest_data(const Change& change, HardwareEdit& edit,
                                    const pb::Request::SetGuestData& request);

}  // namespace failsim
