#include "tools/windows/gateway/wsman/psrp.h"

#include <gtest/gtest.h>

namespace failsim::remote {
namespace {

constexpr char kFirst = 1;
constexpr char kLast = 2;
constexpr char kWholeMessage = kFirst | kLast;

std::string fragment(char object, char flags, const std::string& bytes) {
  return std::string(7, '\0') + object + std::string(8, '\0') + flags + std::string(3, '\0') +
         static_cast<char>(bytes.size()) + bytes;
}

std::string message(char type, char state) {
  return std::string("\1\0\0\0", 4) + type + std::string("\x10\4\0", 3) + std::string(32, '\0') +
         "<I32 N=\"PipelineState\">" + state + "</I32>";
}

bool has_ended_after(const std::string& fragments) {
  PipelineOutput output;
  output.take(fragments);
  return output.has_ended();
}

TEST(PipelineOutput, EndsOnlyWithAFinalState) {
  constexpr char kOutput = 4;
  constexpr char kState = 6;
  for (const char state : {'3', '4', '5'}) {
    EXPECT_TRUE(has_ended_after(fragment(1, kWholeMessage, message(kState, state)))) << state;
  }
  EXPECT_FALSE(has_ended_after(fragment(1, kWholeMessage, message(kState, '1'))));
  EXPECT_FALSE(has_ended_after(fragment(1, kWholeMessage, message(kOutput, '4'))));

  const std::string begun = fragment(2, kFirst, message(kState, '5'));
  EXPECT_FALSE(has_ended_after(begun + fragment(1, kLast, "other")));
  const std::string whole = begun + fragment(2, kLast, "rest");
  EXPECT_TRUE(has_ended_after(whole));
  for (std::size_t size = 0; size < whole.size(); ++size) {
    EXPECT_FALSE(has_ended_after(whole.substr(0, size))) << size;
  }
}

TEST(RemotingPacket, IsReadWithItsIdInCapitals) {
  const auto packet = parse_packet("<DataAck PSGuid='0000000a-0000-0000-0000-000000000000' />");
  ASSERT_TRUE(packet);
  EXPECT_EQ(packet->kind, "DataAck");
  EXPECT_EQ(packet->id, "0000000A-0000-0000-0000-000000000000");
  for (const char* line : {"", "text", "<Data PSGuid='1'/>", "<Data>YQ==</Data>"}) {
    EXPECT_FALSE(parse_packet(line)) << line;
  }
}

}  // namespace
}  // namespace failsim::remote
