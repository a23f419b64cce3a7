#!/usr/bin/env bash
# test_names.sh BUILD_FOLDER: fails if the name of a test is not unique, or contains a byte dump or an address.
# Such a name changes from build to build, so nobody can select the test or follow its results.
set -euo pipefail

# ctest would overwrite the log of the current run if it listed the tests in their own folder.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
echo "subdirs([==[$1]==])" >"$work/CTestTestfile.cmake"
# CMake lists a placeholder for each discovery in a program that has not been built.
names=$(ctest --test-dir "$work" --show-only | sed -nE '/_NOT_BUILT$/d; s/^ *Test +#[0-9]+: //p')
[[ -n $names ]] || { echo "$1 has no tests."; exit 1; }

problems=$(
  sed -nE '/-byte object|GetParam\(\)|0x[0-9a-f]{6}|([0-9A-F]{2}[- ]){4}/s/^/This name dumps a value: /p' <<<"$names"
  sort <<<"$names" | uniq -d | sed 's/^/Several tests have this name: /'
)
[[ -z $problems ]] || { echo "$problems"; exit 1; }
