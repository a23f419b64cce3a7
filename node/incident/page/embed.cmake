# Writes the renderer into a source file: cmake -DSTYLE=<file> -DSCRIPTS=<list> -DOUT=<file> -P embed.cmake
function(concatenate result)
  set(all "")
  foreach(file ${ARGN})
    file(READ ${file} text)
    string(APPEND all "${text}")
  endforeach()
  set(${result} "${all}" PARENT_SCOPE)
endfunction()

concatenate(html ${CMAKE_CURRENT_LIST_DIR}/page.html)
concatenate(style ${STYLE})
concatenate(script ${SCRIPTS})
# A single file cannot import modules, so they share one scope. Their top-level names must therefore differ.
string(REGEX REPLACE "\nimport [^\n]*" "" script "${script}")
string(REPLACE "\nexport " "\n" script "${script}")
file(WRITE ${OUT} "// Generated from node/incident/page.
#include \"node/incident/page/files.h\"

const std::string_view failsim::incident::kAccountHtml = R\"__file__(${html})__file__\";
const std::string_view failsim::incident::kSharedStyle = R\"__file__(${style})__file__\";
const std::string_view failsim::incident::kAccountScript = R\"__file__(const showAccount = (() => {
${script}return showAccount;
})();
)__file__\";
")
