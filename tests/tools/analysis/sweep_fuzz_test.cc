// Runs the fuzz target without a fuzzer, on seeded random changes of its seed files.
#include <filesystem>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/file_content.h"
#include "tests/fuzz/target.h"

namespace failsim {
namespace {

TEST(SweepFuzz, HoldsForChangedSeeds) {
  const std::filesystem::path folder = FAILSIM_SOURCE_DIR "/tests/fuzz/seeds/sweep_fuzz";
  constexpr const char* kParts[] = {"",     " ",           "\n",        "-",  "+",    ":",
                                    "*",    "%",           "; ",        " (", " at=", "\"",
                                    "\xff", "99999999999", "{address:", "}"};
  std::mt19937_64 random(9);
  for (const char* name :
       {"timed-fault", "user-agent", "origin", "outputs", "case", "service-file", "service-case"}) {
    const std::string seed = content_of(folder / name);
    ASSERT_FALSE(seed.empty()) << name;
    for (int i = 0; i < 300; ++i) {
      std::string text = seed;
      for (std::uint64_t left = random() % 3; left > 0; --left) {
        const std::size_t at = random() % text.size();
        const std::size_t length = random() % 4;
        text.replace(at, length, kParts[random() % std::size(kParts)]);
      }
      const std::vector<std::uint8_t> data(text.begin(), text.end());
      LLVMFuzzerTestOneInput(data.data(), data.size());
    }
  }
}

}  // namespace
}  // namespace failsim
