# Writes page.css into a source file: cmake -DOUT=<file> -P embed.cmake
file(READ ${CMAKE_CURRENT_LIST_DIR}/page.css style)
file(WRITE ${OUT} "// Generated from tools/analysis/sweep/report/page.css.
#include \"tools/analysis/sweep/report/style.h\"

const std::string_view failsim::cli::sweep::html::kStyle = R\"__file__(${style})__file__\";
")
