#include "cluster/vm/saved_state.h"

#include <limits>
#include <optional>
#include <utility>

#include "cluster/proto/guest.pb.h"
#include "cluster/raft/checksum.h"

namespace failsim {
namespace {

// As protocol buffers spell the number and type of the checksum; four bytes follow.
constexpr std::string_view kChecksumTag = "\x85\x01";
constexpr std::size_t kChecksumBytes = kChecksumTag.size() + 4;

Error unfit(std::string why) {
  return {Code::kInvalidData, std::move(why), ""};
}

Error is_for(const std::string& what, std::uint32_t saved, std::uint32_t now) {
  return unfit("is for " + what + " " + std::to_string(saved) + ", and the VM has " +
               std::to_string(now));
}

std::optional<Error> head_refused(std::string_view bytes, const MachineKind& machine) {
  pb::SavedStateHead head;
  const bool is_read =
      bytes.size() <= std::numeric_limits<int>::max() && head.ParseFromString(std::string(bytes));
  // What is left of a head whose first bytes were hit is no file of an older program.
  const bool has_head = bytes.starts_with(kChecksumTag);
  if (is_read && !has_head && head.configuration_version() == 0) return std::nullopt;
  if (!is_read || !has_head || head.checksum() != raft::crc32c(0, bytes.substr(kChecksumBytes))) {
    return unfit("is damaged: its checksum is wrong");
  }
  if (head.configuration_version() != machine.configuration_version) {
    return is_for("ConfigurationVersion", head.configuration_version(),
                  machine.configuration_version);
  }
  if (head.processor_profile() != machine.processor_profile) {
    return is_for("ProcessorProfile", head.processor_profile(), machine.processor_profile);
  }
  return std::nullopt;
}

}  // namespace

std::string encode_saved_state(const DeviceState& state, const MachineKind& machine) {
  pb::SavedStateHead head;
  head.set_configuration_version(machine.configuration_version);
  head.set_processor_profile(machine.processor_profile);
  const std::string rest = head.SerializeAsString() + encode(state);
  // By hand, since a checksum of 0 would be left out.
  std::string bytes(kChecksumTag);
  const std::uint32_t checksum = raft::crc32c(0, rest);
  for (int shift = 0; shift < 32; shift += 8) bytes += static_cast<char>(checksum >> shift);
  return bytes + rest;
}

Result<DeviceState> decode_saved_state(std::string_view bytes, const pb::VmConfig& config,
                                       const MachineKind& machine) {
  if (auto error = head_refused(bytes, machine)) return *std::move(error);
  std::optional<DeviceState> state = decode_device_state(bytes, config);
  if (!state || state->write_counts.empty() != config.modelled()) {
    return unfit("does not fit the memory of the VM");
  }
  return *std::move(state);
}

}  // namespace failsim
