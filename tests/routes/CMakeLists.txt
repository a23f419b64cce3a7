set_directory_properties(PROPERTIES LABELS extra)

# Each operation in each bad state, by every route. compare.py lists the states. The quick run has a sample.
foreach(state target-dead other-dead no-quorum cluster-stopped frozen isolated service-stopped migrating vm-off
    shutdown-scheduled)
  set(command python3 ${CMAKE_CURRENT_SOURCE_DIR}/compare.py $<TARGET_FILE:failsim> ${state})
  add_test(NAME Routes.${state} COMMAND ${command} --sample)
  add_test(NAME Deep/Routes.${state} COMMAND ${command} --processes)
  set_tests_properties(Routes.${state} Deep/Routes.${state} PROPERTIES LABELS e2e COST 30 TIMEOUT 1200)
endforeach()
