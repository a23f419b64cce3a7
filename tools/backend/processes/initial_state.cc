#include "tools/backend/processes/initial_state.h"

#include <chrono>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include <unistd.h>

#include "cluster/apply/apply.h"
#include "cluster/base/incarnation.h"
#include "cluster/base/units.h"
#include "cluster/raft/voters.h"
#include "cluster/state/functional_level.h"
#include "cluster/state/vm_transition.h"
#include "cluster/vm/saved_state.h"
#include "storage/recording.h"
#include "storage/volume.h"
#include "storage/volume_files.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

// The reserved instance of a node is this random number plus its ID.
constexpr std::uint32_t kLargestInstanceBase = UINT32_MAX - kLastMember;

InitialState with_all_nodes_up(const pb::Bootstrap& bootstrap, std::uint32_t instance_base) {
  const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
  InitialState initial{ClusterState::born(bootstrap), 0, now.count()};
  for (const pb::Bootstrap::Node& node : bootstrap.nodes()) {
    pb::Command command;
    command.set_wall_time_ns(initial.wall_time_ns);
    command.set_rules(static_cast<std::uint32_t>(version_in_force(initial.state)));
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

// Unless a VM is modelled, its saved state grows with its memory.
void require_host_memory(const pb::Vm& vm) {
  const auto host_bytes =
      static_cast<std::uint64_t>(::sysconf(_SC_PHYS_PAGES) * ::sysconf(_SC_PAGESIZE));
  if (vm.config().modelled() || vm.config().memory_bytes() <= host_bytes) return;
  fail(Code::kNoSystemResources,
       "The saved VM '" + vm.name() + "' has more memory than this machine's " +
           show_size(host_bytes) + ".",
       "Give it less memory, or leave out 'modelled: false'.");
}

// The requests by which the VM's owner would have saved a guest that has just booted.
void add_save_requests(const ClusterState& state, const pb::Vm& vm,
                       std::vector<pb::VolumeRequest>& requests) {
  require_host_memory(vm);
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

void write_saved_states(const ClusterDirectory& directory, const ClusterState& state) {
  std::vector<pb::VolumeRequest> requests;
  for (const auto& [name, vm] : state.vms()) {
    if (vm->has_saved_state()) add_save_requests(state, *vm, requests);
  }
  if (requests.empty()) return;
  const Result<std::unique_ptr<VolumeFiles>> files = VolumeFiles::open(directory.volume().string());
  if (!files) fail(files.error());
  const Result<std::unique_ptr<Volume>> volume = Volume::open(*files.value());
  if (!volume) fail(volume.error());
  for (const pb::VolumeReply& reply : volume.value()->handle_batch(requests)) {
    if (reply.code() != 0) fail(static_cast<Code>(reply.code()), reply.message(), "");
  }
}

}  // namespace

ClusterState write_initial_state(const ClusterDirectory& directory, const pb::Bootstrap& bootstrap,
                                 const PrepareState& prepare) {
  const std::uint32_t instance_base = std::random_device()() % kLargestInstanceBase;
  InitialState initial = with_all_nodes_up(bootstrap, instance_base);
  prepare(initial);
  remove_unbacked_state(initial.state);
  MemberConfig config;
  config.self = initial.state.nodes().begin()->first;
  config.bootstrap = bootstrap;
  replace_file(directory.initial_state_file(),
               encode_recording_start(config, as_database(initial), 0));
  write_saved_states(directory, initial.state);
  replace_file(directory.reserved_instances_file(), std::to_string(instance_base));
  return std::move(initial.state);
}

std::optional<std::uint32_t> reserved_instance(const ClusterDirectory& directory, NodeId node) {
  const fs::path file = directory.reserved_instances_file();
  const std::optional<std::string> text = read_own_file(file);
  if (!text) return std::nullopt;
  const Result<std::uint64_t> base = parse_count(*text, 0, kLargestInstanceBase);
  if (!base) {
    fail(Code::kInvalidData, file.string() + " is damaged.",
         "Import the cluster again, with --fresh.");
  }
  return static_cast<std::uint32_t>(base.value()) + node;
}

bool has_reserved_instances(const ClusterDirectory& directory) {
  return read_own_file(directory.reserved_instances_file()).has_value();
}

void release_reserved_instances(const ClusterDirectory& directory) {
  remove_file(directory.reserved_instances_file());
}

}  // namespace failsim::cli
