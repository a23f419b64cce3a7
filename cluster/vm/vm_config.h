// Validates the configuration of a VM: its memory size, working set and dirty rate.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/base/error.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

inline constexpr std::uint64_t kVmMemoryMax = std::uint64_t{12} << 40;

// Nothing if a VM can be like this; otherwise kInvalidParameter.
std::optional<Error> vm_config_refused(const pb::VmConfig& config);

}  // namespace failsim
