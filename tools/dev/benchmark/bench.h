// The benches by name, each in a file of its own.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/dev/benchmark/report.h"

namespace failsim::bench {

struct Options {
  std::uint64_t seed = 1;              // of what is drawn at random
  std::optional<std::uint32_t> count;  // how often, instead of what the bench says
  bool is_short = false;               // what says enough in a minute
};

// Which command line runs a bench that it does not name.
enum class Chosen { kUsually, kByAll, kByName };

struct Bench {
  std::string name;
  std::string help;
  Chosen chosen = Chosen::kUsually;
  void (*run)(const Options& options, Report& report) = nullptr;
};

void bench_migration(const Options& options, Report& report);
void bench_downtime(const Options& options, Report& report);
void bench_writes(const Options& options, Report& report);
void bench_reads(const Options& options, Report& report);
void bench_failover(const Options& options, Report& report);
void bench_incidents(const Options& options, Report& report);
void bench_placement(const Options& options, Report& report);
void bench_whatif(const Options& options, Report& report);
void bench_played(const Options& options, Report& report);
void bench_foretold(const Options& options, Report& report);
void bench_virtual(const Options& options, Report& report);
void bench_startup(const Options& options, Report& report);
void bench_import(const Options& options, Report& report);
void bench_shaped(const Options& options, Report& report);
void bench_rewriting(const Options& options, Report& report);
void bench_log(const Options& options, Report& report);
void bench_suspicions(const Options& options, Report& report);
void bench_crowd(const Options& options, Report& report);
void bench_idle(const Options& options, Report& report);
void bench_curves(const Options& options, Report& report);
void bench_migrations(const Options& options, Report& report);
void bench_kills(const Options& options, Report& report);
void bench_cancel(const Options& options, Report& report);
void bench_parallel(const Options& options, Report& report);
void bench_dashboard(const Options& options, Report& report);
void bench_large_dashboard(const Options& options, Report& report);
void bench_winrm(const Options& options, Report& report);
void bench_sweep(const Options& options, Report& report);
void bench_script_sweep(const Options& options, Report& report);
void bench_search(const Options& options, Report& report);
void bench_soak(const Options& options, Report& report);

inline std::vector<Bench> all_benches() {
  return {
      {"migration", "memory over loopback, beside a minimal mover, iperf3 and QEMU",
       Chosen::kUsually, bench_migration},
      {"downtime", "live migrations in a real cluster, against the limit", Chosen::kUsually,
       bench_downtime},
      {"writes", "replicated, fsynced property writes a second, beside etcd", Chosen::kUsually,
       bench_writes},
      {"failover", "from kill -9 to the VM running elsewhere", Chosen::kUsually, bench_failover},
      {"placement", "how long it takes to say where VMs go, beside Pacemaker's scheduler",
       Chosen::kUsually, bench_placement},
      {"incidents", "the cost of `explain incident` by the number of events", Chosen::kUsually,
       bench_incidents},
      {"virtual", "virtual seconds per wall second", Chosen::kUsually, bench_virtual},
      {"startup", "start-up time and memory of a node process", Chosen::kUsually, bench_startup},
      {"shaped", "memory over links of 1 and 10 Gbit/s, beside iperf3", Chosen::kByAll,
       bench_shaped},
      {"rewriting", "bytes sent for a VM that rewrites half its memory at the rate of the link",
       Chosen::kByAll, bench_rewriting},
      {"log", "entries a second of the replicated log alone", Chosen::kByAll, bench_log},
      {"suspicions", "--count virtual hours of load, stalls and loss: who is called Down",
       Chosen::kByAll, bench_suspicions},
      {"crowd", "64 node processes: their start, memory and processor time at rest", Chosen::kByAll,
       bench_crowd},
      {"import", "`up --import` with up to 20,000 VMs, beside as many empty nodes", Chosen::kByAll,
       bench_import},
      {"idle", "ten idle simulated minutes with 200 and 2,000 VMs, beside empty nodes",
       Chosen::kByAll, bench_idle},
      {"curves", "how costs grow with the nodes and the VMs", Chosen::kByAll, bench_curves},
      {"migrations", "200 live migrations back to back, all checked", Chosen::kByName,
       bench_migrations},
      {"kills", "migrations with a node killed at a random moment", Chosen::kByName, bench_kills},
      {"cancel", "300 cancels in each of five situations, how soon they are answered",
       Chosen::kByName, bench_cancel},
      {"parallel", "200 modelled and 8 real migrations at once: suspicions, shares",
       Chosen::kByName, bench_parallel},
      {"dashboard", "the page under load for --count minutes, and 500 readers of the stream",
       Chosen::kByName, bench_dashboard},
      {"dashboard-large", "first paint and filtering with 64 simulated nodes and 8,000 VMs",
       Chosen::kByName, bench_large_dashboard},
      {"reads", "the list of 64 VMs under wrk, for seconds or --count minutes", Chosen::kByName,
       bench_reads},
      {"winrm", "warm commands over WinRM; with --count, so many minutes of them", Chosen::kByName,
       bench_winrm},
      {"whatif", "every case of 64 nodes with 8,000 VMs; 16 with 500 beside Pacemaker",
       Chosen::kByName, bench_whatif},
      {"played", "drawn cases of whatif, played in virtual time and compared", Chosen::kByName,
       bench_played},
      {"foretold", "50 drawn clusters of processes lose a node, as whatif has said",
       Chosen::kByName, bench_foretold},
      {"sweep", "a reset to a snapshot, and the cost of a fault sweep for each run",
       Chosen::kByName, bench_sweep},
      {"script-sweep", "simulated over real time of the sweep of a rolling reboot, on one core",
       Chosen::kByName, bench_script_sweep},
      {"search", "the processor time of scenarios and seeds, beside the release 990375aa",
       Chosen::kByName, bench_search},
      {"soak", "migrations disturbed at random for --count minutes, each judged", Chosen::kByName,
       bench_soak},
  };
}

}  // namespace failsim::bench
