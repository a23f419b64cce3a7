# Runs clang-tidy for .ci/lint, without paying again for what has not changed.
#
# The new files of a library are joined into one unit, and the headers of libraries are precompiled once for all
# units. A unit that passed is remembered under a hash of everything that decides its result: its text, every
# header of ours that it includes, the libraries' headers, the flags, the checks and the version of clang-tidy.
# The results are kept in $XDG_CACHE_HOME/failsim/lint, so every clone shares them.
# shellcheck shell=bash disable=SC2154

tidy_folder=build/lint
tidy_cache=${XDG_CACHE_HOME:-$HOME/.cache}/failsim/lint
# Version 22 skips the libraries' headers, which makes it several times faster.
tidy_version=$(command -v clang-tidy-22 >/dev/null && echo 22 || echo 19)
# Further checks, as for the option --checks. The static analyzer is slow, so it is left to .ci/release.
tidy_checks=${FAILSIM_TIDY_CHECKS--clang-analyzer-*}
# The analyzer spends all the steps that it may on most functions with a loop or an assertion. Its default is 225000.
tidy_steps=22500

# unit_of FILE: the name of the unit that the file is checked in. Even an empty unit costs seconds, so small
# programs share one. A name in an anonymous namespace must be unique in its unit.
unit_of() {
  case $1 in
    tests/fuzz/*.cc) echo "${1%.cc}" ;;
    cluster/*) echo cluster ;;
    tools/windows/cmdlet_generator/* | tools/analysis/sweep/program/preload/*) echo "${1%/*}" ;;
    node/http/web_socket.*) echo "${1%.*}" ;;
    node/model/*) echo node/model ;;
    node/*) echo node ;;
    tests/cluster/* | tests/node/* | tests/tools/*) cut -d / -f 1,2 <<<"$1" ;;
    tools/analysis/sweep/* | tools/analysis/whatif/*) cut -d / -f 1-3 <<<"$1" ;;
    tools/backend/* | tools/check/* | tools/cli/* | tools/scenario/* | tools/windows/*) cut -d / -f 1,2 <<<"$1" ;;
    *) echo "${1%/*}" ;;
  esac
}

# join_files FILE...: prints one unit. The text of sources is copied in, because the analyzer looks only at the
# functions of the main file. A header that several of them include is included once.
join_files() {
  awk 'FNR == 1 && FILENAME ~ /\.h$/ { headers[++count] = FILENAME; nextfile }
       FNR == 1 { print "#line 1 \"" FILENAME "\""; delete in_this_file }
       /^#include/ && !in_this_file[$0]++ && joined[$0]++ { $0 = "" }
       { print }
       END {
         for (i = 1; i <= count; i++) {
           line = "#include \"" headers[i] "\""
           if (!(line in joined)) print line
         }
       }' "$@"
}

# prepare_tidy FILE...: lists the C++ files among these in $tidy_folder/sources, and writes their units into
# $tidy_folder/units.
prepare_tidy() {
  local file unit
  local -a sources
  local -A files_of
  quietly configure-lint cmake --preset dev -B "$tidy_folder"
  quietly headers cmake --build "$tidy_folder" --target cluster_proto storage_proto hypervisor_proto
  mapfile -t sources < <(printf '%s\n' "$@" | grep -E '\.(cc|h)$' | tee "$tidy_folder/sources")
  rm -rf "$tidy_folder/units"
  mkdir -p "$tidy_folder/units" "$tidy_cache"
  for file in "${sources[@]}"; do files_of[$(unit_of "$file")]+=" $file"; done
  for unit in "${!files_of[@]}"; do
    # shellcheck disable=SC2086  # paths in this repository have no spaces
    join_files ${files_of[$unit]} >"$tidy_folder/units/${unit//\//-}.cc"
  done

  # Every unit gets the definitions of all targets; the value of a string does not matter.
  { printf '%s\n' -std=c++20 -I. -isystem "$tidy_folder/generated" -Wno-deprecated-declarations \
      -Wreserved-identifier
    sed -n 's/^FUSE_HEADERS:PATH=/-isystem/p' "$tidy_folder/CMakeCache.txt"
    grep -oP ' \K-D\w+(=\S+)?' "$tidy_folder/compile_commands.json" | sed -E 's/=.*".*/="text"/' | sort -u
  } >"$tidy_folder/flags"
  { git grep -hE '^#include <[a-z_]+>' -- '*.cc' '*.h' | grep -oE '^#include <[a-z_]+>' | sort -u
    printf '#include <%s>\n' boost/json/{parse,serialize,value}.hpp gtest/gtest.h cluster/proto/message.pb.h \
      boost/asio/{io_context,ip/tcp,read,steady_timer,write}.hpp
  } >"$tidy_folder/libraries.h"

  tidy_headers="(^|/)($(printf '%s\n' "${sources[@]}" | grep '\.h$' | paste -sd '|'))\$"
  tidy_context=$({
    "clang-tidy-$tidy_version" --version | grep version
    echo "$tidy_checks"
    dpkg-query -W '*-dev'
    cat .clang-tidy .ci/tidy.sh "$tidy_folder"/{flags,libraries.h}
    git ls-files '*.proto' | xargs cat
  } | sha256sum)
  rm -f "$tidy_folder/libraries.pch"
  export tidy_folder tidy_cache tidy_version tidy_checks tidy_steps tidy_headers tidy_context
  export -f tidy
}

# tidy UNIT: checks the unit, unless it has passed before as it is now.
tidy() {
  local ours passed
  local -a flags
  set -o pipefail
  mapfile -t flags <"$tidy_folder/flags"
  ours=$("clang++-$tidy_version" -I. -nostdinc -MM -MG -w "$1" | tr -s ' \\' '\n' | sort -u |
    while IFS= read -r path; do [[ ! -f $path ]] || echo "$path"; done) || return
  passed=$tidy_cache/$({ echo "$tidy_context"; xargs sha256sum <<<"$ours"; grep -E "$tidy_headers" <<<"$ours" || true; } |
    sha256sum | cut -c 1-64)
  [[ ! -f $passed ]] || return 0

  (
    flock 9
    [[ -f $tidy_folder/libraries.pch ]] ||
      "clang++-$tidy_version" "${flags[@]}" -fpch-instantiate-templates -Xclang -setup-static-analyzer \
        -x c++-header "$tidy_folder/libraries.h" -o "$tidy_folder/libraries.pch"
  ) 9>"$tidy_folder/lock" || return
  # Clang is faster with this allocator and with huge pages.
  LD_PRELOAD=libmimalloc.so.2 MIMALLOC_LARGE_OS_PAGES=1 \
    "clang-tidy-$tidy_version" --quiet --warnings-as-errors='*' --checks="$tidy_checks" --header-filter="$tidy_headers" "$1" -- \
    "${flags[@]}" -include-pch "$tidy_folder/libraries.pch" -Xclang -analyzer-config -Xclang "max-nodes=$tidy_steps" &&
    touch "$passed"
}
