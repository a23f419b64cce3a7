# The sources of a folder are compiled as one file: most of what compiling costs is reading headers,
# which then happens once a folder. So a name in an anonymous namespace is unique in its folder.
#
# The preset `dev` compiles each file by itself: a changed file is rebuilt sooner, and a missing include
# shows.
option(FAILSIM_JOIN_SOURCES "Compile the sources of each folder as one file" ON)

# The headers of libraries that nearly every folder reads are read once for all: for the product, and
# for the tests.
function(failsim_precompile name)
  file(CONFIGURE OUTPUT ${name}.cc CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cc)
  target_link_libraries(${name} PRIVATE project_options protobuf::libprotobuf)
  target_precompile_headers(${name} PRIVATE
    <algorithm> <chrono> <deque> <filesystem> <functional> <map> <memory> <optional> <set> <span>
    <sstream> <thread> <variant> <vector>
    <google/protobuf/descriptor.pb.h> <google/protobuf/generated_message_bases.h> ${ARGN})
endfunction()

function(failsim_join_sources folder)
  set(tests ${PROJECT_SOURCE_DIR}/tests)
  cmake_path(IS_PREFIX tests ${folder} is_of_tests)
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    get_target_property(is_decided ${target} UNITY_BUILD)
    if(NOT type MATCHES "^(STATIC_LIBRARY|EXECUTABLE)$" OR NOT is_decided STREQUAL "is_decided-NOTFOUND")
      continue()
    endif()
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    get_target_property(libraries ${target} LINK_LIBRARIES)
    if("GTest::gtest" IN_LIST libraries)
      target_precompile_headers(${target} REUSE_FROM test_headers)
    elseif(target IN_LIST FAILSIM_HOT_LIBRARIES)
      target_precompile_headers(${target} REUSE_FROM hot_headers)
    elseif(NOT is_of_tests)  # those are optimised otherwise than the product's header
      target_precompile_headers(${target} REUSE_FROM product_headers)
    endif()
    get_target_property(sources ${target} SOURCES)
    foreach(source ${sources})
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder} NORMALIZE)
      cmake_path(GET source PARENT_PATH group)
      cmake_path(RELATIVE_PATH group BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
      string(MAKE_C_IDENTIFIER "${group}" group)
      set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES UNITY_GROUP ${group})
    endforeach()
  endforeach()
  get_property(parts DIRECTORY ${folder} PROPERTY SUBDIRECTORIES)
  foreach(part ${parts})
    failsim_join_sources(${part})
  endforeach()
endfunction()
