// A run that is written down and read again is the same run, and a damaged history is told.

#include "tools/check/history.h"

#include <sstream>

#include <gtest/gtest.h>

#include "tests/tools/check/report/recorded_run.h"
#include "tools/check/judge.h"

namespace failsim::history {
namespace {

const RunIdentity kRun{"a title", "failsim simulate --seed 1", "virtual"};

class Deaf : public Sink {
 public:
  void take(Time, const Fact&) override {}
};

class Judging : public Sink {
 public:
  void take(Time now, const Fact& fact) override { judge.take(now, fact); }
  Judge judge;
};

std::string written(const std::vector<std::pair<Time, Fact>>& facts) {
  std::ostringstream out;
  HistoryWriter writer(out, kRun);
  for (const auto& [at, fact] : facts) writer.take(at, fact);
  return out.str();
}

Result<HistoryEnd> read(const std::string& history) {
  std::istringstream in(history);
  Deaf deaf;
  return read_history(in, deaf);
}

TEST(History, EveryFactOfARunIsReadAsItWasWritten) {
  const RecordedRun run = record_seed(3);
  std::istringstream in(run.history);
  std::ostringstream copy;
  HistoryWriter again(copy, RunIdentity{"seed 3", "failsim simulate", "virtual"});
  const Result<HistoryEnd> end = read_history(in, again);
  ASSERT_TRUE(end.ok()) << end.error().message;
  EXPECT_GT(end.value().facts, 1000u);
  EXPECT_FALSE(end.value().is_torn);
  EXPECT_EQ(copy.str(), run.history);
}

// Releases have stored these keys, so renaming a member of a fact must not change them.
TEST(History, EveryKindKeepsItsStoredForm) {
  const std::string history = written({}) + std::string(R"(
{"time_ns":1,"kind":"cluster","nodes":[1,2],"memory_bytes":[512,1024],"names":["HV01","HV02"]}
{"time_ns":1,"kind":"detection-time","node":1,"length_ns":1500000000,"lease_ns":9000000000}
{"time_ns":1,"kind":"process-started","node":6}
{"time_ns":1,"kind":"service-restarted","node":5,"incarnation":"369134d16","boot":"2d21261e7"}
{"time_ns":1,"kind":"process-ended","node":5,"incarnation":"16d08f908","computer_is_on":true}
{"time_ns":1,"kind":"process-stopped","node":3}
{"time_ns":1,"kind":"process-continued","node":2}
{"time_ns":1,"kind":"unheard","node":1,"of":3,"since_ns":750000000}
{"time_ns":1,"kind":"called-silent","leader":3,"node":2}
{"time_ns":1,"kind":"votes","leader":3,"voters":[1,2,3,4,5],"is_change":true,"is_early":false}
{"time_ns":1,"kind":"leads","node":3,"term":1}
{"time_ns":1,"kind":"appended","node":4,"index":48,"term":1,"checksum":923623}
{"time_ns":1,"kind":"committed","node":4,"index":48,"term":1,"checksum":923623}
{"time_ns":1,"kind":"stored","node":6,"sequence":3,"hard_state":{"term":"1"},"last":{"index":"35","term":"1","checksum":78109647}}
{"time_ns":1,"kind":"synced","node":3,"sequence":1}
{"time_ns":1,"kind":"state-hash","node":4,"index":64,"hash":"8b1596231f4fb56"}
{"time_ns":1,"kind":"event","node":3,"number":69,"record":{"number":"69","kind":"node-evicted"}}
{"time_ns":1,"kind":"task","node":4,"task":{"id":"4"}}
{"time_ns":1,"kind":"node","node":3,"row":{"id":1,"name":"node-1"}}
{"time_ns":1,"kind":"vm","node":5,"migration_state":2,"vm":{"name":"vm-1"},"job":{"id":"3"}}
{"time_ns":1,"kind":"lease","node":3,"incarnation":"1cd74f2eb","until_ns":3574678163}
{"time_ns":1,"kind":"guests-stopped","node":5,"incarnation":"16d08f908","computer_is_on":true}
{"time_ns":1,"kind":"executes","node":1,"vm":"vm-2","until_ns":3625257707,"incarnation":"17bbe4463","recovery":0,"epoch":2}
{"time_ns":1,"kind":"stops","node":1,"vm":"vm-2","incarnation":"17bbe4463"}
{"time_ns":1,"kind":"guest-begins","node":4,"vm":"vm-1","counter":6}
{"time_ns":1,"kind":"image-ordered","node":5,"vm":"vm-2","incarnation":"1d11dee8f","job":4}
{"time_ns":1,"kind":"round","node":3,"vm":"vm-1","job":2,"attempt":13,"round":1,"max_rounds":4,"bytes_sent":57344,"dirty_bytes":8192,"is_decided":true,"decision":"switch"}
{"time_ns":1,"kind":"memory-received","node":2,"job":9,"attempt":46,"bytes":8192}
{"time_ns":1,"kind":"image-verified","node":5,"vm":"vm-2","job":4,"match":true}
{"time_ns":1,"kind":"memory","node":1,"used_bytes":524288,"memory_bytes":1619001344}
{"time_ns":1,"kind":"volume","vm":"vm-2","recovery":0,"epoch":2,"counter":1,"node":1,"writer":"17bbe4463","count":1}
{"time_ns":1,"kind":"ownership","vm":"vm-1","node":4,"incarnation":"10afae9f9","recovery":0,"epoch":1}
{"time_ns":1,"kind":"step","vm":"vm-2","step":"Complete","job":4,"phase":"data-transfer","node":5,"incarnation":"1d11dee8f","recovery":0,"epoch":3,"decided_on_recovery":1,"decided_on_epoch":2}
{"time_ns":1,"kind":"trace-expected","vm":"vm-1","runs":true}
{"time_ns":1,"kind":"sent","id":77,"from":3,"to":1,"type":"append","term":1,"index":1}
{"time_ns":1,"kind":"received","id":62}
{"time_ns":1,"kind":"fault-injected","id":2,"text":"grey node-4 for=1680ms","nodes":[4]}
{"time_ns":1,"kind":"fault-healed","id":1}
{"time_ns":1,"kind":"link","from":1,"to":3,"open":true}
{"time_ns":1,"kind":"faults-ended"}
{"time_ns":1,"kind":"initial-property","object":"cluster","name":"Profile","value":"2016"}
{"time_ns":1,"kind":"slots-formed","most":1}
{"time_ns":1,"kind":"clock-rate","node":4,"ppm":-301}
{"time_ns":1,"kind":"write-began","name":"Description of cluster ","value":"value 1"}
{"time_ns":1,"kind":"write-acknowledged","name":"Description of cluster ","value":"value 1"}
{"time_ns":1,"kind":"read","name":"Description of cluster ","value":"value 1"}
{"time_ns":1,"kind":"answered","request":"operator-1:1","answer":"code 0, task 1, returns 0, job state 0, entry 7"}
{"time_ns":1,"kind":"told","quorum":true,"leader":4,"nodes":[{"id":1,"state":2}],"vms":[{"name":"vm-1","state":1,"owner":2,"stands_still":true}]}
{"time_ns":1,"kind":"held","node":2,"memory_bytes":1572864,"guests":[{"vm":"vm-1","boot_id":1,"held_by_transfer":false}],"transfers":[{"vm":"vm-2","job":4}],"vms":[{"vm":{"name":"vm-1"}}],"in_flight":[4]}
{"time_ns":1,"kind":"cancel-accepted","job":3}
{"time_ns":1,"kind":"expectation","rule":"S36","held":true,"text":""}
{"time_ns":1,"kind":"event","node":1,"number":69}
{"time_ns":1,"kind":"vm","node":5,"migration_state":0,"vm":{"name":"vm-1"}}
{"time_ns":1,"kind":"process-ended","node":5,"incarnation":"16d08f908"}
{"time_ns":1,"kind":"complaint","node":1,"text":"It said \"no\"."}
{"time_ns":1,"kind":"called-cut-off","leader":1,"node":2,"from":3}
{"time_ns":1,"kind":"hands-over","leader":1}
{"time_ns":1,"kind":"damaged-frame","from":1,"to":2,"is_accepted":false}
{"time_ns":1,"kind":"rows-replaced","node":1}
{"time_ns":1,"kind":"pinned-by-local-file","vm":"vm-1"}
{"time_ns":1,"kind":"write-refused","name":"a","value":"b"}
{"time_ns":1,"kind":"disk-replaced","node":2}
{"time_ns":1,"kind":"violation","rule":"S1","text":"Two nodes lead."}
)").substr(1);
  std::istringstream in(history);
  std::ostringstream copy;
  HistoryWriter again(copy, kRun);
  const Result<HistoryEnd> end = read_history(in, again);
  ASSERT_TRUE(end.ok()) << end.error().message;
  EXPECT_EQ(copy.str(), history);
}

TEST(History, AJudgeOfTheHistoryFindsWhatTheRunFound) {
  const RecordedRun run = record_seed(7);
  std::istringstream in(run.history);
  Judging second;
  ASSERT_TRUE(read_history(in, second).ok());
  EXPECT_EQ(second.judge.findings().evaluations(), run.result.evaluations);
  EXPECT_EQ(second.judge.findings().violations().size(), run.result.violations.size());
}

TEST(History, RecordingARunDoesNotChangeIt) {
  // In 55 a modelled VM begins to migrate between two renewals of its lease.
  for (const std::uint64_t seed : {5u, 55u}) {
    EXPECT_EQ(explore::run_drawn(explore::draw(seed, 3)).trace_hash,
              record_seed(seed).result.trace_hash);
  }
}

TEST(History, ItsFirstLineTellsTheRun) {
  const Result<HistoryEnd> end = read(written({}));
  ASSERT_TRUE(end.ok());
  EXPECT_EQ(end.value().run, kRun);
}

TEST(History, ATornLastLineIsLeftOutAndTold) {
  std::string history = written({{1, ProcessStarted{1}}, {2, ProcessStarted{2}}});
  history.resize(history.size() - 5);
  const Result<HistoryEnd> end = read(history);
  ASSERT_TRUE(end.ok());
  EXPECT_TRUE(end.value().is_torn);
  EXPECT_EQ(end.value().facts, 1u);
}

// Of a program that knew no isolation: a lease was as long as the detection time.
TEST(History, AnOlderOneIsReadAsItWasMeant) {
  std::string history = written({{5, DetectionTime{1, 750, 750}}});
  const std::string added = ",\"lease_ns\":750";
  ASSERT_NE(history.find(added), std::string::npos) << history;
  history.erase(history.find(added), added.size());
  std::istringstream in(history);
  std::ostringstream copy;
  HistoryWriter again(copy, kRun);
  ASSERT_TRUE(read_history(in, again).ok());
  EXPECT_NE(copy.str().find(added), std::string::npos) << copy.str();
}

TEST(History, ADamagedLineIsToldByItsNumber) {
  const std::string history = written({{1, ProcessStarted{1}}});
  for (const char* line :
       {"{\"time_ns\":2,\"kind\":\"process-started\"}", "{\"time_ns\":2,\"kind\":\"nonsense\"}",
        "{\"time_ns\":0,\"kind\":\"process-started\",\"node\":1}", "{\"time_ns\":2,",
        "{\"time_ns\":2,\"kind\":\"process-started\",\"node\":-1}",
        "{\"time_ns\":2,\"kind\":\"event\",\"node\":1,\"number\":7}"}) {
    const Result<HistoryEnd> end = read(history + line + "\n" + "{\"time_ns\":3}\n");
    ASSERT_FALSE(end.ok()) << line;
    EXPECT_EQ(end.error().code, Code::kInvalidData);
    EXPECT_NE(end.error().message.find("Line 3"), std::string::npos) << end.error().message;
  }
}

TEST(History, WhatIsNoHistoryIsRefused) {
  for (const char* content : {"", "{}\n", "{\"failsim_history\":999}\n", "<html>\n"}) {
    EXPECT_FALSE(read(content).ok()) << content;
  }
}

TEST(History, HeartbeatsAreLeftOut) {
  Sent beat;
  beat.id = 1;
  beat.type = "heartbeat";
  EXPECT_EQ(written({{1, beat}, {2, Received{1}}}), written({}));
}

}  // namespace
}  // namespace failsim::history
