add_executable(store_writer store_writer.cc history.cc)
target_link_libraries(store_writer PRIVATE storage project_options)

failsim_test(storage_test
  SOURCES
    conversion_test.cc
    failpoint_board_test.cc
    fault_file_system.cc
    history.cc
    observations_test.cc
    record_format_test.cc
    recording_fuzz_test.cc
    recording_test.cc
    rocks_crash_test.cc
    rocks_store_test.cc
    store_contract_test.cc
    store_election_test.cc
    volume_files_test.cc
    volume_test.cc
    write_ahead_log_test.cc
    ${PROJECT_SOURCE_DIR}/tests/fuzz/recording_fuzz.cc
  LIBS conversion storage RocksDB::rocksdb-shared
  LABELS unit)
target_compile_definitions(storage_test PRIVATE FAILSIM_STORE_WRITER="$<TARGET_FILE:store_writer>")
add_dependencies(storage_test store_writer)
