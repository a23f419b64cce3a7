// The entry points of the benchmarks, which catalog.cc names.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/dev/benchmark/report.h"

namespace failsim::bench {

struct Options {
  std::uint64_t seed = 1;              // of what is drawn at random
  std::optional<std::uint32_t> count;  // how often, instead of what the bench says
  bool is_short = false;               // what says enough in a minute
  std::string lazyfs;                  // These two are the paths of peers, or empty.
  std::string toxiproxy;
};

void bench_migration(const Options& options, Report& report);
void bench_downtime(const Options& options, Report& report);
void bench_writes(const Options& options, Report& report);
void bench_failover(const Options& options, Report& report);
void bench_whatif(const Options& options, Report& report);
void bench_virtual(const Options& options, Report& report);
void bench_large_virtual(const Options& options, Report& report);
void bench_startup(const Options& options, Report& report);
void bench_import(const Options& options, Report& report);
void bench_large_dashboard(const Options& options, Report& report);
void bench_winrm(const Options& options, Report& report);
void bench_programs(const Options& options, Report& report);
void bench_disk(const Options& options, Report& report);
void bench_network(const Options& options, Report& report);
void bench_services(const Options& options, Report& report);
void bench_sweep(const Options& options, Report& report);
void bench_script_sweep(const Options& options, Report& report);

}  // namespace failsim::bench
