# A running cluster from outside.
add_library(cluster_client STATIC
  client.cc
  cluster_clock.cc
  cluster_view.cc
  computers.cc
  control.cc
  directory.cc
  fault_rows.cc
  http.cc
  intercepted_command.cc
  lockstep_client.cc
  node_process.cc
  nodes.cc
  output.cc
  problem_list.cc
  registry.cc
  request_call.cc
  silence.cc
  tasks.cc)
target_link_libraries(cluster_client PUBLIC tools_base control action_journal http_client power)
