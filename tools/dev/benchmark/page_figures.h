// Declares which figures of a result the performance page shows, and under which headings.
#pragma once

#include <string>
#include <vector>

namespace failsim::bench {

struct PageFigure {
  std::string description;
  // These three identify the row of the result.
  std::string bench;
  std::string of;
  std::string metric;
  std::string peer = {};  // The page gives the ratio to a peer whose name begins with this text.
};

struct PageSection {
  std::string heading;  // Other pages link to it.
  std::vector<PageFigure> figures;
};

inline const std::vector<PageSection> kPageSections = {
    {"Live migration and failover",
     {{"migration throughput with one stream", "migration", "1 GiB, 1 stream", "rate", "QEMU"},
      {"migration throughput with two streams", "migration", "1 GiB, 2 streams", "rate", "QEMU"},
      {"downtime of a 512 MiB VM that randomly rewrites half of its memory at link speed",
       "downtime", "512 MiB, uniform", "downtime"},
      {"from `kill -9` of the leader until its 64 MiB VM runs again", "failover",
       "the launcher reaps the owner, which leads", "outage_p50"}}},
    {"As a test fixture",
     {{"`failsim up --detach` with three nodes", "winrm", "3 nodes", "up, median of 9"},
      {"`failsim up --detach` with 64 nodes", "startup", "64 nodes", "up"},
      {"processor use of 64 idle nodes", "startup", "64 nodes", "cpu_at_rest"},
      {"resident memory of each of 64 nodes", "startup", "64 nodes", "resident"},
      {"`failsim reset` with four running VMs", "winrm", "3 nodes, 4 VMs", "reset, median of 9"},
      {"`failsim reset --to` with 20 running VMs", "sweep", "3 nodes, 20 VMs", "reset_to_snapshot"},
      {"importing both PowerShell modules, in starts of a bare `pwsh`", "winrm", "PowerShell",
       "importing both modules"},
      {"piping `Get-ClusterGroup` to `Get-VM`, for each of 3,000 VMs", "winrm",
       "Get-ClusterGroup | Get-VM, 3000 VMs", "time for each VM"},
      {"replicated writes with one client", "writes", "1 writer, at the leader", "rate", "etcd"},
      {"replicated writes with 64 clients", "writes", "64 writers, at the leader", "rate",
       "etcd"}}},
    {"Fault sweep",
     {{"the time added to each run on real processes", "sweep", "3 nodes, 20 VMs",
       "sweep_cost_per_run"},
      {"all cases of a rolling reboot of three nodes, on one core", "script-sweep",
       "3 nodes, 6 VMs", "script_real_time"},
      {"simulated over real time of that sweep", "script-sweep", "3 nodes, 6 VMs",
       "script_simulated_over_real"},
      {"the same for the first cases with 8 nodes and 200 VMs", "script-sweep", "8 nodes, 200 VMs",
       "script_simulated_over_real"}}},
    {"Guest programs and services",
     {{"the pause that a client sees in a live migration", "programs", "live migrations",
       "client_pause_p50"},
      {"writes to a VM's disk over those to LazyFS, as a geometric mean", "disk", "all workloads",
       "geometric_mean"},
      {"Redis between two VMs, with one client", "network", "1 client", "vm_to_vm", "Toxiproxy"},
      {"Redis between two VMs, with 50 clients", "network", "50 clients", "vm_to_vm", "Toxiproxy"},
      {"the first finding for Redis", "services", "Redis, 1 VM", "first_finding"},
      {"the whole sweep of Redis", "services", "Redis, 1 VM", "whole_sweep"},
      {"the whole sweep of Sentinel, with three VMs", "services", "Sentinel, 3 VMs",
       "whole_sweep"}}},
    {"Importing a cluster",
     {{"`up --import` of 16 nodes and 300 VMs", "import", "16 nodes, 300 VMs", "up"},
      {"`up --import` of 16 nodes and 3,000 VMs", "import", "16 nodes, 3000 VMs", "up"},
      {"`up --import` of 64 nodes and 8,000 VMs", "import", "64 nodes, 8000 VMs", "up"}}},
    {"Simulation speed",
     {{"3 nodes without VMs", "virtual", "3 nodes, 0 VMs", "speed"},
      {"3 nodes with random faults", "virtual", "3 nodes, chaos", "speed"},
      {"16 nodes with random faults", "virtual", "16 nodes, chaos", "speed"},
      {"64 nodes without VMs", "virtual", "64 nodes, 0 VMs", "speed"},
      {"64 nodes with 8,000 running VMs", "virtual", "64 nodes, 8000 VMs", "speed"},
      {"64 nodes with 100 migrating VMs", "virtual", "64 nodes, 100 VMs, migrating", "speed"}}},
    {"What if",
     {{"the loss of each of 64 nodes with 8,000 VMs", "whatif", "64 nodes, 8000 VMs, every node",
       "time"},
      {"the loss of each pair of those nodes", "whatif", "64 nodes, 8000 VMs, every pair", "time"},
      {"processor time of the whole overview of that cluster", "whatif",
       "64 nodes, 8000 VMs, all cases and advice", "cpu"},
      {"processor time for the loss of one of 16 nodes with 500 VMs", "whatif",
       "16 nodes, 500 VMs, one node", "cpu", "crm_simulate"},
      {"simulated over real time of `--rolling` with 8 nodes and 200 VMs of 16 GiB", "whatif",
       "8 nodes, 200 VMs of 16 GiB, --rolling", "speed"}}},
    {"Dashboard",
     {{"first paint of 64 nodes with 8,000 VMs, in headless Chromium", "dashboard-large",
       "64 x 8,000", "first paint of nodes and roles, median of 5"},
      {"from a key in the filter until its frame", "dashboard-large", "64 x 8,000",
       "filter, from a key to its frame, median"}}},
};

}  // namespace failsim::bench
