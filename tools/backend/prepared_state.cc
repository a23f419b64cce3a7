#include "tools/backend/prepared_state.h"

#include "cluster/apply/apply.h"
#include "cluster/base/incarnation.h"
#include "cluster/raft/voters.h"
#include "cluster/state/vm_transition.h"
#include "cluster/vm/saved_state.h"
#include "storage/volume.h"

namespace failsim::cli {
namespace {

InitialState with_all_nodes_up(const pb::Bootstrap& bootstrap, std::uint32_t instance_base,
                               std::int64_t wall_time_ns) {
  InitialState initial{ClusterState::born(bootstrap), 0, wall_time_ns};
  for (const pb::Bootstrap::Node& node : bootstrap.nodes()) {
    pb::Command command;
    command.set_wall_time_ns(initial.wall_time_ns);
    pb::Command::NodeJoined& joined = *command.mutable_node_joined();
    joined.set_node(node.id());
    joined.set_store_id(node.store_id());
    joined.set_incarnation(make_incarnation(0, 1, instance_base + node.id()));
    failsim::apply(initial.state, command, ++initial.applied);
  }
  return initial;
}

// Removes what does not exist yet: the vote of a witness that has no database, and the memory
// images from which moved VMs have resumed.
void remove_unbacked_state(ClusterState& state) {
  pb::Cluster cluster = state.cluster();
  cluster.set_witness_votes(false);
  state.put(std::move(cluster));
  for (const auto& [name, row] : SharedMap(state.vms())) {
    if (row->origin() == pb::ORIGIN_FRESH || row->has_saved_state()) continue;
    pb::Vm vm = *row;
    vm.set_origin(pb::ORIGIN_FRESH);
    vm.clear_image_job();
    vm.clear_image_attempt();
    state.put(std::move(vm));
  }
}

pb::RaftConfiguration raft_configuration_of(const ClusterState& state) {
  pb::RaftConfiguration configuration;
  const auto add = [&configuration](NodeId member, StoreId store, bool learns) {
    pb::Voter& voter = *configuration.add_voters();
    voter.set_node(member);
    voter.set_store_id(store);
    voter.set_learns(learns);
  };
  for (const auto& [id, node] : state.nodes()) {
    if (node->seat() != pb::SEAT_NONE) add(id, node->store_id(), node->seat() == pb::SEAT_LEARNS);
  }
  const NodeId witness = state.cluster().seated_witness();
  if (witness != kNoNode) add(witness, raft::Voters::kAnyStore, true);
  return configuration;
}

// The requests by which the VM's owner would have saved a guest that has just booted.
void add_save_requests(const ClusterState& state, const pb::Vm& vm,
                       std::vector<pb::VolumeRequest>& requests) {
  pb::VolumeRequest of_vm;
  of_vm.set_vm(guest_name_of(vm));
  *of_vm.mutable_epoch() = vm.epoch();
  requests.emplace_back(of_vm).mutable_register_();
  const std::string bytes =
      encode_saved_state(fresh_device_state(vm.config(), vm.boot_id(), 0, !vm.config().modelled()),
                         machine_of(state, vm));
  for (std::size_t offset = 0; offset < bytes.size(); offset += kVolumePieceBytesMax) {
    pb::VolumeRequest::WriteState& piece = *requests.emplace_back(of_vm).mutable_write_state();
    piece.set_offset(offset);
    piece.set_data(bytes.substr(offset, kVolumePieceBytesMax));
    piece.set_last(offset + piece.data().size() == bytes.size());
  }
}

}  // namespace

InitialState prepared_state(const pb::Bootstrap& bootstrap, std::uint32_t instance_base,
                            std::int64_t wall_time_ns, const PrepareState& prepare) {
  InitialState initial = with_all_nodes_up(bootstrap, instance_base, wall_time_ns);
  prepare(initial);
  remove_unbacked_state(initial.state);
  return initial;
}

Recovered as_database(const InitialState& initial) {
  constexpr Term kFirstTerm = 1;
  Recovered database;
  database.hard_state.set_term(kFirstTerm);
  database.log_start.set_term(kFirstTerm);
  database.log_start.set_index(initial.applied);
  *database.log_start.mutable_configuration() = raft_configuration_of(initial.state);
  database.rows = initial.state.rows();
  database.applied = initial.applied;
  return database;
}

std::vector<pb::VolumeRequest> saved_state_writes(const ClusterState& state) {
  std::vector<pb::VolumeRequest> requests;
  for (const auto& [name, vm] : state.vms()) {
    if (vm->has_saved_state()) add_save_requests(state, *vm, requests);
  }
  return requests;
}

}  // namespace failsim::cli
