set_directory_properties(PROPERTIES LABELS extra)

# The examples of docs/how-to/testing.md, each run as its user would. tests/shipped/images runs container/.
foreach(example pytest go pester shell)
  add_test(NAME Example.${example} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${example}
    $<TARGET_FILE:failsim> ${PROJECT_BINARY_DIR}/tests/powershell/installed)
  set_tests_properties(Example.${example} PROPERTIES
    LABELS e2e COST 200 TIMEOUT 300 SKIP_RETURN_CODE 77)
endforeach()

# The programs of docs/how-to/sweep.md. The last two take too long for the quick run.
set(run_sweep ${CMAKE_CURRENT_SOURCE_DIR}/run sweep $<TARGET_FILE:failsim> ${PROJECT_BINARY_DIR}/tests/powershell/installed)
foreach(program exit-code stale-owner creates-twice endless-poll failed-drain next-node)
  add_test(NAME Deep/Sweep.${program} COMMAND ${run_sweep} whole ${program})
  set_tests_properties(Deep/Sweep.${program} PROPERTIES LABELS e2e TIMEOUT 3600 SKIP_RETURN_CODE 77 PROCESSORS 2)
  if(NOT program MATCHES "^(next-node|failed-drain)$")
    add_test(NAME Example.sweep.${program} COMMAND ${run_sweep} quick ${program})
    set_tests_properties(Example.sweep.${program} PROPERTIES LABELS e2e COST 200 TIMEOUT 300 SKIP_RETURN_CODE 77)
  endif()
endforeach()

# The sweep must find most versions of the programs in maintenance/ that lack one safeguard.
add_test(NAME Deep/Sweep.mutants COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run maintenance
  $<TARGET_FILE:failsim> ${PROJECT_BINARY_DIR}/tests/powershell/installed --jobs 2)
set_tests_properties(Deep/Sweep.mutants PROPERTIES LABELS e2e TIMEOUT 7200 SKIP_RETURN_CODE 77 PROCESSORS 2)

# Whatever the operation and the client, a program passes only if its change was made.
set(run_operations ${CMAKE_CURRENT_SOURCE_DIR}/run operations $<TARGET_FILE:failsim> ${PROJECT_BINARY_DIR}/tests/powershell/installed)
add_test(NAME Example.operations COMMAND ${run_operations} vmMethod --client http)
add_test(NAME Deep/Sweep.operations COMMAND ${run_operations} --jobs 2)
set_tests_properties(Example.operations PROPERTIES LABELS e2e COST 200 TIMEOUT 300 SKIP_RETURN_CODE 77)
set_tests_properties(Deep/Sweep.operations PROPERTIES LABELS e2e TIMEOUT 3600 SKIP_RETURN_CODE 77 PROCESSORS 2)
