# Watching a cluster: in a terminal, and on the page where there is no node to serve it.
add_library(watch STATIC
  event_line.cc
  recorded_stage.cc
  shown_node.cc
  terminal.cc
  theatre.cc
  top.cc
  top_screen.cc
  virtual_hands.cc
  virtual_stage.cc)
target_link_libraries(watch PUBLIC dashboard process_stage)
