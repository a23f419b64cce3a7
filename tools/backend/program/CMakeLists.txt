# Runs the user's own programs, so that none of their processes is left behind.
add_library(process_tree STATIC
  blocked_call.cc
  host_capabilities.cc
  process_tree.cc)
target_link_libraries(process_tree PUBLIC launcher)
