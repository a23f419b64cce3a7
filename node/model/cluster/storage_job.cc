// The repair jobs of Storage Spaces Direct. A volume has one job, which lasts until the copies of
// all returned nodes are repaired.
#include "cluster/base/units.h"
#include "cluster/state/storage_spaces.h"
#include "node/model/computer/host_disks.h"

namespace failsim::model {
namespace {

// No data is stored, so the size of a repair follows from its duration.
constexpr std::uint64_t kRepairedBytesPerSecond = 256 * kMebibyte;

constexpr std::uint32_t kStorageJobRunning = 4, kStorageJobSuspended = 5;
constexpr std::string_view kStorageJobStateNames[] = {"New",       "Starting",     "Running",
                                                      "Suspended", "ShuttingDown", "Completed"};
constexpr Enum kStorageJobState{"StorageJobState", Kind::kUint16, kRange<2, 7>,
                                word_from<2, kStorageJobStateNames>};

Repair repair_of(const Object& job) {
  return repairs_of(job.state(), volume_named(job.state(), job.key)).back();
}

std::uint32_t repair_percent(const Object& job) {
  return repair_of(job).percent_at(job.snapshot->policy_now());
}

std::uint64_t repair_bytes(const Object& job) {
  const Repair repair = repair_of(job);
  return static_cast<std::uint64_t>((repair.until - repair.since) / kSecond) *
         kRepairedBytesPerSecond;
}

constexpr Property kStorageJobProperties[] = {
    kSpacesId,
    {{.wmi = "Name"},
     kText,
     "The name of the volume, followed by `-Repair`.",
     [](const Object& job) -> Value { return job.key + "-Repair"; }},
    ticking({{.wmi = "JobState"},
             one_of(kStorageJobState),
             "Suspended at first, and then Running.",
             [](const Object& job) -> Value {
               const bool has_begun = job.snapshot->policy_now() >= repair_of(job).suspended_until;
               return has_begun ? kStorageJobRunning : kStorageJobSuspended;
             }}),
    ticking({{.wmi = "PercentComplete"},
             kUint16,
             "The progress of the repair.",
             [](const Object& job) -> Value { return repair_percent(job); }}),
    ticking({{.wmi = "ElapsedTime"},
             kInterval,
             "The time since the repair began.",
             [](const Object& job) -> Value {
               return job.snapshot->policy_now() - repair_of(job).since;
             }}),
    ticking(
        {{.wmi = "BytesProcessed"},
         kUint64,
         "The part of BytesTotal that is repaired.",
         [](const Object& job) -> Value { return repair_bytes(job) * repair_percent(job) / 100; }}),
    {{.wmi = "BytesTotal"},
     kUint64,
     "256 MiB for each second of the repair.",
     in_units<repair_bytes>},
    constant({.wmi = "IsBackgroundTask"}, kFlag, "true"),
};

Objects list_storage_jobs(const Snapshot& snapshot) {
  Objects jobs;
  for (const auto& [name, volume] : snapshot.state.volumes()) {
    if (!repairs_of(snapshot.state, *volume).empty())
      jobs.push_back({&kStorageJob, &snapshot, name});
  }
  return jobs;
}

}  // namespace

const Class kStorageJob = {
    .help = "The repair of a virtual disk of Storage Spaces Direct.",
    .list = list_storage_jobs,
    .properties = kStorageJobProperties,
    .wmi = {kStorageSpace, "MSFT_StorageJob", kUniqueIdKey},
};

}  // namespace failsim::model
