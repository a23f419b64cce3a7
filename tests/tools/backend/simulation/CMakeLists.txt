# A cluster in virtual time that a test tells a story about.
add_library(story STATIC story.cc)
target_link_libraries(story PUBLIC sim project_options GTest::gtest)

# Stories in virtual time, and the checkers themselves.
failsim_test(sim_test
  SOURCES
    cancel_test.cc
    crowd_test.cc
    failover_test.cc
    failpoint_test.cc
    false_detection_test.cc
    forecast_witness_test.cc
    heartbeat_settings_test.cc
    idle_test.cc
    injector_test.cc
    lifecycle_test.cc
    apply_cache_test.cc
    migration_failure_test.cc
    migration_link_test.cc
    migration_test.cc
    network_test.cc
    post_copy_test.cc
    property_test.cc
    shortcuts_test.cc
    target_storage_test.cc
    unclustered_test.cc
    ${PROJECT_SOURCE_DIR}/tools/dev/benchmark/busy_world.cc
  LIBS story
  LABELS sim)

# Real pages beside virtual time: takes as long as its migrations do.
failsim_test(two_worlds_test
  SOURCES
    two_worlds_test.cc
  LIBS story two_hypervisors
  LABELS unit)
