failsim_test(invariants_test
  SOURCES
    crash_test.cc
    dependency_test.cc
    invariants_test.cc
    membership_test.cc
    record_test.cc
    resource_test.cc
    slot_test.cc
    statement_test.cc
    trouble_test.cc
  LIBS invariants
  LABELS unit engine)
