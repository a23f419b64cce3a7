#include "tools/backend/initial_state.h"

#include <chrono>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include <unistd.h>

#include "cluster/base/units.h"
#include "storage/recording.h"
#include "storage/volume.h"
#include "storage/volume_files.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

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

void write_saved_states(const ClusterDirectory& directory, const ClusterState& state) {
  for (const auto& [name, vm] : state.vms()) {
    if (vm->has_saved_state()) require_host_memory(*vm);
  }
  const std::vector<pb::VolumeRequest> requests = saved_state_writes(state);
  if (requests.empty()) return;
  const std::unique_ptr<VolumeFiles> files = must(VolumeFiles::open(directory.volume().string()));
  const std::unique_ptr<Volume> volume = must(Volume::open(*files));
  for (const pb::VolumeReply& reply : volume->handle_batch(requests)) {
    if (reply.code() != 0) fail(static_cast<Code>(reply.code()), reply.message(), "");
  }
}

}  // namespace

ClusterState write_initial_state(const ClusterDirectory& directory, const pb::Bootstrap& bootstrap,
                                 const PrepareState& prepare,
                                 std::optional<std::int64_t> start_time_ns) {
  const std::uint32_t instance_base =
      start_time_ns ? 0 : std::random_device()() % kLargestInstanceBase;
  const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
  InitialState initial =
      prepared_state(bootstrap, instance_base, start_time_ns.value_or(now.count()), prepare);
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
