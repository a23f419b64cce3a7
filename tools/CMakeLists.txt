foreach(part base check check/report control
    backend backend/client backend/processes/recording backend/program backend/simulation backend/virtual
    backend/cluster_file guest
    scenario scenario/processes
    analysis/explore analysis/matrix analysis/whatif analysis/watch analysis/sweep
    windows/gateway cli windows/cmdlet_generator dev/benchmark)
  add_subdirectory(${part})
endforeach()
