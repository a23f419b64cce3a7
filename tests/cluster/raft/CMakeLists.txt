failsim_test(raft_test
  SOURCES
    chaos_test.cc
    confirm_test.cc
    election_test.cc
    log_test.cc
    persistence_test.cc
    raft_world.cc
    reconfiguring_test.cc
    replication_test.cc
    snapshot_test.cc
  LIBS cluster
  LABELS unit)
