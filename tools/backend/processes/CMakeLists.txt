# Clusters of local processes: their start, faults and end.
add_library(launcher STATIC
  aimed_fault.cc
  birth.cc
  children.cc
  cluster_network.cc
  evidence.cc
  fault_commands.cc
  fault_injector.cc
  fault_teller.cc
  gateway.cc
  initial_state.cc
  launcher.cc
  launcher_notes.cc
  log_follower.cc
  members.cc
  network_namespace.cc
  node_commands.cc
  node_disks.cc
  node_stop.cc
  operation_lock.cc
  packet_rules.cc
  process_faults.cc
  processes_backend.cc
  readiness.cc
  readiness_watch.cc
  reset.cc
  rest.cc
  shutdown.cc
  snapshot.cc
  snapshot_files.cc
  snapshot_manifest.cc
  store_damage.cc
  store_dump.cc
  supervisor.cc)
target_link_libraries(launcher PUBLIC cluster_client control_endpoint http_routes prepared_state Threads::Threads)
