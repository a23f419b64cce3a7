# Guests: their memory, the thread that executes them, and the data path of live migrations.
add_library(hypervisor STATIC
  breakpoints.cc
  channel.cc
  data_listener.cc
  following_frames.cc
  frames.cc
  guest.cc
  guest_build.cc
  guest_memory.cc
  guest_run.cc
  guest_save.cc
  guest_scheduler.cc
  guest_transfer.cc
  host_memory.cc
  hypervisor.cc
  memory_budget.cc
  modelled_pages.cc
  page_checker.cc
  page_compression.cc
  page_copy.cc
  page_follower.cc
  page_receiver.cc
  page_sender.cc
  page_server.cc
  page_stamp.cc
  presence_map.cc
  repeated_pages.cc
  round_sender.cc
  source_connections.cc
  source_guest.cc
  source_pages.cc
  source_reports.cc
  splice_pipe.cc
  stream_group.cc
  target_memory.cc
  target_streams.cc
  threads.cc
  transfer_source.cc
  transfer_target.cc
  volume_port.cc)
failsim_proto(hypervisor node/hypervisor/guest_feed.proto node/hypervisor/transfer.proto)
# Writing and checking pages is all arithmetic; without this a debug build would spend its time
# there and every test would take three times as long.
set_source_files_properties(page_copy.cc page_stamp.cc PROPERTIES COMPILE_OPTIONS "-O2")
# A precompiled header fits only files that are optimised in the same way.
set_source_files_properties(page_copy.cc page_stamp.cc PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
target_link_libraries(hypervisor
  PUBLIC cluster storage guard project_options Threads::Threads
  PRIVATE volume_lib ${ZSTD})
