#include "tools/dev/benchmark/catalog.h"

#include <algorithm>

#include "tools/base/table.h"

namespace failsim::bench {
namespace {

// The benchmarks run in this order. The simulations come first, because they measure the memory of
// forked children, which would include whatever an earlier benchmark has allocated.
std::vector<Bench> all_benches() {
  return {
      {"virtual", "simulated seconds per real second", Chosen::kUsually, bench_virtual},
      {"virtual-large", "a simulation of 1,000 nodes and 100,000 VMs", Chosen::kByName,
       bench_large_virtual},
      {"migration", "the throughput of a live migration, beside a baseline copier and QEMU",
       Chosen::kUsually, bench_migration},
      {"downtime", "the downtime and the bytes sent when a busy VM migrates", Chosen::kUsually,
       bench_downtime},
      {"failover", "the time from kill -9 of a node until its VM runs elsewhere", Chosen::kUsually,
       bench_failover},
      {"writes", "replicated, synced property writes per second, beside etcd", Chosen::kUsually,
       bench_writes},
      {"startup", "the start time and memory of 3 and 64 node processes", Chosen::kUsually,
       bench_startup},
      {"import", "`up --import` with up to 8,000 VMs, beside as many empty nodes", Chosen::kByAll,
       bench_import},
      {"whatif", "the time of `whatif` with up to 64 nodes and 8,000 VMs", Chosen::kByAll,
       bench_whatif},
      {"winrm", "the time of PowerShell and WinRM commands", Chosen::kByAll, bench_winrm},
      {"sweep", "a reset to a snapshot, and the cost of a fault sweep for each run", Chosen::kByAll,
       bench_sweep},
      {"script-sweep", "simulated over real time of the sweep of a rolling reboot, on one core",
       Chosen::kByAll, bench_script_sweep},
      {"dashboard-large", "first paint and filtering with 64 simulated nodes and 8,000 VMs",
       Chosen::kByAll, bench_large_dashboard},
      {"programs", "a client's silence beside its VM's outage, and the cost of idle programs",
       Chosen::kByAll, bench_programs},
      {"disk", "databases on a VM's disk, beside the bare disk and LazyFS", Chosen::kByAll,
       bench_disk},
      {"network", "Redis between VMs and from this machine, beside Toxiproxy", Chosen::kByAll,
       bench_network},
      {"services", "the sweeps of Redis and of Sentinel", Chosen::kByAll, bench_services},
  };
}

}  // namespace

std::string list_of_benches() {
  std::string text;
  for (const auto& [chosen, title] : {std::pair(Chosen::kUsually, "Without a name:"),
                                      std::pair(Chosen::kByAll, "With `all`, these too:"),
                                      std::pair(Chosen::kByName, "Only when named:")}) {
    text += std::string(title) + "\n";
    for (const Bench& bench : all_benches()) {
      if (bench.chosen != chosen) continue;
      text += "  " + cli::padded(bench.name + " ", 17) + bench.help + "\n";
    }
  }
  return text;
}

std::vector<Bench> chosen(const std::vector<std::string>& names) {
  const auto is_named = [&names](const std::string& name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  std::vector<Bench> benches;
  for (const Bench& bench : all_benches()) {
    const bool is_meant = names.empty() ? bench.chosen == Chosen::kUsually
                                        : bench.chosen != Chosen::kByName && is_named("all");
    if (is_meant || is_named(bench.name)) benches.push_back(bench);
  }
  return benches;
}

std::string check_name(const std::string& name) {
  if (name == "all" || !chosen({name}).empty()) return "";
  return "There is no benchmark '" + name + "'.\n" + list_of_benches();
}

}  // namespace failsim::bench
