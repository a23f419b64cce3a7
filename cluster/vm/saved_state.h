// The file of a saved VM: a head that says for which machine it is, with a checksum, and the state
// of the guest. That has the write count of every page, from which the page is made again, bit for
// bit.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/error.h"
#include "cluster/proto/state.pb.h"
#include "cluster/vm/guest_model.h"
#include "cluster/vm/machine_kind.h"

namespace failsim {

std::string encode_saved_state(const DeviceState& state, const MachineKind& machine);

// kInvalidData, with the rest of a sentence that begins "the saved state", if the file is damaged
// or of another machine. The bytes may come from anywhere. A file without a head is of an older
// program, and is for any machine.
Result<DeviceState> decode_saved_state(std::string_view bytes, const pb::VmConfig& config,
                                       const MachineKind& machine);

}  // namespace failsim
