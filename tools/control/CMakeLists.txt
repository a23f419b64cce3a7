# The operations on nodes, members, faults and migrations, for every backend.
add_library(control STATIC
  computers.cc
  drain.cc
  machine_order.cc
  members.cc
  migrations.cc
  nodes.cc
  stop_guard.cc)
target_link_libraries(control PUBLIC power tools_base)
