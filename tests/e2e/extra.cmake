# Labels the tests of e2e_test that run Python, curl or Prometheus. ctest reads this file after it has discovered them.
set(extra_patterns
  CommandRun.AFaultStrikesARequestToTheControlEndpoint
  CommandRun.AProgramThatPollsItsInputFindsTheEnd
  CommandRun.APromptWithoutAnAnswerEndsTheRun
  CommandRun.TheReplacedCallsFollowTheirManualPages
  CommandRun.TheTimeLimitEndsALoopThatPollsAChild
  CommandRun.TheWaitsOfPython
  CommandRun.TimeFollowsRealTime
  Each/CommandWithRealWait
  HostClock.OnlyTheQueriesOfTheCLibraryReachTheKernel
  On/BothBackends.TheControlEndpointHasTheGuardsOfANode
  Prometheus
  SweepFaults.FindARequestWithoutATimeout
  SweepFaults.StopALoopOnAClusterAtRestAsAHang
  SweepReplay.RepeatsAProgramThatUsesTheControlEndpoint)
list(JOIN extra_patterns "|" extra_pattern)
foreach(test ${quick_e2e_tests})
  if(test MATCHES "^(${extra_pattern})")
    set_tests_properties(${test} PROPERTIES LABELS "e2e;extra")
  endif()
endforeach()
