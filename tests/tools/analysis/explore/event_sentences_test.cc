// Checks that every event of generated runs reads as a whole sentence in standard terms.
#include <set>

#include <gtest/gtest.h>

#include "cluster/event/event_record.h"
#include "cluster/event/sentence.h"
#include "tools/analysis/explore/draw.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::explore {
namespace {

// These are the traces of an empty field, a field's name, a placeholder, or a private word.
constexpr std::string_view kFlaws[] = {
    "  ",      " .",    "..",     ".:",      " :",           "()",          "{",     "_id",
    "_bytes",  "_ms",   "node-0", " heard",  " silent",      " room",       " anew", " launcher",
    " store ", " seat", " verb",  "is dead", "stands still", "unknown kind"};

class SentenceReader : public scenario::Spectator {
 public:
  void seated(sim::World& world, sim::Injector&, scenario::VirtualActions&) override {
    world_ = &world;
  }
  void stepped() override {}
  void ended(const scenario::Outcome&) override {
    for (const pb::EventRecord& event : world_->checker().events()) read(event);
  }

  std::set<std::string> kinds;

 private:
  void read(const pb::EventRecord& event) {
    kinds.insert(event.kind());
    const std::string text = sentence_of(event, node_name(event.node()));
    for (const std::string_view flaw : kFlaws) {
      EXPECT_EQ(text.find(flaw), std::string::npos) << "'" << flaw << "' in: " << text;
    }
    const std::string name = event.object().substr(event.object().find('/') + 1);
    if (event.object() != "cluster" && !event.kind().starts_with("fault-")) {
      EXPECT_NE(text.find(name), std::string::npos) << name << " is missing in: " << text;
    }
    const std::string first = text.substr(0, text.find(' '));
    const bool begins_with_name = first == name || first == event_field(event, "to").text() ||
                                  first == event_field(event, "of").text();
    EXPECT_TRUE(begins_with_name || (text[0] >= 'A' && text[0] <= 'Z')) << text;
    EXPECT_TRUE(text.ends_with('.')) << text;
  }

  sim::World* world_ = nullptr;
};

class EventSentences : public testing::TestWithParam<std::uint64_t> {};

TEST_P(EventSentences, AreWholeAndUseStandardTerms) {
  SentenceReader reader;
  for (std::uint64_t seed = 1; seed <= GetParam(); ++seed) {
    scenario::run_virtual(draw(seed), {.skips_refused_faults = true, .spectator = &reader});
  }
  EXPECT_GE(reader.kinds.size(), 30U);
  EXPECT_TRUE(reader.kinds.contains("migration-failed"));
}

INSTANTIATE_TEST_SUITE_P(Seeds, EventSentences, testing::Values(15));
INSTANTIATE_TEST_SUITE_P(Deep, EventSentences, testing::Values(300));

}  // namespace
}  // namespace failsim::explore
