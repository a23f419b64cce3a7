#include "tools/failsim/limits.h"

#include "cluster/fault/order.h"
#include "cluster/migration/precopy.h"
#include "cluster/state/apply.h"
#include "cluster/state/object_name.h"
#include "cluster/state/volumes.h"
#include "cluster/units.h"
#include "cluster/vm/vm_config.h"
#include "node/api/http_limits.h"
#include "node/stream/outlet.h"
#include "tools/client/directory.h"
#include "tools/scenario/scenario.h"
#include "tools/whatif/cluster_file.h"

namespace failsim::cli {
namespace {

constexpr const char* kRefused = "refused";
constexpr const char* kOldestGo = "the oldest are forgotten";

std::string duration(Duration time) {
  if (time % (24 * kHour) == 0)
    return counted(static_cast<std::uint64_t>(time / (24 * kHour)), "day");
  return show_duration_ms(static_cast<std::uint64_t>(time / kMillisecond));
}

}  // namespace

std::vector<Limit> limits() {
  const node::HttpLimits http;
  const auto milliseconds = [](std::chrono::milliseconds time) {
    return show_duration_ms(static_cast<std::uint64_t>(time.count()));
  };
  return {
      {"nodes of a cluster, with those evicted", std::to_string(kMaximumNodes), kRefused},
      {"name of a VM",
       std::to_string(kVmNameMax) + " characters, " + std::to_string(kVmNameBytesMax) + " bytes",
       kRefused},
      {"memory of a VM", show_size(kVmMemoryMax), kRefused},
      {"shared volumes", std::to_string(kVolumesMax), kRefused},
      {"a size", show_size(kMaximumSize), kRefused},
      {"a duration", duration(kMaximumDuration), kRefused},
      {"streams of a migration", std::to_string(kStreamsMax), kRefused},
      {"time of a fault", duration(fault::kMaximumLease), kRefused},
      {"events that are kept", std::to_string(kEventsKept), kOldestGo},
      {"ended tasks that are kept", std::to_string(kTasksKept),
       std::string(kOldestGo) + "; a migration after " + duration(kJobsKeptFor) +
           " at the earliest"},
      {"answers kept for repeated requests", std::to_string(kRepliesKept), kOldestGo},
      {"connections to a node", std::to_string(http.connections), "answered with 503"},
      {"readers of a node's stream, beside those", std::to_string(node::kMostReaders),
       "answered with 503"},
      {"messages that a reader has not taken", show_size(node::kMostUnsentBytes),
       "held back until it reads on"},
      {"head of a request", show_size(http.header_bytes), "answered with 431"},
      {"body of a request", show_size(http.body_bytes), "answered with 413"},
      {"time to send a request", milliseconds(http.request_time), "the connection is closed"},
      {"time to take an answer", milliseconds(http.response_time), "the connection is closed"},
      {"answers of a node that nobody has taken", show_size(http.unsent_bytes),
       "answered with 503"},
      {"a scenario", show_size(scenario::kLongestFile), kRefused},
      {"nodes of a scenario", std::to_string(scenario::kMostNodes), kRefused},
      {"nodes of a scenario that is virtual-only", std::to_string(kMostNodesOfRing), kRefused},
      {"writers of a scenario", std::to_string(scenario::kMostWriters), kRefused},
      {"parentheses in parentheses of a condition", std::to_string(scenario::kDeepestCondition),
       kRefused},
      {"the file of a cluster", show_size(whatif::kLongestClusterFile), kRefused},
      {"its VMs, groups and resources", std::to_string(whatif::kMostObjects), kRefused},
  };
}

void show_limits(Output& output) {
  json::array rows;
  for (const Limit& limit : limits()) {
    rows.push_back(json::object{{"of", limit.of}, {"most", limit.most}, {"beyond", limit.beyond}});
  }
  if (output.json()) return output.data(rows);
  output.table_of(rows, {"of", "most", "beyond"});
}

}  // namespace failsim::cli
