# Two hypervisors and the volume between them, for tests that migrate.
add_library(two_hypervisors STATIC world.cc)
target_link_libraries(two_hypervisors PUBLIC hypervisor project_options GTest::gtest)

failsim_test(hypervisor_test
  SOURCES
    checksum_test.cc
    corrupted_stream_test.cc
    frames_test.cc
    guest_test.cc
    host_memory_test.cc
    migration_failure_test.cc
    migration_test.cc
    page_compression_test.cc
    page_copy_test.cc
    page_server_test.cc
    page_stamp_test.cc
    post_copy_test.cc
    source_connections_test.cc
    source_guest_test.cc
    source_pages_test.cc
    source_reports_test.cc
    source_world.cc
    page_stream_fuzz_test.cc
    page_streams_test.cc
    spliced_pages_test.cc
    streams_test.cc
    target_memory_test.cc
    target_streams_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/page_stream_fuzz.cc
  LIBS two_hypervisors
  LABELS unit threads)

add_test(NAME PageStamp.TheNodeHasAvx2Loops
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/vector_loops.sh $<TARGET_FILE:failsim-node> $<BOOL:$<1:${SANITIZE}>>)
set_tests_properties(PageStamp.TheNodeHasAvx2Loops PROPERTIES LABELS unit SKIP_RETURN_CODE 77)
