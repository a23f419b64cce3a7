#include "tools/scenario/cluster_import.h"

#include <filesystem>
#include <utility>

#include "tools/backend/cluster_file/cluster_input.h"
#include "tools/backend/cluster_file/import.h"
#include "tools/base/files.h"
#include "tools/scenario/setup.h"

namespace failsim::scenario {

Result<Import> read_import(const std::vector<std::string>& paths, std::uint64_t node_memory_bytes,
                           const whatif::ProfileChoice& profile) {
  std::vector<whatif::InputFile> files;
  for (const std::string& path : paths) {
    std::error_code error;
    const bool fits = std::filesystem::file_size(path, error) <= whatif::kLongestInventory;
    std::optional<std::string> bytes = fits ? cli::read_file(path) : std::nullopt;
    if (!bytes) {
      return Error{Code::kInvalidParameter,
                   path + " cannot be read" + (error ? ": " + error.message() : "") + ".",
                   "Name a readable file of at most " + show_size(whatif::kLongestInventory) +
                       ", relative to the folder of the scenario."};
    }
    files.push_back({path, std::move(*bytes)});
  }
  whatif::ClusterInput input = whatif::read_cluster_input(files, node_memory_bytes, {profile});
  if (!input.cluster) return Error{Code::kInvalidParameter, input.problems.front(), ""};
  return Import{paths, std::make_shared<whatif::ClusterFile>(std::move(*input.cluster)),
                std::move(input.warnings)};
}

// An imported cluster keeps its own heartbeat settings.
cli::CreationOptions creation_options(const Scenario& scenario) {
  const Topology& topology = scenario.topology;
  const auto& file = scenario.imported.cluster;
  cli::CreationOptions options{
      file ? file->name : "scenario", topology.nodes, topology.node_memory_bytes, {}};
  options.names = topology.names;
  for (const auto& [name, value] : file ? topology.settings : creation_properties(topology)) {
    options.properties.push_back(std::string(name).append("=").append(value));
  }
  if (!file) return options;
  whatif::take_creation_options_from(*file, options);
  options.prepare = [file](cli::InitialState& initial) { whatif::prepare_state(*file, initial); };
  return options;
}

Result<ClusterState> imported_state(const Scenario& scenario) {
  const cli::CreationOptions options = creation_options(scenario);
  try {
    return cli::prepared_state(cli::bootstrap_for(options), 0, 0, options.prepare).state;
  } catch (const cli::Failure& failure) {
    return failure.error;
  }
}

}  // namespace failsim::scenario
