# The command line. All but main() is a library, so that tests can call it.

add_library(failsim_cli STATIC
  aliases.cc
  command_line.cc
  complete.cc
  context.cc
  event_source.cc
  exit_codes.cc
  group_history.cc
  group_needs.cc
  failed_command.cc
  import_option.cc
  launch_options.cc
  listing.cc
  merged_logs.cc
  migration_account.cc
  named_verb.cc
  page_option.cc
  plant.cc
  problem_source.cc
  row_filter.cc
  run_result.cc
  scenario_record.cc
  scenario_runs.cc
  side_by_side.cc
  status_text.cc
  stored_vm.cc
  service_option.cc
  sweep_options.cc
  targets.cc
  verb.cc
  vm_table.cc
  commands/backup_verbs.cc
  commands/check_verbs.cc
  commands/cluster_verbs.cc
  commands/demo_verbs.cc
  commands/event_verbs.cc
  commands/explore_verbs.cc
  commands/fault_inject_verbs.cc
  commands/fault_verbs.cc
  commands/group_verbs.cc
  commands/guest_verbs.cc
  commands/hardware_verbs.cc
  commands/incident_verbs.cc
  commands/job_verbs.cc
  commands/log_verbs.cc
  commands/matrix_verbs.cc
  commands/migrate_verbs.cc
  commands/network_verbs.cc
  commands/node_verbs.cc
  commands/object_verbs.cc
  commands/policy_verbs.cc
  commands/power_verbs.cc
  commands/powershell_verbs.cc
  commands/program_verbs.cc
  commands/property_verbs.cc
  commands/quorum_verbs.cc
  commands/remote_verbs.cc
  commands/replay_verbs.cc
  commands/run_verbs.cc
  commands/scenario_verbs.cc
  commands/shell_verbs.cc
  commands/simulate_verbs.cc
  commands/snapshot_verbs.cc
  commands/status_verbs.cc
  commands/sweep_verbs.cc
  commands/task_verbs.cc
  commands/time_verbs.cc
  commands/upgrade_verbs.cc
  commands/vm_verbs.cc
  commands/volume_verbs.cc
  commands/wait_verbs.cc
  commands/watch_verbs.cc
  commands/whatif_verbs.cc
  pages/command_page.cc
  pages/http_page.cc
  pages/limits.cc
  pages/man_page.cc
  pages/model_page.cc
  pages/pages.cc
  pages/dependencies_page.cc
  pages/placement_page.cc
  pages/problems_page.cc
  pages/vm_page.cc)
# Looked up with every build, and written only when it is another one.
set(commit ${CMAKE_CURRENT_BINARY_DIR}/build_commit.cc)
add_custom_target(build_commit
  COMMAND ${CMAKE_COMMAND} -D ROOT=${PROJECT_SOURCE_DIR} -D OUTPUT=${commit}
    -P ${PROJECT_SOURCE_DIR}/cmake/build_commit.cmake
  BYPRODUCTS ${commit} VERBATIM)
target_sources(failsim_cli PRIVATE ${commit})
set_source_files_properties(${commit} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # it changes with every commit
target_link_libraries(failsim_cli
  PUBLIC process_stage incident_page report matrix explore whatif watch sweep virtual_backend http_routes CLI11::CLI11)

add_executable(failsim main.cc)
target_link_libraries(failsim PRIVATE allocator failsim_cli)
