// The fuzz target without a fuzzer: the history of a run with damage in it, with fixed seeds.
#include <vector>

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tests/fuzz/target.h"
#include "tests/tools/check/report/recorded_run.h"

namespace failsim::history {
namespace {

TEST(HistoryFuzz, HoldsForSeededDamage) {
  const std::string whole = record_seed(3).history;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    Random random(seed);
    // A piece from the middle, as after a good first line.
    const std::size_t begin = whole.find('\n', random.below(whole.size() - 4'000)) + 1;
    std::string piece = whole.substr(begin, 2'000);
    for (std::uint64_t n = random.below(3); n > 0; --n) {
      piece[random.below(piece.size())] = static_cast<char>(random.next());
    }
    const std::vector<std::uint8_t> copy(piece.begin(), piece.end());
    LLVMFuzzerTestOneInput(copy.data(), copy.size());
  }
}

}  // namespace
}  // namespace failsim::history
