#include "tools/cli/pages/limits.h"

#include "cluster/apply/apply.h"
#include "cluster/base/incarnation.h"
#include "cluster/base/units.h"
#include "cluster/fault/order.h"
#include "cluster/hardware/hardware.h"
#include "cluster/migration/precopy.h"
#include "cluster/state/configuration.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/node_names.h"
#include "cluster/state/object_name.h"
#include "cluster/state/outages.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/vm_config.h"
#include "node/http/limits.h"
#include "node/http/outlet.h"
#include "node/model/records/changes.h"
#include "tools/analysis/sweep/run.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/cluster_input.h"
#include "tools/backend/cluster_file/csv_records.h"
#include "tools/guest/disk/undo_log.h"
#include "tools/guest/network/network.h"
#include "tools/guest/program_folder.h"
#include "tools/scenario/scenario.h"

namespace failsim::cli {
namespace {

constexpr const char* kRefused = "refused";
constexpr const char* kDropped = "further packets are dropped";
constexpr const char* kOldestDurable = "the oldest changes become durable";
constexpr const char* kOldestDiscarded = "the oldest are discarded";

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
      {"nodes in a cluster", std::to_string(kMaximumNodes), kRefused},
      {"reuses of one node ID", std::to_string(kLastGeneration), "the ID is not used again"},
      {"name of a node", std::to_string(kLongestNodeName) + " characters", kRefused},
      {"name of a VM",
       std::to_string(kVmNameMax) + " characters, " + std::to_string(kVmNameBytesMax) + " bytes",
       kRefused},
      {"memory of a VM", show_size(kVmMemoryMax), kRefused},
      {"network adapters of a VM", std::to_string(kMostAdapters), kRefused},
      {"configuration objects of one kind", std::to_string(kMostConfigurationObjects), kRefused},
      {"checkpoints of a VM", std::to_string(kMostCheckpoints), kRefused},
      {"key-value items of a VM", std::to_string(kMostDataItems), kRefused},
      {"notes of a VM", show_size(kLongestNotes), kRefused},
      {"another text in the hardware of a VM", show_size(kLongestSetting), kRefused},
      {"records of one class on a computer, unless the class has another limit",
       std::to_string(records::RecordClass().max_records),
       "refused; a log discards its oldest entries"},
      {"size of all records of one class on a computer", show_size(records::kMostClassBytes),
       "refused; a log discards its oldest entries"},
      {"fields of a record, unless its class has another limit",
       show_size(records::RecordClass().max_bytes), kRefused},
      {"key of a record", show_size(records::kLongestKey), kRefused},
      {"record writes of a computer that are recognised when retried",
       std::to_string(records::kRequestsKept), kOldestDiscarded},
      {"size of a virtual hard disk", show_size(kLargestDisk), kRefused},
      {"a dependency expression", show_size(kLongestExpression), kRefused},
      {"Cluster Shared Volumes", std::to_string(kVolumesMax), kRefused},
      {"a size", show_size(kMaximumSize), kRefused},
      {"a duration", duration(kMaximumDuration), kRefused},
      {"streams of a migration", std::to_string(kStreamsMax), kRefused},
      {"VMs with a loopback address for a program", std::to_string(guest::kMostGuestAddresses),
       kRefused},
      {"output of a detached guest program", show_size(guest::kMostProgramLogBytes),
       "the older half is discarded"},
      {"memory that undoes the unsynced writes of a guest program",
       show_size(guest::kMostUndoBytes), kOldestDurable},
      {"files and directories with unsynced changes of a guest program",
       std::to_string(guest::kMostUnsyncedFiles), kOldestDurable},
      {"unsynced changes of names by a guest program", std::to_string(guest::kMostUnsyncedNames),
       kOldestDurable},
      {"commands of `guest exec` at once", std::to_string(guest::kMostGuestAddresses), kRefused},
      {"packets that faults delay or hold from one VM",
       show_size(guest::kMostQueuedPerPeer) + " for each peer, " +
           show_size(guest::kMostQueuedBytes) + " in all",
       kDropped},
      {"packets that wait for a stopped VM, in each direction", show_size(guest::kMostHeldBytes),
       kDropped},
      {"connections between a VM and this machine or beyond", std::to_string(guest::kMostRelays),
       "further ones are reset"},
      {"addresses and ports outside the cluster to which a guest program connects in one start",
       std::to_string(guest::kMostDestinations), kDropped},
      {"UDP peers of a VM outside the cluster", std::to_string(guest::kMostUdpPeers),
       "the least recently used is forgotten"},
      {"files that the account names for a crash", std::to_string(DiskLoss::kMostNamed),
       "the others are counted"},
      {"retained starts of a guest program", std::to_string(ProgramStatus::kRunsKept),
       kOldestDiscarded},
      {"duration of a fault", duration(fault::kMaximumLease), kRefused},
      {"retained events", std::to_string(kEventsKept), kOldestDiscarded},
      {"retained outages of a VM", std::to_string(kOutagesKept), kOldestDiscarded},
      {"retained finished tasks", std::to_string(kTasksKept),
       std::string(kOldestDiscarded) + ", but the task of a migration is kept for at least " +
           duration(kJobsKeptFor) + " after it ends"},
      {"responses retained for retried requests", std::to_string(kRepliesKept), kOldestDiscarded},
      {"connections to a node", std::to_string(http.connections), "rejected with 503"},
      {"additional WebSocket clients of a node", std::to_string(node::kMostReaders),
       "rejected with 503"},
      {"unsent messages for one WebSocket client", show_size(node::kMostUnsentBytes),
       "the node sends no further messages until the client resumes reading"},
      {"headers of a request", show_size(http.header_bytes), "rejected with 431"},
      {"body of a request", show_size(http.body_bytes), "rejected with 413"},
      {"time to send a request", milliseconds(http.request_time), "the connection is closed"},
      {"time to read a response", milliseconds(http.response_time), "the connection is closed"},
      {"unsent responses of a node", show_size(http.unsent_bytes), "rejected with 503"},
      {"size of a scenario file", show_size(scenario::kLongestFile), kRefused},
      {"nodes in a scenario", std::to_string(scenario::kMostNodes), kRefused},
      {"nodes in a virtual-only scenario", std::to_string(kMostNodesOfRing), kRefused},
      {"writers in a scenario", std::to_string(scenario::kMostWriters), kRefused},
      {"nesting depth of parentheses in a condition", std::to_string(scenario::kDeepestCondition),
       kRefused},
      {"changes that a swept command asks for", std::to_string(sweep::kMostChanges), kRefused},
      {"size of a cluster file", show_size(whatif::kLongestClusterFile), kRefused},
      {"size of a CSV inventory", show_size(whatif::kLongestInventory), kRefused},
      {"columns of a CSV inventory", std::to_string(whatif::kMostColumns), kRefused},
      {"VMs, groups and resources in a cluster file", std::to_string(whatif::kMostObjects),
       kRefused},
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
