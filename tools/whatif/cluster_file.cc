#include "tools/whatif/cluster_file.h"

#include "cluster/state/functional_level.h"
#include "tools/whatif/file_reader.h"
#include "tools/whatif/file_text.h"
#include "tools/whatif/rehearsal.h"

namespace failsim::whatif {
namespace {

pb::Bootstrap bootstrap_of(const ClusterFile& file) {
  pb::Bootstrap bootstrap;
  bootstrap.set_cluster_name(file.name);
  bootstrap.set_functional_level(kProgramLevel);
  for (const std::uint64_t bytes : file.node_memory_bytes) {
    pb::Bootstrap::Node& node = *bootstrap.add_nodes();
    node.set_id(static_cast<NodeId>(bootstrap.nodes_size()));
    node.set_memory_bytes(bytes);
  }
  for (const auto& [name, value] : file.settings) {
    pb::Bootstrap::Property& property = *bootstrap.add_properties();
    property.set_name(name);
    property.set_value(encode_value(value).take());
  }
  return bootstrap;
}

// What the cluster advises is for those who type commands.
scenario::Problem problem_of(const SetupStep& step, const Error& refused, const Names& names) {
  const bool lacks_room = refused.code == Code::kNoSystemResources;
  return {step.position, with_own_names(refused.message, names),
          lacks_room ? "Give it another owner or less memory, or write state: off." : ""};
}

}  // namespace

ClusterReading read_cluster_file(std::string_view bytes) {
  std::string text;
  if (auto problem = decode_text(bytes, text)) return {std::nullopt, {*problem}};
  ClusterFile file;
  std::vector<scenario::Problem> problems = read_steps(text, file);
  if (!problems.empty()) return {std::nullopt, std::move(problems)};
  Rehearsal rehearsal(ClusterState::born(bootstrap_of(file)));
  for (const SetupStep& step : file.steps) {
    if (step.waits) {
      if (!problems.empty()) break;  // more would follow from these
      rehearsal.settle();
      rehearsal.forget_past();
    }
    const std::optional<Error> refused = rehearsal.ask(step.request);
    if (refused) problems.push_back(problem_of(step, *refused, file.names));
  }
  if (!problems.empty()) return {std::nullopt, std::move(problems)};
  rehearsal.settle();
  rehearsal.forget_past();
  file.state = rehearsal.state();
  return {std::move(file), {}};
}

}  // namespace failsim::whatif
