# Scenarios on real processes.
add_library(process_stage STATIC
  action_requests.cc
  condition_wait.cc
  labelled_injector.cc
  process_actions.cc
  process_judge.cc
  process_reactions.cc
  process_run.cc
  process_sight.cc
  process_skip.cc
  process_stage.cc
  process_view.cc
  process_watch.cc
  property_writer.cc
  told.cc)
target_link_libraries(process_stage PUBLIC scenario launcher recordings)
