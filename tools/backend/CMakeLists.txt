add_library(prepared_state STATIC prepared_state.cc)
target_link_libraries(prepared_state PUBLIC cluster storage)

add_library(control_endpoint STATIC command_runner.cc control_endpoint.cc control_operations.cc node_proxy.cc)
target_link_libraries(control_endpoint PUBLIC cluster_client PRIVATE dashboard launcher)

# The supervisor, the operations on a running cluster, and the backend of real processes.
add_library(launcher STATIC
  birth.cc
  children.cc
  clock_library.cc
  computer_records.cc
  directory_cleanup.cc
  directory_lock.cc
  gateway.cc
  initial_state.cc
  keeper_signals.cc
  launcher.cc
  machine_commands.cc
  older_stores.cc
  owned_files.cc
  readiness.cc
  ready_file.cc
  script_programs.cc
  shutdown.cc
  snapshot_files.cc
  snapshot_manifest.cc
  state_files.cc
  supervisor.cc
  tie.cc
  watchdog.cc
  operations/cluster_evidence.cc
  operations/fault_injector.cc
  operations/members.cc
  operations/operation_lock.cc
  operations/recovery.cc
  operations/reset.cc
  operations/rest.cc
  operations/snapshot.cc
  operations/store_content.cc
  operations/supervised_cluster.cc
  processes/cluster_network.cc
  processes/evidence.cc
  processes/fault_teller.cc
  processes/kept_faults.cc
  processes/network_namespace.cc
  processes/node_disks.cc
  processes/packet_rules.cc
  processes/process_computers.cc
  processes/process_faults.cc
  processes/processes_backend.cc
  processes/store_damage.cc)
target_link_libraries(launcher PUBLIC cluster_client control_endpoint conversion http_routes node_lib prepared_state record_journal Threads::Threads)
