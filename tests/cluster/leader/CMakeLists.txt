failsim_test(failover_test
  SOURCES
    coordinator_test.cc
    guest_watch_test.cc
    leases_test.cc
    migration_conductor_test.cc
    node_watch_test.cc
    scheduler_test.cc
    target_storage_test.cc
  LIBS cluster
  LABELS unit)
