failsim_test(planner_test
  SOURCES
    diagnosis_test.cc
    failure_events_test.cc
    intent_test.cc
    rule_table_test.cc
    windows_log_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/local_event_fuzz.cc
  LIBS cluster
  LABELS unit)
