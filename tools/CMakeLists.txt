add_subdirectory(sim)
add_subdirectory(benchmark)

# What neither simulates nor measures compiles a fifth sooner when it is optimised less.
add_compile_options($<$<CONFIG:RelWithDebInfo>:-O1>)
foreach(part client launcher report recording matrix scenario scenario/processes explore whatif watch remote failsim)
  add_subdirectory(${part})
endforeach()
