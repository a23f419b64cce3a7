#include "tools/cli/import_option.h"

#include <algorithm>
#include <fstream>

#include "cluster/base/unicode.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/cluster_file/import.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/cli/launch_options.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kMostProblemsTold = 20;

// No more than it takes to see that it is too long.
std::string beginning_of(const std::string& path) {
  std::ifstream in(path == "-" ? "/dev/stdin" : path, std::ios::binary);
  std::string bytes;
  std::string piece(kMebibyte, '\0');
  while (in && bytes.size() <= whatif::kLongestInventory) {
    in.read(piece.data(), static_cast<std::streamsize>(piece.size()));
    bytes.append(piece, 0, static_cast<std::size_t>(in.gcount()));
  }
  if (!in.is_open() || in.bad()) {
    const Code code = errno == ENOENT ? Code::kNotFound : Code::kInvalidParameter;
    fail(code, path + " cannot be read: " + std::generic_category().message(errno) + ".",
         "Name a file written by 'failsim export', Export-FailsimCluster.ps1 or Export-Csv.");
  }
  return bytes;
}

// Returns null unless the option names a profile. Its other readers refuse an unknown name.
const Profile* profile_option(const Arguments& arguments) {
  return arguments.given("--profile") ? find_profile(arguments.text("--profile")) : nullptr;
}

void show_imported(Context& context, const whatif::ClusterFile& file,
                   const ClusterDirectory& directory) {
  const ClusterDescription description = directory.description().value_or(ClusterDescription());
  json::object endpoints =
      endpoints_of(directory, description, directory.processes().value_or(RunningProcesses()));
  for (json::value& node : endpoints["nodes"].as_array()) {
    const NodeId id = node_number(directory, text_in(node.as_object(), "name"));
    node.as_object()["imported_as"] = file.names.nodes.at(id);
    node.as_object()["memory_bytes"] = file.node_memory_bytes[id - 1];
  }
  if (context.json()) return context.output().data(endpoints);
  std::vector<Row> rows;
  rows.reserve(file.names.nodes.size());
  for (const auto& [id, name] : file.names.nodes) {
    rows.push_back({description.names.node(id), name, show_size(file.node_memory_bytes[id - 1]),
                    std::to_string(file.state.groups_on(id).size())});
  }
  context.output().table({"NAME", "IN THE FILE", "MEMORY", "GROUPS"}, rows);
  context.output().message("Cluster " + description.name + " is ready in " +
                           directory.path().string() + ".");
  if (description.is_virtual) context.output().message(kVirtualClusterNote);
  for (const NodeId id : file.down_nodes) {
    const std::string node = description.names.node(id);
    std::string message = node + " is Down in the file, but only paused here. To stop it, run ";
    context.output().message(message.append("'failsim node stop ").append(node).append("'."));
  }
}

}  // namespace

Argument column_option() {
  return repeated_option("--column", "FIELD=COLUMN",
                         "Read a field from this column of the CSV files, as in `host=Server`; may "
                         "be repeated (see docs/reference/cluster-file.md)");
}

void refuse_column_option(const Arguments& arguments) {
  if (arguments.given("--column"))
    fail_usage("--column needs a CSV file on the command line.",
               "Name the file, or leave the option out.");
}

Argument encoding_option() {
  return option(
      "--encoding", "NAME",
      "The encoding, such as `windows-1252`, of the cluster files, CSV files, scripts and "
      "mocks that have no byte order mark",
      scenario::kDefaultEncoding);
}

std::string chosen_encoding(const Arguments& arguments) {
  std::string name = arguments.text("--encoding");
  if (!scenario::is_encoding(name)) {
    fail_usage("--encoding: \"" + shortened(name) + "\" is not a known encoding.",
               "Write it like windows-1252, cp850 or shift_jis. `iconv --list` prints all names.");
  }
  return name;
}

void refuse_encoding_option(const Arguments& arguments) {
  if (arguments.given("--encoding")) {
    fail_usage("--encoding needs a cluster file, a CSV file, --script or --mocks.",
               "Leave it out. Other files must be in UTF-8 or have a byte order mark.");
  }
}

whatif::ClusterInput cluster_in_files(const std::vector<std::string>& paths,
                                      const Arguments& arguments, bool is_realistic) {
  Result<std::uint64_t> node_memory = std::uint64_t{0};
  if (arguments.given("--node-memory")) {
    node_memory = whatif::parse_node_memory(arguments.text("--node-memory"));
  }
  if (!node_memory) {
    fail_usage("--node-memory: " + node_memory.error().message, node_memory.error().next);
  }
  std::vector<whatif::InputFile> files;
  files.reserve(paths.size());
  for (const std::string& path : paths) files.push_back({path, beginning_of(path)});
  whatif::ClusterInput input =
      whatif::read_cluster_input(files, node_memory.value(),
                                 {{profile_option(arguments), is_realistic},
                                  arguments.given("--witness"),
                                  arguments.all("--column"),
                                  chosen_encoding(arguments)});
  if (input.cluster && node_memory.value() != 0 && !input.cluster->uses_node_memory) {
    fail_usage("--node-memory has no effect, because the file gives the memory of every node.",
               "Leave it out.");
  }
  if (input.cluster) return input;
  std::string lines;
  const std::size_t told = std::min(input.problems.size(), kMostProblemsTold);
  for (std::size_t i = 0; i < told; ++i) lines += (i == 0 ? "" : "\n") + input.problems[i];
  const std::size_t more = input.problems.size() - told;
  fail_usage(lines + (more == 0 ? "" : "\nAnd " + counted(more, "more problem") + "."), "");
}

whatif::ClusterFile file_to_import(Context& context, const Arguments& arguments) {
  for (const char* option : {"--nodes", "--sites", "--networks"}) {
    if (!arguments.given(option)) continue;
    fail_usage(std::string(option) + " cannot be combined with --import, because the file sets it.",
               "Leave it out.");
  }
  whatif::ClusterInput input =
      cluster_in_files(arguments.all("--import"), arguments, arguments.flag("--realistic"));
  for (const std::string& one : whatif::name_warnings(*input.cluster))
    input.warnings.push_back(one);
  if (const std::uint64_t bytes = input.cluster->assumed_reserve_bytes) {
    input.warnings.push_back(
        "Windows is assumed to use " + show_size(bytes) +
        " of each node's memory. The setting RootMemoryReserved changes that.");
  }
  for (const std::string& warning : input.warnings) {
    context.output().message("Warning: " + as_one_line(warning));
  }
  return std::move(*input.cluster);
}

void import_cluster(const Context& context, const whatif::ClusterFile& file, LaunchOptions options,
                    Life life) {
  const ClusterDirectory& directory = options.directory;
  if (directory.description() && !options.fresh) {
    fail(Code::kAlreadyExists,
         "There is a cluster in " + directory.path().string() + ", and --import creates a new one.",
         "Replace it with --fresh, or choose another --name or --dir.");
  }
  whatif::take_creation_options_from(file, options.birth);
  ClusterState state;
  options.birth.prepare = [&](InitialState& initial) {
    whatif::prepare_state(file, initial);
    state = initial.state;
  };
  launch_in_background(options, life);
  try {
    Client client(directory, directory.description().value_or(ClusterDescription()),
                  context.options().time_limit);
    whatif::finish_import(client, file, state);
    command_supervisor(directory, {{"command", "imported"}});
  } catch (Failure& failure) {  // half a cluster that runs would be taken for the whole
    take_down(directory);
    failure.error.message = "The import failed: " + failure.error.message;
    failure.error.next =
        "The logs are in " + directory.path().string() + ". Try again with --fresh.";
    throw;
  }
}

int launch_imported(Context& context, const whatif::ClusterFile& file, const LaunchOptions& options,
                    bool detaches) {
  const ClusterDirectory& directory = options.directory;
  import_cluster(context, file, options, detaches ? Life::kUntilDown : Life::kUntilCallerEnds);
  show_imported(context, file, directory);
  const std::optional<RunningProcesses> running = directory.processes();
  for (bool is_over = detaches || !running; !is_over;) {
    is_over = wait_until_gone(running->supervisor, kNoTimeLimit);
  }
  return 0;
}

}  // namespace failsim::cli
