set_directory_properties(PROPERTIES LABELS extra)

function(failsim_python_test name)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim> ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS e2e COST 200 TIMEOUT 600 SKIP_RETURN_CODE 77)
endfunction()

foreach(part client package plugin)
  failsim_python_test(Python.${part} test_${part}.py --failsim-on virtual)
endforeach()
failsim_python_test(Deep/Python.processes test_client.py test_plugin.py --failsim-on processes)
