// The file that stores a computer's records. Each RecordJournal stands for a process.
#include "node/journal/record_journal.h"

#include <future>

#include <gtest/gtest.h>

#include "node/model/records/description.h"
#include "tests/temporary_directory.h"

namespace failsim::node {
namespace {

class Journal : public testing::Test {
 protected:
  static void add_rules(RecordJournal& journal, int first, int count = 1) {
    std::vector<records::Change> changes;
    for (int number = first; number < first + count; ++number)
      changes.push_back(example_change(*records::find_record_class("NetFirewallRule"), number));
    EXPECT_TRUE(
        journal.write(1, [&](records::RecordSet& set) { return apply_batch(set, changes); }));
  }
  std::size_t rules_after_restart() const {
    return RecordJournal(folder_.path()).read(1).value().usage("NetFirewallRule").records;
  }
  std::string content() const { return *read_file(journal_.file_of(1)).value(); }

  const TemporaryDirectory folder_;
  RecordJournal journal_{folder_.path()};
};

TEST_F(Journal, HoldsFiveThousandRulesAndAppendsOnlyTheNextOne) {
  add_rules(journal_, 0, 5000);
  const std::string before = content();
  add_rules(journal_, 5000);
  EXPECT_TRUE(content().starts_with(before));
  EXPECT_LT(content().size(), before.size() + 300);
  EXPECT_EQ(rules_after_restart(), 5001u);
}

TEST_F(Journal, ACrashDuringAWriteLosesOnlyThatWholeBatch) {
  add_rules(journal_, 0);
  const std::size_t acknowledged = content().size();
  add_rules(journal_, 1, 2);
  const std::string whole = content();
  for (std::size_t size = acknowledged + 1; size < whole.size(); size += 37) {
    ASSERT_FALSE(replace_file(journal_.file_of(1), whole.substr(0, size)));
    EXPECT_EQ(rules_after_restart(), 1u);
    add_rules(journal_, 9);
    EXPECT_EQ(rules_after_restart(), 2u);
  }
}

TEST_F(Journal, DamageIsReportedUntilTheFileIsRemoved) {
  add_rules(journal_, 0);
  ASSERT_FALSE(replace_file(journal_.file_of(1), content().replace(20, 1, "?")));
  EXPECT_EQ(journal_.read(1).error().code, Code::kInvalidData);
  EXPECT_TRUE(journal_.remove(1).value());
  EXPECT_EQ(rules_after_restart(), 0u);
}

TEST_F(Journal, TwoWritersLoseNothingWhileTheFileIsCompacted) {
  const auto count_up = [this] {
    RecordJournal own(folder_.path());
    for (int i = 0; i < 20; ++i) {
      EXPECT_TRUE(own.write(1, [](records::RecordSet& set) {
        const records::Record* last = set.stored(".test", "");
        set.put(".test", "",
                {{"count", last == nullptr ? 1 : last->number("count") + 1},
                 {"filler", std::string(50'000, 'a')}});
        return std::nullopt;
      }));
    }
  };
  std::future<void> other = std::async(std::launch::async, count_up);
  count_up();
  other.get();
  EXPECT_EQ(journal_.read(1).value().stored(".test", "")->number("count"), 40u);
  EXPECT_LT(content().size(), 500'000u);
}

}  // namespace

}  // namespace failsim::node
