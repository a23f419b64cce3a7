failsim_test(effects_hash_test SOURCES effects_hash_test.cc LIBS cluster LABELS unit)
failsim_test(units_test
  SOURCES
    error_test.cc
    event_record_test.cc
    member_map_test.cc
    names_test.cc
    ring_test.cc
    sentence_test.cc
    text_fuzz_test.cc
    unicode_test.cc
    units_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/text_fuzz.cc
  LIBS cluster
  LABELS unit)

foreach(part request vm property state planner raft membership migration leader fault member wire)
  add_subdirectory(${part})
endforeach()
