# Runs the parts that checks.sh defines, and reports the result and the time of each.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/../tools/dev/lib.sh"
source "$root/tools/dev/run_tests.sh"
source "$root/tests/skips/allowed.sh"
export FAILSIM_CMAKE_ARGS="${FAILSIM_CMAKE_ARGS:-} -DWERROR=ON"
# A package that apt cannot install must fail the run, and not change what it tests.
export FAILSIM_TOOLCHAIN=apt
# An ordinary login has this limit on open files, and build machines often have a higher one.
ulimit -Sn 1024
# This multiplies the repetitions of the deep tests.
export TEST_REPEAT=${TEST_REPEAT:-1}
[[ $TEST_REPEAT =~ ^[1-9][0-9]{0,3}$ ]] || die "TEST_REPEAT must be a number from 1 to 9999."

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

# Prints the commit that is checked out, or nothing if a file differs from it or this is not a clone.
unchanged_commit() {
  local changes
  [[ -e $root/.git ]] || return 0
  changes=$(git -C "$root" status --porcelain) || return
  [[ -n $changes ]] || git -C "$root" rev-parse HEAD
}

has_build() { declare -F "build_for_$1" >/dev/null; }

# Tests of real processes wait much of the time. So the builds that parts need, which are the functions build_for_NAME,
# run in the background from the start, in order, and only when a processor is idle. Each writes its exit code to the
# descriptor `built`.
start_builds() {
  rm -f "$logs/built"
  mkfifo "$logs/built"
  set -m  # The job gets a process group, so that all of it can be ended.
  (
    set +em
    chrt --idle --pid 0 "$BASHPID"
    for name; do
      has_build "$name" || continue
      (set -e; "build_for_$name") >"$logs/build-for-$name.log" 2>&1
      echo "$?"
    done
  ) </dev/null >"$logs/built" &
  set +m
  trap stop_builds EXIT
  exec {built}<"$logs/built"
}

stop_builds() {
  local job
  for job in $(jobs -pr); do kill -- "-$job" || say "The builds have just ended."; done
}

wait_for_build() {
  local status
  has_build "$1" || return 0
  read -r status <&"$built"
  cat "$logs/build-for-$1.log" >&2
  return "$status"
}

# run_part NAME: calls part_NAME, and writes "COMMIT REPEAT PASSED FAILED SKIPPED SECONDS" into its result file.
# COMMIT is "none" unless the sources were those of one commit from the start of the run until now.
run_part() {
  local output=$logs/part-$1.log result=$logs/part-$1.result began=$SECONDS status passed failed skipped
  say "== $1"
  rm -f "$result"
  # The part is not called in a condition, where bash would ignore `set -e` inside it.
  set +e
  (set -e; wait_for_build "$1"; "part_$1" {built}<&-) </dev/null | tee "$output"
  status=$?
  set -e
  count_part "$1" "$output" "$status"
  [[ -n $run_commit && $run_commit == "$(unchanged_commit)" ]] || run_commit=none
  echo "$run_commit $TEST_REPEAT $passed $failed $skipped $((SECONDS - began))" >"$result"
  say "== $1: $passed passed, $failed failed, $skipped skipped, $((SECONDS - began)) s"
}

has_passed_on_this_commit() {
  local commit repeat failed
  [[ -f $logs/part-$1.result ]] && read -r commit repeat _ failed _ <"$logs/part-$1.result" &&
    [[ $commit == "$run_commit" && $failed == 0 ]] && ((repeat >= TEST_REPEAT))
}

# run_parts [--continue] NAME...: runs each part, even after one has failed. The report ends with the output of every
# test that failed, the table of parts, and the sum "N passed, N failed".
run_parts() {
  local continues=false run_commit name due=() remark passed failed skipped clock rows=()
  local all_passed=0 all_failed=0 all_clock=0
  if [[ $1 == --continue ]]; then continues=true && shift; fi
  mkdir -p "$logs"
  rm -f "$logs/failed-tests.log"
  run_commit=$(unchanged_commit)
  for name in "$@"; do
    if ! $continues || ! has_passed_on_this_commit "$name"; then due+=("$name"); fi
  done
  start_builds "${due[@]}"
  for name in "${due[@]}"; do run_part "$name"; done

  for name in "$@"; do
    remark=''
    [[ " ${due[*]} " == *" $name "* ]] || remark='  (earlier run)'
    read -r _ _ passed failed skipped clock <"$logs/part-$name.result"
    rows+=("$(printf '%-17s %7d %7d %7d %7d s' "$name" "$passed" "$failed" "$skipped" "$clock")$remark")
    all_passed=$((all_passed + passed)) all_failed=$((all_failed + failed)) all_clock=$((all_clock + clock))
  done
  if [[ -f $logs/failed-tests.log ]]; then
    cat "$logs/failed-tests.log"
    sed -n '/^== failed in /p' "$logs/failed-tests.log"
  fi
  printf '%-17s %7s %7s %7s %9s\n' part passed failed skipped clock
  printf '%s\n' "${rows[@]}"
  printf '%-41s %7d s\n' all "$all_clock"
  echo "$all_passed passed, $all_failed failed"
  ((all_failed == 0))
}

# run_command_line "USUAL PARTS" WORD...: runs the parts that the words name, or the usual ones if they name none.
run_command_line() {
  local word options=() names=()
  for word in "${@:2}"; do
    if [[ $word == --continue ]]; then
      [[ -n $(unchanged_commit) ]] || die "--continue needs a clone without uncommitted changes."
      options=(--continue)
    elif declare -F "part_$word" >/dev/null; then
      names+=("$word")
    else
      die "there is no part \"$word\". The parts of this run are: $1."
    fi
  done
  ((${#names[@]} > 0)) || read -ra names <<<"$1"
  run_parts "${options[@]}" "${names[@]}"
}
