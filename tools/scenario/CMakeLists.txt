# The scenario language and its runner in virtual time.
add_library(scenario STATIC
  action.cc
  condition.cc
  condition_parser.cc
  contradictions.cc
  down_nodes.cc
  event_text.cc
  field.cc
  folder.cc
  index.cc
  judge.cc
  lint.cc
  new_folder.cc
  outcome.cc
  problem.cc
  reader.cc
  request_text.cc
  requests.cc
  session.cc
  step_reader.cc
  virtual/labelled_faults.cc
  virtual/operator.cc
  virtual/survival.cc
  virtual/told.cc
  virtual/view.cc
  virtual/virtual_actions.cc
  virtual/virtual_birth.cc
  virtual/virtual_run.cc
  writer.cc
  yaml_documents.cc
  yaml_node.cc)
target_link_libraries(scenario PUBLIC cluster sim PRIVATE yaml-cpp project_options)
