failsim_test(model_test SOURCES wmi_test.cc wql_test.cc LIBS model LABELS unit)
failsim_test(records_test
  SOURCES record_journal_test.cc record_views_test.cc records_test.cc ${PROJECT_SOURCE_DIR}/tests/fuzz/records_fuzz.cc
  LIBS record_journal
  LABELS unit threads)
