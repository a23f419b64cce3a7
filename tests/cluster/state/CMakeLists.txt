failsim_test(apply_test
  SOURCES
    apply_job_test.cc
    apply_node_test.cc
    configuration_test.cc
    vm_files_test.cc
    core_groups_test.cc
    dependencies_test.cc
    hardware_fuzz_test.cc
    hardware_test.cc
    maintenance_test.cc
    node_trouble_test.cc
    memory_in_use_test.cc
    group_rules_test.cc
    migration_check_test.cc
    migration_queue_test.cc
    node_ids_test.cc
    own_names_test.cc
    rename_test.cc
    resource_test.cc
    rules_test.cc
    shared_map_test.cc
    storage_spaces_test.cc
    vm_transition_test.cc
    votes_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/hardware_fuzz.cc
  LIBS invariants model
  LABELS unit)
target_compile_definitions(apply_test PRIVATE FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
