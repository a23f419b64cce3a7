# Writes OUTPUT, a source file that names the commit of ROOT, if it is not that one already.
set(commit unknown)
find_program(GIT git)
if(GIT)
  execute_process(COMMAND ${GIT} -C ${ROOT} describe --always --abbrev=7 --dirty=+ --exclude=*
    OUTPUT_VARIABLE found OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET RESULT_VARIABLE status)
  if(status EQUAL 0)
    set(commit ${found})
  endif()
endif()
file(CONFIGURE OUTPUT ${OUTPUT} @ONLY CONTENT "#include \"tools/cli/build_commit.h\"

std::string_view failsim::cli::build_commit() {
  return \"${commit}\";
}
")
