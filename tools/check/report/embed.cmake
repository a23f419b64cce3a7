# Writes the files of the page into a source file: cmake -DPAGE=<folder> -DOUT=<file> -P embed.cmake
file(READ ${PAGE}/page.html html)
file(READ ${PAGE}/page.css style)
set(script "")
foreach(file lanes.js model.js draw.js side.js main.js)
  file(READ ${PAGE}/${file} text)
  string(APPEND script "${text}")
endforeach()
file(WRITE ${OUT} "// Generated from tools/check/report/page.
#include \"tools/check/report/page_files.h\"

const std::string_view failsim::history::kPageHtml = R\"__page__(${html})__page__\";
const std::string_view failsim::history::kPageStyle = R\"__page__(${style})__page__\";
const std::string_view failsim::history::kPageScript = R\"__page__(${script})__page__\";
")
