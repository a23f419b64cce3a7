#include "cluster/vm/saved_state.h"

#include <string>

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim {
namespace {

class SavedState : public testing::Test {
 protected:
  SavedState() {
    config_.set_memory_bytes(std::uint64_t{64} << 10);
    state_ = fresh_device_state(config_, 7, 1234, true);
    state_.write_counts[3] = 300;
    file_ = encode_saved_state(state_, machine_);
  }

  std::string refusal(const std::string& file, const MachineKind& machine) const {
    const Result<DeviceState> read = decode_saved_state(file, config_, machine);
    return read ? "" : read.error().message;
  }

  const MachineKind machine_{9, 2};
  pb::VmConfig config_;
  DeviceState state_;
  std::string file_;
};

TEST_F(SavedState, IsRestoredOnItsOwnKindOfMachineOnly) {
  EXPECT_EQ(decode_saved_state(file_, config_, machine_).value(), state_);
  EXPECT_EQ(refusal(file_, {10, 2}), "is for ConfigurationVersion 9, and the VM has 10");
  EXPECT_EQ(refusal(file_, {9, 3}), "is for ProcessorProfile 2, and the VM has 3");
  config_.set_memory_bytes(2 * config_.memory_bytes());
  EXPECT_EQ(refusal(file_, machine_), "does not fit the memory of the VM");
}

TEST_F(SavedState, NoFlippedBitAndNoLostEndGoesUnnoticed) {
  for (std::size_t byte = 0; byte < file_.size(); ++byte) {
    EXPECT_NE(refusal(file_.substr(0, byte), machine_), "") << byte;
    for (int bit = 0; bit < 8; ++bit) {
      std::string damaged = file_;
      damaged[byte] = static_cast<char>(damaged[byte] ^ (1 << bit));
      EXPECT_NE(refusal(damaged, machine_), "") << byte << " " << bit;
    }
  }
}

TEST_F(SavedState, AnyBytesBehindItsFirstOnesAreRefused) {
  Random random(19);
  for (int round = 0; round < 5000; ++round) {
    std::string file = file_.substr(0, 2 + random.below(12));
    for (std::uint64_t more = random.below(60); more > 0; --more) {
      file += static_cast<char>(random.below(256));
    }
    EXPECT_NE(refusal(file, machine_), "") << round;
  }
}

TEST_F(SavedState, OlderAndNewerProgramsReadEachOthersFiles) {
  EXPECT_EQ(decode_saved_state(encode(state_), config_, machine_).value(), state_);
  EXPECT_EQ(decode_device_state(file_, config_), state_);
}

}  // namespace
}  // namespace failsim
