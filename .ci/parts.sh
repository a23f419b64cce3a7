# What .ci/run and .ci/deep share: they run named parts, and report the result and the time of each.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/../tools/dev/lib.sh"
source "$root/tools/dev/run_tests.sh"
export FAILSIM_CMAKE_ARGS="${FAILSIM_CMAKE_ARGS:-} -DWERROR=ON"

# Installs everything that a test would otherwise be skipped for. What cannot be installed fails this part.
part_setup() {
  "$root/tools/setup" tests
  "$root/tools/setup" .ci
  source "$root/tests/powershell/install.sh"
  install_powershell "$root/build/release/tests/powershell/installed" >&2
}

# run_parts NAME...: calls the function part_NAME of each, even after one has failed. A part that runs tests ends
# its output with "N passed, N failed"; any other part counts as one test. The report ends with the output of
# every test that failed, the table of parts, and the sum "N passed, N failed".
run_parts() {
  local name output status passed failed rest clock user system rows=() all_passed=0 all_failed=0
  local TIMEFORMAT='%0R %0U %0S'
  mkdir -p "$logs"
  rm -f "$logs/failed-tests.log"
  for name in "$@"; do
    say "== $name"
    output=$logs/part-$name.log
    # The part is not called in a condition, where bash would ignore `set -e` inside it.
    set +e
    { time (set -e; "part_$name") </dev/null 2>&3 | tee "$output"; } 3>&2 2>"$logs/time"
    status=$?
    set -e
    read -r passed _ failed rest < <(tail -n 1 "$output" && echo)
    [[ "$passed $failed $rest" =~ ^[0-9]+\ [0-9]+\ failed$ ]] || { passed=$((status == 0)) && failed=0; }
    ((status == 0 || failed > 0)) || failed=1
    read -r clock user system <"$logs/time"
    rows+=("$(printf '%-14s %7d %7d %7d s %9d s' "$name" "$passed" "$failed" "$clock" $((user + system)))")
    say "== $name: $passed passed, $failed failed, $clock s"
    all_passed=$((all_passed + passed)) all_failed=$((all_failed + failed))
  done
  if [[ -f $logs/failed-tests.log ]]; then
    cat "$logs/failed-tests.log"
    sed -n '/^== failed in /p' "$logs/failed-tests.log"
  fi
  printf '%-14s %7s %7s %9s %11s\n' part passed failed clock processor
  printf '%s\n' "${rows[@]}"
  printf '%-30s %7d s\n' all "$SECONDS"
  echo "$all_passed passed, $all_failed failed"
  ((all_failed == 0))
}
