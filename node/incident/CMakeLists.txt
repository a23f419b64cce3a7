# The account of a cluster's incidents. It needs `guard` only for the text of a time.
add_library(incident STATIC
  account.cc
  blame.cc
  harm.cc
  history.cc
  inquiry.cc
  json.cc
  migration.cc
  move_causes.cc
  node_causes.cc
  outage_causes.cc
  phrases.cc
  program_steps.cc
  role_causes.cc
  summary.cc
  suspects.cc
  text.cc
  unrecorded.cc
  vm_steps.cc)
target_link_libraries(incident PUBLIC cluster program_status Boost::json PRIVATE guard)
