// How long things take, to the nanosecond; what scenarios cannot see of them.
#include "cluster/state/vm_transition.h"

#include <string>
#include <vector>

#include "cluster/state/volumes.h"
#include "tests/cluster/state/small_cluster.h"

namespace failsim {
namespace {

class VmTransitions : public SmallCluster {
 protected:
  VmTransitions() { run_vm("web", 2); }

  pb::Reply begin(VmMethod method) {
    pb::Request request;
    request.mutable_vm_method()->set_vm("web");
    request.mutable_vm_method()->set_method(static_cast<std::uint32_t>(method));
    return ask(request);
  }
  bool take_turn() {
    pb::Command command;
    command.mutable_turns()->add_vms("web");
    return !perform(command).refused_by_guard;
  }
  const pb::Vm& web() const { return *state.vm("web"); }
  Duration length() const {
    return web().operation().wait().until_ns() - web().operation().wait().since_ns();
  }
};

TEST_F(VmTransitions, ASaveTakesItsMemoryAtTheSpeedOfTheVolumeAndTellsOfEachTenth) {
  set(ObjectKind::kVolume, "volume1", "Speed", "20");
  const TaskId task = begin(VmMethod::kSave).task();
  EXPECT_EQ(length(), 10 * kSecond);
  EXPECT_FALSE(take_turn()) << "its time has not come";
  std::vector<std::uint32_t> told;
  while (web().operation().has_wait()) {
    EXPECT_EQ(web().want(), pb::GUEST_FROZEN);
    now = next_transition(state, web())->at;
    ASSERT_TRUE(take_turn());
    told.push_back(state.task(task)->progress());
  }
  EXPECT_EQ(told, (std::vector<std::uint32_t>{10, 20, 30, 40, 50, 60, 70, 80, 90, 90}));
  EXPECT_EQ(web().want(), pb::GUEST_SAVED);
}

TEST_F(VmTransitions, ANodeThatGoesThroughTheCoordinatorHasHalfTheSpeed) {
  set(ObjectKind::kVolume, "Volume1", "Speed", "1");
  set(ObjectKind::kVolume, "Volume1", "UnreachableFrom", "node-2");
  EXPECT_EQ(time_to_pass(state, "Volume1", 2, kMebibyte), 2 * kSecond);
  EXPECT_EQ(time_to_pass(state, "Volume1", 3, kMebibyte), kSecond);
  EXPECT_EQ(time_to_pass(state, "Volume1", 3, std::uint64_t{1} << 60), 365 * (24 * kHour));
}

TEST_F(VmTransitions, VolumesAreRowsLikeAnyOther) {
  pb::Request request;
  request.mutable_add_volume()->set_name("fast");
  ASSERT_EQ(ask(request).code(), 0U);
  EXPECT_NE(volume_named(state, "fast").coordinator(),
            volume_named(state, "Volume1").coordinator());
  const ClusterState copy = ClusterState::from_rows(state.rows());
  EXPECT_EQ(volume_names(copy), (std::vector<std::string>{"Volume1", "fast"}));
  EXPECT_EQ(copy.hash(), state.hash());
}

}  // namespace
}  // namespace failsim
