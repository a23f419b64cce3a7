// Checks the table of sentences and the readable form of stored reasons.
#include "cluster/event/sentence.h"

#include <set>

#include <gtest/gtest.h>

#include "cluster/event/reasons.h"
#include "cluster/event/sentence_table.h"

namespace failsim {
namespace {

std::string sentence_with(const std::string& kind, const std::string& object,
                          const std::vector<std::pair<std::string, std::string>>& fields) {
  pb::EventRecord event;
  event.set_kind(kind);
  event.set_object(object);
  for (const auto& [name, text] : fields) {
    pb::EventRecord::Field& field = *event.add_fields();
    field.set_name(name);
    field.set_text(text);
  }
  return sentence_of(event, "HV01");
}

TEST(EventSentence, EveryRowUsesOnlyTheFieldsOfItsKindInAFittingFormat) {
  for (const SentenceRow& row : sentence_rows()) {
    std::set<std::string, std::less<>> known = {"Object", "object", "node"};
    for (const EventField& field : find_event_kind(row.kind.text)->fields()) {
      const std::string name(field.name);
      known.insert(name);
      if (field.value == EventValue::kText) {
        for (const char* format : {"|cause", "|name", "|brief"}) known.insert(name + format);
      } else if (field.value == EventValue::kNumber) {
        for (const char* format :
             {"|size", "|s", "|ms", "|us", "|pages", "|rounds", "|roles", "|votes", "|earlier"}) {
          known.insert(name + format);
        }
      }
    }
    EXPECT_TRUE(row.field.empty() || row.field == "reason_code" || known.contains(row.field))
        << row.pattern;
    for (std::string_view rest = row.pattern; rest.find('{') < rest.size();) {
      rest.remove_prefix(rest.find('{') + 1);
      EXPECT_TRUE(known.contains(rest.substr(0, rest.find('}')))) << row.pattern;
    }
  }
}

TEST(EventSentence, StoredReasonsAreReworded) {
  EXPECT_EQ(reason_clause(why_after(Why::HEARTBEATS_MISSED, 2500 * kMillisecond)),
            "it missed its heartbeats for 2.5 s");
  EXPECT_EQ(reason_clause(why_at(Why::CUT_OFF, "HV02")), "it cannot reach HV02");
  Why rejoined = why(Why::OWNER_GONE);
  rejoined.set_is_in_place(true);
  EXPECT_EQ(reason_clause(rejoined), "the node has rejoined the cluster");
  EXPECT_EQ(reason_clause(why_at(Why::NODE_DRAINED, "HV02")), "HV02 is being drained");
  Why full = why(Why::NO_FREE_MEMORY);
  full.set_bytes(std::uint64_t{64} << 30);
  EXPECT_EQ(reason_clause(full), "no eligible node has 64 GiB of free memory");
}

TEST(EventSentence, UsersTextStaysAsItIs) {
  EXPECT_EQ(sentence_with("property", "vm/{node}", {{"name", "Notes"}, {"value", "heard again {"}}),
            "The property Notes of VM {node} was set to 'heard again {'.");
  EXPECT_EQ(sentence_with("node-added", "node/hv01", {}), "hv01 was added to the cluster.");
  EXPECT_EQ(reason_clause(in_words("Athens went Down.")), "Athens went Down");
}

TEST(EventSentence, AKindOfANewerReleaseIsNamed) {
  EXPECT_EQ(sentence_with("vm-cloned", "vm/web", {}),
            "An event of the unknown kind vm-cloned occurred for VM web.");
}

}  // namespace
}  // namespace failsim
