# The folders with few tests share this program. A program can have only one fuzz target.
failsim_test(cluster_test
  SOURCES
    effects_hash_test.cc
    error_test.cc
    event_record_test.cc
    member_map_test.cc
    names_test.cc
    reasons_test.cc
    ring_test.cc
    sentence_test.cc
    text_fuzz_test.cc
    unicode_test.cc
    units_test.cc
    leader/coordinator_test.cc
    leader/guest_watch_test.cc
    leader/leases_test.cc
    leader/migration_conductor_test.cc
    leader/node_watch_test.cc
    leader/scheduler_test.cc
    leader/target_storage_test.cc
    membership/connected_set_test.cc
    membership/known_processes_test.cc
    membership/quorum_view_test.cc
    membership/store_history_test.cc
    migration/handover_test.cc
    migration/job_test.cc
    migration/migration_state_test.cc
    request/typed_test.cc
    vm/guest_model_test.cc
    vm/lifecycle_test.cc
    vm/pause_meter_test.cc
    vm/saved_state_test.cc
    vm/task_result_test.cc
    vm/vm_state_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/text_fuzz.cc
  LIBS invariants
  LABELS unit)

foreach(part property state planner raft migration fault member wire)
  add_subdirectory(${part})
endforeach()
