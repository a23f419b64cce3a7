# The shared volume: its process and its client.
add_library(volume_lib STATIC
  volume_client.cc
  volume_frame.cc
  volume_server.cc)
target_link_libraries(volume_lib
  PUBLIC storage guard Threads::Threads project_options
  PRIVATE asio)
