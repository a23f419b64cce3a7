#include "tools/backend/older_stores.h"

#include <algorithm>
#include <iostream>
#include <string>

#include "storage/store.h"
#include "tools/backend/birth.h"
#include "tools/backend/processes/node_disks.h"
#include "tools/backend/snapshot_manifest.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

// RocksDB starts threads, and the caller may fork afterwards, so another process does the work.
bool run_conversion(const ClusterDirectory& directory, const fs::path& stores,
                    const std::vector<NodeId>& started, std::vector<std::string> options) {
  options.insert(options.begin(), {node_executable(), "convert", "--dir", stores, "--cluster-id",
                                   std::to_string(bootstrap_in(directory).cluster_id())});
  for (const NodeId node : started)
    options.insert(options.end(), {"--started", std::to_string(node)});
  const Finished finished = must(run_and_capture(options));
  const std::optional<json::object> answer = parse_object(finished.printed);
  if (!answer) {
    fail(Code::kWriteFault, "The check of the cluster databases ended early. " + finished.printed,
         "Try again.");
  }
  if (!finished.has_succeeded) fail(error_from_json(*answer));
  return answer->at("is_converted").as_bool();
}

}  // namespace

void convert_older_cluster(const ClusterDirectory& directory, const std::vector<NodeId>& started,
                           NodeId forced) {
  // A killed supervisor may have left a disk fault in place of a node's own database.
  NodeDisks(directory, [](const std::string& text) {
    std::cerr << text << "\n";
  }).put_originals_back();
  if (!run_conversion(directory, directory.path(), started,
                      {"--force-quorum", std::to_string(forced)}))
    return;
  std::cerr << "failsim: The cluster database was converted to store format " << kStoreFormat
            << ". Older releases can no longer open it.\n";
}

void convert_older_snapshot(const ClusterDirectory& directory, const fs::path& snapshot,
                            const fs::path& copy) {
  const json::object manifest = read_manifest(snapshot).value_or(json::object());
  if (number_in(manifest, "store_format"_opt) == kStoreFormat) return;
  std::vector<NodeId> started = ClusterDirectory(snapshot).nodes();
  for (const json::value& stopped : array_in(manifest, "stopped"))
    std::erase(started, ClusterNames().find_node(plain(stopped)));
  run_conversion(directory, copy, started, {"--snapshot"});
}

}  // namespace failsim::cli
