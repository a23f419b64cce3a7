failsim_test(failsim_cli_test
  SOURCES
    bench_figures_test.cc
    check_test.cc
    children_test.cc
    cluster_network_test.cc
    command_line_test.cc
    complete_test.cc
    gateway_test.cc
    named_verb_test.cc
    node_logs_test.cc
    output_test.cc
    packet_faults_test.cc
    packet_rules_test.cc
    pages_test.cc
    vm_page_test.cc
    process_faults_test.cc
    process_test.cc
    program.cc
    promises_test.cc
    registry_test.cc
    replay_test.cc
    recorded_writes_test.cc
    retelling_test.cc
    search_command_test.cc
    shutdown_test.cc
    side_by_side_test.cc
    silence_test.cc
    simulate_test.cc
    store_damage_test.cc
    table_test.cc
    group_history_test.cc
    vm_table_test.cc
  LIBS bench_figures failsim_cli http_routes
  LABELS unit)
target_compile_definitions(failsim_cli_test PRIVATE
  FAILSIM_DOCS="${PROJECT_SOURCE_DIR}/docs"
  FAILSIM_PROMISES="${CMAKE_CURRENT_SOURCE_DIR}/promises"
  FAILSIM_PROGRAM="$<TARGET_FILE:failsim>")
add_dependencies(failsim_cli_test failsim failsim-node)
add_subdirectory(scenario)
add_subdirectory(check)
add_subdirectory(report)
add_subdirectory(explore)
add_subdirectory(matrix)
add_subdirectory(remote)
add_subdirectory(whatif)
