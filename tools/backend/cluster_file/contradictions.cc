#include "tools/backend/cluster_file/contradictions.h"

#include <algorithm>
#include <string>

#include "cluster/state/links.h"
#include "cluster/state/needs.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/vm_files.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/hardware_reader.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

// Returns a sentence for each placement rule by which the node could not start the VM.
std::string objections_to(const ClusterFile& file, const pb::Vm& vm, NodeId node) {
  using enum planner::FilterId;
  const planner::Demand demand(file.state, &vm, pb::TRIGGER_START, planner::Way::kStart);
  const planner::Host host(file.state, *file.state.node(node), 0);
  std::string text;
  for (const planner::Filter* filter : planner::failed_filters(demand, host)) {
    if (filter->id == kNotPaused || (filter->id == kMemory && vm.owner() != node)) continue;
    text += " " + with_own_names(filter->error(demand, host).message, file.names);
  }
  return text;
}

// Returns the end of a sentence that begins with "web is on HV01", or an empty string.
std::string contradiction_of(const ClusterFile& file, const pb::Vm& vm, NodeId owner) {
  const std::string uncounted = " No case counts it as down.";
  const bool is_running = runs(file.state, vm);
  if (std::ranges::count(file.down_nodes, owner) != 0) {
    return is_running ? ", which is Down, so it fails over first."
                      : ", which is Down, and no other node can start it." + uncounted;
  }
  const std::string objections = objections_to(file, vm, owner);
  if (!is_running) {
    const std::optional<Need> need = interrupting_need(file.state, vm);
    return ", but it cannot run there" +
           (need ? ": " + with_own_names(need->problem, file.names) + "." : "." + objections) +
           uncounted;
  }
  if (vm.owner() != owner) {
    return ", but its rules move it to " + file.names.nodes.at(vm.owner()) + "." + objections;
  }
  return objections.empty() || !holds_memory(vm) ? "" : ", which could not start it." + objections;
}

void check_created_vm(const ClusterFile& file, const SetupStep& step,
                      std::vector<scenario::Problem>& found) {
  const pb::Request::CreateVm& create = step.request.create_vm();
  const pb::Vm& vm = *file.state.vm(create.name());
  if (vm.has_saved_state()) return;
  if (const std::string end = contradiction_of(file, vm, create.owner()); !end.empty()) {
    found.push_back(
        {step.position, vm.name() + " is on " + file.names.nodes.at(create.owner()) + end, ""});
  }
  if (!file.state.hardware().contains(vm.name())) return;
  for (const VmFile& one : files_of(file.state, vm)) {
    if (!one.volume.empty() || volume_in_path(one.path).empty()) continue;
    found.push_back(
        {step.position,
         vm.name() + " needs its " + describe(one) + ", but the file has no such volume.",
         "Add the volume to 'volumes', so that its loss is analyzed."});
  }
}

void check_uplinks(const ClusterFile& file, const SetupStep& step,
                   std::vector<scenario::Problem>& found) {
  const Value value = value_set_by(step.request);
  const bool is_list = value.format() == Format::kMultiSz;
  for (const std::string& text : is_list ? value.texts() : std::vector{value.text()}) {
    if (text.empty() || network_of_uplink(file.state, text) != 0) continue;
    found.push_back(
        {step.position,
         "There is no network \"" + shortened(text) + "\", so its loss is not analyzed.",
         "Add it to 'networks', or correct the name."});
  }
}

}  // namespace

std::vector<scenario::Problem> contradictions_in(const ClusterFile& file) {
  std::vector<scenario::Problem> found;
  for (const SetupStep& step : file.steps) {
    if (step.request.create_vm().start()) check_created_vm(file, step, found);
    if (names_uplinks(step.request.set_property().name())) check_uplinks(file, step, found);
  }
  return found;
}

}  // namespace failsim::whatif
