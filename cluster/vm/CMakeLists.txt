target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/guest_model.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/lifecycle.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/pause_meter.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/saved_state.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/task_result.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/vm_config.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/vm_state.cc)
