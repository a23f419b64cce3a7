# Real processes. Each test has a cluster of its own, on a loopback subnet of its own, so they run side by side.
# They wait more than they compute, so they begin first.
add_executable(e2e_test
  ../tools/program.cc
  backends_test.cc
  bad_input_test.cc
  cluster_test.cc
  command_line_test.cc
  changed_cluster.cc
  computer_records_test.cc
  conversion_test.cc
  endurance_test.cc
  exit_with_test.cc
  failpoint_test.cc
  failure_test.cc
  fault_restart_test.cc
  fault_test.cc
  fixture_test.cc
  forecast_witness_test.cc
  found_in_use_test.cc
  full_disk_test.cc
  host_clock_test.cc
  import_test.cc
  incident_test.cc
  leftovers_test.cc
  lifecycle_test.cc
  machine_fault_test.cc
  maintenance_test.cc
  migration_fault_test.cc
  migration_load_test.cc
  migration_test.cc
  model_round_trip_test.cc
  netns_test.cc
  old_store_test.cc
  outage_witness_test.cc
  outside_test.cc
  overlapping_stops_test.cc
  own_names_test.cc
  post_copy_test.cc
  predicted_failover_test.cc
  program_time_test.cc
  property_test.cc
  quorum_test.cc
  members_test.cc
  node_log_test.cc
  prometheus_test.cc
  reboot_test.cc
  record_test.cc
  run_test.cc
  running_cluster.cc
  scenario_test.cc
  second_client_test.cc
  session_test.cc
  run_clock_test.cc
  snapshot_test.cc
  store_test.cc
  stored_vm_test.cc
  stranger_test.cc
  sweep_checks_test.cc
  sweep_faults_test.cc
  sweep_replay_test.cc
  sweep_ledger_test.cc
  sweep_model_test.cc
  sweep_page_test.cc
  sweep_test.cc
  user_files_test.cc
  virtual_cluster_test.cc)
target_link_libraries(e2e_test PRIVATE failsim_cli leftovers volume_lib whatif_trial OpenSSL::SSL project_options
  RocksDB::rocksdb-shared GTest::gtest GTest::gtest_main)
target_compile_definitions(e2e_test PRIVATE FAILSIM_PROGRAM="$<TARGET_FILE:failsim>"
  FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
  FAILSIM_NODE_PROGRAM="$<TARGET_FILE:failsim-node>"
  KILL_AT_STEP_LIBRARY="$<TARGET_FILE:kill_at_step>"
  MISSING_SYNC_LIBRARY="$<TARGET_FILE:missing_sync>"
  OLD_STORES="${CMAKE_CURRENT_SOURCE_DIR}/stores")
add_library(leftovers STATIC leftovers.cc)
target_link_libraries(leftovers PUBLIC failsim_cli project_options)
add_library(kill_at_step MODULE kill_at_step.cc)
target_link_libraries(kill_at_step PRIVATE project_options ${CMAKE_DL_LIBS})
add_dependencies(e2e_test failsim failsim-node kill_at_step missing_sync)
gtest_discover_tests(e2e_test ${discovery} TEST_FILTER "-Deep*" TEST_LIST quick_e2e_tests
  PROPERTIES LABELS e2e COST 200 TIMEOUT 180)
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_SOURCE_DIR}/extra.cmake)
# The deep tests that this filter leaves out are registered below.
gtest_discover_tests(e2e_test ${discovery} TEST_FILTER "Deep*-Deep/*:DeepRunClock.*:DeepMigrationForecast.*"
  PROPERTIES LABELS e2e TIMEOUT 600)
add_test(NAME Deep/Endurance COMMAND e2e_test "--gtest_filter=Deep/Endurance.*")
set_tests_properties(Deep/Endurance PROPERTIES LABELS e2e TIMEOUT 3600)
add_test(NAME Deep/SpinningCommand COMMAND e2e_test "--gtest_filter=Deep/SpinningCommand.*")
set_tests_properties(Deep/SpinningCommand PROPERTIES LABELS e2e TIMEOUT 600)
# This test keeps every core busy, so it runs alone.
add_test(NAME Deep/Sweep.replays COMMAND e2e_test "--gtest_filter=DeepRunClock.*")
set_tests_properties(Deep/Sweep.replays PROPERTIES LABELS e2e TIMEOUT 900 RUN_SERIAL ON)

# These tests use no process IDs, files or restarts of the supervisor, so a virtual cluster must pass them, too.
foreach(tests ChangedCluster.* RecordsOfComputers.* Failpoints.* Maintenance.* OverlappingStops.* PropertyTest.* WithoutFaults.*
    Faults.AGuestThatCrashes* Faults.EveryKind* Faults.Survivable* Quorum.OfTwoNodes* ClusterTest.ASavedVmThat*)
  string(REGEX REPLACE "[.]?[*]" "" name Deep/Backends.Virtual.${tests})
  add_test(NAME ${name} COMMAND e2e_test --gtest_filter=${tests})
  set_tests_properties(${name} PROPERTIES LABELS e2e ENVIRONMENT TEST_BACKEND=virtual
    FAIL_REGULAR_EXPRESSION "Running 0 tests")
endforeach()

# The guest waits for each sync of its volume. On a disk, a slow sync would look like downtime, so the cluster is in memory.
add_test(NAME Deep/Migrations COMMAND e2e_test "--gtest_filter=Deep/Migration*")
set_tests_properties(Deep/Migrations PROPERTIES LABELS e2e TIMEOUT 1800 RUN_SERIAL ON ENVIRONMENT TMPDIR=/dev/shm)
add_test(NAME Deep/Migrations.forecasts COMMAND e2e_test "--gtest_filter=DeepMigrationForecast.*")
set_tests_properties(Deep/Migrations.forecasts PROPERTIES LABELS e2e TIMEOUT 1800 RUN_SERIAL ON ENVIRONMENT TMPDIR=/dev/shm)

add_subdirectory(dashboard)
