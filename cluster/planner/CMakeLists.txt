target_sources(cluster PRIVATE
  ${CMAKE_CURRENT_SOURCE_DIR}/agenda.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/order.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/placement.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/plan.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/plan_moves.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/plan_starts.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/preemption.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/requests.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/rule_table.cc
  ${CMAKE_CURRENT_SOURCE_DIR}/scores.cc)
