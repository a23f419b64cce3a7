// Encodes and decodes the file of a saved VM.
//
// The file has a header with the MachineKind and a checksum, followed by the guest state. The guest
// state contains the write count of every page, from which the page's contents are regenerated
// exactly.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/base/error.h"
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
