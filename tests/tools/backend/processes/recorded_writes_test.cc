// What was acknowledged is looked for in every later read of a recorded cluster.
#include "tools/backend/processes/recording/recorded_writes.h"

#include <gtest/gtest.h>

#include "tests/storage/recorded_run.h"

namespace failsim::cli {
namespace {

class RecordedWritesTest : public testing::Test {
 protected:
  RecordedWritesTest() { run_.run(4); }

  static pb::Request create(const std::string& vm, std::uint64_t sequence = 1) {
    pb::Request request;
    request.set_client("test");
    request.set_sequence(sequence);
    request.mutable_create_vm()->set_name(vm);
    return request;
  }
  static pb::Request describe(const std::string& text, std::uint64_t sequence) {
    pb::Request request;
    request.set_client("test");
    request.set_sequence(sequence);
    request.mutable_set_property()->set_kind("node");
    request.mutable_set_property()->set_object("node-1");
    request.mutable_set_property()->set_name("description");  // in any case
    request.mutable_set_property()->set_value(encode_value(Value::sz(text)).take());
    return request;
  }
  void acknowledge(const pb::Request& request) {
    pb::Reply reply;
    reply.set_index(7);
    writes_.answered(request, reply, checker_);
  }
  void begin_read() { writes_.read_begins(reader_, ++token_); }
  // The state has neither VMs nor descriptions.
  void end_read() {
    writes_.read_ends(reader_, ReadAllowed{token_, 0}, run_.member().state(), checker_);
  }
  std::size_t lost() const { return checker_.violations().size(); }
  bool was_looked() const { return checker_.findings().evaluations().contains("S7"); }

  RecordedRun run_;
  RecordedWrites writes_;
  history::Checker checker_{[] { return Time{0}; }, nullptr};
  const handover::Process reader_{1, 1};
  std::uint64_t token_ = 0;
};

TEST_F(RecordedWritesTest, AnAcknowledgedVmThatIsGoneIsFound) {
  writes_.asked(create("web"), checker_);
  acknowledge(create("web"));
  begin_read();
  end_read();
  ASSERT_EQ(lost(), 1u);
  EXPECT_EQ(checker_.violations()[0].label, "S7");
}

TEST_F(RecordedWritesTest, AnAcknowledgedValueThatIsGoneIsFound) {
  writes_.asked(describe("old", 1), checker_);
  acknowledge(describe("old", 1));
  begin_read();
  end_read();
  EXPECT_EQ(lost(), 1u);
}

TEST_F(RecordedWritesTest, AReadThatBeganBeforeTheAnswerMayMissIt) {
  writes_.asked(create("web"), checker_);
  begin_read();
  acknowledge(create("web"));
  end_read();
  EXPECT_FALSE(was_looked());
}

TEST_F(RecordedWritesTest, WhatWasNeverAnsweredMayBeThereOrNot) {
  writes_.asked(create("web"), checker_);
  writes_.asked(create("web"), checker_);  // again, at another node
  begin_read();
  end_read();
  EXPECT_EQ(lost(), 0u);
}

TEST_F(RecordedWritesTest, ADeletedVmIsExpectedToBeGone) {
  writes_.asked(create("web"), checker_);
  acknowledge(create("web"));
  pb::Request request = create("", 2);
  request.mutable_delete_vm()->set_vm("web");
  writes_.asked(request, checker_);
  acknowledge(request);
  begin_read();
  end_read();
  EXPECT_TRUE(was_looked());
  EXPECT_EQ(lost(), 0u);
}

}  // namespace
}  // namespace failsim::cli
