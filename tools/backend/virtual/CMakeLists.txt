# `up --on virtual`: a simulation behind the addresses and the supervisor of a cluster.
add_library(virtual_backend STATIC
  cluster_image.cc
  evidence_saver.cc
  lockstep.cc
  lockstep_requests.cc
  lockstep_socket.cc
  lockstep_timers.cc
  node_files.cc
  program_descriptors.cc
  program_watch.cc
  simulated_faults.cc
  simulated_node.cc
  virtual_backend.cc
  virtual_clock.cc)
target_link_libraries(virtual_backend PUBLIC process_tree launcher sim dashboard)
