// Requests for virtual hardware and disks, and the JSON properties that show them.
#include <gtest/gtest.h>

#include "cluster/state/disks.h"
#include "cluster/state/vm_hardware.h"
#include "node/model/method.h"
#include "tests/cluster/state/commanded_cluster.h"

namespace failsim {
namespace {

class Hardware : public CommandedCluster {
 protected:
  Hardware() {
    run_vm("web", 1);
    run("vm create db --memory 100MiB --owner node-1");
  }

  std::string json(const std::string& vm, const std::string& property = "Hardware") const {
    return state.property(ObjectKind::kVm, vm, property).text();
  }
  Code set_json(const std::string& vm, const std::string& text) {
    return static_cast<Code>(set(ObjectKind::kVm, vm, "Hardware", text).code());
  }
};

TEST_F(Hardware, AConditionalWriteIsRefusedAfterAnotherChange) {
  const ObjectName node = {ObjectKind::kNode, "node-1"};
  const pb::Request first = model::edit_list_request(state, node, "Shares", {"a=C:"}).take();
  const pb::Request second = model::edit_list_request(state, node, "Shares", {"b=C:"}).take();
  EXPECT_EQ(ask(first).code(), 0u);
  EXPECT_EQ(static_cast<Code>(ask(second).code()), Code::kRevisionMismatch);
  EXPECT_EQ(to_text(state.property(node.kind, node.name, "Shares")), "a=C:");
}

TEST_F(Hardware, PassiveSettingsAppearInTheJson) {
  const std::string stored = R"({"Settings":"NumLockEnabled=True"})";
  run("vm set db --settings numlockenabled=true");
  EXPECT_EQ(json("db"), stored);
}

TEST_F(Hardware, DrivesAndChildrenFollowAMovedDisk) {
  run("disk create D:/a.vhdx --size 8MiB");
  run("disk create D:/child.vhdx --parent D:/a.vhdx");
  run("drive add db --path D:/a.vhdx");
  expect_refused("disk set D:/a.vhdx --to d:/CHILD.vhdx", Code::kFileExists);
  run("disk set d:/A.vhdx --to E:/b.vhdx");
  EXPECT_EQ(shown("disk", "D:/child.vhdx", "parent"), "E:\\b.vhdx");
  EXPECT_EQ(disk_users(state)["e:\\b.vhdx"].size(), 1u);
  EXPECT_FALSE(find_disk(state, "D:\\a.vhdx"));
}

TEST_F(Hardware, ForceDeletesOnlyADiskThatNothingHasOpen) {
  run("vm create up --memory 4MiB --disk D:/up.vhdx --disk-size 8MiB --start");
  expect_refused("disk delete D:/up.vhdx --force", Code::kSharingViolation);
  const std::string own = own_disk_path(*state.vm("db"));
  ASSERT_EQ(set(ObjectKind::kVm, "db", "DiskSize", "100").code(), 0u);
  run("disk set '" + own + "' --settings MountedOn=node-1");
  EXPECT_EQ(find_disk(state, own).value_or(DiskFile()).file_bytes, 100 * kMebibyte);
  expect_refused("disk delete '" + own + "' --force", Code::kSharingViolation);
  run("disk set '" + own + "' --settings MountedOn=");
  run("disk delete '" + own + "' --force");
  EXPECT_FALSE(find_disk(state, own));
}

TEST_F(Hardware, AVmTakesAGivenGuidUnlessAnotherHasIt) {
  const std::string guid = "ABCDEF01-0000-4000-8000-000000000001";
  run("vm create one --memory 4MiB --id {abcdef01-0000-4000-8000-000000000001}");
  EXPECT_EQ(state.vm("one")->vm_id(), guid);
  expect_refused("vm create two --memory 4MiB --id " + guid, Code::kAlreadyExists);
  expect_refused("vm create two --memory 4MiB --id 7", Code::kInvalidData);
}

TEST_F(Hardware, TwoClientsDoNotLoseEachOthersChange) {
  const pb::Request first = request_of("vm set db --processors 4");
  const pb::Request second = request_of("vm set db --notes mine");
  ASSERT_EQ(ask(first).code() + ask(second).code(), 0u);
  state = ClusterState::from_rows(state.rows());
  EXPECT_EQ(shown("hardware", "db", "processor_count"), "4");
  EXPECT_EQ(shown("hardware", "db", "notes"), "mine");
  run("vm set db --notes ''");
  EXPECT_EQ(shown("hardware", "db", "notes"), "");
}

TEST_F(Hardware, ARunningVmAllowsOnlySomeChanges) {
  for (const char* option : {"--processors 2", "--memory 300MiB", "--secure-boot off",
                             "--dynamic-memory on", "--notes new --processors 2"}) {
    expect_refused(std::string("vm set web ") + option, Code::kInvalidState);
  }
  expect_refused("adapter set web --mac 00-15-5D-01-02-03", Code::kInvalidState);
  run("vm set web --processors 1 --memory 200MiB --processor-weight 200");
  run("adapter add web --vlan 7");
  run("drive add web --path data.vhdx");
}

TEST_F(Hardware, AResizedVmNeedsItsNewMemory) {
  run("vm set db --memory 900MiB");
  EXPECT_EQ(state.property(ObjectKind::kVm, "db", "StartMemory").number(), 900u);
  EXPECT_EQ(shown("vm_memory", "db", "startup_bytes"), std::to_string(900 * kMebibyte));
  expect_refused("vm set db --maximum-memory 800MiB", Code::kInvalidParameter);
  expect_refused("vm set db --minimum-memory 901MiB", Code::kInvalidParameter);
}

TEST_F(Hardware, ANodeKeepsEnoughMemoryForItsVms) {
  expect_refused("node set node-1 --memory 199MiB", Code::kNoSystemResources);
  run("node set node-1 --memory 2GiB");
  run_vm("big", 1, 1800);
  EXPECT_EQ(state.memory_in_use(1), 2000 * kMebibyte);
}

TEST_F(Hardware, DisksUseSpaceOnTheirVolume) {
  run("volume add fast");
  ASSERT_EQ(set(ObjectKind::kVolume, "fast", "Size", "100").code(), 0u);
  run("disk create C:/ClusterStorage/fast/a.vhdx --size 60MiB --fixed");
  run("disk create C:/ClusterStorage/fast/b.vhdx --size 1TiB");
  EXPECT_EQ(shown("volume", "fast", "used_bytes"), std::to_string(64 * kMebibyte));
  expect_refused("disk create C:/ClusterStorage/fast/c.vhdx --size 37MiB --fixed", Code::kDiskFull);
  expect_refused("disk resize C:/ClusterStorage/fast/a.vhdx --size 97MiB", Code::kDiskFull);
  expect_refused("disk create c:/clusterstorage/FAST/A.vhdx --size 3MiB", Code::kFileExists);
  run("disk resize C:/ClusterStorage/fast/a.vhdx --size 96MiB");
  run("disk delete C:/ClusterStorage/fast/b.vhdx");
  EXPECT_EQ(shown("volume", "fast", "used_bytes"), std::to_string(96 * kMebibyte));
}

TEST_F(Hardware, ADiskInUseCannotBeDeletedOrAttachedAgain) {
  run("disk create base.vhdx --size 1GiB");
  run("disk create child.vhdx --parent base.vhdx");
  run("drive add web --path child.vhdx");
  expect_refused("disk delete base.vhdx", Code::kSharingViolation);
  expect_refused("disk delete child.vhdx", Code::kSharingViolation);
  expect_refused("drive add db --path child.vhdx", Code::kSharingViolation);
  expect_refused("drive add db --path web/web.vhdx", Code::kSharingViolation);
  run("drive remove web --location 1");
  run("drive add db --path child.vhdx");
  run("vm delete db --disks");
  EXPECT_EQ(shown("disk", "child.vhdx", "path"), "missing");
  expect_refused("disk delete child.vhdx", Code::kFileNotFound);
  run("disk delete base.vhdx");
}

TEST_F(Hardware, ARefusedCreationLeavesNoVmAndNoDisk) {
  expect_refused("vm create new --owner node-2 --disk new.vhdx --disk-size 1GiB --switch none",
                 Code::kNotFound);
  expect_refused("vm create new --owner node-2 --disk new.txt --disk-size 1GiB",
                 Code::kInvalidParameter);
  run("vm create new --owner node-2 --generation 1 --disk new.vhdx --disk-size 1GiB");
  EXPECT_EQ(shown("drive", "new/IDE-0-0", "path"), "C:\\ClusterStorage\\Volume1\\new.vhdx");
}

TEST_F(Hardware, AVmMovesOnlyToNodesWithTheSwitchesOfAllItsAdapters) {
  run("switch add lan --node node-1");
  run("switch add lan --node node-3");
  expect_refused("switch add LAN --node node-3", Code::kAlreadyExists);
  run("adapter add web --switch Lan");
  EXPECT_NE(migration_error("web", 2).find("'lan'"), std::string::npos);
  const pb::Reply reply = migrate("web", 3);
  EXPECT_EQ(reply.code(), 0u) << reply.message();
}

TEST_F(Hardware, ACheckpointRestoresSettingsAndMemory) {
  run("checkpoint create db --name before");
  run("vm set db --processors 8 --memory 300MiB");
  run("checkpoint create db --name after");
  run("checkpoint restore db --name BEFORE");
  EXPECT_EQ(shown("hardware", "db", "processor_count"), "1");
  EXPECT_EQ(state.vm("db")->config().memory_bytes(), 100 * kMebibyte);
  run("checkpoint delete db --name before");
  EXPECT_EQ(hardware_row(state, "db").checkpoints(0).parent(), "");
  expect_refused("checkpoint restore db --name before", Code::kNotFound);
  run("checkpoint create web --name running");
  expect_refused("checkpoint restore web --name running", Code::kInvalidState);
}

TEST_F(Hardware, TheJsonPropertiesShowAndReplaceTheRows) {
  run("vm set db --processors 4 --start-action start");
  run("drive add db --dvd --path setup.iso");
  run("guest set-data db --key OSName --value Debian");
  run("checkpoint create db --name one");
  run("vm create copy --owner node-2 --no-disk");
  const std::string before = hardware_row(state, "db").SerializeAsString();
  const std::string text = json("db");
  const std::string checkpoints = json("db", "Checkpoints");
  ASSERT_EQ(set_json("db", ""), Code::kOk);
  ASSERT_EQ(set(ObjectKind::kVm, "db", "Checkpoints", "").code(), 0u);
  EXPECT_EQ(shown("hardware", "db", "processor_count"), "1");
  ASSERT_EQ(set_json("db", text), Code::kOk);
  ASSERT_EQ(set(ObjectKind::kVm, "db", "Checkpoints", checkpoints).code(), 0u);
  EXPECT_EQ(hardware_row(state, "db").SerializeAsString(), before);
  EXPECT_EQ(json("copy"), R"({"Drives":[]})");
  for (const char* invalid : {"{", "[]", R"({"ProcessorCount":0})", R"({"Colour":"red"})",
                              R"({"Drives":[{"ControllerType":"USB"}]})"}) {
    EXPECT_EQ(set_json("db", invalid), Code::kInvalidData) << invalid;
  }
  EXPECT_EQ(json("db"), text);
}

TEST_F(Hardware, TheDisksInTheSettingsOfANewClusterBecomeRows) {
  pb::Bootstrap bootstrap = formed_of(1, 1000 * kMebibyte);
  pb::Bootstrap::Property& disks = *bootstrap.add_properties();
  disks.set_name("VirtualHardDisks");
  disks.set_value(
      encode_value(Value::sz(R"({"All":{"Path":"D:\\a.vhdx","Size":4194304}})")).value());
  state = ClusterState::born(bootstrap);
  run("disk resize D:/a.vhdx --size 8MiB");
  EXPECT_EQ(shown("disk", "D:/a.vhdx", "size_bytes"), std::to_string(8 * kMebibyte));

  disks.set_value(encode_value(Value::sz("{unfinished")).value());
  state = ClusterState::born(bootstrap);
  EXPECT_TRUE(state.disks().empty());
  EXPECT_EQ(state.stored_property(ObjectKind::kCluster, "", "VirtualHardDisks"), nullptr);
}

TEST_F(Hardware, AnUnclusteredVmIsNoProviderAndNoPartOfADrain) {
  run("vm set db --clustered off");
  expect_refused("group online db", Code::kGroupNotFound);
  EXPECT_EQ(static_cast<Code>(set(ObjectKind::kGroup, "web", "ProviderNames", "db").code()),
            Code::kGroupNotFound);
  run("node pause node-1 --drain");
  EXPECT_EQ(state.node(1)->drain().vms(), 1u);
}

TEST_F(Hardware, ACreatedDiskAtThePathOfTheOwnDiskIsCountedOnce) {
  run("vm create new --owner node-2 --disk new/new.vhdx --disk-size 1GiB");
  const std::string used = shown("volume", "Volume1", "used_bytes");
  const std::string text = json("new");
  ASSERT_NE(text, "");
  ASSERT_EQ(set_json("new", text), Code::kOk);
  EXPECT_EQ(shown("volume", "Volume1", "used_bytes"), used);
  EXPECT_EQ(shown("disk", "new/new.vhdx", "vms"), "new");
}

}  // namespace
}  // namespace failsim
