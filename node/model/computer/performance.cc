// Performance counters as WMI classes. failsim models neither processor load nor the I/O of guests,
// so the counters of those are constants.
#include "node/model/classes.h"

namespace failsim::model {
namespace {

constexpr Property idle_counter(std::string_view name) {
  return constant({.wmi = name}, kUint64, "0");
}

constexpr Property kProcessorCounters[] = {
    constant({.wmi = "PercentIdleTime"}, kUint64, "100"),  // Processes lack only this counter.
    constant({.wmi = "Name"}, kText, "_Total"),
    idle_counter("PercentProcessorTime"),
    idle_counter("PercentPrivilegedTime"),
    idle_counter("PercentUserTime"),
};

template <int kShift>
Value available_memory(const Object& host) {
  return free_host_memory(host) >> kShift;
}

constexpr Property kMemoryCounters[] = {
    {{.wmi = "AvailableBytes"}, kUint64, "The memory that no VM uses.", available_memory<0>},
    {{.wmi = "AvailableKBytes"}, kUint64, "The same in KiB.", available_memory<10>},
    {{.wmi = "AvailableMBytes"}, kUint64, "The same in MiB.", available_memory<20>},
    idle_counter("PagesPersec"),
};

constexpr Property kSystemCounters[] = {
    idle_counter("ProcessorQueueLength"),
    idle_counter("ContextSwitchesPersec"),
    idle_counter("SystemCallsPersec"),
};

constexpr Property kVolumeCounters[] = {
    {{.wmi = "Name"}, kText, "The name of the volume.", key_of},
    idle_counter("ReadsPersec"),
    idle_counter("WritesPersec"),
    idle_counter("ReadBytesPersec"),
    idle_counter("WriteBytesPersec"),
    idle_counter("ReadLatency"),
    idle_counter("WriteLatency"),
    idle_counter("ReadQueueLength"),
    idle_counter("WriteQueueLength"),
    idle_counter("RedirectedReadsPersec"),
    idle_counter("RedirectedWritesPersec"),
};

// A disk is named by its number and its drive letters.
Objects list_disk_counters(const Snapshot& snapshot) {
  Objects disks;
  for (const Object& disk : kDiskDrive.list(snapshot)) {
    disks.push_back(
        {&kDiskPerformance, &snapshot, disk.part == 0 ? "0 C:" : std::to_string(disk.part)});
  }
  disks.push_back({&kDiskPerformance, &snapshot, "_Total"});
  return disks;
}

constexpr Property kDiskCounters[] = {
    {{.wmi = "Name"}, kText, "The number of the disk, or _Total.", key_of},
    constant({.wmi = "PercentIdleTime"}, kUint64, "100"),
    idle_counter("CurrentDiskQueueLength"),
    idle_counter("AvgDiskQueueLength"),
    idle_counter("AvgDiskReadQueueLength"),
    idle_counter("AvgDiskWriteQueueLength"),
    idle_counter("PercentDiskTime"),
    idle_counter("PercentDiskReadTime"),
    idle_counter("PercentDiskWriteTime"),
    idle_counter("AvgDisksecPerTransfer"),
    idle_counter("AvgDisksecPerRead"),
    idle_counter("AvgDisksecPerWrite"),
    idle_counter("AvgDiskBytesPerTransfer"),
    idle_counter("AvgDiskBytesPerRead"),
    idle_counter("AvgDiskBytesPerWrite"),
    idle_counter("DiskTransfersPersec"),
    idle_counter("DiskReadsPersec"),
    idle_counter("DiskWritesPersec"),
    idle_counter("DiskBytesPersec"),
    idle_counter("DiskReadBytesPersec"),
    idle_counter("DiskWriteBytesPersec"),
    idle_counter("SplitIOPerSec"),
};

}  // namespace

const Class kProcessorPerformance = {
    .help = "The load of the node's processors.",
    .list = host_objects<kProcessorPerformance>,
    .properties = kProcessorCounters,
    .wmi = {kCimv2, "Win32_PerfFormattedData_PerfOS_Processor", kNameKey},
};

const Class kProcessPerformance = {
    .help = "The load of all processes together. No single process is simulated.",
    .list = host_objects<kProcessPerformance>,
    .properties = std::span(kProcessorCounters).subspan(1),
    .wmi = {kCimv2, "Win32_PerfFormattedData_PerfProc_Process", kNameKey},
};

const Class kMemoryPerformance = {
    .help = "The use of the node's memory.",
    .list = host_objects<kMemoryPerformance>,
    .properties = kMemoryCounters,
    .wmi = {kCimv2, "Win32_PerfFormattedData_PerfOS_Memory"},
};

const Class kSystemPerformance = {
    .help = "The load of the node's operating system.",
    .list = host_objects<kSystemPerformance>,
    .properties = kSystemCounters,
    .wmi = {kCimv2, "Win32_PerfFormattedData_PerfOS_System"},
};

const Class kDiskPerformance = {
    .help = "The I/O on a disk of the node.",
    .list = list_disk_counters,
    .properties = kDiskCounters,
    .wmi = {kCimv2, "Win32_PerfFormattedData_PerfDisk_PhysicalDisk", kNameKey},
};

const Class kVolumePerformance = {
    .help = "The I/O on a Cluster Shared Volume.",
    .list = list_as<kVolumePerformance, kVolume>,
    .properties = kVolumeCounters,
    .wmi = {kCimv2, "Win32_PerfFormattedData_CsvFsPerfProvider_ClusterCSVFileSystem", kNameKey},
};

}  // namespace failsim::model
