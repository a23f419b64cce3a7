# This library is preloaded into the user's programs, so it needs only the C library and is never sanitized.
add_library(failsim-clock MODULE
  children.cc clock_setters.cc clocks.cc itimer.cc locks.cc messages.cc mutexes.cc outside.cc polling.cc runtimes.cc
  shared_clock.cc sleeps.cc timeout.cc timers.cc)
# Before glibc 2.34, some of the replaced functions are in these libraries, which must be loaded to be searched.
target_link_libraries(failsim-clock PRIVATE project_options -Wl,--push-state,--no-as-needed,-ldl,-lpthread,-lrt,--pop-state)
target_compile_options(failsim-clock PRIVATE
  -O2 -fno-sanitize=all -fno-exceptions -fno-delete-null-pointer-checks -ftls-model=initial-exec -U_FORTIFY_SOURCE)
target_link_options(failsim-clock PRIVATE -fno-sanitize=all LINKER:--as-needed LINKER:-Bsymbolic-functions)
set_target_properties(failsim-clock PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
  CXX_VISIBILITY_PRESET hidden UNITY_BUILD ${FAILSIM_JOIN_SOURCES} UNITY_BUILD_BATCH_SIZE 0)
