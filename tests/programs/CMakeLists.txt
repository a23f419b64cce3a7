# The user's own programs in VMs, on real processes.
function(failsim_program_test name file)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim> ${file})
  set_tests_properties(${name} PROPERTIES LABELS e2e COST 100 TIMEOUT 900 SKIP_RETURN_CODE 77)
endfunction()

foreach(part following endings refusals)
  failsim_program_test(Programs.${part} test_${part}.py)
endforeach()
add_test(NAME Programs.demo COMMAND ${PROJECT_SOURCE_DIR}/tools/dev/demo-service $<TARGET_FILE:failsim>)
set_tests_properties(Programs.demo PROPERTIES LABELS e2e TIMEOUT 300)
foreach(part addresses databases example)
  failsim_program_test(Deep/Programs.${part} deep_${part}.py)
endforeach()
