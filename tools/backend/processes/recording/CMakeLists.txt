# What processes have recorded, run again and told as facts.
add_library(recordings STATIC
  node_logs.cc
  recorded_cluster.cc
  recorded_faults.cc
  recorded_guests.cc
  recorded_process.cc
  recorded_writes.cc
  replay.cc
  replay_child.cc
  replay_text.cc
  retelling.cc)
target_link_libraries(recordings PUBLIC cluster_client storage history)
