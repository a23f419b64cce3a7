set_directory_properties(PROPERTIES LABELS extra)

# The manual is README.md, CONTRIBUTING.md and docs/. Each hand-written page is one test, which checks its
# code blocks and types its examples. The pages that the program generates show synopses, not examples;
# other tests compare them with the program. The README files of source folders are not typed.
set(generated commands dependencies errors events faults http invariants limits migration-outcomes missing objects
  placement problems properties vm-states)
list(TRANSFORM generated REPLACE ".+" "docs/reference/\\0.md")
file(GLOB_RECURSE pages CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/docs/*.md)
list(REMOVE_ITEM pages ${generated})

set(type_page ${CMAKE_CURRENT_SOURCE_DIR}/type-page $<TARGET_FILE:failsim>
  --powershell ${PROJECT_BINARY_DIR}/tests/powershell/installed)
foreach(page README.md CONTRIBUTING.md ${pages})
  set(how "")
  if(page MATCHES "first-service|guest-programs")
    set(how --ordinary-user)
  endif()
  # These pages run whole sweeps, which start several clusters at once. The service's takes 90 s on an idle machine.
  set(processors 1)
  if(page MATCHES "^README|first-service|first-sweep")
    list(APPEND how --timeout 500)
    set(processors 2)
  endif()
  add_test(NAME Manual.${page} COMMAND ${type_page} ${PROJECT_SOURCE_DIR}/${page} ${how})
  set_tests_properties(Manual.${page} PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77 PROCESSORS ${processors})
endforeach()

add_test(NAME Deep/Manual.InstalledReadme COMMAND bash -ec [[
    prefix=$(mktemp -d)
    trap 'rm -rf "$prefix"' EXIT
    "$0" --install "$1" --prefix "$prefix" >/dev/null
    "$2" "$prefix/bin/failsim" "$prefix/share/doc/failsim/README.md" --twice --timeout 280 --powershell "$1/tests/powershell/installed"]]
  ${CMAKE_COMMAND} ${PROJECT_BINARY_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/type-page)
set_tests_properties(Deep/Manual.InstalledReadme PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77)

add_test(NAME Manual.HasNoDeadLink COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check-links ${PROJECT_SOURCE_DIR})
add_test(NAME Manual.CheckersFindWhatTheyAreFor
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/self_test.py $<TARGET_FILE:failsim>
          ${PROJECT_BINARY_DIR}/tests/powershell/installed)
set_tests_properties(Manual.HasNoDeadLink Manual.CheckersFindWhatTheyAreFor PROPERTIES LABELS e2e TIMEOUT 300)

add_test(NAME Hints.NameCommandsThatParse
  COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/hints.py $<TARGET_FILE:failsim> ${PROJECT_SOURCE_DIR})
set_tests_properties(Hints.NameCommandsThatParse PROPERTIES LABELS e2e TIMEOUT 300)

# The script of the manual's pictures still works. The pictures in docs/images are not replaced.
add_test(NAME Deep/Dashboard.PictureCanBeMade
  COMMAND ${PROJECT_SOURCE_DIR}/tests/e2e/dashboard/run $<TARGET_FILE:failsim> picture.js .)
set_tests_properties(Deep/Dashboard.PictureCanBeMade PROPERTIES LABELS e2e TIMEOUT 300 SKIP_RETURN_CODE 77)
