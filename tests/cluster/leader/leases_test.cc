// The lengths and bounds of leases when settings, leaders and the functional level change.
#include "cluster/state/leases.h"

#include "cluster/leader/lease_bound_watch.h"
#include "tests/cluster/leader/leader_story.h"

namespace failsim {
namespace {

class Leases : public LeaderStory {
 protected:
  void set(const std::string& name, std::uint32_t value) {
    pb::Command command;
    pb::Request::SetProperty& write = *command.mutable_request()->mutable_set_property();
    write.set_kind("cluster");
    write.set_name(name);
    write.set_value(encode_value(Value::dword(value)).take());
    ask(command);
  }
  void pass(Duration time) {
    for (const Time end = now + time; now < end; now += kSecond) {
      const auto decide = [this](Decision& decision) {
        vms.decide(decision);
        roles.decide(decision);
      };
      for (const auto& [key, command] : proposals(decide)) perform(command);
    }
  }
  pb::Command down(NodeId node) const {
    pb::Command command;
    command.mutable_node_down()->set_node(node);
    command.mutable_node_down()->set_incarnation(process(node));
    *command.mutable_node_down()->mutable_leases_left() = leases.left(node, now);
    return command;
  }

  LeaseBoundWatch vms{LeaseKind::kVms};
  LeaseBoundWatch roles{LeaseKind::kRoles};
};

TEST_F(Leases, TheRoleLeaseDoesNotIncludeTheIsolationPeriod) {
  set("ResiliencyDefaultPeriod", 240);
  EXPECT_EQ(leases.grantable(state, 2, process(2)).value().roles, detection);
  EXPECT_EQ(lease_bounds(state).roles, detection);
  EXPECT_EQ(lease_bounds(state).vms, state.lease_length());
}

TEST_F(Leases, AHigherThresholdRaisesTheRoleBoundAtOnce) {
  set("ResiliencyDefaultPeriod", 240);
  set("SameSubnetThreshold", 40);
  const Duration longer = state.detection_time();
  set("SameSubnetThreshold", 5);
  pass(longer);
  EXPECT_EQ(lease_bounds(state).roles, longer);
  pass(3 * kSecond);
  EXPECT_EQ(lease_bounds(state).roles, state.detection_time());
}

TEST_F(Leases, ASecondDecreaseRestartsTheWait) {
  set("ResiliencyDefaultPeriod", 240);
  set("ResiliencyDefaultPeriod", 200);
  pass(239 * kSecond);
  const Duration granted = state.lease_length();
  set("ResiliencyDefaultPeriod", 0);
  pass(granted);
  EXPECT_GE(lease_bounds(state).vms, granted);
}

TEST_F(Leases, NoGrantContradictsAPendingEntry) {
  set("ResiliencyDefaultPeriod", 240);
  leases.proposed(down(2));
  EXPECT_FALSE(leases.grantable(state, 2, process(2)));
  pb::Command lower;
  lower.mutable_set_lease_bound()->set_to_ns(detection);
  leases.proposed(lower);
  EXPECT_EQ(leases.grantable(state, 3, process(3)).value().vms, detection);
}

TEST_F(Leases, ANewLeaderWaitsForTheRestOfALeaseUnlessTheNodeMayHaveAnother) {
  const LeaseTimes lengths{260 * kSecond, 20 * kSecond};
  leases.grant(2, now, lengths);
  now += lengths.roles;
  const pb::Command command = down(2);
  perform(command);
  LeaseGrantor successor;
  successor.applied(state, command, now);
  now += 100 * kSecond;
  successor.elected(now, lengths);
  EXPECT_GE(successor.ends(2), leases.ends(2));
  EXPECT_LT(successor.ends(2), leases.ends(2) + kSecond);

  std::vector<pb::Command> doubts(3);
  doubts[0].mutable_node_up()->set_node(2);
  doubts[1].mutable_node_joined()->set_node(2);
  doubts[2].mutable_force_quorum();
  for (const pb::Command& doubt : doubts) {
    LeaseGrantor copy = successor;
    copy.applied(state, doubt, now);
    EXPECT_GT(copy.ends(2), now + lengths.vms);
  }
  successor.snapshot_installed();
  EXPECT_GT(successor.ends(2), now + lengths.vms);
}

}  // namespace
}  // namespace failsim
