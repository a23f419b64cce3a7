// Which files and volumes a VM needs, and which requests their loss stops.
#include "cluster/state/vm_files.h"

#include "cluster/state/needs.h"
#include "cluster/state/vm_transition.h"
#include "tests/cluster/planner/planned_cluster.h"

namespace failsim {
namespace {

class VmFiles : public testing::Test, public PlannedCluster {
 protected:
  using List = std::vector<std::string>;

  VmFiles() {
    for (const char* name : {"data", "data2"})
      ask([&](pb::Request& request) { request.mutable_add_volume()->set_name(name); });
    create("web", 1, 64);
  }

  static std::string on(const std::string& volume, const std::string& file) {
    return R"(C:\ClusterStorage\)" + volume + "\\" + file;
  }
  const pb::Vm& web() const { return *state.vm("web"); }
  Code code_of(const std::function<void(pb::Request&)>& fill) {
    return static_cast<Code>(ask(fill).code());
  }
  Code create_disk(const std::string& path, const std::string& parent = "") {
    return code_of([&](pb::Request& request) {
      request.mutable_create_disk()->set_path(path);
      request.mutable_create_disk()->set_parent(parent);
      request.mutable_create_disk()->set_size_bytes(parent.empty() ? kGibibyte : 0);
    });
  }
  Code attach(const std::string& path) {
    return code_of([&](pb::Request& request) {
      request.mutable_add_drive()->set_vm("web");
      request.mutable_add_drive()->set_path(path);
      request.mutable_add_drive()->set_dvd(path.ends_with(".iso"));
    });
  }
  Code set_folder(const std::string& folder) {
    return code_of([&](pb::Request& request) {
      request.mutable_set_vm()->set_vm("web");
      request.mutable_set_vm()->set_folder(folder);
    });
  }
  Code detach(std::uint32_t location) {
    return code_of([&](pb::Request& request) {
      request.mutable_remove_drive()->set_vm("web");
      request.mutable_remove_drive()->mutable_place()->set_location(location);
    });
  }
  Code checkpoint() {
    return code_of(
        [](pb::Request& request) { request.mutable_create_checkpoint()->set_vm("web"); });
  }
  void lose(const std::string& volume) {
    ask([&](pb::Request& request) { request.mutable_offline_volume()->set_volume(volume); });
  }
};

TEST_F(VmFiles, AVmNeedsTheParentsOfItsDisksInAnyLetterCase) {
  ASSERT_EQ(create_disk(on("DATA2", "base.vhdx")), Code::kOk);
  ASSERT_EQ(create_disk(on("Volume1", "middle.vhdx"), on("data2", "BASE.vhdx")), Code::kOk);
  ASSERT_EQ(create_disk(on("Volume1", "top.vhdx"), on("Volume1", "middle.vhdx")), Code::kOk);
  ASSERT_EQ(attach(on("volume1", "TOP.vhdx")), Code::kOk);
  EXPECT_EQ(volumes_of(state, web()), (List{"Volume1", "data2"}));
  EXPECT_EQ(vms_on_volume(state, "data"), List());
  EXPECT_EQ(vms_on_volume(ClusterState::from_rows(state.rows()), "data2"), List{"web"});
  lose("data2");
  EXPECT_TRUE(is_held_still(state, web()));
  EXPECT_EQ(interrupting_need(state, web()).value_or(Need{}).name, "data2");
}

TEST_F(VmFiles, DetachingTheLostDiskLetsTheGuestContinue) {
  ASSERT_EQ(attach(on("data", "logs.vhdx")), Code::kOk);
  lose("data");
  EXPECT_EQ(checkpoint(), Code::kInvalidState);
  EXPECT_EQ(create_disk(on("data", "new.vhdx")), Code::kInvalidState);
  EXPECT_EQ(attach(on("data", "other.vhdx")), Code::kInvalidState);
  ASSERT_EQ(detach(1), Code::kOk);
  EXPECT_FALSE(is_held_still(state, web()));
  EXPECT_EQ(vms_on_volume(state, "data"), List());
  EXPECT_EQ(checkpoint(), Code::kOk);
}

TEST_F(VmFiles, ALostImageStopsAMigrationButNotTheGuest) {
  ASSERT_EQ(attach(on("data", "setup.iso")), Code::kOk);
  lose("data");
  EXPECT_FALSE(is_held_still(state, web()));
  EXPECT_NE(migrate("web", 2).message().find("setup.iso"), std::string::npos);
}

TEST_F(VmFiles, AVmOnAShareNeedsNoVolume) {
  ASSERT_EQ(set_folder(R"(\\files\vms)"), Code::kOk);
  ASSERT_EQ(detach(0), Code::kOk);
  ASSERT_EQ(attach(R"(\\files\vms\web.vhdx)"), Code::kOk);
  EXPECT_EQ(volumes_of(state, web()), List());
  EXPECT_EQ(local_file_warning(state, web()), "");
}

TEST_F(VmFiles, TheConfigurationFollowsARenameAndAStorageMigration) {
  ASSERT_EQ(set_folder(R"(C:\ClusterStorage\data)"), Code::kOk);
  ask([](pb::Request& request) {
    request.mutable_rename_volume()->set_volume("data");
    request.mutable_rename_volume()->set_to("old");
  });
  EXPECT_EQ(volumes_of(state, web()), (List{"old", "Volume1"}));
  ASSERT_EQ(attach(on("old", "never-created.vhdx")), Code::kOk);
  ask([](pb::Request& request) {
    request.mutable_move_storage()->set_vm("web");
    request.mutable_move_storage()->set_volume("data2");
  });
  pb::Command finish;
  finish.mutable_turns()->add_vms("web");
  perform(finish);
  EXPECT_EQ(volumes_of(state, web()), List{"data2"});
  EXPECT_EQ(vms_on_volume(state, "old"), List());
}

TEST_F(VmFiles, APinnedVmFailsOverOnceItsLocalDiskIsDetached) {
  ASSERT_EQ(attach(R"(D:\data.vhdx)"), Code::kOk);
  kill(1);
  EXPECT_EQ(detach(1), Code::kNodeNotAvailable);
  carry_out();
  EXPECT_EQ(web().owner(), 1U);
  EXPECT_EQ(checkpoint(), Code::kNodeNotAvailable);
  ASSERT_EQ(detach(1), Code::kOk);
  carry_out();
  EXPECT_NE(web().owner(), 1U);
}

}  // namespace
}  // namespace failsim
