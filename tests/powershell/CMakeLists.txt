set_directory_properties(PROPERTIES LABELS extra)

file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.Tests.ps1)
list(REMOVE_ITEM files Observed.Tests.ps1)
foreach(file ${files})
  string(REPLACE .Tests.ps1 "" name ${file})
  failsim_client_test(PowerShell.${name} ${file})
endforeach()

# The observed cases always use virtual clusters. The quick run has only those with the tag Quick.
foreach(test PowerShell.Observed Deep/PowerShell.Observed)
  add_test(NAME ${test} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim>
    ${CMAKE_CURRENT_BINARY_DIR}/installed Observed.Tests.ps1)
  set_tests_properties(${test} PROPERTIES LABELS e2e COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77)
endforeach()
set_tests_properties(PowerShell.Observed PROPERTIES ENVIRONMENT TEST_TAG=Quick)

set(script_runs ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim> ${CMAKE_CURRENT_BINARY_DIR}/installed script_runs.py)
add_test(NAME PowerShell.ScriptRuns COMMAND ${script_runs} Quick)
add_test(NAME Deep/PowerShell.ScriptRuns COMMAND ${script_runs} Deep)
set_tests_properties(PowerShell.ScriptRuns Deep/PowerShell.ScriptRuns PROPERTIES
  LABELS e2e COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77)

# PowerShell as the .NET tool has a launcher, and runs on another version of .NET than the build of conda-forge.
add_test(NAME Deep/PowerShell.DotnetTool COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim>
  ${CMAKE_CURRENT_BINARY_DIR}/installed-tool script_runs.py Quick)
set_tests_properties(Deep/PowerShell.DotnetTool PROPERTIES
  ENVIRONMENT "FAILSIM_INSTALLER=dotnet" LABELS e2e COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77)

add_test(NAME Deep/PowerShell.Installation COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim>
  ${CMAKE_CURRENT_BINARY_DIR}/installed installation.py)
set_tests_properties(Deep/PowerShell.Installation PROPERTIES
  ENVIRONMENT "CMAKE=${CMAKE_COMMAND}" LABELS e2e COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77)
