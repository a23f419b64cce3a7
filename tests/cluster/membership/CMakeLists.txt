failsim_test(membership_test
  SOURCES connected_set_test.cc known_processes_test.cc quorum_view_test.cc store_history_test.cc
  LIBS cluster
  LABELS unit)
