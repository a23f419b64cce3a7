#include "node/api/vm_list.h"

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include "cluster/state/job_row.h"
#include "node/api/model_json.h"
#include "node/model/classes.h"

namespace failsim::node {
namespace {

std::shared_ptr<const ClusterState> state_with_vms(const std::vector<std::string>& names) {
  pb::Bootstrap bootstrap;
  bootstrap.add_nodes()->set_id(1);
  ClusterState state = ClusterState::born(bootstrap);
  for (const std::string& name : names) {
    pb::Vm vm;
    vm.set_name(name);
    vm.set_owner(1);
    if (name == "moving") {
      pb::Task task;
      task.set_id(7);
      task.mutable_job()->set_vm(name);
      task.mutable_job()->set_job_state(static_cast<std::uint32_t>(JobState::kRunning));
      state.put(task);
      vm.set_job(7);
    }
    state.put(vm);
  }
  return std::make_shared<const ClusterState>(std::move(state));
}

TEST(VmList, OfNoVmIsAnEmptyArray) {
  EXPECT_EQ(VmList(state_with_vms({})).text({}), "[]");
}

TEST(VmList, IsWhatEachVmIsRenderedAsWhateverItsOwnerSays) {
  const auto state = state_with_vms({"guest", "moving", "off", "paused", "silent", "unasked"});
  const VmList list(state);
  for (const std::uint32_t moment : {1U, 40U}) {
    pb::PeerMessage::LiveReply said;
    LiveByVm live = {{"off", said}, {"silent", std::nullopt}};
    said.set_has_guest(true);
    said.set_counter(UINT64_MAX - moment);
    said.set_boot_id(3);
    live["paused"] = said;
    said.set_executing(true);
    live["guest"] = said;
    said.set_has_transfer(true);
    said.set_migration_progress(moment);
    live["moving"] = said;
    boost::json::array expected;
    for (const auto& [name, vm] : state->vms()) {
      expected.push_back(json_of(model::vm_object({*state, &live}, *vm)));
    }
    EXPECT_EQ(list.text(live), boost::json::serialize(expected));
  }
}

}  // namespace
}  // namespace failsim::node
