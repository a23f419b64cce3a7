failsim_test(member_test
  SOURCES
    member_cluster.cc
    member_test.cc
    apply_cache_test.cc
    local_work_test.cc
    migration_test.cc
    failover_test.cc
    state_audit_test.cc
    unwritten_test.cc
    cancel_without_leader_test.cc
  LIBS cluster
  LABELS unit)
