#include "cluster/leader/target_storage.h"

#include "cluster/leader/migration_conductor.h"
#include "tests/cluster/leader/leader_story.h"

namespace failsim {
namespace {

// The VM "web" is in the Setup phase of a migration from node-2 to node-3, which is ready.
class ProbedTarget : public LeaderStory {
 protected:
  static constexpr NodeId kTarget = 3;

  ProbedTarget() {
    create_vm("web", 2);
    settle("web");
    pb::Command command;
    command.mutable_request()->mutable_migrate()->set_vm("web");
    command.mutable_request()->mutable_migrate()->set_target(kTarget);
    ask(command);
    says(kTarget, pb::TRANSFER_READY);
  }

  const pb::Vm& web() const { return *state.vm("web"); }
  void says(NodeId side, pb::TransferStatus status) {
    pb::PeerMessage::Report::Transfer transfer;
    transfer.set_job(web().job());
    transfer.set_attempt(state.job_of(web())->job().attempt());
    transfer.set_status(status);
    conductor.report(side, transfer, index);
  }
  // Returns the command about the job, which is empty if there is none.
  pb::Command decide() {
    auto commands = proposals([this](Decision& decision) {
      conductor.decide(decision, web());
      storage.decide(decision, web());
    });
    for (const auto& [node, number] : storage.take_requests()) asked[node] = number;
    return commands[migration_key("web")];
  }
  bool waits() { return decide().body_case() == pb::Command::BODY_NOT_SET; }
  void replies(std::uint64_t number, bool has_succeeded) {
    pb::PeerMessage::StorageProbeReply reply;
    reply.set_number(number);
    reply.set_has_succeeded(has_succeeded);
    storage.take(kTarget, reply);
  }

  MigrationConductor conductor;
  TargetStorage storage;
  std::map<NodeId, std::uint64_t> asked;
};

TEST_F(ProbedTarget, MoveNeedsAProbeThatBeganAfterTheSourceConverged) {
  ASSERT_TRUE(waits());
  const std::uint64_t in_setup = asked.at(kTarget);
  replies(in_setup, true);
  perform(decide());
  says(2, pb::TRANSFER_CONVERGED);
  ASSERT_TRUE(waits());
  replies(in_setup, true);
  EXPECT_TRUE(waits());
  replies(asked.at(kTarget), true);
  EXPECT_EQ(decide().advance_migration().to_phase(),
            static_cast<std::uint32_t>(MigrationState::kMove));
}

TEST_F(ProbedTarget, ATargetThatDoesNotReplyIsNotSaidToLackStorage) {
  const Time end = now + 2 * kTargetStorageLimit;
  for (; now < end; now += kStorageProbeInterval) ASSERT_TRUE(waits());
  replies(asked.at(kTarget), true);
  EXPECT_TRUE(decide().has_advance_migration());
}

TEST_F(ProbedTarget, ATargetWhoseProbesKeepFailingEndsTheMigration) {
  const Time end = now + kTargetStorageLimit;
  for (; now < end; now += kStorageProbeInterval) {
    ASSERT_TRUE(waits());
    replies(asked.at(kTarget), false);
  }
  EXPECT_EQ(
      decide().abort_migration().message(),
      "The target node-3 cannot reach the Cluster Shared Volume, so VM 'web' does not move there.");
}

}  // namespace
}  // namespace failsim
