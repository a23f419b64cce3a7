# Runs tests and reports their results. Source it after lib.sh.
# shellcheck shell=bash disable=SC2154

# run_tests PRESET [CTEST ARGUMENT...]: runs the tests of a test preset and prints, as its last line,
# "N passed, N failed, N skipped". Fails if a test failed, or if no test was found.
# The variable `left_out` may hold a line about the tests that were not selected. It is printed above the results.
run_tests() {
  local preset=$1 status=0 bytes=$((1 << 30))
  local report=$logs/junit-$preset.xml
  shift
  rm -f "$report"
  # By default, ctest keeps only the start of a test's output, and skips are named at its end.
  env -C "$root" ctest --preset "$preset" --output-junit "$report" \
    --test-output-size-passed "$bytes" --test-output-size-failed "$bytes" "$@" || status=$?
  [[ -z ${left_out:-} ]] || echo "$left_out"
  [[ -f $report ]] || die "ctest wrote no report for preset $preset; its message is above."
  _failed_output "$preset" >>"$logs/failed-tests.log"
  perl "$root/tests/skips/report.pl" "$report" || status=$?
  return "$status"
}

# _failed_output PRESET: the end of the output of each test that failed in the last run of the preset, so
# that it can be read at the end of a long log; nothing where nothing failed.
_failed_output() {
  local report=$logs/junit-$1.xml
  [[ -f $report ]] || return 0
  awk -v preset="$1" -v most=60 '
    /<testcase / && / status="fail"/ {
      failed = 1; count = 0
      match($0, /name="[^"]*"/)
      print "== failed in " preset ": " substr($0, RSTART + 6, RLENGTH - 7)
      next
    }
    /<\/testcase>/ && failed {
      for (i = count > most ? count - most : 0; i < count; i++) print lines[i]
      failed = 0
    }
    failed { sub(/^\t*<system-out>/, ""); sub(/<\/system-out>$/, ""); lines[count++] = $0 }' "$report" |
    sed 's/&quot;/"/g; s/&apos;/\x27/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g'
}
