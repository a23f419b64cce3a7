# Where things are installed, as Debian has it; and the package that is made of them (tools/package).
include(GNUInstallDirs)

install(TARGETS failsim)
# Started by failsim, not by people: tools/backend/birth.cc looks for it here.
install(TARGETS failsim-node failsim-remote failsim-paths failsim-clock DESTINATION libexec/failsim)

# The manual page is what the program says of itself.
set(made ${PROJECT_BINARY_DIR}/installed)
add_custom_command(OUTPUT ${made}/failsim.1.gz
  COMMAND ${CMAKE_COMMAND} -E make_directory ${made}
  COMMAND sh -c "\"$1\" help --man | gzip -9n > \"$2\"" sh $<TARGET_FILE:failsim> ${made}/failsim.1.gz
  DEPENDS failsim VERBATIM)
add_custom_command(OUTPUT ${made}/changelog.gz
  COMMAND ${CMAKE_COMMAND} -E make_directory ${made}
  COMMAND sh -c "\"$1\" | gzip -9n > \"$2\"" sh ${PROJECT_SOURCE_DIR}/cmake/debian-changelog ${made}/changelog.gz
  DEPENDS ${PROJECT_SOURCE_DIR}/CHANGELOG.md ${PROJECT_SOURCE_DIR}/cmake/debian-changelog VERBATIM)
add_custom_target(installed_files ALL DEPENDS ${made}/failsim.1.gz ${made}/changelog.gz)
install(FILES ${made}/failsim.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
add_dependencies(installed_files openapi_file)
install(FILES ${made}/openapi.json DESTINATION ${CMAKE_INSTALL_DATADIR}/failsim)

set(completion ${PROJECT_SOURCE_DIR}/tools/cli/completion)
install(FILES ${completion}/failsim.bash RENAME failsim
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES ${completion}/_failsim DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions)
install(FILES ${completion}/failsim.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)

install(FILES ${PROJECT_SOURCE_DIR}/cmake/failsim@.service DESTINATION lib/systemd/system)

# The manual and the data files link to each other, so cmake/stage-files adapts the links to this layout.
# It runs at install time, so that editing a page never triggers a build.
set(data ${CMAKE_INSTALL_DATADIR}/failsim)
set(shared_files
  README.md
  CHANGELOG.md
  docs
  tests/examples=${CMAKE_INSTALL_DOCDIR}/examples
  tests/scenarios=${data}/scenarios
  tools/analysis/explore/campaign=${data}/campaign
  tools/windows/install-powershell=${data}/install-powershell
  tools/python=${data}/python
  tools/windows/monitoring=${data}/monitoring
  tools/windows/powershell=${data}/powershell
  tools/analysis/sweep/overrides=${data}/sweep
  tools/analysis/whatif/clusters=${data}/clusters)
string(CONFIGURE [[
  execute_process(COMMAND mktemp -d
    OUTPUT_VARIABLE stage OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(files "@shared_files@")
  execute_process(COMMAND "@PROJECT_SOURCE_DIR@/cmake/stage-files" ${stage} "@CMAKE_INSTALL_DOCDIR@" ${files}
    COMMAND_ERROR_IS_FATAL ANY)
  foreach(folder "@CMAKE_INSTALL_DOCDIR@" "@data@")
    cmake_path(ABSOLUTE_PATH folder BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}/" OUTPUT_VARIABLE destination)
    file(INSTALL "${stage}/${folder}/" DESTINATION "${destination}" USE_SOURCE_PERMISSIONS)
  endforeach()
  file(REMOVE_RECURSE ${stage})
]] install_shared_files @ONLY)
install(CODE "${install_shared_files}")
install(FILES ${PROJECT_SOURCE_DIR}/cmake/copyright ${made}/changelog.gz DESTINATION ${CMAKE_INSTALL_DOCDIR})

# ---- The Debian package -------------------------------------------------------------------------

# A project that includes failsim keeps its own packaging.
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "The failsim authors <failsim@packages.invalid>"
  CACHE STRING "Who answers for the package")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
# For `failsim up --netns` and `--winrm`.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "iproute2, nftables, bubblewrap, gss-ntlmssp")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "failover cluster you can break")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
"Runs a failover cluster of simulated Hyper-V virtual machines on one machine,
in the manner of Windows Server: node processes that exchange heartbeats,
migrate virtual machines live and fail over. Everything about it can be
broken, by hand, by a script or in virtual time, where a run can be replayed.")
include(CPack)
