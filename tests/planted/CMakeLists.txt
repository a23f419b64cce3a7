# The table that lets a program plant bugs (cluster/base/mistakes.h), and the command line with that table.
add_library(planted_table OBJECT table.cc)
target_link_libraries(planted_table PRIVATE project_options)
add_executable(failsim-planted ${PROJECT_SOURCE_DIR}/tools/cli/main.cc)
target_link_libraries(failsim-planted PRIVATE allocator planted_table failsim_cli)

# The bug that tests/e2e/endurance_test.cc plants in real processes.
add_library(missing_sync MODULE missing_sync.cc)
target_link_libraries(missing_sync PRIVATE project_options RocksDB::rocksdb-shared)

failsim_test(planted_test
  SOURCES planted_test.cc scenarios_test.cc
  LIBS planted_table explore
  LABELS planted)
target_compile_definitions(planted_test PRIVATE FAILSIM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
