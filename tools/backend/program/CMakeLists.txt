# Runs the user's own programs: in a VM, and for the fault sweep.
add_library(guest_program STATIC
  blocked_call.cc
  host_capabilities.cc
  keeper.cc
  namespaces.cc
  process_tree.cc
  program_folder.cc
  tree_pause.cc
  vm_feed.cc)
target_link_libraries(guest_program PUBLIC launcher)
