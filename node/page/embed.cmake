# Writes files into a source file: cmake -DFILES=<list> -DOUT=<file> -P embed.cmake
set(rows "")
foreach(file ${FILES})
  cmake_path(GET file FILENAME name)
  file(READ ${file} text)
  string(APPEND rows "{\"${name}\", R\"__file__(${text})__file__\"},\n")
endforeach()
file(WRITE ${OUT} "// Generated from node/page/files.
#include \"node/page/files.h\"

std::span<const failsim::node::PageFile> failsim::node::page_files() {
  static const PageFile kFiles[] = {\n${rows}};
  return kFiles;
}
")
