# The toolchain file for the packages of tools/conda-forge.yml. It keeps the system's own headers and libraries out of
# the build, because they may need a newer glibc.
cmake_path(SET conda_prefix NORMALIZE "${CMAKE_CURRENT_LIST_DIR}/../build/toolchain")
set(conda_target "${conda_prefix}/${CMAKE_HOST_SYSTEM_PROCESSOR}-conda-linux-gnu")

set(CMAKE_C_COMPILER "${conda_prefix}/bin/clang")
set(CMAKE_SYSROOT "${conda_target}/sysroot")
set(CMAKE_PREFIX_PATH "${conda_prefix}")
set(CMAKE_FIND_ROOT_PATH "${conda_prefix}")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind INCLUDE LIBRARY PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()

set(CMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES "${conda_prefix}/include")
# Before glibc 2.34, threads, dlopen, timers and pseudo-terminals had libraries of their own.
# The iconv.h of conda-forge hides that of glibc.
set(CMAKE_CXX_STANDARD_LIBRARIES_INIT "-Wl,--as-needed -lpthread -ldl -lrt -lutil -liconv")
foreach(kind EXE MODULE)
  set(CMAKE_${kind}_LINKER_FLAGS_INIT "\"-L${conda_prefix}/lib\" \"-Wl,-rpath,${conda_prefix}/lib\"")
endforeach()
