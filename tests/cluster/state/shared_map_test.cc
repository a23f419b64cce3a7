// A SharedMap does what a std::map does, and a copy of it never sees a later change.
#include "cluster/state/shared_map.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim {
namespace {

using Numbers = SharedMap<std::uint64_t, std::uint64_t>;
using NumberEntries = std::vector<std::pair<std::uint64_t, std::uint64_t>>;

struct MapAndModel {
  Numbers map;
  std::map<std::uint64_t, std::uint64_t> model;
};

void expect_same_entries(const MapAndModel& both) {
  EXPECT_EQ(both.map.size(), both.model.size());
  EXPECT_EQ(NumberEntries(both.map.begin(), both.map.end()),
            NumberEntries(both.model.begin(), both.model.end()));
  EXPECT_EQ(NumberEntries(both.map.rbegin(), both.map.rend()),
            NumberEntries(both.model.rbegin(), both.model.rend()));
}

template <typename Map, typename Iterator>
std::string key_at(const Map& map, Iterator place) {
  return place == map.end() ? "the end" : std::to_string(place->first);
}

void expect_same_answers(const MapAndModel& both, std::uint64_t key) {
  const auto& [map, model] = both;
  EXPECT_EQ(key_at(map, map.find(key)), key_at(model, model.find(key)));
  EXPECT_EQ(key_at(map, map.lower_bound(key)), key_at(model, model.lower_bound(key)));
  EXPECT_EQ(key_at(map, map.upper_bound(key)), key_at(model, model.upper_bound(key)));
}

// `puts` of ten changes add something.
void change_at_random(MapAndModel& both, std::uint64_t keys, std::uint64_t puts, Random& random) {
  const std::uint64_t key = random.below(keys);
  if (random.below(10) < puts) {
    const std::uint64_t value = random.next();
    both.map.put(key, value);
    both.model[key] = value;
  } else {
    EXPECT_EQ(both.map.erase(key), both.model.erase(key) == 1);
  }
}

TEST(SharedMap, CopiesThatAreChangedAtRandomEachStayWhatAMapWouldBe) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    const std::uint64_t keys = 1 + random.below(std::uint64_t{1} << seed);
    std::vector<MapAndModel> copies(3);
    for (std::uint64_t step = 0; step < 4'000 && !HasFailure(); ++step) {
      MapAndModel& one = copies[random.below(copies.size())];
      change_at_random(one, keys, step < 2'500 ? 8 : 1, random);
      expect_same_answers(one, random.below(keys + 1));
      if (random.below(100) == 0) copies[random.below(copies.size())] = MapAndModel(one);
    }
    for (const MapAndModel& one : copies) expect_same_entries(one);
  }
}

TEST(SharedMap, KeysThatRiseAndGoFromTheFrontLeaveItEmpty) {
  MapAndModel both;
  for (std::uint64_t key = 0; key < 500; ++key) {
    both.map.put(key, key);
    both.model[key] = key;
  }
  const MapAndModel full = both;
  while (!both.map.empty()) both.map.erase(both.map.begin()->first);
  both.model.clear();
  expect_same_entries(both);
  expect_same_answers(both, 7);
  expect_same_entries(full);
}

TEST(SharedMap, ACopySharesThePagesThatAChangeDoesNotTouch) {
  Numbers map;
  for (std::uint64_t key = 0; key < 500; ++key) map.put(key, key);
  const Numbers before = map;
  map.put(499, 0);
  EXPECT_EQ(&map.at(0), &before.at(0));
  EXPECT_EQ(before.at(499), 499u);
}

TEST(SharedMapDeathTest, AWalkDoesNotGoOnAfterAChange) {
  Numbers map;
  map.put(1, 1);
  auto place = map.begin();
  map.put(2, 2);
  EXPECT_DEATH(++place, "changes_");
}

}  // namespace
}  // namespace failsim
