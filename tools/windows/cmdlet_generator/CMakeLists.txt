add_executable(cmdlet-generator main.cc)
target_link_libraries(cmdlet-generator PRIVATE records model project_options)
set_target_properties(cmdlet-generator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})

# The generated files are written beside the hand-written ones, so that a clone's folder works as PSModulePath.
# A source tree that is read-only is copied first.
set(modules ${PROJECT_SOURCE_DIR}/tools/windows/powershell)
execute_process(COMMAND test -w ${modules}/Failsim RESULT_VARIABLE is_read_only)
if(is_read_only)
  file(COPY ${modules} DESTINATION ${CMAKE_CURRENT_BINARY_DIR} NO_SOURCE_PERMISSIONS)
  set(modules ${CMAKE_CURRENT_BINARY_DIR}/powershell)
  include(GNUInstallDirs)
  install(DIRECTORY ${modules}/Failsim DESTINATION ${CMAKE_INSTALL_DATADIR}/failsim/powershell PATTERN *.in EXCLUDE)
endif()
file(CREATE_LINK ${modules} ${PROJECT_BINARY_DIR}/share/failsim/powershell SYMBOLIC)

set(generated ${modules}/Failsim/Failsim.psd1 ${modules}/Failsim/generated/cmdlets.ps1)
add_custom_command(OUTPUT ${generated}
  COMMAND cmdlet-generator ${modules}/Failsim
  DEPENDS cmdlet-generator ${modules}/Failsim/Failsim.psd1.in VERBATIM)
add_custom_target(cmdlets DEPENDS ${generated})
add_dependencies(failsim cmdlets)
