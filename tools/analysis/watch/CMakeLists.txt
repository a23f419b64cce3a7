# Watching a cluster: in a terminal, and on the page where there is no node to serve it.
add_library(watch STATIC
  event_line.cc
  recording_backend.cc
  read_only_node.cc
  terminal.cc
  playback_server.cc
  top.cc
  top_screen.cc
  simulation_commands.cc
  simulation_backend.cc)
target_link_libraries(watch PUBLIC dashboard process_stage)
