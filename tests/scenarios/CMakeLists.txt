# One test a folder: `failsim scenario run` of it, which needs its expected events. Another one reads
# them all and starts none.
file(GLOB scenarios CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */scenario.yaml)
foreach(scenario ${scenarios})
  get_filename_component(name ${scenario} DIRECTORY)
  add_test(NAME scenario.${name}
           COMMAND failsim scenario run --require-events ${CMAKE_CURRENT_SOURCE_DIR}/${name})
  set_tests_properties(scenario.${name} PROPERTIES LABELS scenario)
endforeach()
add_test(NAME scenario.all-are-ready COMMAND failsim scenario lint ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(scenario.all-are-ready PROPERTIES LABELS scenario)

# Each scenario must also pass on real processes unless it is virtual-only. The quick run has these, and the deep run the rest.
set(quick_scenarios migration cancel-in-setup owner-killed source-killed-in-move no-quorum-no-answer
  guest-ends-without-a-lease network-one-of-two-fails last-votes-refuse-to-stop owners-and-locks-as-typed
  orderly-down-restores-the-vms eviction-and-weights-take-effect last-node-logs-the-loss-of-quorum
  lost-volume-and-network-reach-a-vm cluster-group-follows-the-nodes settings-keep-vms-offline imported-cluster-is-patched)
foreach(name ${quick_scenarios})
  add_test(NAME scenario-on-processes.${name}
           COMMAND failsim scenario run --on processes ${CMAKE_CURRENT_SOURCE_DIR}/${name})
  set_tests_properties(scenario-on-processes.${name}
    PROPERTIES LABELS e2e COST 200 TIMEOUT 120 FAIL_REGULAR_EXPRESSION "^skipped")
endforeach()
foreach(scenario ${scenarios})
  file(STRINGS ${scenario} is_virtual_only REGEX "^virtual-only: true")
  get_filename_component(name ${scenario} DIRECTORY)
  if(NOT is_virtual_only AND NOT name IN_LIST quick_scenarios)
    add_test(NAME Deep/Backends.${name}
             COMMAND failsim scenario run --on processes --timeout 20m ${CMAKE_CURRENT_SOURCE_DIR}/${name})
    set_tests_properties(Deep/Backends.${name} PROPERTIES LABELS e2e TIMEOUT 1500 FAIL_REGULAR_EXPRESSION "^skipped")
  endif()
endforeach()
