#include "cluster/vm/vm_config.h"

#include <string>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/precopy.h"

namespace failsim {

std::optional<Error> vm_config_refused(const pb::VmConfig& config) {
  const auto bad = [](std::string message, std::string next) {
    return Error{Code::kInvalidParameter, std::move(message), std::move(next)};
  };
  if (config.memory_bytes() == 0 || config.memory_bytes() % kPageBytes != 0 ||
      config.memory_bytes() > kVmMemoryMax) {
    return bad("A VM cannot have " + std::to_string(config.memory_bytes()) + " bytes of memory.",
               "Choose a multiple of 4 KiB up to 12 TiB, for example --memory 256MiB.");
  }
  if (config.working_set_bytes() > config.memory_bytes()) {
    return bad("A working set of " + show_size(config.working_set_bytes()) +
                   " does not fit the VM's memory of " + show_size(config.memory_bytes()) + ".",
               "Choose a smaller --working-set or a larger --memory.");
  }
  if (config.dirty_bytes_per_second() > 0 && config.working_set_bytes() < kPageBytes) {
    return bad("A guest that writes needs a working set of at least one page (4 KiB).",
               "Choose a larger --working-set, or --dirty-rate 0.");
  }
  return std::nullopt;
}

}  // namespace failsim
