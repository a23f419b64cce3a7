#include "tools/windows/gateway/wsman/psrp.h"

#include <boost/endian/conversion.hpp>

#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/xml.h"

namespace failsim::remote {
namespace {

// A fragment has an object ID (8 bytes), its own ID (8), flags (1) and a length (4): MS-PSRP 2.2.4.
constexpr std::size_t kFragmentFlagsAt = 16;
constexpr std::size_t kFragmentHeaderBytes = 21;
constexpr int kFirstFragment = 1;
constexpr int kLastFragment = 2;
// A message has its type, in little-endian, after four bytes: MS-PSRP 2.2.1.
constexpr std::string_view kPipelineStateType{"\x06\x10\x04\x00", 4};

bool ends_pipeline(std::string_view message) {
  if (message.size() < 8 || message.substr(4, 4) != kPipelineStateType) return false;
  constexpr std::string_view kState = "N=\"PipelineState\">";
  const std::size_t at = message.find(kState);
  if (at == message.npos) return false;
  const std::string_view state = message.substr(at + kState.size(), 2);
  return state == "3<" || state == "4<" || state == "5<";
}

}  // namespace

std::string line_of(const Packet& packet) {
  const std::string id = " PSGuid='" + packet.id + "'";
  if (packet.kind != "Data") return "<" + packet.kind + id + " />\n";
  const std::string stream = packet.answers_prompt ? "PromptResponse" : "Default";
  return "<Data Stream='" + stream + "'" + id + ">" + base64_of(packet.fragments) + "</Data>\n";
}

std::optional<Packet> parse_packet(std::string_view line) {
  const Result<Element> element = parse_xml(line);
  if (!element) return std::nullopt;
  const auto id = canonical_guid(element.value().attribute("PSGuid"));
  const auto fragments = bytes_of_base64(element.value().text);
  if (!id || !fragments) return std::nullopt;
  return Packet{element.value().name, *id, *fragments,
                element.value().attribute("Stream") == "PromptResponse"};
}

void PipelineOutput::take(std::string_view fragments) {
  while (fragments.size() >= kFragmentHeaderBytes) {
    const auto* const header = reinterpret_cast<const unsigned char*>(fragments.data());
    const std::uint64_t object = boost::endian::load_big_u64(header);
    const int flags = header[kFragmentFlagsAt];
    const std::uint64_t length = boost::endian::load_big_u32(header + kFragmentFlagsAt + 1);
    fragments.remove_prefix(kFragmentHeaderBytes);
    if (length > fragments.size()) return;
    if ((flags & kFirstFragment) != 0 && ends_pipeline(fragments.substr(0, length))) {
      final_message_ = object;
    }
    if ((flags & kLastFragment) != 0 && final_message_ == object) has_ended_ = true;
    fragments.remove_prefix(length);
  }
}

}  // namespace failsim::remote
