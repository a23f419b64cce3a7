#include "tools/backend/cluster_file/cluster_file.h"

#include "tools/backend/cluster_file/contradictions.h"
#include "tools/backend/cluster_file/dry_run.h"
#include "tools/backend/cluster_file/file_reader.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/base/file_text.h"

namespace failsim::whatif {
namespace {

pb::Bootstrap bootstrap_of(const ClusterFile& file) {
  pb::Bootstrap bootstrap;
  bootstrap.set_cluster_name(file.name);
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
  add_layout(file, bootstrap);
  return bootstrap;
}

// What the cluster advises is for those who type commands.
scenario::Problem problem_of(const SetupStep& step, const Error& refused, const Names& names) {
  const bool lacks_room = refused.code == Code::kNoSystemResources;
  return {step.position, with_own_names(refused.message, names),
          lacks_room ? "Give the node more memory, or the VM another owner or state." : ""};
}

// The steps use default names, and the cluster stores these properties as they are written.
pb::Request with_own_networks(pb::Request request, const ClusterNames& own) {
  const Value value = value_set_by(request);
  const bool is_list = value.format() == Format::kMultiSz;
  std::vector<std::string> texts = is_list ? value.texts() : std::vector{value.text()};
  for (std::string& text : texts) {
    if (const NetworkId network = own.find_network(text)) text = own.network(network);
  }
  request.mutable_set_property()->set_value(
      encode_value(is_list ? Value::multi_sz(texts) : Value::sz(texts.front())).take());
  return request;
}

}  // namespace

void add_layout(const ClusterFile& file, pb::Bootstrap& bootstrap) {
  bootstrap.set_first_volume(file.first_volume);
  for (pb::Bootstrap::Node& node : *bootstrap.mutable_nodes()) {
    node.set_is_vacant(!file.names.nodes.contains(node.id()));
    if (file.chosen_sites.contains(node.id())) node.set_site(file.chosen_sites.at(node.id()));
  }
}

std::vector<scenario::Problem> perform_steps(const ClusterFile& file, DryRun& dry_run) {
  std::vector<scenario::Problem> problems;
  for (const SetupStep& step : file.steps) {
    if (step.waits) {
      if (!problems.empty()) break;  // more would follow from these
      dry_run.settle();
    }
    const std::optional<Error> refused =
        names_uplinks(step.request.set_property().name())
            ? dry_run.ask(with_own_networks(step.request, dry_run.state().names()))
            : dry_run.ask(step.request);
    if (refused) problems.push_back(problem_of(step, *refused, file.names));
  }
  if (problems.empty()) dry_run.settle();
  return problems;
}

ClusterReading read_cluster_file(std::string_view bytes, std::uint64_t node_memory_bytes,
                                 const ProfileChoice& profile) {
  if (bytes.size() > kLongestClusterFile) {
    const std::string most = show_size(kLongestClusterFile);
    return {std::nullopt, {{{}, "A cluster file can have " + most + " at most.", ""}}};
  }
  const scenario::DecodedText decoded = scenario::decode_text(bytes);
  if (decoded.problem) return {std::nullopt, {*decoded.problem}};
  ClusterFile file;
  std::vector<scenario::Problem> problems =
      read_steps(decoded.text, node_memory_bytes, profile, file);
  if (!problems.empty()) return {std::nullopt, std::move(problems)};
  DryRun dry_run(ClusterState::born(bootstrap_of(file)));
  problems = perform_steps(file, dry_run);
  if (!problems.empty()) return {std::nullopt, std::move(problems)};
  for (const NodeId node : file.down_nodes) {
    dry_run.lose({node});
    dry_run.settle();
  }
  dry_run.forget_past();
  file.state = dry_run.state();
  for (scenario::Problem& one : contradictions_in(file)) file.warnings.push_back(std::move(one));
  return {std::move(file), {}};
}

}  // namespace failsim::whatif
