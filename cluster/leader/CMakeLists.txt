target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/cold_start.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/coordinator.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/guest_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/host_checks.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/lease_bound_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/migration_conductor.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/network_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/node_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/plan_commands.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/resource_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/scheduler.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/silence_watch.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/storage_check.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/target_storage.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/transition_watch.cc)
