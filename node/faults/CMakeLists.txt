# The faults of one node process: who has been told to break what, and the decorators that do it.
target_sources(node_lib PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/blank_disk.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/failpoints.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/fault_desk.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/fault_files.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/faulty_disk.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/faulty_links.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/faulty_volume.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/frame_queue.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/hypervisor_faults.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/node_faults.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/reach.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/switchboard.cc)
target_link_libraries(node_lib PRIVATE RocksDB::rocksdb-shared)
