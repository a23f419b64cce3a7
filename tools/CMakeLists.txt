foreach(part check sim client launcher report recording matrix scenario scenario/processes explore whatif
    watch sweep remote failsim benchmark)
  add_subdirectory(${part})
endforeach()
