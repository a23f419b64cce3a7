# The fuzz targets. The unit tests run each body with fixed seeds; with FAILSIM_FUZZ, which the
# preset `fuzz` sets, libFuzzer drives them.
option(FAILSIM_FUZZ "Build the fuzz targets (needs clang)" OFF)
if(NOT FAILSIM_FUZZ)
  return()
endif()
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "FAILSIM_FUZZ needs libFuzzer, which comes with clang: use the preset fuzz.")
endif()

add_custom_target(fuzzers)

function(failsim_fuzz name)
  cmake_parse_arguments(F "" "" "SOURCES;LIBS" ${ARGN})
  add_executable(${name} EXCLUDE_FROM_ALL ${F_SOURCES})
  target_link_libraries(${name} PRIVATE ${F_LIBS} project_options)
  target_link_options(${name} PRIVATE -fsanitize=fuzzer)
  add_dependencies(fuzzers ${name})
endfunction()

failsim_fuzz(clusprop_fuzz SOURCES clusprop_fuzz.cc LIBS cluster)
failsim_fuzz(frame_fuzz SOURCES frame_fuzz.cc LIBS cluster)
failsim_fuzz(recording_fuzz SOURCES recording_fuzz.cc LIBS storage)
failsim_fuzz(history_fuzz SOURCES history_fuzz.cc LIBS report)
failsim_fuzz(order_fuzz SOURCES order_fuzz.cc LIBS cluster)
failsim_fuzz(page_stream_fuzz SOURCES page_stream_fuzz.cc LIBS hypervisor)
failsim_fuzz(text_fuzz SOURCES text_fuzz.cc LIBS cluster)
failsim_fuzz(scenario_fuzz SOURCES scenario_fuzz.cc LIBS scenario)
failsim_fuzz(remote_fuzz SOURCES remote_fuzz.cc LIBS remote)
