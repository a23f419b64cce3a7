// Each test gives S38 a cluster that ignores one kind of loss.
#include "tools/check/invariants/dependency.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/vm/vm_state.h"

namespace failsim::invariants {
namespace {

class IgnoredLoss : public testing::Test {
 protected:
  IgnoredLoss() {
    pb::Bootstrap bootstrap;
    for (NodeId id = 1; id <= 3; ++id) bootstrap.add_nodes()->set_id(id);
    state_ = ClusterState::born(bootstrap);
    for (NodeId id = 1; id <= 3; ++id) {
      pb::Node node = *state_.node(id);
      node.set_state(pb::NODE_UP);
      state_.put(node);
    }
    vm_.set_name("web");
    vm_.set_owner(1);
    vm_.set_state(static_cast<std::uint32_t>(VmState::kRunning));
    state_.put(vm_);
  }

  void attach(const std::string& path) {
    pb::Hardware hardware;
    hardware.set_vm("web");
    hardware.mutable_settings()->add_drives()->set_path(path);
    state_.put(hardware);
  }
  void add_offline_volume() {
    pb::SharedVolume volume;
    volume.set_name("data");
    volume.set_is_offline(true);
    state_.put(volume);
  }
  void enable(const char* name) {
    state_.put_property(ObjectKind::kCluster, "", name, Value::dword(1));
  }

  std::string reports_within(Duration time = 60 * kSecond) {
    const auto executes = [this](const pb::Vm&) { return is_executing_; };
    std::string reports;
    for (const Time end = now_ + time; now_ < end; now_ += kSecond) {
      for (const std::string& sentence : checker_.sample(state_, losses_, executes, now_))
        reports += sentence + ".";
    }
    return reports;
  }

  ClusterState state_;
  pb::Vm vm_;
  HardwareLosses losses_;
  bool is_executing_ = true;
  DependencyChecker checker_;
  Time now_ = 0;
};

TEST_F(IgnoredLoss, AHostIsReportedOnceAndOnlyAfterTheClusterHadTimeToReact) {
  EXPECT_EQ(reports_within(), "");
  losses_.members = {1};
  for (int election = 0; election < 10; ++election) {
    EXPECT_EQ(reports_within(state_.detection_time() + state_.lease_length()), "");
    checker_.restart();
  }
  EXPECT_EQ(reports_within(), "group web is Online although its host node-1 is gone.");
}

TEST_F(IgnoredLoss, OnlyAVmThatWaitsForAnotherGroupMayStayOnlineForLonger) {
  const std::string report = "group web is Online although its host node-1 is gone.";
  const Duration usual = state_.detection_time() + state_.cluster().lease_bound_ns() + 8 * kSecond;
  losses_.members = {1};
  EXPECT_EQ(reports_within(usual), report);

  vm_.set_name("db");
  vm_.set_owner(2);
  state_.put(vm_);
  state_.put_property(ObjectKind::kGroup, "web", "ProviderNames", Value::multi_sz({"db"}));
  checker_.restart();
  EXPECT_EQ(reports_within(usual), "");
  EXPECT_EQ(reports_within(10 * kSecond), report);
}

TEST_F(IgnoredLoss, TheVolumeOfAParentDiskCountsWhileTheGuestExecutes) {
  pb::Disk child;
  child.set_path(R"(C:\ClusterStorage\Volume1\child.vhdx)");
  child.set_parent(R"(c:\clusterstorage\DATA\parent.vhdx)");
  state_.put(child);
  attach(child.path());
  add_offline_volume();
  is_executing_ = false;
  EXPECT_EQ(reports_within(), "");
  is_executing_ = true;
  EXPECT_EQ(reports_within(), "VM web runs although the volume of " + child.parent() + " is gone.");
}

TEST_F(IgnoredLoss, AVolumeWithASimilarNameDoesNotCount) {
  attach(R"(C:\ClusterStorage\data2\a.vhdx)");
  add_offline_volume();
  EXPECT_EQ(reports_within(), "");
}

TEST_F(IgnoredLoss, AVolumeMustNoticeItsLostCopies) {
  is_executing_ = false;
  losses_.members = {2};
  EXPECT_EQ(reports_within(), "");
  enable("S2DEnabled");
  EXPECT_EQ(reports_within(), "volume Volume1 is not degraded although one of its copies is gone.");
  state_.put_property(ObjectKind::kVolume, "Volume1", "Resiliency", Value::dword(1));
  EXPECT_EQ(reports_within(), "volume Volume1 is Active although too many of its copies are gone.");
}

TEST_F(IgnoredLoss, ALocalDiskDoesNotFollowItsVm) {
  attach(R"(D:\a.vhdx)");
  EXPECT_EQ(reports_within(), "");
  vm_.set_owner(2);
  state_.put(vm_);
  EXPECT_EQ(reports_within(), "VM web runs although its local disk has stayed on node-1.");
}

TEST_F(IgnoredLoss, AnAdapterNeedsItsSwitchAndItsInterface) {
  const std::string report =
      "VM web is connected although node-1 has lost the switch LAN or its network.";
  state_.put_property(ObjectKind::kVm, "web", "VirtualSwitch", Value::sz("LAN"));
  EXPECT_EQ(reports_within(), report);
  state_.put_property(ObjectKind::kNode, "node-1", "VirtualSwitches", Value::multi_sz({"LAN"}));
  EXPECT_EQ(reports_within(), "");
  losses_.interfaces.emplace(1, 1);
  EXPECT_EQ(reports_within(), report);
}

TEST_F(IgnoredLoss, AnAddressNeedsTheInterfaceOfItsOwnNode) {
  pb::Resource address;
  address.set_name("address");
  address.set_group("web");
  address.set_type("IP Address");
  address.set_state(pb::RESOURCE_ONLINE);
  state_.put(address);
  losses_.interfaces.emplace(2, 1);
  EXPECT_EQ(reports_within(), "");
  losses_.interfaces.emplace(1, 1);
  EXPECT_EQ(reports_within(), "resource address is Online although node-1 has lost its network.");
}

TEST_F(IgnoredLoss, AWitnessNeedsItsShare) {
  pb::Cluster cluster = state_.cluster();
  cluster.set_witness(kShareWitness);
  cluster.set_seated_witness(kShareWitness);
  state_.put(cluster);
  losses_.members = {kShareWitness};
  EXPECT_EQ(reports_within(), "the witness is Online although it is gone.");
}

}  // namespace
}  // namespace failsim::invariants
