# What the benchmarks measure, as functions; the command that runs them is tools/bench.
add_library(bench_lib STATIC EXCLUDE_FROM_ALL
  migration_bench.cc
  mover.cc
  process_pair.cc)
target_link_libraries(bench_lib PUBLIC hypervisor project_options)

# Figures: what is said about them, how they are written, and how two results differ.
add_library(bench_figures STATIC compare.cc page.cc report.cc statistics.cc)
target_link_libraries(bench_figures PUBLIC failsim_cli project_options)

add_executable(failsim-mover EXCLUDE_FROM_ALL mover_main.cc)
target_link_libraries(failsim-mover PRIVATE bench_lib)

# The benchmarks, which run the executables beside them. Only tools/bench builds them.
add_library(benchmarks STATIC EXCLUDE_FROM_ALL
  busy_world.cc
  catalog.cc
  cleanup.cc
  command.cc
  downtime.cc
  etcd_peer.cc
  event_follower.cc
  failover.cc
  http_load.cc
  import.cc
  migration.cc
  migration_series.cc
  own_network.cc
  pacemaker_peer.cc
  process_figures.cc
  qemu_peer.cc
  scripted.cc
  startup.cc
  sweep.cc
  test_cluster.cc
  virtual.cc
  whatif.cc
  writes.cc)
target_link_libraries(benchmarks PUBLIC bench_lib bench_figures whatif_trial explore sim node_lib)
set_property(SOURCE scripted.cc sweep.cc PROPERTY COMPILE_DEFINITIONS FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
  FAILSIM_POWERSHELL_DIR="${PROJECT_BINARY_DIR}/tests/powershell/installed")
# Each bench has a limit, a case and a number of runs of its own.
set_target_properties(benchmarks PROPERTIES UNITY_BUILD OFF)

add_executable(failsim-bench EXCLUDE_FROM_ALL main.cc)
target_link_libraries(failsim-bench PRIVATE allocator benchmarks)
add_dependencies(failsim-bench failsim failsim-node failsim-mover)
