#include "tools/backend/operations/store_dump.h"

#include "tools/backend/birth.h"
#include "tools/backend/client/control.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {

Error virtual_cluster_has_stopped() {
  return {Code::kConnectionRefused,
          "The virtual cluster has stopped, and has kept nothing but its logs and events.",
          "Start a new one with: failsim up --on virtual --detach"};
}

Recording dump_store(const ClusterDirectory& directory, NodeId node, const fs::path& folder) {
  const fs::path file = directory.path() / ("dump-" + random_hex(4) + ".fsrec");
  if (!directory.description().value_or(ClusterDescription()).is_virtual) {
    run_to_end(
        {node_executable().string(), "dump", "--dir", folder.string(), "--to", file.string()},
        "Reading the cluster database of " + directory.names().node(node), "Try again.");
  } else if (directory.supervised()) {
    command_supervisor(directory,
                       {{"command", "dump"}, {"node", node_name(node)}, {"file", file.string()}});
  } else {
    fail(virtual_cluster_has_stopped());
  }
  auto content = Recording::read(file.string());
  remove_file(file);
  if (!content) fail(content.error());
  return content.take();
}

}  // namespace failsim::cli
