// A MemberMap does what a std::map does, whatever gaps the numbers have.
#include "cluster/base/member_map.h"

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim {
namespace {

TEST(MemberMap, MembersThatComeAndGoAtRandomAreFoundAndStayInOrder) {
  using Entries = std::vector<std::pair<NodeId, int>>;
  Random random(1);
  MemberMap<int> map;
  std::map<NodeId, int> model;
  for (int step = 0; step < 2'000; ++step) {
    const auto member = static_cast<NodeId>(random.below(kLastMember + 1));
    ASSERT_EQ(map.contains(member), model.contains(member));
    if (random.below(2) == 0) {
      ASSERT_EQ(map[member] += step, model[member] += step);
    } else {
      map.keep_only([member](NodeId other) { return other != member; });
      model.erase(member);
    }
    ASSERT_EQ(Entries(map.begin(), map.end()), Entries(model.begin(), model.end()));
  }
}

}  // namespace
}  // namespace failsim
