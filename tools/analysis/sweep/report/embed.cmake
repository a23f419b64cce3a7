# Writes the style sheets into a source file: cmake -DSTYLES=<list> -DOUT=<file> -P embed.cmake
set(style "")
foreach(file ${STYLES})
  file(READ ${file} text)
  string(APPEND style "${text}")
endforeach()
file(WRITE ${OUT} "// Generated from tools/analysis/sweep/report/page.css.
#include \"tools/analysis/sweep/report/style.h\"

const std::string_view failsim::cli::sweep::html::kStyle = R\"__file__(${style})__file__\";
")
