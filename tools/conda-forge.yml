# The compiler and the libraries from conda-forge: for a system where apt cannot provide tools/packages.txt, and for the
# archive. tools/setup installs them into build/toolchain.
#
# Clang, the C++ library, RocksDB and protobuf have the versions of Debian 13, because stores, recordings and seeds must
# mean the same in every build.
channels:
  - conda-forge
dependencies:
  # The compiler and the build tools. tools/setup replaces "linux-64" on Arm.
  - clangxx=19.1.7
  - lld=19.1.7
  - sysroot_linux-64=2.28  # the oldest glibc on which the programs run
  - libgcc-devel_linux-64=14.2.0
  - libstdcxx-devel_linux-64=14.2.0
  - cmake=3.31.8
  - ninja=1.13.2
  - ccache=4.14
  - patchelf=0.19.2  # makes the archive relocatable

  # The libraries; tools/packages.txt says what each is for. This build uses glibc's allocator: conda-forge's mimalloc
  # does not replace malloc, and its jemalloc lacks the aligned_alloc that Asio calls.
  - libprotobuf=3.21.12
  - rocksdb=9.10.0=*_default  # without jemalloc
  - zlib=1.3.2  # RocksDB's CMake file looks for its headers
  - libboost-devel=1.88.0
  - isa-l=2.32.1
  - zstd=1.5.7
  - openssl=3.6.5
  - libutf8proc=2.11.3
  - cli11=2.4.2
  - yaml-cpp=0.8.0
  - expat=2.8.5
  - libiconv=1.18
  - libfuse3=3.18.2
  - krb5=1.22.2
  - bubblewrap=0.11.1

  # The tests. Those of `tools/test --all` that need another program of tests/packages.txt are skipped without it.
  - gtest=1.16.0
  - gmock=1.16.0
  - perl=5.44.0  # counts the results; every Debian has it
  - curl=8.23.0
  - jq=1.8.2
  - jsonschema=4.26.0
  - nodejs=26.10.0
  - python=3.13.16
  - pytest=9.1.1
  - pytest-timeout=2.4.0
  - pytest-xdist=3.8.0
