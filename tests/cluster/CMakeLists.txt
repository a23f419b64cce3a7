failsim_test(invariants_test
  SOURCES
    crash_invariants_test.cc
    invariants_test.cc
    membership_invariants_test.cc
    record_invariants_test.cc
    resource_invariants_test.cc
    slot_invariants_test.cc
    statement_invariants_test.cc
    trouble_invariants_test.cc
  LIBS cluster
  LABELS unit)
failsim_test(effects_hash_test SOURCES effects_hash_test.cc LIBS cluster LABELS unit)
failsim_test(units_test
  SOURCES
    error_test.cc
    event_record_test.cc
    member_map_test.cc
    ring_test.cc
    text_fuzz_test.cc
    unicode_test.cc
    units_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/text_fuzz.cc
  LIBS cluster
  LABELS unit)

foreach(part request vm property state planner raft membership migration failover fault member wire)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${part}/CMakeLists.txt)
    add_subdirectory(${part})
  endif()
endforeach()
