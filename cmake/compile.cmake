# How each target is compiled. Three things keep the build short:
#
# 1. Optimising costs two to three times as much as compiling. The code of the tests is therefore never optimised, and
#    the quick preset `release` optimises only FAILSIM_HOT_LIBRARIES, with FAILSIM_HOT_FLAGS.
# 2. The sources of a library or program are compiled as one unit, so that each template is instantiated and
#    optimised once. A name in an anonymous namespace must therefore be unique in its target.
# 3. Widely used headers are precompiled, with their templates instantiated.
#
# The preset `dev` optimises nothing and does without 2, and so rebuilds one changed file fastest.
option(FAILSIM_JOIN_SOURCES "Compile the sources of each target as one unit" ON)
set(FAILSIM_HOT_FLAGS "" CACHE STRING "Compiler flags for the libraries whose speed matters, for example -O2")

set(standard_headers
  <algorithm> <array> <chrono> <condition_variable> <deque> <filesystem> <fstream> <functional> <iostream>
  <map> <memory> <mutex> <optional> <set> <span> <sstream> <thread> <variant> <vector>)
set(core_headers
  cluster/base/random.h cluster/base/units.h cluster/effects.h cluster/fault/order.h cluster/member.h)
set(json_headers <boost/json/parse.hpp> <boost/json/serialize.hpp> <boost/json/value.hpp>)
set(simulation_headers tools/scenario/outcome.h tools/scenario/scenario.h tools/backend/simulation/world.h)
set(client_headers tools/backend/client/client.h tools/base/errors.h tools/backend/client/output.h)

# Adds the target `name`, which precompiles the headers that follow with the flags in the variable NAME_flags.
function(failsim_precompile name)
  file(CONFIGURE OUTPUT ${name}.cc CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cc)
  target_link_libraries(${name} PRIVATE project_options protobuf::libprotobuf Boost::json)
  target_compile_options(${name} PRIVATE ${${name}_flags})
  add_dependencies(${name} cluster_proto storage_proto)
  list(TRANSFORM ARGN PREPEND ${PROJECT_SOURCE_DIR}/ REGEX "^[a-z]" OUTPUT_VARIABLE headers)
  target_precompile_headers(${name} PRIVATE ${headers})
endfunction()

# Returns the libraries and programs of `folder` and of all folders below it.
function(failsim_targets_below folder result)
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  set(found "")
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    if(type MATCHES "^(STATIC_LIBRARY|EXECUTABLE)$")
      list(APPEND found ${target})
    endif()
  endforeach()
  get_property(parts DIRECTORY ${folder} PROPERTY SUBDIRECTORIES)
  foreach(part ${parts})
    failsim_targets_below(${part} more)
    list(APPEND found ${more})
  endforeach()
  set(${result} ${found} PARENT_SCOPE)
endfunction()

# Called once, after all targets exist.
function(failsim_configure_compilation)
  # The linker keeps the first copy that it sees of an inline function or template. These libraries come
  # first, so that they never call a copy that was compiled without optimisation.
  if(FAILSIM_HOT_FLAGS OR NOT CMAKE_BUILD_TYPE MATCHES "Deb")
    foreach(library ${FAILSIM_HOT_LIBRARIES})
      target_link_options(${library} INTERFACE
        "SHELL:-Wl,--whole-archive \"$<TARGET_FILE:${library}>\" -Wl,--no-whole-archive")
    endforeach()
  endif()
  # GCC takes what a joined file includes for headers, and warns of anonymous namespaces in them.
  target_compile_options(project_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  # GCC guesses the targets of virtual calls from the classes in the precompiled header. A library would then refer to
  # code of another library that it does not link.
  target_compile_options(project_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-fno-devirtualize-speculatively>)

  # A target has the flags of its precompiled header.
  set(cold_pch_flags "$<$<NOT:$<CONFIG:None,Debug>>:SHELL:${FAILSIM_FORTIFY}>")
  set(hot_pch_flags "${cold_pch_flags}")
  if(FAILSIM_HOT_FLAGS)
    set(hot_pch_flags "SHELL:${FAILSIM_HOT_FLAGS} ${FAILSIM_FORTIFY}")
  endif()
  set(tests_pch_flags -O0)

  set(common ${standard_headers} ${core_headers})
  failsim_precompile(hot_pch ${common})
  failsim_precompile(cold_pch ${common} ${json_headers} ${client_headers} ${simulation_headers})
  if(TARGET GTest::gtest)
    failsim_precompile(tests_pch ${common} ${json_headers} <gtest/gtest.h>)
    target_link_libraries(tests_pch PRIVATE GTest::gtest)
  endif()

  failsim_targets_below(${PROJECT_SOURCE_DIR} targets)
  foreach(target ${targets})
    get_property(is_decided TARGET ${target} PROPERTY UNITY_BUILD SET)
    if(FAILSIM_JOIN_SOURCES AND NOT is_decided)
      set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
    endif()
    get_target_property(libraries ${target} LINK_LIBRARIES)
    if("GTest::gtest" IN_LIST libraries)
      set(headers tests_pch)
    elseif(target IN_LIST FAILSIM_HOT_LIBRARIES)
      set(headers hot_pch)
    else()
      set(headers cold_pch)
    endif()
    target_precompile_headers(${target} REUSE_FROM ${headers})
    target_compile_options(${target} PRIVATE ${${headers}_flags})
    # GCC rejects a precompiled header if the source lacks a macro that the header was compiled with.
    target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:${headers},COMPILE_DEFINITIONS>)
  endforeach()
endfunction()
