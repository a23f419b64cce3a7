target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/bulletins.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/cancel_to_keep.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/client_desk.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/forced_quorum.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/leadership.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/local_work.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/log_config.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/member.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/pause_reporter.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/peers.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/replica.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/service.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/service_senders.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/state_audit.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/state_snapshot.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/storage_prober.cc)
