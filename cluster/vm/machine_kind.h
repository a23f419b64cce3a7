// The VM properties that a saved state depends on. A saved state can be restored only on a VM with
// the same values.
#pragma once

#include <cstdint>

namespace failsim {

// The properties of the VM that have these names.
struct MachineKind {
  std::uint32_t configuration_version = 0;
  std::uint32_t processor_profile = 0;
};

}  // namespace failsim
