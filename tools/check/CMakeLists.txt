# The checkers of the invariants need only the core, so its tests can use them.
add_library(invariants STATIC
  invariants/crash.cc
  invariants/dependency.cc
  invariants/handover_trace.cc
  invariants/invariants.cc
  invariants/membership.cc
  invariants/policy.cc
  invariants/record.cc
  invariants/resource.cc
  invariants/sent_bytes.cc
  invariants/slot.cc
  invariants/statement.cc
  invariants/trouble.cc)
target_link_libraries(invariants PUBLIC cluster)


add_library(history STATIC
  answer.cc
  checker.cc
  coverage.cc
  first_names.cc
  handover_feed.cc
  hearing.cc
  history_reader.cc
  history_writer.cc
  judge.cc
  rules/failover_rules.cc
  rules/guest_rules.cc
  rules/handover_rules.cc
  rules/log_rules.cc
  rules/membership_rules.cc
  rules/migration_rules.cc
  rules/policy_rules.cc
  rules/resource_rules.cc
  rules/record_rules.cc
  verdict.cc)
target_link_libraries(history PUBLIC invariants Boost::json)
