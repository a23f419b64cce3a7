# What the scripts of tools/ share; nothing here depends on the current directory. It is for
# scripts that run under `set -euo pipefail`. `root` is the top of the source tree.
# shellcheck shell=bash

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
logs=$root/build/log
source "$(dirname "${BASH_SOURCE[0]}")/toolchain.sh"

# say TEXT...: one line for people, on stderr, so that stdout stays for data.
say() { printf '%s\n' "$*" >&2; }

# die TEXT...: ends the script with one sentence: what, where, what to do next.
die() {
  say "${0##*/}: $*"
  exit 1
}

# logged NAME COMMAND...: runs the command with its output in build/log/NAME.log. Meanwhile a terminal
# shows the newest line, and other places how far a build is, every tenth of it. The status is that of
# the command.
logged() {
  local log=$logs/$1.log
  shift
  mkdir -p "$logs"
  if [[ -t 2 ]]; then
    "$@" 2>&1 </dev/null | tee "$log" | _newest_line
  else
    "$@" 2>&1 </dev/null | tee "$log" | _each_tenth
  fi
}

# quietly NAME COMMAND...: the same, and a failure shows the end of the log and where it is.
quietly() {
  local log=$logs/$1.log
  if logged "$@"; then return 0; fi
  tail -n 40 "$log" >&2
  say "${0##*/}: $1 failed; the lines above are the end of ${log#"$root"/}."
  return 1
}

# Of "[17/99] Building ..." one line for each tenth.
_each_tenth() {
  local line tenth last=0
  while IFS= read -r line; do
    [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]] || continue
    tenth=$((10 * BASH_REMATCH[1] / BASH_REMATCH[2]))
    if ((tenth > last)); then say "  ${tenth}0 % built"; fi
    last=$tenth
  done
}

# Draws each line of stdin over the one before, and leaves nothing behind.
_newest_line() {
  local line
  while IFS= read -r line; do
    printf '\r\033[K%.*s' "$((${COLUMNS:-80} - 1))" "$line" >&2
  done
  printf '\r\033[K' >&2
}

# build PRESET [TARGET...]: configures and builds into build/PRESET; FAILSIM_CMAKE_ARGS (words
# separated by blanks) is handed to the configuration, for example "-DWERROR=ON". A compiler cache, where
# one is in use, knows the same sources in another clone.
build() {
  local preset=$1 cache=$root/build/$1/CMakeCache.txt toolchain_file=''
  shift
  if uses_conda_forge; then toolchain_file=$root/cmake/conda-forge.cmake; fi
  activate_toolchain
  local -a arguments targets=()
  read -ra arguments <<<"${FAILSIM_CMAKE_ARGS:-}"
  if (($# > 0)); then targets=(--target "$@"); fi
  export CCACHE_BASEDIR=${CCACHE_BASEDIR:-$root} CCACHE_NOHASHDIR=${CCACHE_NOHASHDIR:-1}
  # When the compiler changes, CMake discards the whole cache, including what the preset has just set.
  if ! grep -qs '^CMAKE_CXX_COMPILER:.*clang' "$cache" || [[ -n $toolchain_file && ${toolchain:?}/installed -nt $cache ]] ||
    [[ $(sed -n 's/^CMAKE_TOOLCHAIN_FILE:[A-Z]*=//p' "$cache") != "$toolchain_file" ]]; then
    arguments+=(--fresh ${toolchain_file:+--toolchain "$toolchain_file"})
  fi
  # Presets are looked for in the current directory; the caller's stays what it is.
  quietly "configure-$preset" env -C "$root" cmake --preset "$preset" "${arguments[@]}" &&
    quietly "build-$preset" env -C "$root" cmake --build --preset "$preset" "${targets[@]}"
}
