// Converts hardware to and from the JSON of the properties Hardware, Checkpoints and
// VirtualHardDisks.
//
// These properties are views of the rows. The JSON has only what differs from the default, and an
// empty text stands for the default itself.
//
// Apply calls the readers. They take no fractions, and therefore do not depend on how a library
// rounds.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/proto/hardware.pb.h"

namespace failsim {

inline constexpr std::string_view kHardwareJson = "Hardware";
inline constexpr std::string_view kCheckpointsJson = "Checkpoints";
inline constexpr std::string_view kDisksJson = "VirtualHardDisks";

// The JSON names a VM's own disk by this path.
std::string own_disk_alias(const std::string& vm);

// These replace their part of `hardware`, whose `vm` must be set. After an error, which has the
// code kInvalidData, `hardware` is unchanged.
std::optional<Error> read_hardware_json(std::string_view text, pb::Hardware& hardware);
std::optional<Error> read_checkpoints_json(std::string_view text, pb::Hardware& hardware);
Result<std::vector<pb::Disk>> read_disks_json(std::string_view text);

std::string hardware_json(const pb::Hardware& hardware);
std::string checkpoints_json(const pb::Hardware& hardware);
std::string disks_json(const std::vector<pb::Disk>& disks);

}  // namespace failsim
