failsim_test(scenario_test
  SOURCES action_requests_test.cc action_test.cc command_test.cc condition_test.cc index_test.cc lint_test.cc model_field_test.cc new_folder_test.cc
    delayed_shutdown_test.cc preparation_test.cc
    property_effects_test.cc pinned_events_test.cc import_test.cc sample_test.cc session_test.cc virtual_run_test.cc yaml_fuzz_test.cc yaml_test.cc
    downtime_test.cc migration_fault_test.cc need_table_test.cc own_names_test.cc release_values_test.cc typed_condition_test.cc language_test.cc ../program.cc ../../fuzz/scenario_fuzz.cc
  LIBS failsim_cli scenario story GTest::gmock
  LABELS unit)
target_compile_definitions(scenario_test PRIVATE
  FAILSIM_PROGRAM="$<TARGET_FILE:failsim>" FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
add_dependencies(scenario_test failsim)

failsim_test(guest_fate_test
  SOURCES guest_fate_test.cc pause_table_test.cc
  LIBS incident scenario GTest::gmock
  LABELS sim)

add_subdirectory(incident)
