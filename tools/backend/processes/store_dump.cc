#include "tools/backend/processes/store_dump.h"

#include "tools/backend/processes/birth.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {

Recording dump_store(const ClusterDirectory& directory, NodeId node, const fs::path& folder) {
  const fs::path file = directory.path() / ("dump-" + random_hex(4) + ".fsrec");
  run_to_end({node_executable().string(), "dump", "--dir", folder.string(), "--to", file.string()},
             "Reading the cluster database of " + node_name(node), "Try again.");
  auto content = Recording::read(file.string());
  remove_file(file);
  if (!content) fail(content.error());
  return content.take();
}

}  // namespace failsim::cli
