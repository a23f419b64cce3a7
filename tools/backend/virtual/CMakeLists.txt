# `up --on virtual`: a simulation behind the addresses and the supervisor of a cluster.
add_library(virtual_backend STATIC
  cluster_image.cc
  evidence_saver.cc
  lockstep.cc
  lockstep_requests.cc
  lockstep_socket.cc
  node_files.cc
  program_watch.cc
  simulated_faults.cc
  simulated_node.cc
  virtual_backend.cc
  virtual_clock.cc)
target_link_libraries(virtual_backend PUBLIC launcher sim dashboard)
