# What clients of Windows connect to: WinRM and SSH.
find_package(EXPAT REQUIRED)
find_library(GSSAPI gssapi_krb5 REQUIRED)

add_library(remote STATIC
  access.cc
  accounts.cc
  computer.cc
  coverage.cc
  text.cc
  xml.cc
  script/file_tree.cc
  script/relay.cc
  script/script_end.cc
  script/script_folder.cc
  script/script_run.cc
  script/startup_tasks.cc
  script/worker.cc
  shell/command_line.cc
  shell/host.cc
  shell/hosts.cc
  shell/job.cc
  shell/powershell_mounts.cc
  shell/sandbox.cc
  shell/shutdown.cc
  shell/single_cmdlet.cc
  shell/ssh.cc
  shell/task_scheduler.cc
  wsman/command_shell.cc
  wsman/enumerations.cc
  wsman/envelope.cc
  wsman/filter.cc
  wsman/listeners.cc
  wsman/login.cc
  wsman/objects.cc
  wsman/property.cc
  wsman/psrp.cc
  wsman/remoting_shell.cc
  wsman/shells.cc
  wsman/stream_encoding.cc
  wsman/winrm.cc
  wsman/wmi_client.cc
  wsman/xpress.cc)
target_link_libraries(remote
  PUBLIC cluster_client model storage project_options
  PRIVATE dashboard launcher yaml_files EXPAT::EXPAT OpenSSL::Crypto ${GSSAPI})

add_executable(failsim-remote main.cc)
target_link_libraries(failsim-remote PRIVATE remote launcher)

# The sandbox finds this library beside failsim-remote.
add_library(failsim-paths MODULE shell/hash_seed.cc shell/path_translation.cc shell/windows_paths.cc)
target_link_libraries(failsim-paths PRIVATE project_options)
# PowerShell is not sanitized, so it could not load a library that is.
target_compile_options(failsim-paths PRIVATE -fno-sanitize=all)
target_link_options(failsim-paths PRIVATE -fno-sanitize=all)
set_target_properties(failsim-paths PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
# The sandbox has only the system's C++ library, which may be older than the compiler's.
target_link_options(failsim-paths PRIVATE -static-libstdc++ LINKER:--exclude-libs,ALL)
add_dependencies(failsim-remote failsim-paths)

# The toolchain from conda-forge has a bubblewrap that is not on the user's PATH.
set(toolchain_bwrap ${PROJECT_SOURCE_DIR}/build/toolchain/bin/bwrap)
if(EXISTS ${toolchain_bwrap})
  file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  file(CREATE_LINK ${toolchain_bwrap} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/failsim-bwrap SYMBOLIC)
endif()
