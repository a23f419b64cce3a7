# Runs tests and reports their results. Source it after lib.sh.
# shellcheck shell=bash disable=SC2154

# run_tests PRESET [CTEST ARGUMENT...]: runs the tests of a test preset and prints, as its last line,
# "N passed, N failed". Fails if a test failed, or if no test was found.
run_tests() {
  local preset=$1 status=0
  local report=$logs/junit-$preset.xml
  shift
  rm -f "$report"
  env -C "$root" ctest --preset "$preset" --output-junit "$report" "$@" || status=$?
  [[ -f $report ]] || die "ctest wrote no report for preset $preset; its message is above."
  _failed_output "$preset" >>"$logs/failed-tests.log"
  _count_results "$report"
  return "$status"
}

# A test that chose to skip, or is disabled, has neither passed nor failed: it is named above the
# counts. One whose executable is missing has failed.
_count_results() {
  awk '
    function attribute(key) {
      return match($0, key "=\"[^\"]*\"") ? substr($0, RSTART + length(key) + 2, RLENGTH - length(key) - 3) : ""
    }
    /<testcase / {
      name = attribute("name"); status = attribute("status")
      if (status == "run") passed++
      if (status == "fail") { failed++; print "failed: " name }
      if (status == "disabled") print "disabled: " name
    }
    /<skipped / && status == "notrun" {
      if (attribute("message") ~ /^SKIP_/) print "skipped: " name
      else { failed++; print "failed, not run: " name }
    }
    END { printf "%d passed, %d failed\n", passed, failed }' "$1"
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
