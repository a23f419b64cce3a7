// What the gateway has to understand of the PowerShell Remoting Protocol (MS-PSRP): the packets
// that `pwsh -SSHServerMode` writes, one on each line, and the message that ends a pipeline.
// A script can forge both, so they are not trusted.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace failsim::remote {

// The ID in packets that belong to the session, and not to one of its commands.
inline constexpr std::string_view kSessionId = "00000000-0000-0000-0000-000000000000";

struct Packet {
  std::string kind;  // "Data", "DataAck", "Command", "CommandAck", "Signal", "Close" and so on
  std::string id;    // a canonical GUID
  std::string fragments = {};  // the bytes of Data
  bool answers_prompt = false;
};

std::string line_of(const Packet& packet);
// Returns nothing for a line that is no packet.
std::optional<Packet> parse_packet(std::string_view line);

// Follows the output of one pipeline.
class PipelineOutput {
 public:
  // Takes whole fragments. An incomplete one at the end is ignored.
  void take(std::string_view fragments);
  // Returns true after the whole message that says Stopped, Completed or Failed.
  bool has_ended() const { return has_ended_; }

 private:
  std::optional<std::uint64_t> final_message_;  // its object ID
  bool has_ended_ = false;
};

}  // namespace failsim::remote
