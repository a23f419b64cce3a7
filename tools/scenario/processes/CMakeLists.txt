# The backend of real processes for scenarios and `failsim wait`.
add_library(process_stage STATIC
  action_requests.cc
  condition_wait.cc
  past_values.cc
  poller.cc
  process_actions.cc
  process_judge.cc
  process_machines.cc
  process_observer.cc
  process_run.cc
  property_writer.cc
  sample.cc
  sampled_condition.cc
  scenario_faults.cc
  state_reader.cc
  wait_command.cc)
target_link_libraries(process_stage PUBLIC scenario launcher recordings)
