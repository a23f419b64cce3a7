# A test that needs more than the build's packages and GoogleTest has the label `extra`. Only `tools/test --all` runs it.

set(run_or_skip ${CMAKE_CURRENT_SOURCE_DIR}/skips/run-or-skip)

# Without NO_PRETTY_VALUES, the name of a test would contain the bytes of its parameter.
set(discovery DISCOVERY_TIMEOUT 60 NO_PRETTY_VALUES)

# Adds a test program; ctest still sees each test. The labels are set by a file of their own:
# gtest_discover_tests cannot hand on a list, so a second label would be lost. Tests of a COST begin
# before those of less, so that no long one is left to the end.
#
# The target LABEL_tests builds the tests of a label. The sanitizers use "engine", which every test of the core,
# the storage and the node has, and "threads".
function(failsim_test name)
  cmake_parse_arguments(T "" "COST" "SOURCES;LIBS;LABELS" ${ARGN})
  add_executable(${name} ${T_SOURCES})
  target_link_libraries(${name} PRIVATE allocator ${T_LIBS} project_options GTest::gtest GTest::gtest_main)
  if(NOT T_COST)
    set(T_COST 0)
  endif()
  gtest_discover_tests(${name} TEST_LIST ${name}_list ${discovery} PROPERTIES COST ${T_COST})
  file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  if(folder MATCHES "^tests/(cluster|storage|node)")
    list(APPEND T_LABELS engine)
  endif()
  foreach(label ${T_LABELS})
    if(NOT TARGET ${label}_tests)
      add_custom_target(${label}_tests)
    endif()
    add_dependencies(${label}_tests ${name})
  endforeach()
  set(labels ${CMAKE_CURRENT_BINARY_DIR}/${name}_labels.cmake)
  file(CONFIGURE OUTPUT ${labels} @ONLY CONTENT
    "if(@name@_list)\n  set_tests_properties(\${@name@_list} PROPERTIES LABELS \"@T_LABELS@\")\nendif()\n")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${labels})
endfunction()

# These files take minutes, so the deep run has them on both backends.
set(long_client_tests
  Clients.ansible Clients.computer_state Clients.documents Clients.provisioning Clients.shell Clients.ssh
  PowerShell.CommandTime PowerShell.Computer PowerShell.Configuration PowerShell.Export PowerShell.Host PowerShell.HostNetwork
  PowerShell.Provisioning PowerShell.Realistic PowerShell.Scripts)

# The quick run has these files on both backends.
set(quick_on_processes Clients.wsman PowerShell.Cmdlets)

# Adds one file of a suite of clients, which the script `run` of the current folder runs on a cluster of its own: a
# virtual cluster in the quick run, and real processes in the deep run. `run` limits the time of each test in the file.
function(failsim_client_test name file)
  set(virtual ${name})
  set(processes Deep/${name})
  if(name IN_LIST long_client_tests)
    set(virtual Deep/${name}.virtual)
  elseif(name IN_LIST quick_on_processes)
    set(processes ${name}.processes)
  endif()
  foreach(backend virtual processes)
    add_test(NAME ${${backend}} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:failsim>
      ${PROJECT_BINARY_DIR}/tests/powershell/installed ${file})
    set(environment TEST_BACKEND=${backend})
    if(NOT ${backend} MATCHES "^Deep")
      list(APPEND environment "PYTEST_ADDOPTS=-m 'not deep'")
    endif()
    set_tests_properties(${${backend}} PROPERTIES
      LABELS e2e COST 300 TIMEOUT 1800 SKIP_RETURN_CODE 77 ENVIRONMENT "${environment}")
  endforeach()
endfunction()

foreach(part planted lint model cluster skips storage node scenarios tools tools/python programs routes e2e powershell clients examples docs fuzz)
  if(part MATCHES "python|routes|powershell|clients|examples|docs" AND SANITIZE)
    continue()  # too slow for a cluster that declares a node Down after 750 ms
  endif()
  add_subdirectory(${part})
endforeach()

# The scripts among the unit tests need these.
add_dependencies(unit_tests failsim failsim-node openapi_file skipping_sample)
