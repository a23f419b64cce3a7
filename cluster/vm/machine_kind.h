// What a saved state is made for: it is restored on no other kind of virtual machine.
#pragma once

#include <cstdint>

namespace failsim {

// The properties of the VM that have these names.
struct MachineKind {
  std::uint32_t configuration_version = 0;
  std::uint32_t processor_profile = 0;
};

}  // namespace failsim
