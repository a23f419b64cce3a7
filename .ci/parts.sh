# What .ci/run and .ci/deep share: they run named parts, and report the result and the time of each.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/../tools/dev/lib.sh"
source "$root/tools/dev/run_tests.sh"
source "$root/tests/skips/allowed.sh"
export FAILSIM_CMAKE_ARGS="${FAILSIM_CMAKE_ARGS:-} -DWERROR=ON"
# A package that apt cannot install must fail the run, and not change what it tests.
export FAILSIM_TOOLCHAIN=apt

# Installs everything that a test would otherwise be skipped for. What cannot be installed fails this part.
part_setup() {
  "$root/tools/setup" tests
  "$root/tools/setup" .ci
  source "$root/tests/powershell/install.sh"
  install_powershell "$root/build/release/tests/powershell/installed" >&2
  install_pester "$root/build/release/tests/powershell/installed" >&2
}

# count_part NAME OUTPUT STATUS: sets `passed`, `failed` and `skipped`. A part that runs tests ends its output with
# "N passed, N failed" or "N passed, N failed, N skipped"; any other part counts as one test. A skip counts as a
# failure unless tests/skips/allowed.txt lists it.
count_part() {
  local skips unlisted count
  passed=$(($3 == 0)) failed=0 skipped=0
  if [[ $(tail -n 1 "$2") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed(,\ ([0-9]+)\ skipped)?$ ]]; then
    passed=${BASH_REMATCH[1]} failed=${BASH_REMATCH[2]} skipped=${BASH_REMATCH[4]:-0}
  fi
  (($3 == 0 || failed > 0)) || failed=1

  mapfile -t skips < <(grep -aE '^Skipped( \[.*\])?: ' "$2")
  while ((${#skips[@]} < skipped)); do skips+=("Skipped: The part counts a skip that it does not name."); done
  skipped=${#skips[@]}
  ((skipped > 0)) || return 0
  unlisted=$(printf '%s\n' "${skips[@]}" | unlisted_skips "$root/tests/skips/allowed.txt" "$1")
  [[ -n $unlisted ]] || return 0
  count=$(wc -l <<<"$unlisted")
  failed=$((failed + count)) skipped=$((skipped - count))
  printf '== failed in %s: skips that tests/skips/allowed.txt does not list\n%s\n' "$1" "$unlisted" >>"$logs/failed-tests.log"
}

# run_parts NAME...: calls the function part_NAME of each, even after one has failed. The report ends with the output
# of every test that failed, the table of parts, and the sum "N passed, N failed".
run_parts() {
  local name output status passed failed skipped clock user system rows=() all_passed=0 all_failed=0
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
    count_part "$name" "$output" "$status"
    read -r clock user system <"$logs/time"
    rows+=("$(printf '%-14s %7d %7d %7d %7d s %9d s' "$name" "$passed" "$failed" "$skipped" "$clock" $((user + system)))")
    say "== $name: $passed passed, $failed failed, $skipped skipped, $clock s"
    all_passed=$((all_passed + passed)) all_failed=$((all_failed + failed))
  done
  if [[ -f $logs/failed-tests.log ]]; then
    cat "$logs/failed-tests.log"
    sed -n '/^== failed in /p' "$logs/failed-tests.log"
  fi
  printf '%-14s %7s %7s %7s %9s %11s\n' part passed failed skipped clock processor
  printf '%s\n' "${rows[@]}"
  printf '%-38s %7d s\n' all "$SECONDS"
  echo "$all_passed passed, $all_failed failed"
  ((all_failed == 0))
}
