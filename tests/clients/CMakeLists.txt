set_directory_properties(PROPERTIES LABELS extra)

file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} test_*.py)
foreach(file ${files})
  string(REGEX REPLACE "^test_|\\.py$" "" name ${file})
  failsim_client_test(Clients.${name} ${file})
endforeach()

set(document ${PROJECT_BINARY_DIR}/installed/openapi.json)
add_test(NAME Clients.openapi
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/openapi/check-responses $<TARGET_FILE:failsim> ${document})
foreach(language csharp typescript)
  add_test(NAME Deep/Clients.generated.${language}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/openapi/run-generated ${CMAKE_COMMAND} ${PROJECT_BINARY_DIR} ${language})
endforeach()
set_tests_properties(Clients.openapi Deep/Clients.generated.csharp Deep/Clients.generated.typescript
  PROPERTIES LABELS e2e COST 100 TIMEOUT 900 SKIP_RETURN_CODE 77)
