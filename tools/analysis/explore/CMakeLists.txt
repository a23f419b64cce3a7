# The search: seeds drawn, run side by side, and what fails made smaller.
add_library(explore STATIC
  archive.cc
  assertion.cc
  campaign.cc
  coverage.cc
  draw.cc
  draw_dependencies.cc
  draw_faults.cc
  draw_layout.cc
  draw_unclustered.cc
  draw_vm_operations.cc
  draw_members.cc
  draw_objects.cc
  draw_planning.cc
  draw_policies.cc
  draw_reactions.cc
  draw_reboots.cc
  draw_requests.cc
  draw_sequences.cc
  explore.cc
  hits.cc
  minimise.cc
  one_seed.cc
  report.cc
  weaken.cc)
target_link_libraries(explore PUBLIC sim scenario Boost::json Threads::Threads)
