failsim_test(guest_test
  SOURCES
    keeper_rules_test.cc
    sync_gate_test.cc
    undo_log_test.cc
  LIBS guest
  LABELS unit)
