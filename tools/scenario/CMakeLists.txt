# The scenario language, its interpreter, and the backend for the simulation.
add_library(scenario STATIC
  action.cc
  action_plan.cc
  cluster_import.cc
  command_aliases.cc
  command_step.cc
  condition.cc
  condition_count.cc
  condition_parser.cc
  condition_types.cc
  contradictions.cc
  down_nodes.cc
  event_tally.cc
  event_text.cc
  fault_text.cc
  field.cc
  folder.cc
  index.cc
  judge.cc
  lead_up.cc
  lint.cc
  model_field.cc
  name_lint.cc
  new_folder.cc
  outcome.cc
  own_names.cc
  reader.cc
  request_text.cc
  requests.cc
  run/commands.cc
  run/faults.cc
  run/interpreter.cc
  run/policy_checks.cc
  run/preparation.cc
  run/recovery.cc
  run/status.cc
  run/view.cc
  scenario.cc
  session.cc
  setup.cc
  step_reader.cc
  virtual/operator.cc
  virtual/simulated_cluster.cc
  virtual/survival.cc
  virtual/virtual_actions.cc
  virtual/virtual_faults.cc
  virtual/virtual_machines.cc
  virtual/virtual_observer.cc
  virtual/virtual_run.cc
  virtual/watched_condition.cc
  writer.cc)
target_link_libraries(scenario PUBLIC cluster_file control model sim yaml_files PRIVATE yaml-cpp project_options)

add_library(wait_command STATIC wait_command.cc)
target_link_libraries(wait_command PUBLIC process_stage)
