failsim_test(planner_test
  SOURCES
    intent_test.cc
    rule_table_test.cc
    windows_log_test.cc
  LIBS cluster
  LABELS unit)
