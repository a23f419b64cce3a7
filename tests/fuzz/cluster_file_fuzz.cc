// Whatever the bytes: they are a cluster file or a CSV inventory, or there are problems with a
// sentence; and a cluster can be rehearsed, and is written as a file that is read again. Stops the
// process if not.

#include <string>

#include "cluster/base/units.h"
#include "tests/fuzz/target.h"
#include "tools/analysis/whatif/prediction.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/cluster_input.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace failsim;
  using namespace failsim::whatif;
  // In a code page, most mutations are still valid text and so reach the parsers.
  const char* const encoding = size % 2 == 0 ? "UTF-8" : "windows-1252";
  const ClusterInput reading = read_cluster_input({{"f", std::string(data, data + size)}},
                                                  kMaximumSize / 64, {.encoding = encoding});
  require(reading.cluster.has_value() == reading.problems.empty());
  for (const std::string& problem : reading.problems) require(problem.starts_with("f:"));
  if (!reading.cluster) return 0;
  const ClusterFile& file = *reading.cluster;
  require(read_cluster_file(to_cluster_file(file.state, file.names)).problems.empty());
  for (const CaseKind kind : {CaseKind::kNode, CaseKind::kDrain}) {
    const Case first = cases_of(file.state, file.names, kind).front();
    require(Forecast(file.state, file.names).prediction({first}).outcomes.front().votes > 0);
  }
  return 0;
}
