failsim_test(guest_test
  SOURCES
    keeper_rules_test.cc
    packet_switch_test.cc
    packet_test.cc
    sync_gate_test.cc
    undo_log_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/packet_fuzz.cc
  LIBS guest
  LABELS unit)
