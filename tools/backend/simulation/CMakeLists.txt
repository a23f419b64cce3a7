# The virtual world: the same members, with everything around them simulated.
add_library(sim STATIC
  account_audit.cc
  client.cc
  dependency_audit.cc
  dirty_pages.cc
  disk.cc
  failpoints.cc
  fault_actions.cc
  guest.cc
  guest_runner.cc
  host.cc
  injector.cc
  leader_loss_audit.cc
  machine_faults.cc
  machine_orders.cc
  network.cc
  post_copy.cc
  postponed.cc
  process.cc
  progress_audit.cc
  restart_audit.cc
  sender.cc
  shared_volume.cc
  simulated_power.cc
  trace.cc
  transfer.cc
  world.cc
  world_evidence.cc
  world_processes.cc
  writer.cc)
target_link_libraries(sim PUBLIC cluster evidence history http_routes incident power prepared_state)
