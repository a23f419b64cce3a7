// The search finds every planted bug within its first seeds.
//
// seeds.txt remembers the seed that found each bug last time, and the test begins there. When the
// core has changed, that seed may find nothing; the test then tries all the others, which is only
// slower. tests/planted/renew-seeds makes it fast again.

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <string>

#include <gtest/gtest.h>

#include "cluster/base/mistakes.h"
#include "tools/analysis/explore/draw.h"

namespace failsim::explore {
namespace {

constexpr std::uint64_t kSeedsAtMost = 3'000;

std::uint64_t remembered_seed(std::string_view mistake) {
  std::ifstream file(FAILSIM_SOURCE_DIR "/tests/planted/seeds.txt");
  std::string name;
  for (std::uint64_t seed = 0; file >> name >> seed;) {
    if (name == mistake) return seed;
  }
  return 1;
}

bool is_found(std::string_view mistake) {
  const std::uint64_t first = remembered_seed(mistake);
  for (std::uint64_t tried = 0; tried < kSeedsAtMost; ++tried) {
    scenario::Scenario drawn = draw(1 + (first - 1 + tried) % kSeedsAtMost);
    drawn.plant = mistake;
    if (!run_drawn(drawn).violations.empty()) return true;
  }
  return false;
}

class Planted : public testing::TestWithParam<PlantedMistake> {};

// In a process of its own: an assertion of the core that fails has found the mistake, too.
TEST_P(Planted, IsFound) {
  const auto either = [](int status) {
    return testing::ExitedWithCode(1)(status) || testing::KilledBySignal(SIGABRT)(status);
  };
  EXPECT_EXIT(std::_Exit(is_found(GetParam().name) ? 1 : 0), either, "");
}

std::string test_name(const testing::TestParamInfo<PlantedMistake>& info) {
  std::string name(info.param.name);
  for (char& character : name) {
    if (character == '-') character = '_';
  }
  return name;
}

INSTANTIATE_TEST_SUITE_P(Mistakes, Planted, testing::ValuesIn(planted_mistakes()), test_name);

TEST(Planting, NothingIsFoundWhenNothingIsPlanted) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    EXPECT_TRUE(run_drawn(draw(seed)).violations.empty()) << seed;
  }
}

}  // namespace
}  // namespace failsim::explore
