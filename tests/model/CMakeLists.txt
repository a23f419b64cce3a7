set_directory_properties(PROPERTIES LABELS extra)

# The model of the hand-over: every state of it, then every bug planted in it, then every step of the
# declaration, each of which has to be seen in some history. Each test compiles a verifier of its own, so the
# quick run has one test of each kind and the deep run has the rest.
find_program(BASH bash REQUIRED)

function(model_test name)
  add_test(NAME ${name}
    COMMAND ${BASH} ${CMAKE_CURRENT_SOURCE_DIR}/check.sh
      ${CMAKE_CURRENT_SOURCE_DIR}/handover.pml ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS model TIMEOUT 600 COST 100 SKIP_RETURN_CODE 77)
endfunction()

model_test(Model.HandoverOfTwoMigrationsHolds holds -DJOBS=2 -DEPOCHS=2 -DCRASHES=0)
model_test(Deep/Model.HandoverHolds holds)
model_test(Deep/Model.HandoverByPostCopyHolds holds -DPOST_COPY)

model_test(Model.Rejects.SKIP_LEASE_WAIT rejects SKIP_LEASE_WAIT)
foreach(mistake LEASE_BY_COMMIT_INDEX NEW_LEADER_AT_ONCE
    COMPLETE_WITHOUT_INCARNATION RESUME_BY_TIMER REGISTER_AT_FIRST_WRITE COMPLETE_BEFORE_CONFIRMED
    REUSE_EPOCH UNGUARDED_COMMAND)
  model_test(Deep/Model.Rejects.${mistake} rejects ${mistake})
endforeach()
foreach(mistake SOURCE_RESUMES PAGES_COMPLETE_EARLY RESUME_KEPT_COPY COMPLETE_BEFORE_CONFIRMED)
  model_test(Deep/Model.RejectsInPostCopy.${mistake} rejects ${mistake} -DPOST_COPY)
endforeach()

set(declaration ${PROJECT_SOURCE_DIR}/cluster/migration/handover_steps.inc)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${declaration})
file(STRINGS ${declaration} steps REGEX "^HANDOVER_(COMMAND|FACT)\\(")
list(TRANSFORM steps REPLACE "^[A-Z_]+\\(([A-Za-z]+),.*" "\\1")
# The model takes a VM away from a living owner only when post-copy has lost its pages.
set(post_copy_steps CompletePostCopy PagesComplete GiveUpPages HoldState HoldPages TakeAway)
list(REMOVE_ITEM steps ${post_copy_steps})
list(JOIN steps , steps)
list(JOIN post_copy_steps , post_copy_steps)
model_test(Model.ReachesEveryStep reaches ${steps})
model_test(Model.ReachesEveryStepOfPostCopy reaches ${post_copy_steps} -DPOST_COPY)
