#include "node/journal/action_journal.h"

#include <csignal>
#include <fstream>
#include <random>

#include <gtest/gtest.h>

#include "node/incident/evidence_json.h"
#include "tests/temporary_directory.h"

namespace failsim::incident {
namespace {

class JournalOfActions : public testing::Test {
 protected:
  // The notes are written at 10 s, 20 s and so on.
  void write(ActionNote note) {
    note.action.start_ns = now_ += 10 * kSecond;
    ASSERT_FALSE(journal_.maintain());
    ASSERT_FALSE(journal_.append(note));
  }
  void inject(std::uint64_t id, const std::string& line, NodeId performer = kNoNode) {
    write(injection_note(id, fault::parse_order(line).value(), performer));
  }
  Evidence read() const {
    Evidence evidence;
    journal_.add_to(evidence);
    return evidence;
  }
  std::string periods() const {
    std::string text;
    for (const Action& action : read().actions)
      text += std::to_string(action.start_ns / kSecond) + "-" +
              std::to_string(action.end_ns / kSecond) + " ";
    return text;
  }

  const TemporaryDirectory directory_;
  const node::ActionJournal journal_{directory_.path()};
  std::int64_t now_ = 0;
};

TEST_F(JournalOfActions, AFaultLastsUntilItsLastPartIsHealedOrHasDied) {
  inject(1, "link-cut node-1->node-2", 1);
  inject(1, "link-cut node-2->node-1", 2);
  write(fault_note(ActionNote::What::kHealed, 1, 1));
  EXPECT_EQ(periods(), "10-0 ");
  write(action_note(Action::Kind::kExit, 2));
  EXPECT_EQ(periods(), "10-40 40-0 ");
  EXPECT_EQ(read().actions[0].links, (std::vector<fault::Link>{{1, 2}, {2, 1}}));
}

TEST_F(JournalOfActions, OnlyAnExitThatNobodyCausedIsAnAction) {
  write(signal_note(SIGKILL, 1));
  inject(1, "power-off node-2");
  for (const NodeId node : {1U, 2U, 3U}) write(action_note(Action::Kind::kExit, node));
  write({ActionNote::What::kStarted, 1});
  EXPECT_EQ(periods(), "10-60 20-0 50-0 ");
}

TEST_F(JournalOfActions, TheIdOfAFaultIsUsedAgainAfterARestartOfTheCluster) {
  inject(1, "freeze node-2");
  write(action_note(Action::Kind::kStopCluster));
  write({ActionNote::What::kStarted, 1});
  inject(1, "freeze node-3");
  EXPECT_EQ(periods(), "10-20 20-30 40-0 ");
}

TEST_F(JournalOfActions, ATornLineCostsOnlyItself) {
  write(signal_note(SIGSTOP, 1));
  std::ofstream(directory_.path() + "/actions/journal.jsonl", std::ios::app) << "\n{\"start";
  write(signal_note(SIGCONT, 1));
  EXPECT_EQ(periods(), "10-20 ");
  EXPECT_EQ(read().gaps.size(), 1U);
}

TEST_F(JournalOfActions, DiscardsItsOlderHalfAndSaysSo) {
  const std::string line(node::ActionJournal::kHalfBytes, 'x');
  for (const NodeId node : {1U, 2U}) write(action_note(Action::Kind::kExit, node, line));
  EXPECT_TRUE(read().gaps.empty());
  write(action_note(Action::Kind::kExit, 3));
  EXPECT_EQ(periods(), "20-0 30-0 ");
  EXPECT_EQ(read().gaps.size(), 1U);
}

TEST_F(JournalOfActions, EvidenceSurvivesItsFileAndDamageNeverReachesTheState) {
  inject(7, "link-cut node-1<->node-2");
  Evidence evidence = read();
  pb::Bootstrap bootstrap;
  bootstrap.add_nodes()->set_id(1);
  evidence.state = ClusterState::born(bootstrap);
  evidence.local_events[1] = {{5, 1135, 3, {"a b"}}};
  evidence.view = {1, quorum_view(evidence.state, [](NodeId) { return true; }), true, true};
  const std::string text = encode_evidence(evidence);
  EXPECT_EQ(encode_evidence(decode_evidence(text).value()), text);
  std::mt19937 random(1);
  for (int i = 0; i < 500; ++i) {
    std::string damaged = text;
    const std::size_t at = random() % text.size();
    damaged[at] = text[random() % text.size()];
    const Result<Evidence> found = decode_evidence(damaged);
    EXPECT_TRUE(found ? found.value().state.hash() == evidence.state.hash()
                      : found.error().code == Code::kInvalidData);
  }
}

}  // namespace
}  // namespace failsim::incident
